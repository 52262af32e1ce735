package grade

import (
	"slices"
	"strings"
	"testing"
)

// Each node has applied index 5, and n2 has saved the commit of index 6 too.
const savedNotApplied = "settle; campaign 1; settle; put n 7; settle; put m 1; ready 1; settle 2,3; settle 1; deliver ->2; stage 2; stop 2; "

func TestAGoalAdmitsAWrongConfigAppliedOnlyIfItNamesIt(t *testing.T) {
	t.Parallel()
	for limits, namesIt := range map[string]bool{
		"": false, "only=restart": false, "faults=1": false,
		"only=restart-applied": true, "only=restart allow=restart-applied": true, "allow=restart-applied": true,
	} {
		goal := open(t, lines(savedNotApplied+"student "+limits+"; expect tick == 0"))
		for restart, isWrong := range map[string]bool{
			"restart 2 applied=store": false, "restart 2 applied=0": false, "restart 2 applied=5": false, "restart 2 applied=3": false,
			"restart 2 applied=6": true, "restart 2 applied=7": true, "restart 2 slowly applied=6": true, "first 1 restart 2 applied=6": true,
		} {
			r := goal.Run(write(t, restart), t.TempDir(), 10_000)
			if refused := isWrong && !namesIt; r.Reached == refused || strings.Contains(r.Error, "breaks raft's contract") != refused {
				t.Errorf("student %s; %s: the result is %+v", limits, restart, r)
			}
		}
	}
}

func TestAnIndexBelowTheSnapshotBreaksTheContract(t *testing.T) {
	t.Parallel()
	goal := open(t, lines(`settle; campaign 1; settle; put n 7; settle; snapshot 2; stop 2; student; expect node(2).failure != ""`))
	if r := goal.Run(write(t, "restart 2 applied=3"), t.TempDir(), 10_000); r.Reached {
		t.Errorf("the result is %+v", r)
	}
}

func TestATaskRefusesAWrongConfigAppliedWithoutAStep(t *testing.T) {
	t.Parallel()
	a := begin(t, "student only=stop,restart", `expect node(2).failure != ""`)
	play(t, a.on, "stop 2")
	before := a.on.At()
	if _, err := a.on.Do("restart 2 applied=9"); err == nil || a.on.At() != before || a.Standing().Reached {
		t.Errorf("the move ends with %v after %d steps", err, a.on.At()-before)
	}
	play(t, a.on, "restart 2 applied=store")
}

func TestNamingAWrongConfigAppliedMakesNoOtherTask(t *testing.T) {
	t.Parallel()
	want := taskOf(t, "student only=crash,restart; expect true", "").Goal()
	for _, limits := range []string{"only=crash,restart,restart-applied", "only=crash,restart allow=restart-applied"} {
		if got := taskOf(t, "student "+limits+"; expect true", "").Goal(); !slices.Equal(got, want) {
			t.Errorf("the goal is %q, want %q", got, want)
		}
	}
}
