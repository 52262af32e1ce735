package ticks

import (
	"slices"

	"raftviz/cluster/history"
	"raftviz/cluster/view"
)

// Column is one tick in the chart of the timers.
type Column struct {
	// View is the cluster at the end of the tick.
	*view.View
	// Campaigners are the nodes that have begun an election or a pre-vote in the tick.
	Campaigners []view.NodeID
}

// MaxColumns is the number of ticks in a chart. They hold three of the longest default election timeouts.
const MaxColumns = 60

// columnSteps limits the steps that are read for a column, on each side of the step that has moved the clock.
const columnSteps = 500

// chart returns the recent ticks up to a step, oldest first.
func chart(kept *history.Kept, at int) (columns []Column) {
	for len(columns) < MaxColumns {
		tick := kept.Tick(kept.Step(at).Tick, at)
		at = PreviousEnd(kept, tick.Last)
		first, last := max(at+1, tick.First-columnSteps), min(tick.Last, tick.First+columnSteps)
		columns = append(columns, Column{&kept.Step(tick.Last).View, campaigners(kept, first, last)})
		if tick.First == kept.Oldest() {
			break
		}
	}
	slices.Reverse(columns)
	return columns
}

func campaigners(kept *history.Kept, first, last int) (ids []view.NodeID) {
	for i := first; i <= last; i++ {
		step := kept.Step(i)
		was, now := kept.Step(i-1).View.Node(step.Node), step.View.Node(step.Node)
		if hasTimers(was) && hasTimers(now) && campaigns(step, was, now) {
			ids = append(ids, step.Node)
		}
	}
	return ids
}
