package lessons

import (
	"strconv"
	"strings"
	"testing"

	"raftviz/ui/lessons/lessonstate"
	"raftviz/walkthrough"
)

func openInCourse(t *testing.T, name string) *lessonScreen {
	t.Helper()
	course := walkthrough.Own("en")
	progress, _ := walkthrough.OpenProgress("")
	return openWalk(t, 80, 24, Walk{Lesson: course.Find(name), Course: course, Progress: progress})
}

func TestTheEndNamesTheLessonForEachMiss(t *testing.T) {
	source := "+++\ntitle = \"Quiz\"\nlang = \"en\"\nminutes = 1\n+++\n"
	for _, review := range []string{"review=election", "review=crash", "review=election", "review=members", "", "review=reads"} {
		source += "## Q\n```question ordered " + review + "\nWhich?\n- [x] right\n- wrong\n```\n"
	}
	s := openLesson(t, 80, 24, source)
	for _, answer := range []int{2, 2, 2, 1, 2} {
		s.Press(strconv.Itoa(answer), " ", " ")
	}
	s.Press(" ", " ", " ") // it skips the last question
	s.Shows("1 of 5 questions answered right, 1 skipped", "for steps 1, 3, read :walk election", "for step 2, read :walk crash")
	if n := strings.Count(s.M.View(), ":walk"); n != 2 {
		t.Errorf("the end names %d lessons, want 2:\n%s", n, s.M.View())
	}
	s.Press("L")
	s.Shows("✗  3  Q", "✓  4  Q")
}

func TestTheLessonReadyAndTheHelpLeadToThePractice(t *testing.T) {
	s := openInCourse(t, "ready")
	for _, need := range walkthrough.OwnLesson("en", "practice-elections").Needs {
		walkOf(s.M).Progress.Set(walkthrough.OwnLesson("en", need), walkthrough.Reached{Finished: true})
	}
	s.Send(func() { s.lesson().walkTo(s.M, lessonstate.Position{Step: len(walkOf(s.M).Lesson.Steps)}) })
	s.Shows("to practise, type :walk practice-elections")
	s.Press("?", "/", "predict")
	s.Shows("quiz")
	s.Press("esc", "q", ":quiz", "enter")
	s.Shows("1 of 18: Predict the next Ready")
	s.Press(":quiz members", "enter")
	s.Shows("1 of 14: Predict the next Ready")
}

// The box is empty while the question is open. With the answer, it has the Ready that decides, or says that there is none.
func TestThePracticeShowsItsFactsAndThenTheReady(t *testing.T) {
	for _, tt := range []struct {
		lesson       string
		step         int
		facts, ready []string
	}{
		{"practice-elections", 6, []string{"9 of 14"}, []string{"no Ready"}},
		{"practice-elections", 13, []string{"n2   […1/2][2/3]  ·    none"}, []string{"MsgVoteResp → n1 ✗ rejected"}},
		{"practice-replication", 3, []string{"knows no leader yet", "commit index 0"}, []string{"MsgAppResp → n1 ✗ hint 1/2"}},
		{"practice-replication", 11, []string{"[2/3][2/4][2/5]", "▐3/4▌"}, []string{"3/4, replaces 2/4…2/5"}},
		{"practice-replication", 12, []string{"[2/4][3/5]"}, []string{"[2/4][3/5]", "MsgApp → n2 with 3/5"}},
	} {
		s := openInCourse(t, tt.lesson)
		s.Send(func() { s.lesson().walkTo(s.M, lessonstate.Position{Step: tt.step - 1}) })
		s.Shows(append(tt.facts, "─ ? ─", "apply CommittedEntries ?")...)
		s.Press("1", " ")
		s.Shows(append(tt.ready, "Ready?")...)
	}
}
