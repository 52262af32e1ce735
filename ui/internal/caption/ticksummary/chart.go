package ticksummary

import (
	"slices"

	"raftviz/cluster/history"
	"raftviz/cluster/view"
)

// Column is one tick in the chart of the timers. It has the steps in which the clock has this value.
type Column struct {
	// View is the cluster after the last of these steps. End is the step in which the tick has ended.
	*view.View
	End int
	// Campaigners have begun an election in the tick, PreVoters a pre-vote, and Winners have been elected.
	Campaigners, PreVoters, Winners []view.NodeID
	// WentDown has the nodes whose process has ended, and Stalled those whose raft has missed the tick.
	WentDown, Stalled []view.NodeID
	// InFsync has the nodes whose raft has missed the tick because of a slow disk.
	InFsync []view.NodeID
	// IsPartial is set if the tick has too many steps to read them all, so that these lists can lack nodes.
	IsPartial bool
	// first is the first step of the tick.
	first int
}

// MaxColumns is the number of ticks in a chart. They hold three of the longest default election timeouts.
const MaxColumns = 60

// columnSteps limits the steps that are read for a column, at its beginning and at its end.
const columnSteps = 500

// Chart returns at most count ticks up to a step, oldest first.
func Chart(kept *history.Kept, last, count int) []Column { return extendChart(nil, kept, last, count) }

// extendChart returns a chart, and reuses the known columns of an earlier chart of the same cluster. So a live screen under
// load reads only the steps of the newest tick.
func extendChart(known []Column, kept *history.Kept, last, count int) (columns []Column) {
	for len(columns) < count && last >= kept.Oldest() {
		i, isKnown := slices.BinarySearchFunc(known, last, func(c Column, step int) int { return c.Step - step })
		if isKnown && known[i].first > kept.Oldest() {
			columns = append(columns, known[i])
		} else {
			columns = append(columns, readColumn(kept, last))
		}
		last = columns[len(columns)-1].first - 1
	}
	slices.Reverse(columns)
	return columns
}

// readColumn returns the tick of a step, up to that step.
func readColumn(kept *history.Kept, last int) Column {
	tick := kept.Tick(kept.Step(last).Tick, last)
	c := Column{View: &kept.Step(last).View, End: tick.Last, first: tick.First}
	for i := max(tick.First, kept.Oldest()+1); i <= last; i++ {
		c.addStep(&kept.Step(i-1).View, kept.Step(i))
		if i == tick.First+columnSteps && i < last-columnSteps {
			i, c.IsPartial = last-columnSteps, true
		}
	}
	return c
}

func (c *Column) addStep(before *view.View, step *view.Step) {
	id := step.Node
	was, now := before.Node(id), step.View.Node(id)
	isEnd := func(e view.Event) bool { return e.Node == id && (e.Kind == view.Crashed || e.Kind == view.Stopped) }
	switch {
	case was != nil && was.Starting() && slices.ContainsFunc(step.Events, isEnd):
		c.WentDown = append(c.WentDown, id)
	case !hasTimers(was) || now == nil:
	case now.Down():
		c.WentDown = append(c.WentDown, id)
	case !hasTimers(now):
	case step.Kind == view.KindTick && was.StalledTicks > 0:
		c.Stalled = append(c.Stalled, id)
	case step.MissesTick() && was.FsyncLeft > 0:
		c.InFsync = append(c.InFsync, id)
	case leads(now) && !leads(was):
		c.Winners = append(c.Winners, id)
	case !campaigns(step, was, now):
	case now.Role == view.PreCandidate:
		c.PreVoters = append(c.PreVoters, id)
	default:
		c.Campaigners = append(c.Campaigners, id)
	}
}
