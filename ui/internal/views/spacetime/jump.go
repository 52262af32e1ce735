package spacetime

import (
	"iter"
	"slices"

	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/internal/summary"
)

// jump is the middle of an idle range. All its messages are folded, so the diagram only needs the number of its rounds.
// This is why a long idle time costs no more than a short one.
type jump struct {
	// undrawn has the steps that the builder leaves out, and unread those that the folds leave out. unread is smaller,
	// because the folds need both ends of each message that the builder meets.
	undrawn, unread span
	// rounds is the number of rounds in undrawn.
	rounds int
}

// span has the steps from first up to, but not including, end.
type span struct{ first, end int }

// jumpsIn returns the jumps in the steps from..to. None is near the shown step or the selected one.
func jumpsIn(f *frame.Frame, from, to int) (jumps []jump) {
	if !mayFold(f) {
		return nil
	}
	selected := f.Cursors[frame.SpaceTimePane].Step
	for _, idle := range f.Summary.IdleIn(from, to) {
		first := from
		for _, last := range [...]int{min(f.At, selected), max(f.At, selected), to} {
			if j, ok := jumpOver(f, idle.Within(first, min(last, to))); ok {
				jumps = append(jumps, j)
			}
			first = max(first, last+1)
		}
	}
	return jumps
}

// jumpOver returns the jump in an idle range. ok is false if there is none.
func jumpOver(f *frame.Frame, idle summary.Idle) (j jump, ok bool) {
	rounds := idle.Rounds
	later := func(i int) int { return unrelatedRound(f, rounds, i, 1) }
	earlier := func(i int) int { return unrelatedRound(f, rounds, i, -1) }
	first, end := later(0), earlier(earlier(len(rounds)-1)) // the last round of each leader can have arrows
	firstUnread, endUnread := later(first), earlier(end)
	if firstUnread < 0 || endUnread <= firstUnread {
		return j, false
	}
	begins, ends := f.Step(rounds[first]), f.Step(rounds[end])
	countsSingleTicks := begins.Tick == ends.Tick && !f.Recorded()
	if countsSingleTicks || slices.ContainsFunc(begins.Nodes, (*view.Node).Unobserved) {
		return j, false
	}
	return jump{span{rounds[first], rounds[end]}, span{rounds[firstUnread], rounds[endUnread]}, end - first}, true
}

// maxRoundsInFlight limits the search of unrelatedRound. Slower heartbeats fill the pane with their arrows anyway.
const maxRoundsInFlight = 16

// unrelatedRound returns the index of the nearest round of the same leader that has no heartbeat in flight in common with
// round i. by is the direction, 1 or -1. The result is -1 if there is no such round, or if i is -1.
func unrelatedRound(f *frame.Frame, rounds []int, i, by int) int {
	exists := func(i int) bool { return i >= 0 && i < len(rounds) }
	for distance := 1; distance <= maxRoundsInFlight && exists(i) && exists(i+distance*by); distance++ {
		a, b := f.Step(rounds[i]), f.Step(rounds[i+distance*by])
		if a.Node == b.Node && !shareHeartbeat(a, b) {
			return i + distance*by
		}
	}
	return -1
}

func shareHeartbeat(a, b *view.Step) bool {
	return slices.ContainsFunc(a.Messages, func(m view.InFlight) bool {
		return m.IsPlainHeartbeat() && slices.ContainsFunc(b.Messages, func(other view.InFlight) bool { return other.ID == m.ID })
	})
}

// stepsWithout yields the steps from..to without a part of each jump. The first step after a jump has its rounds.
func stepsWithout(from, to int, jumps []jump, part func(jump) span) iter.Seq2[int, int] {
	return func(yield func(step, rounds int) bool) {
		for i, left := from, jumps; i <= to; i++ {
			rounds := 0
			if len(left) > 0 && part(left[0]).first == i {
				i, rounds, left = part(left[0]).end, left[0].rounds, left[1:]
			}
			if !yield(i, rounds) {
				return
			}
		}
	}
}

// unreadIn returns the number of steps that the folds leave out.
func unreadIn(jumps []jump) (steps int) {
	for _, j := range jumps {
		steps += j.unread.end - j.unread.first
	}
	return steps
}

// reach returns how far a diagram gets from a step if it reads a number of steps. by is the direction, 1 or -1.
func reach(f *frame.Frame, step, steps, by int) int {
	for distance := steps; ; {
		end := min(max(step+distance*by, f.Oldest), f.Newest)
		for _, idle := range f.Summary.IdleIn(end, end) {
			end = min(idle.Last, f.Newest)
			if by < 0 {
				end = max(idle.First, f.Oldest)
			}
		}
		further := steps + unreadIn(jumpsIn(f, min(step, end), max(step, end)))
		if further <= distance {
			return distance
		}
		distance = further
	}
}
