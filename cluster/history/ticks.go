package history

import (
	"slices"
	"sort"

	"raftviz/cluster/view"
)

// TickSpan has the steps of one tick of the cluster's clock.
type TickSpan struct {
	// Number is the value of the clock, and First the first step that has it.
	Number, First int
	// Last is the step in which the tick has ended: each node has ticked, and nothing is pending. If the clock has moved on
	// without such a step, it is the last one before that. Tick 0 ends with step 0.
	Last int
	// IsOpen is set if the tick has not ended yet. Last is the latest step then.
	IsOpen bool
}

// maxTickSteps limits the search for the end of a tick. A longer tick lasts until the clock moves.
const maxTickSteps = 4000

// Tick returns the first tick that has at least this number, or else the latest one. It reads only the steps up to `at`.
func (k *Kept) Tick(number, at int) TickSpan {
	firstWith := func(tick int) int {
		return k.oldest + sort.Search(at+1-k.oldest, func(i int) bool { return k.at(k.oldest+i).Tick >= tick })
	}
	first := firstWith(min(number, k.Step(at).Tick))
	t := TickSpan{Number: k.Step(first).Tick, First: first, Last: first}
	if t.Number == 0 {
		return t
	}
	last := max(firstWith(t.Number+1)-1, first)
	for ; t.Last < min(last, first+maxTickSteps); t.Last++ {
		if needsTick(&k.at(t.Last).View) {
			return t
		}
	}
	t.Last, t.IsOpen = last, last == at && !needsTick(&k.at(last).View)
	return t
}

// needsTick reports whether the schedule has nothing left to do before it moves the clock.
func needsTick(v *view.View) bool {
	hasWork := func(n *view.Node) bool {
		isLaterInRound := n.Up && v.Timing != nil && v.Timing.Ticked != 0 && n.ID > v.Timing.Ticked
		awaitsItsTick := isLaterInRound || n.HasDueTick()
		onlyRepeats := n.Waiting != nil && n.Waiting.Repeats
		takesReady := n.ReadyWaiting && n.StalledTicks == 0 && !onlyRepeats
		return !n.Remote && (awaitsItsTick || takesReady || n.BusyLane() != view.NoLane || n.HasResponses())
	}
	isDue := func(m view.InFlight) bool {
		to := v.Node(m.To)
		isHeld := to != nil && (to.StalledTicks > 0 || to.Remote)
		return !isHeld && (int(m.Due) <= v.Tick || m.Due == view.OnWire)
	}
	return !slices.ContainsFunc(v.Nodes, hasWork) && !slices.ContainsFunc(v.Messages, isDue)
}
