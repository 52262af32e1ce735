package grade

import (
	"strings"
	"testing"

	"raftviz/cluster/labtest"
	"raftviz/cluster/session"
)

// attemptAt returns the attempt after some moves, on a cluster whose nodes are up.
func attemptAt(t *testing.T, task *Task, moves string) *Attempt {
	t.Helper()
	on := session.New("")
	t.Cleanup(func() { _ = on.Close() })
	play(t, on, "settle")
	a, err := task.Begin(on)
	if err != nil {
		t.Fatal(err)
	}
	play(t, on, labtest.Lines(moves)...)
	return a
}

func TestAGoalIsReachedOnlyByTheStepsThatStay(t *testing.T) {
	t.Parallel()
	const up1, down2, down3 = "expect node(1).up", "expect !node(2).up", "expect !node(3).up"
	for name, tt := range map[string]struct {
		checks, always, moves string
		reached               bool
	}{
		"happened stays":                   {"happened !node(2).up; " + down3, "", "crash 2; restart 2; crash 3", true},
		"happened is taken back":           {"happened !node(2).up; " + down3, "", "crash 2; undo; crash 3", false},
		"expect does not stay":             {down2 + "; " + down3, "", "crash 2; restart 2; crash 3", false},
		"always ends with the goal":        {down2, up1, "crash 2; crash 1", true},
		"a later undo does not fix always": {down2, up1, "crash 1; restart 1; crash 2; undo; crash 2", false},
		"always holds beyond 64 parts":     {strings.Repeat(down2+"; ", 64), up1, "crash 1; crash 2", false},
	} {
		s := attemptAt(t, taskOf(t, "student; "+tt.checks, tt.always), tt.moves).Standing()
		if s.Reached != tt.reached || (s.Script != "") != tt.reached {
			t.Errorf("%s: the standing is %+v", name, s)
		}
	}
}

func TestTheFirstBrokenConditionCountsAndTheOthersAreStillChecked(t *testing.T) {
	t.Parallel()
	task := taskOf(t, "student; expect false", "expect node(1).up; expect node(2).up; expect node(3).up")
	a := attemptAt(t, task, "crash 1; crash 2")
	if s := a.Standing(); s.Broken != "node(1).up" || a.Held()&0b1111 != 0b1000 || s.Script != "" {
		t.Errorf("the standing is %+v, and the parts %b hold", s, a.Held())
	}
}

func TestASolutionGoesOnAfterAViolationAndCountsStepsAsOneMove(t *testing.T) {
	t.Parallel()
	task := taskOf(t, "student; expect !node(3).up", "")
	task.Solution = parse(t, "campaign 1; campaign 2; step; step; show log; settle; crash 3").Lines
	on := session.New("")
	defer on.Close()
	play(t, on, "settle", "violate vote-twice")
	if err := task.Verify(on); err != nil || task.Moves() != 5 {
		t.Errorf("the solution has %d moves, and the error %v", task.Moves(), err)
	}
}
