package lessons

import (
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"raftviz/cluster/labtest"
	"raftviz/ui/lessons/lessonview"
	"raftviz/ui/screen/screentest"
)

// withTask is a lesson whose first step has a task.
var withTask = screentest.TaskLesson

// keyToGoOn returns the key that leads to the next position of the lesson.
func (s *lessonScreen) keyToGoOn() string {
	if walkOf(s.M).OpenTask() != nil {
		return "Y"
	}
	return " "
}

func (s *lessonScreen) bestMoves() int { return s.progress.Of(walkOf(s.M).Lesson).Moves(0) }

func TestAnotherSolutionSolvesATaskAndTheLessonGoesOnFromItsOwn(t *testing.T) {
	t.Parallel()
	s := openLesson(t, 80, 24, withTask)
	s.Shows("? Make n2 the leader.", "0 moves · faults left: 1 of 1")
	s.Lacks("campaign 2", "A higher term", "snapshot")
	s.Press("E")
	s.Shows("expect leader == 2")
	s.Lacks("campaign 2")
	s.Press("esc", "alt+1", "c")
	s.Shows("1 move · faults left: 0 of 1")
	s.Do("tick 2 20")
	s.Press("S")
	s.Shows("Solved in 3 moves. The solution has 2 moves.", "A higher term")
	if spoken := lessonview.Spoken(s.M.Language, s.M.Frame().Lesson); !strings.Contains(spoken, "Solved in 3 moves") || s.bestMoves() != 3 {
		t.Errorf("the progress has %d moves, and a screen reader gets %q", s.bestMoves(), spoken)
	}
	s.Press(" ", " ")
	s.at(2, true)
	s.Press("backspace", "backspace")
	s.Shows("Solved in 3 moves")
	s.Press("X", " ", " ")
	s.Shows("1 of 1 task solved")
}

func TestNoWayAroundTheLimitsSolvesATask(t *testing.T) {
	t.Parallel()
	file := filepath.Join(t.TempDir(), "solved.raft")
	if err := os.WriteFile(file, []byte("cluster seed=1\nsettle\ncampaign 2\nsettle\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	const refused, elsewhere = "does not allow", "free play"
	wants := map[string]string{
		"given 2 log=1,2":                                 refused,
		"load " + file:                                    refused,
		"cluster seed=1":                                  refused,
		"cluster prevote=true":                            refused,
		"explore":                                         refused,
		"violate no-fsync":                                refused,
		"first 1 violate no-fsync":                        refused,
		"raftexample 2020":                                refused,
		"loop 2 send save-wal":                            refused,
		"snapshot 1":                                      refused,
		"isolate 1; crash 1":                              "this is fault 2",
		"first 1 isolate 1; first 1 crash 1":              "this is fault 2",
		"crash 1; restart 1 alone":                        "this is fault 2",
		"isolate 1; undo; redo; crash 1":                  "this is fault 2",
		"isolate 1; undo; crash 1; redo":                  "nothing was undone",
		"undo":                                            "no command of your own",
		"back; campaign 2":                                "the task begins at step",
		"crash 3; restart 3; campaign 2; settle":          "must hold at every step: n3 is up",
		"fork; campaign 2; settle":                        elsewhere,
		"fork; load " + file:                              elsewhere,
		"branch main; goto newest":                        elsewhere,
		"branch main; delete-branch task":                 "the lesson needs the branch",
		"fork x; rename-branch task y":                    "the lesson needs the branch",
		"transfer 2; step; fork; put x 1; back 2; settle": elsewhere,
	}
	for _, lines := range labtest.Sample(slices.Sorted(maps.Keys(wants)), 6) {
		t.Run(strings.ReplaceAll(lines, file, "FILE"), func(t *testing.T) {
			s := openLesson(t, 100, 24, withTask)
			s.Press("Y", "C") // the lesson's own branch has reached the goal
			for _, line := range labtest.Lines(lines) {
				s.Press(":", line, "enter")
			}
			s.Shows(wants[lines])
			s.Do("return")
			if s.Lacks("Solved"); s.bestMoves() != 0 {
				t.Error("the progress has the task as solved")
			}
		})
	}
}

func TestTheScriptOfCanPlaysOutsideTheTask(t *testing.T) {
	t.Parallel()
	s := openLesson(t, 80, 24, withTask)
	s.Do("can leader == 2")
	s.Press("P", "}")
	if s.M.Viewer.View().Leader() != 2 || s.bestMoves() != 0 {
		t.Errorf("the leader is %v, and the progress has %d moves", s.M.Viewer.View().Leader(), s.bestMoves())
	}
}

func TestMovesOfATaskAreTakenBack(t *testing.T) {
	t.Parallel()
	s := openLesson(t, 80, 24, withTask)
	s.Do("crash 3")
	s.Click("u undo")
	s.Shows("0 moves · faults left: 1")
	s.Lacks("must hold")
	s.Do("crash 1", "back")
	s.Press(":", "restart 2", "enter") // it fails, and must not cost the later move
	s.Shows("1 move · faults left: 0")
	s.Do("isolate 1", "campaign 2", "settle")
	s.Shows("Solved in 3 moves")
	s.Press("u")
	s.Lacks("Solved")
	s.Click("C again")
	s.Shows("0 moves · faults left: 1")
	s.Do("campaign 2")
	s.Press(strings.Repeat(" ", 60))
	s.Shows("Solved in 2 moves")
	if s.bestMoves() != 2 || len(s.M.Viewer.State().Branches) != 2 {
		t.Errorf("the progress has %d moves, and there are %d branches", s.bestMoves(), len(s.M.Viewer.State().Branches))
	}
}

func TestHintsComeOneAtATimeAndLeadToTheGoal(t *testing.T) {
	t.Parallel()
	s := openLesson(t, 80, 24, withTask)
	s.Do("crash 2")
	s.Click("I hint")
	s.Shows("An election helps.")
	s.Lacks("Who must")
	s.Do("hint")
	s.Shows("Who must")
	s.Press("I")
	s.Shows("A way from here begins with: restart 2", "I do it")
	s.Press(strings.Repeat("I", 10))
	s.Shows("Solved")
	s.Do("again", "crash 3", "hint")
	s.Shows("No way was found")
}

func TestTheSolutionPlaysAndATaskCanBeSkipped(t *testing.T) {
	t.Parallel()
	s := openPlaying(t, withTask)
	s.Click("Y solution")
	s.Shows("solution: campaign 2; settle")
	s.Lacks("A higher term")
	s.Press("}")
	s.Shows("A higher term")
	s.Click("C try it")
	s.Do("fork")
	s.Click("X skip")
	if s.at(2, false); s.bestMoves() != 0 {
		t.Error("the progress has the task as solved")
	}
}

func TestTheScreenOffersNoKeyThatATaskForbids(t *testing.T) {
	t.Parallel()
	s := openLesson(t, 120, 24, strings.NewReplacer("solution:", "solution:\nheal").Replace(withTask))
	s.Do("crash 1")
	s.Shows("R restarts it", "f faults")

	s = openLesson(t, 120, 24, strings.NewReplacer("solution:", "solution:\nheal", "without=snapshot", "only=crash,campaign").Replace(withTask))
	s.Do("crash 1")
	s.Lacks("R restarts it", "f faults")
}

func TestEscInATaskShowsTheNewestMoveFirst(t *testing.T) {
	t.Parallel()
	s := openLesson(t, 80, 24, withTask)
	s.Do("put x 1")
	s.Press("left", "esc")
	if s.M.Viewer.Past() {
		t.Errorf("esc stays at an older step:\n%s", s.M.View())
	}
	s.Press("esc")
	s.Shows("q leaves the lesson")
}
