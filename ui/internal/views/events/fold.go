package events

import (
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/internal/summary"
	"raftviz/ui/screen/keyaction"
)

// minRounds is the least number of rounds of heartbeats that a row replaces.
const minRounds = 2

// foldAt returns the idle steps that share a row with step i, nil if it is not folded. A user who goes step by step
// sees the events of the present round.
func foldAt(f *frame.Frame, i int) *summary.Idle {
	ranges := f.Summary.IdleIn(i, i)
	if f.Unfolded || f.Raft || len(ranges) == 0 {
		return nil
	}
	idle := ranges[0].Within(f.Oldest, f.At)
	if n := len(idle.Rounds); n > 0 && idle.Last == f.At && !f.Skims {
		begins := idle.Rounds[n-1]
		if f.Step(begins-1).Kind == view.KindTake {
			begins--
		}
		idle = idle.Within(idle.First, begins-1)
	}
	if len(idle.Rounds) < minRounds || i > idle.Last {
		return nil
	}
	return new(idle)
}

// foldText returns the text of the row for idle steps.
func foldText(f *frame.Frame, idle *summary.Idle) string {
	text := f.F("%d rounds of heartbeats, up to step %d", len(idle.Rounds), idle.Last)
	if idle.HasLost() {
		text += f.T(", with losses")
	}
	if f.NoKeys || f.Page != frame.EventsPage {
		return text
	}
	return text + " " + f.F("(key %s unfolds) ", f.Key(keyaction.Unfold.Name(), "O"))
}
