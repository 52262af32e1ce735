package grade

import (
	"strings"
	"testing"

	"raftviz/cluster/command"
	"raftviz/cluster/script"
	"raftviz/cluster/session"
)

// begin returns an attempt on a guest's cluster in which n1 leads. The lines are the limits, a check and the solution.
func begin(t testing.TB, lines ...string) *Attempt {
	t.Helper()
	s, err := script.Parse("task", strings.Join(lines, "\n"))
	if err != nil {
		t.Fatal(err)
	}
	on := session.ForGuest(session.Limits{Steps: 50_000, Kept: 400, Branches: 2, Line: 100})
	t.Cleanup(func() { _ = on.Close() })
	play(t, on, "settle", "campaign 1", "settle")
	task := Task{Limits: Limits(s.Lines[0].Command.Args), Checks: []command.Command{s.Lines[1].Command}, Solution: s.Lines[2:]}
	a, err := task.Begin(on)
	if err != nil {
		t.Fatal(err)
	}
	return a
}

func play(t testing.TB, on *session.Session, lines ...string) {
	t.Helper()
	for _, line := range lines {
		if _, err := on.Do(line); err != nil {
			t.Fatalf("%q: %v", line, err)
		}
	}
}

func TestAGoalCountsAfterItsStepWasDropped(t *testing.T) {
	t.Parallel()
	a := begin(t, "student", "expect tick == 2", "run 2")
	play(t, a.on, "step", "step", "run 100", "put x 1")
	if s := a.Standing(); !s.Reached || s.Moves != 2 || s.Script != "step 2\nrun 100" || a.on.Lab().Oldest() < 400 {
		t.Errorf("the standing is %+v, and the oldest step %d", s, a.on.Lab().Oldest())
	}
	play(t, a.on, "undo", "undo")
	if s := a.Standing(); s.Reached || s.Moves != 1 {
		t.Errorf("the standing after undo is %+v", s)
	}
}

func TestTheNextMoveNeedsNoFaultThatIsUsedUp(t *testing.T) {
	t.Parallel()
	a := begin(t, "student faults=1", "expect leader != 1", "crash 1")
	if move, err := a.NextMove(); move != "crash 1" {
		t.Fatalf("the first move is %q (%v)", move, err)
	}
	play(t, a.on, "crash 3")
	for i := 0; i < 5 && !a.Standing().Reached; i++ {
		move, err := a.NextMove()
		if err != nil {
			t.Fatal(err)
		}
		play(t, a.on, move)
	}
	if s := a.Standing(); !s.Reached || s.Faults != 1 {
		t.Errorf("the standing is %+v", s)
	}
}

func TestAGoalLimitsTheCommandsOfAScript(t *testing.T) {
	t.Parallel()
	goal := open(t, "student only=campaign without=tick\nexpect leader == 2\n")
	for extra, reaches := range map[string]bool{"show log": true, "run 1": true, "put x 1": false, "first 1 tick 2": false} {
		if r := goal.Run(write(t, "settle\ncampaign 2\nsettle\n"+extra), 1000); r.Reached != reaches {
			t.Errorf("%s: the result is %+v", extra, r)
		}
	}
}

func BenchmarkNextMove(b *testing.B) {
	a := begin(b, "student faults=1", "expect leader == 2", "campaign 2", "settle")
	play(b, a.on, "crash 2")
	for b.Loop() {
		a.way = nil
		if move, err := a.NextMove(); move == "" {
			b.Fatal("no move", err)
		}
	}
}
