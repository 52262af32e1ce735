package lessons

import (
	"path/filepath"
	"strings"
	"testing"
	"time"

	tea "github.com/charmbracelet/bubbletea"

	"raftviz/cluster/command"
	"raftviz/ui/screen"
	"raftviz/ui/screen/cmdrunner"
	"raftviz/ui/screen/screentest"
)

// A reader can type faster than the commands of a step run. No key acts between two of the
// commands.
func TestKeysWaitForTheEndOfAStep(t *testing.T) {
	s := openLesson(t, 80, 24, small)
	s.Send(screentest.Runes(" T"))
	if got := strings.Join(s.M.Viewer.State().Commands, "; "); got != "settle; until leader != 0; tick all" || !s.M.Away() {
		t.Errorf("the commands are %q, free play %v; want the two of the step and then tick all in free play", got, s.M.Away())
	}
	s.Send(screentest.Runes("L "))
	s.at(2, true) // after L, space goes on with the lesson and does not run a step of the cluster
	s.Press("backspace", "backspace", "backspace")
	s.Send(screentest.Runes("    "))
	s.at(3, true)
}

func TestKeysWaitForTheStartOfALesson(t *testing.T) {
	l, p := smallLesson(t)
	probe, err := withTools(Show(Walk{Lesson: l, Progress: p})).Probe()
	if err != nil {
		t.Fatal(err)
	}
	s := &lessonScreen{screentest.New[*screen.Model](t, probe), p}
	s.Update(tea.WindowSizeMsg{Width: 80, Height: 24})
	s.Send(screentest.Runes("2  "))
	s.at(1, true)
	s.Shows("✓ right: n3")
}

// engine returns the engine that runs the commands of the screen.
func (s *lessonScreen) engine() (e *cmdrunner.Engine) {
	work := func(given *cmdrunner.Engine) cmdrunner.Outcome {
		e = given
		return e.Run(command.Line{}) // an empty line does nothing
	}
	s.Send(func() { s.M.BeginWork(command.Read(""), work, func(screen.Outcome) {}) })
	return e
}

// A step has several commands. Esc stops all of them, not only the running one. The engine is locked, so that the first
// command ends only after esc.
func TestEscStopsAStepOfALesson(t *testing.T) {
	s := openLesson(t, 80, 24, small)
	e := s.engine()
	s.SetMaxWait(0)
	msgs := make(chan tea.Msg, 100)
	e.WithLab(e.Last().Lab, func() {
		for _, k := range []tea.KeyMsg{screentest.Runes(" "), screentest.Runes("T"), {Type: tea.KeyEsc}} {
			_, cmd := s.Update(k)
			screentest.Perform(cmd, msgs)
		}
	})
	s.WaitUntilIdle(msgs)
	s.SetMaxWait(time.Minute)
	s.Status("", "stopped; ")
	if got := s.M.Viewer.State().Commands; len(got) > 1 || len(walkOf(s.M).Done) > 0 {
		t.Errorf("the commands %q have run and %d steps are done, want at most one command and no step", got, len(walkOf(s.M).Done))
	}
	s.Press("L")
	s.at(1, false)
	s.Press(" ")
	s.at(1, true)
	s.Shows("It leads term 2.")
}

func TestACommandWithoutStepsDoesNotStartFreePlay(t *testing.T) {
	s := openLesson(t, 80, 24, small)
	s.Press(" ")
	for _, line := range []string{"timeout 9 3", "deliver #99", "bogus", "rules", "breakpoint leader == 9", "show cluster"} {
		s.Press(":", line, "enter", "esc")
		s.at(1, true)
	}
	if n := len(s.M.Viewer.State().Branches); n != 1 {
		t.Errorf("there are %d branches, want 1", n)
	}
	s.Do("put x 1")
	s.Status("put x 1", "branch-1 begins at step")
}

func TestAnotherClusterOrFileStartsFreePlay(t *testing.T) {
	s := openLesson(t, 80, 24, small)
	s.Press(" ")
	s.Do("cluster nodes=5 seed=9", "settle")
	s.Shows("free play")
	file := filepath.Join(t.TempDir(), "a.raft")
	s.Press("L")
	s.at(1, true)
	s.Do("put mine 1", "save "+file, "load "+file)
	s.Shows("free play")
	s.Press("L", " ", " ", " ")
	s.at(3, true)
	if s.M.Viewer.State().Branch.Name != "main" {
		t.Errorf("the lesson goes on in the branch %s, want main", s.M.Viewer.State().Branch.Name)
	}
}

func TestADisabledKeyOfALessonSaysWhy(t *testing.T) {
	s := openLesson(t, 80, 24, small)
	s.Press(" ", "T", "backspace")
	s.Status("", "backspace back: you have left the lesson; L returns to it")
}

func TestALongTextScrollsWithKeysAndTheWheel(t *testing.T) {
	s := openLesson(t, 80, 24, strings.Replace(small, "The one whose", strings.Repeat("One more row.\n\n", 20)+"The one whose", 1))
	s.Shows("J ")
	s.Press(strings.Repeat("J", 40))
	s.Shows("Who wins?", "rows above")
	if strings.Contains(s.M.View(), "more rows") {
		t.Errorf("J does not scroll to the end of the text:\n%s", s.M.View())
	}
	s.Press("K")
	s.Shows("J 1 more row")
	down, up := tea.MouseButtonWheelDown, tea.MouseButtonWheelUp
	for _, b := range []tea.MouseButton{down, down, up} {
		s.Send(tea.MouseMsg{X: 9, Y: 5, Button: b, Action: tea.MouseActionPress})
	}
	s.Shows("J 3 more rows")
	s.Press(" ") // the text after the commands is shown from its beginning
	s.Shows("It leads term 2.")
}

// In free play, the key 2 shows a view. A click on the answer 2 must not do that.
func TestAClickOnAnAnswerNeverShowsAView(t *testing.T) {
	s := openLesson(t, 80, 24, small)
	s.Press("T") // free play
	page := s.M.Frame().Page
	s.Press("3")
	if s.M.Frame().Page == page {
		t.Fatal("in free play, the key 3 does not show a view")
	}
	page = s.M.Frame().Page
	s.Click("2 n3")
	if s.M.Frame().Page != page {
		t.Errorf("a click on the answer 2 shows the view %v", s.M.Frame().Page)
	}
	s.Status("", "1 … 9 answer: you have left the lesson; L returns to it")
	s.Press("L")
	s.Click("2 n3")
	s.Status("", "answer 2; ")
}

// twoQuestions is the lesson small with a second question, in step 3.
var twoQuestions = strings.Replace(small, "```raft view=logs", "```question\nWho leads?\n- n1 :: leader == 1\n- n3 :: leader == 3\n```\n\n```raft view=logs", 1)

func TestEachOpenQuestionAsksOnceForAnAnswer(t *testing.T) {
	s := openLesson(t, 80, 24, twoQuestions)
	walkOf(s.M).Urged = 0
	for _, step := range []int{1, 3} {
		s.Press(" ")
		s.at(step, false)
		s.Shows("choose an answer with 1 … 2")
		s.Press(" ")
		s.at(step, true)
		s.Press(" ", " ")
	}
}

func TestGoingBackInALessonRemovesAnOldError(t *testing.T) {
	s := openLesson(t, 80, 24, twoQuestions)
	s.Press(" ", " ", " ", "7")
	s.Shows("there is no answer 7")
	s.Press("backspace")
	s.at(2, true)
	if strings.Contains(s.M.View(), "there is no answer 7") {
		t.Error("the old error is still shown")
	}
}
