package cluster_test

import (
	"errors"
	"testing"

	"raftviz/cluster"
	"raftviz/cluster/act"
	"raftviz/cluster/setting"
	"raftviz/cluster/view"
)

func TestRunStepsStopsACommandAfterSomeSteps(t *testing.T) {
	failure := errors.New("the command failed")
	for _, tt := range []struct {
		name  string
		do    func(l *cluster.Lab) error
		steps int
		err   error
	}{
		{"limit before the end", func(l *cluster.Lab) error {
			return act.RunSteps(l.Sim, 4, func() error { return act.TickAll(l.Sim, 2) })
		}, 4, nil},
		{"limit at the end", func(l *cluster.Lab) error {
			return act.RunSteps(l.Sim, 6, func() error { return act.TickAll(l.Sim, 2) })
		}, 6, nil},
		{"limit after the end", func(l *cluster.Lab) error {
			return act.RunSteps(l.Sim, 7, func() error { return act.TickAll(l.Sim, 2) })
		}, 6, nil},
		{"smaller limit inside", func(l *cluster.Lab) error {
			return act.RunSteps(l.Sim, 4, func() error { return act.RunSteps(l.Sim, 2, func() error { return act.TickAll(l.Sim, 2) }) })
		}, 2, nil},
		{"smaller limit outside", func(l *cluster.Lab) error {
			return act.RunSteps(l.Sim, 2, func() error { return act.RunSteps(l.Sim, 4, func() error { return act.TickAll(l.Sim, 2) }) })
		}, 2, nil},
		{"error before the limit", func(l *cluster.Lab) error {
			return act.RunSteps(l.Sim, 2, func() error { return failure })
		}, 0, failure},
	} {
		t.Run(tt.name, func(t *testing.T) {
			l := start(t, nil)
			if err := tt.do(l); err != tt.err {
				t.Errorf("error is %v, want %v", err, tt.err)
			}
			if got := l.Len() - 1; got != tt.steps {
				t.Errorf("the command made %d steps, want %d", got, tt.steps)
			}
			do(t, act.TickAll(l.Sim, 9))
			if got := l.Len() - 1; got < tt.steps+27 {
				t.Errorf("the limit still stops later commands: %d steps, want at least %d", got, tt.steps+27)
			}
		})
	}
}

func TestACommandWithoutStepsHasNoNumber(t *testing.T) {
	l := start(t, nil)
	l.Begin("none")
	before := l.Commands()
	l.Begin("tick all")
	do(t, act.TickAll(l.Sim, 1))
	l.Begin("none again")
	l.Begin("note")
	do(t, act.Note(l.Sim, "x"))
	if got := l.Commands(); len(got) != 2 || got[0] != "tick all" || got[1] != "note" {
		t.Errorf("commands are %q, want only those with steps: tick all, note", got)
	}
	if before[0] != "none" {
		t.Errorf("an earlier result of Commands has changed to %q", before)
	}
	if got := l.Step(l.Len() - 1).Command; got != 2 {
		t.Errorf("the last step belongs to command %d, want 2", got)
	}
}

// If no further step is possible, until does not move the clock.
func TestUntilEndsIfNoStepIsPossible(t *testing.T) {
	l := start(t, func(s *setting.Settings) { s.Nodes = 1 })
	do(t, l.Settle())
	do(t, act.CrashAt(l.Sim, 1, view.SaveWAL, false))
	if err := act.Until(l.Sim, func(*view.View) (bool, error) { return false, nil }, 50); !errors.As(err, new(*view.Timeout)) {
		t.Errorf("error is %v, want a Timeout", err)
	}
	at := l.View().Tick
	do(t, act.Restart(l.Sim, 1))
	if got := l.View().Tick; got != at {
		t.Errorf("the clock has moved from %d to %d without a step", at, got)
	}
}

// In a round of ticks, each node gets one. If the last node without a tick crashes, the next step
// is the first tick of a new round.
func TestARoundOfTicksEndsIfItsLastNodeCrashes(t *testing.T) {
	l := start(t, nil)
	do(t, l.Settle())
	do(t, act.Next(l.Sim, 2)) // ticks n1 and n2
	do(t, l.Crash(3, false))
	before := l.Len()
	do(t, act.Next(l.Sim, 1))
	if got := l.Step(l.Len() - 1); l.Len() != before+1 || got.Kind != view.KindTick || got.Node != 1 || got.Tick != 2 {
		t.Errorf("Next made %d steps, and the last is %v of %v at tick %d; want one tick of n1 at tick 2", l.Len()-before, got.Kind, got.Node, got.Tick)
	}
}
