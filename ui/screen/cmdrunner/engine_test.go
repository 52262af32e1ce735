package cmdrunner

import (
	"errors"
	"testing"

	"raftviz/cluster/command"
	"raftviz/cluster/session"
)

// started returns an engine that has started a cluster, and has run the lines.
func started(t *testing.T, lines ...string) *Engine {
	t.Helper()
	e := New(session.New(""), func() {})
	t.Cleanup(func() { _ = e.Close() })
	for _, line := range append([]string{"cluster seed=1"}, lines...) {
		if out := e.Run(command.Read(line)); out.Err != nil {
			t.Fatal(out.Err)
		}
	}
	return e
}

func TestAnOutcomeHasTheStepsOfItsCommand(t *testing.T) {
	e := started(t)
	before := e.Last().Steps
	if out := e.Run(command.Read("step 5")); out.First != before || out.Made() != 5 {
		t.Errorf("step 5 has made %d steps from %d on, want 5 from %d on", out.Made(), out.First, before)
	}
	if out := e.Run(command.Read("goto 2")); out.Made() != 0 || out.State.At(0, out.Steps-1) != 2 {
		t.Errorf("goto 2 has made %d steps, and looks at %+v", out.Made(), out.State.Branch)
	}
}

func TestACommandStopsAtTheGivenStep(t *testing.T) {
	e := started(t)
	e.StopAt(20)
	if out := e.Run(command.Read("step 100")); !errors.Is(out.Err, ErrStopped) || out.Steps != 21 {
		t.Errorf("the command ends with %v and %d steps, want ErrStopped and 21", out.Err, out.Steps)
	}
}

func TestRunAtNewestStartsNoBranch(t *testing.T) {
	e := started(t, "step 5", "back")
	if _, err := e.RunAtNewest(t.Context(), command.Read("tick 1")); err == nil || len(e.Snapshot().State.Branches) != 1 {
		t.Errorf("the error is %v, and the branches are %+v", err, e.Snapshot().State.Branches)
	}
}
