package program

import (
	"slices"

	"raftviz/cluster/internal/pin"
	"raftviz/cluster/program/internal/vclock"
	"raftviz/cluster/view"
)

// Options say how a loop runs. The zero value is the usual way, in which the seed of the cluster delays goroutines.
type Options struct {
	// Schedule is 0, or the number of an order that seeks mistakes. Goroutines and the cases of a select are then chosen
	// at random, and a data race stops the node. The calls of one stage come as late as the loop's synchronisation allows.
	// Eight consecutive numbers do that to each stage.
	Schedule int
	// Strict refuses a loop when it does something whose effect a run cannot show.
	Strict bool
	// Source keeps the text of the file for the replays of a session. It can be nil.
	Source *pin.Source
}

// With returns the same loop with other options.
func (p *Program) With(o Options) *Program {
	if o == p.options {
		return p
	}
	other := *p
	other.options = o
	return &other
}

// Concurrent reports whether the loop has goroutines, or waits for something else than n.Ready().
func (p *Program) Concurrent() bool { return p.goroutines || p.channels }

// lateStage returns the stage that a schedule above 0 delays.
func lateStage(schedule int) view.Stage {
	stages := view.Stages()
	return stages[(schedule-1)%len(stages)]
}

// madeCall is a call with its place in the order "happens before".
type madeCall struct {
	Call
	at vclock.Moment
}

// postpone returns an order of the calls that their synchronisation allows, with those of one stage as late as possible.
// A call has no result, so the loop cannot notice the difference.
func postpone(calls []madeCall, late view.Stage) (order []madeCall) {
	for rest := slices.Clone(calls); len(rest) > 0; {
		next := nextCall(rest, late)
		order = append(order, rest[next])
		rest = slices.Delete(rest, next, next+1)
	}
	return order
}

// nextCall returns the first call that waits for no other one, and is not of the late stage. If there is none, it returns
// the last one of that stage, so that two of them change places too.
func nextCall(calls []madeCall, late view.Stage) (next int) {
	for i, c := range calls {
		if slices.ContainsFunc(calls[:i], func(earlier madeCall) bool { return c.at.Follows(earlier.at.Epoch) }) {
			continue
		}
		if c.Stage != late {
			return i
		}
		next = i
	}
	return next
}
