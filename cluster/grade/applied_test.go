package grade

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"

	"raftviz/cluster/session"
)

// Each node has applied index 5, and n2 has saved the commit of index 6 too.
const savedNotApplied = "settle; campaign 1; settle; put n 7; settle; put m 1; ready 1; settle 2,3; settle 1; deliver ->2; stage 2; stop 2; "

const (
	remedy    = "allow=restart-applied"
	hasFailed = `expect node(2).failure != ""`
	// losesDisk makes raft panic on n2 without applied=.
	losesDisk = "crash 2; wipe 2; restart 2; run 2"
)

func TestOnlyAGoalThatNamesAWrongConfigAppliedIsReachedWithIt(t *testing.T) {
	t.Parallel()
	for limits, namesIt := range map[string]bool{
		"": false, "only=restart": false, "faults=1": false,
		"only=restart-applied": true, "only=restart allow=restart-applied": true, "allow=restart-applied": true,
	} {
		for restart, check := range map[string]string{
			"restart 2 applied=6": "violated state-machine-safety", "first 1 restart 2 applied=6": "violated state-machine-safety",
			"restart 2 slowly applied=6; settle": "violated state-machine-safety", "restart 2 applied=7": hasFailed,
			"restart 2 applied=6; settle; get m via 2": `expect answer.status == 404`,
		} {
			if strings.Contains(restart, "get") && strings.Contains(limits, "only") {
				continue
			}
			goal := open(t, lines(savedNotApplied+"student "+limits+"; "+check))
			if r := goal.Run(write(t, lines(restart)), 10_000); r.Reached != namesIt || strings.Contains(r.Error, remedy) == namesIt {
				t.Errorf("student %s; %s: the result is %+v", limits, restart, r)
			}
		}
	}
}

func TestAWrongConfigAppliedCostsOnlyThePointsThatItEarns(t *testing.T) {
	t.Parallel()
	const leads, isUp = "expect leader == 3", "expect node(2).up"
	for _, c := range []struct {
		checks, moves string
		points        int
	}{
		{leads, "restart 2 applied=9; restart 2; settle; campaign 3; settle", 1},
		{leads, "restart 2 applied=9; campaign 3; settle", 1},
		{leads, "restart 2 applied=6; crash 2; restart 2; campaign 3; settle", 1},
		{isUp, "restart 2 applied=6", 1},
		{isUp, "restart 2 applied=3", 1},
		{"expect !node(2).up", "restart 2 applied=9", 1},
		{hasFailed, "restart 2 applied=9; restart 2; settle; " + losesDisk, 1},
		{leads + "; " + hasFailed, "restart 2 applied=9; campaign 3; settle", 1},
		{leads + "; expect tick == 99", "restart 2 applied=9; campaign 3; settle", 1},
		{leads + ` && node(2).failure != ""`, "restart 2 applied=9; campaign 3; settle", 0},
		{`happened node(2).failure != ""`, "restart 2 applied=9; restart 2", 0},
		{hasFailed, "restart 2 applied=9; until false; restart 2; settle; " + losesDisk, 0},
	} {
		goal := open(t, lines(savedNotApplied+"student; "+c.checks))
		r := goal.Run(write(t, lines(c.moves)), 100_000)
		if isWhole := c.points == r.Of; r.Points != c.points || r.Reached != isWhole || len(r.Missing) != r.Of-c.points {
			t.Errorf("%s after %s: the result is %+v, want %d points", c.checks, c.moves, r, c.points)
		}
	}
}

func TestAnIndexBelowTheSnapshotBreaksTheContract(t *testing.T) {
	t.Parallel()
	goal := open(t, lines(`settle; campaign 1; settle; put n 7; settle; snapshot 2; stop 2; student; `+hasFailed))
	if r := goal.Run(write(t, "restart 2 applied=3"), 10_000); r.Reached {
		t.Errorf("the result is %+v", r)
	}
}

func TestATaskRefusesAWrongConfigAppliedThatReachesItsGoal(t *testing.T) {
	t.Parallel()
	a := begin(t, "student only=stop,restart", hasFailed)
	play(t, a.on, "stop 2", "stop 3", "restart 3 applied=9")
	before := a.on.At()
	_, err := a.on.Do("restart 2 applied=9")
	if err == nil || !strings.Contains(err.Error(), remedy) || a.on.At() != before || a.Standing().Reached {
		t.Errorf("the move ends with %v after %d steps", err, a.on.At()-before)
	}
	play(t, a.on, "restart 2 applied=store")
}

func TestATaskIsSolvedAfterAWrongConfigAppliedWithoutAPartInIt(t *testing.T) {
	t.Parallel()
	a := begin(t, "student faults=2", "expect leader == 2", "campaign 2", "settle")
	play(t, a.on, "stop 2", "restart 2 applied=9", "restart 2", "settle", "campaign 2", "settle")
	if s := a.Standing(); !s.Reached || s.Moves != 6 {
		t.Errorf("the standing is %+v", s)
	}
}

func TestASolutionAdmitsAWrongConfigAppliedOnlyIfItHasOne(t *testing.T) {
	t.Parallel()
	for restart, admits := range map[string]bool{"restart 2 applied=8": true, "restart 2 applied=2": false, "restart 2 applied=store": false} {
		a := begin(t, "student", hasFailed, "stop 2", restart)
		play(t, a.on, "stop 2")
		if _, err := a.on.Do("restart 2 applied=9"); (err == nil) != admits || a.Standing().Reached != admits {
			t.Errorf("with the solution %q, the move ends with %v, and the standing is %+v", restart, err, a.Standing())
		}
	}
}

func TestALaterMoveEarnsNothingFromAWrongConfigApplied(t *testing.T) {
	t.Parallel()
	a := begin(t, "student", `expect leader == 3 && node(2).failure != ""`)
	play(t, a.on, "stop 2", "restart 2 applied=9", "campaign 3", "settle")
	if s := a.Standing(); s.Reached || s.Broken != WrongApplied {
		t.Errorf("the standing is %+v", s)
	}
	play(t, a.on, "undo", "undo", "undo", "restart 2", "campaign 3", "settle")
	play(t, a.on, strings.Split(losesDisk, "; ")...)
	if s := a.Standing(); !s.Reached {
		t.Errorf("the standing without that move is %+v", s)
	}
	play(t, a.on, fmt.Sprint("goto ", a.Standing().Start), "stop 2", "restart 2 applied=9", "campaign 3", "settle")
	if s := a.Standing(); s.Reached {
		t.Errorf("the standing with that move again is %+v", s)
	}
}

func TestAGoalCountsIfTheCorrectedNodeOnlyNeedsMoreSteps(t *testing.T) {
	t.Parallel()
	a := begin(t, "student", "expect node(2).applied == 6")
	play(t, a.on, strings.Split(savedNotApplied, "; ")[3:]...)
	_, violation := a.on.Do("restart 2 applied=6")
	if s := a.Standing(); !s.Reached {
		t.Errorf("after %v, the standing is %+v", violation, s)
	}
}

// A class of 0.13.0 can have saved a move that a task refuses now.
func TestAResumedAttemptHasTheVerdictOfItsFile(t *testing.T) {
	t.Parallel()
	for check, counts := range map[string]bool{hasFailed: false, "expect leader == 3": true} {
		saved := begin(t, "student allow=restart-applied", check)
		play(t, saved.on, "stop 2", "restart 2 applied=9", "campaign 3", "settle")
		resumed := resume(t, saved.on, begin(t, "student", check).task)
		if s := resumed.Standing(); s.Reached != counts {
			t.Errorf("%s: the standing is %+v", check, s)
		}
	}
}

// resume saves the attempt of a session, and continues it as one at a task.
func resume(t *testing.T, from *session.Session, task *Task) *Attempt {
	t.Helper()
	on := session.ForGuest(session.Limits{Steps: 50_000, Kept: 400, Branches: 2, Line: 100})
	t.Cleanup(func() { _ = on.Close() })
	text, err := json.Marshal(from.CopyShelf(1 << 20))
	if err != nil {
		t.Fatal(err)
	}
	shelf, err := on.ReadShelf(text)
	if err != nil {
		t.Fatal(err)
	}
	a := task.Resume(on, shelf)
	if _, err := shelf.Restore(func(float64) bool { return true }); err != nil {
		t.Fatal(err)
	}
	return a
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
