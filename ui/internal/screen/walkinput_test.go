package screen

import (
	"path/filepath"
	"strings"
	"testing"
	"time"

	tea "github.com/charmbracelet/bubbletea"

	"raftviz/cluster/session"
)

// A reader can type faster than the commands of a step run. No key acts between two of the
// commands.
func TestKeysWaitForTheEndOfAStep(t *testing.T) {
	s := openLesson(t, 80, 24, small)
	s.send(runes(" T"))
	if got := strings.Join(s.m.state.Commands, "; "); got != "settle; until leader != 0; tick all" || !s.m.Away() {
		t.Errorf("the commands are %q, free play %v; want the two of the step and then tick all in free play", got, s.m.Away())
	}
	s.send(runes("L "))
	s.at(2, true) // after L, space goes on with the lesson and does not run a step of the cluster
	s.press("backspace", "backspace", "backspace")
	s.send(runes("    "))
	s.at(3, true)
}

func TestKeysWaitForTheStartOfALesson(t *testing.T) {
	l, p := smallLesson(t)
	s := &lessonScreen{newScreen(t, session.New(""), l.Cluster.Command.String()), p}
	Walk{Lesson: l, Progress: p}.teach(s.m)
	s.m.Update(tea.WindowSizeMsg{Width: 80, Height: 24})
	s.send(runes("2  "))
	s.at(1, true)
	s.shows("✓ right: n3")
}

// A step has several commands. Esc stops all of them, not only the running one. The engine is locked, so that the first
// command ends only after esc.
func TestEscStopsAStepOfALesson(t *testing.T) {
	s := openLesson(t, 80, 24, small)
	s.m.maxWait = 0
	msgs := make(chan tea.Msg, 100)
	s.m.engine.WithLab(s.m.trace.lab, func() {
		for _, k := range []tea.KeyMsg{runes(" "), runes("T"), {Type: tea.KeyEsc}} {
			_, cmd := s.m.Update(k)
			perform(cmd, msgs)
		}
	})
	s.waitUntilIdle(msgs)
	s.m.maxWait = time.Minute
	s.status("", "stopped; ")
	if got := s.m.state.Commands; len(got) > 1 || len(walkOf(s.m).Done) > 0 {
		t.Errorf("the commands %q have run and %d steps are done, want at most one command and no step", got, len(walkOf(s.m).Done))
	}
	s.press("L")
	s.at(1, false)
	s.press(" ")
	s.at(1, true)
	s.shows("It leads term 2.")
}

func TestACommandWithoutStepsDoesNotStartFreePlay(t *testing.T) {
	s := openLesson(t, 80, 24, small)
	s.press(" ")
	for _, line := range []string{"timeout 9 3", "deliver #99", "bogus", "rules", "breakpoint leader == 9", "show cluster"} {
		s.press(":", line, "enter", "esc")
		s.at(1, true)
	}
	if n := len(s.m.state.Branches); n != 1 {
		t.Errorf("there are %d branches, want 1", n)
	}
	s.do("put x 1")
	s.status("put x 1", "branch-1 begins at step")
}

func TestAnotherClusterOrFileStartsFreePlay(t *testing.T) {
	s := openLesson(t, 80, 24, small)
	s.press(" ")
	s.do("cluster nodes=5 seed=9", "settle")
	s.shows("free play")
	file := filepath.Join(t.TempDir(), "a.raft")
	s.press("L")
	s.at(1, true)
	s.do("put mine 1", "save "+file, "load "+file)
	s.shows("free play")
	s.press("L", " ", " ", " ")
	s.at(3, true)
	if s.m.state.Branch.Name != "main" {
		t.Errorf("the lesson goes on in the branch %s, want main", s.m.state.Branch.Name)
	}
}

func TestADisabledKeyOfALessonSaysWhy(t *testing.T) {
	s := openLesson(t, 80, 24, small)
	s.press(" ", "T", "backspace")
	s.status("", "backspace back: you have left the lesson; L returns to it")
}

func TestALongTextScrollsWithKeysAndTheWheel(t *testing.T) {
	s := openLesson(t, 80, 24, strings.Replace(small, "The one whose", strings.Repeat("One more row.\n\n", 20)+"The one whose", 1))
	s.shows("J ")
	s.press(strings.Repeat("J", 40))
	s.shows("Who wins?", "rows above")
	if strings.Contains(s.m.View(), "more rows") {
		t.Errorf("J does not scroll to the end of the text:\n%s", s.m.View())
	}
	s.press("K")
	s.shows("J 1 more row")
	down, up := tea.MouseButtonWheelDown, tea.MouseButtonWheelUp
	for _, b := range []tea.MouseButton{down, down, up} {
		s.send(tea.MouseMsg{X: 9, Y: 5, Button: b, Action: tea.MouseActionPress})
	}
	s.shows("J 3 more rows")
	s.press(" ") // the text after the commands is shown from its beginning
	s.shows("It leads term 2.")
}

// In free play, the key 2 shows a view. A click on the answer 2 must not do that.
func TestAClickOnAnAnswerNeverShowsAView(t *testing.T) {
	s := openLesson(t, 80, 24, small)
	s.press("T") // free play
	page := s.m.page
	s.press("3")
	if s.m.page == page {
		t.Fatal("in free play, the key 3 does not show a view")
	}
	page = s.m.page
	s.click("2 n3")
	if s.m.page != page {
		t.Errorf("a click on the answer 2 shows the view %v", s.m.page)
	}
	s.status("", "1 … 9 answer: you have left the lesson; L returns to it")
	s.press("L")
	s.click("2 n3")
	s.status("", "answer 2; ")
}

// twoQuestions is the lesson small with a second question, in step 3.
var twoQuestions = strings.Replace(small, "```raft view=logs", "```question\nWho leads?\n- n1 :: leader == 1\n- n3 :: leader == 3\n```\n\n```raft view=logs", 1)

func TestEachOpenQuestionAsksOnceForAnAnswer(t *testing.T) {
	s := openLesson(t, 80, 24, twoQuestions)
	walkOf(s.m).Urged = 0
	for _, step := range []int{1, 3} {
		s.press(" ")
		s.at(step, false)
		s.shows("choose an answer with 1 … 2")
		s.press(" ")
		s.at(step, true)
		s.press(" ", " ")
	}
}

func TestGoingBackInALessonRemovesAnOldError(t *testing.T) {
	s := openLesson(t, 80, 24, twoQuestions)
	s.press(" ", " ", " ", "7")
	s.shows("there is no answer 7")
	s.press("backspace")
	s.at(2, true)
	if strings.Contains(s.m.View(), "there is no answer 7") {
		t.Error("the old error is still shown")
	}
}
