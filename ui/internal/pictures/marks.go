package pictures

import (
	"errors"
	"slices"

	"raftviz/cluster/command"
	"raftviz/cluster/say"
	"raftviz/cluster/script"
	"raftviz/ui/frame"
	"raftviz/ui/internal/screen"
	"raftviz/ui/internal/walk"
	"raftviz/ui/lang"
	"raftviz/walkthrough"
)

// CheckMarks draws each step of a lesson at 80×24, without a terminal. It returns an error for the first mark whose item is
// not visible together with its text. The lesson must have passed its own Check.
func CheckMarks(l *walkthrough.Lesson) (err error) {
	hasMarks := func(s walkthrough.Step) bool { return len(s.Marks(false))+len(s.Marks(true)) > 0 }
	if !slices.ContainsFunc(l.Steps, hasMarks) {
		return nil
	}
	p := Picture{Width: frame.FullWidth, Height: frame.FullHeight, Appearance: screen.Appearance{Language: lang.Of(l.Language)}}
	h, err := p.startLesson(l)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, h.Close()) }()
	for at := h.walk.Beginning(0); at.Step < len(l.Steps); at = h.walk.After(at) {
		if err := h.checkMarksAt(at); err != nil {
			return &script.Error{Name: l.File, Line: l.Steps[at.Step].Line, Err: err}
		}
	}
	return nil
}

// checkMarksAt checks the marks at a position of the lesson. It tries each answer, because the explanation of a wrong one
// takes rows from the view.
func (h *headlessLesson) checkMarksAt(at walk.Position) error {
	h.goTo(h.Model, at)
	w := h.walk
	if w.Position != at {
		return errors.New(h.Status().Note)
	}
	options := 0
	if q := w.Question(); q != nil {
		options = len(q.Options)
	}
	for answer := range options + 1 {
		if answer > 0 {
			w.Answers[w.Step] = answer
		}
		f := h.Drawn()
		for _, m := range f.Lesson.Marks {
			if len(f.AreasOf(m)) == 0 {
				hidden := say.Errorf("the item is not on a screen of %dx%d; choose another view or zoom, or shorten the text", frame.FullWidth, frame.FullHeight)
				return command.NewUnmet("mark", hidden, m.String())
			}
		}
	}
	return nil
}
