package screen

import (
	"testing"

	"raftviz/cluster/session"
	"raftviz/ui/lessons/lessonstate"
	"raftviz/walkthrough"
)

// This file opens lessons for the tests of what the screen does around them.

// TestLessons and TestLesson are lessons.Course and lessons.Drive. That package imports this one, so bridge_test.go sets
// them from outside.
var (
	TestLessons Lessons
	TestLesson  func(*walkthrough.Lesson, *walkthrough.Progress) (Options, func(*Model, lessonstate.Position))
)

// lessonScreen is a screen with a lesson.
type lessonScreen struct {
	*screen
	walk *lessonstate.Walk
	goTo func(*Model, lessonstate.Position)
}

// showLesson returns a screen of w by h cells with a lesson, whose steps do not play.
func showLesson(t *testing.T, w, h int, l *walkthrough.Lesson) *lessonScreen {
	progress, _ := walkthrough.OpenProgress("")
	o, goTo := TestLesson(l, progress)
	s := newScreen(t, session.New(""), o.Commands...)
	s.M.mode, s.M.appearance.NoMotion = o.Mode, true
	s.Resize(w, h)
	return &lessonScreen{s, o.Mode.Lesson(), goTo}
}

// openLesson is showLesson for the text of a lesson.
func openLesson(t *testing.T, w, h int, source string) *lessonScreen {
	t.Helper()
	l, err := walkthrough.Parse("small.md", source)
	if err != nil {
		t.Fatal(err)
	}
	return showLesson(t, w, h, l)
}

func (s *lessonScreen) walkTo(p lessonstate.Position) { s.Send(func() { s.goTo(s.M, p) }) }
