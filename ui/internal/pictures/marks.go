package pictures

import (
	"errors"
	"slices"

	"raftviz/cluster/command"
	"raftviz/cluster/say"
	"raftviz/cluster/script"
	"raftviz/ui/frame"
	"raftviz/ui/internal/pane/faultrow"
	"raftviz/ui/internal/screen"
	"raftviz/ui/internal/teach/lessonstate"
	"raftviz/ui/lang"
	"raftviz/walkthrough"
)

// Check draws each step of a lesson at 80×24, without a terminal. It returns an error for the first mark whose item is not
// visible together with its text, and a warning for each step whose picture lacks its ring or a fault. The lesson must have
// passed its own Check.
func Check(l *walkthrough.Lesson) (warnings []error, err error) {
	p := Picture{Width: frame.FullWidth, Height: frame.FullHeight, Appearance: screen.Appearance{Language: lang.Of(l.Language)}}
	h, err := p.startLesson(l)
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, h.Close()) }()
	warned := -1
	for at := h.walk.Beginning(0); at.Step < len(l.Steps); at = h.walk.After(at) {
		inStep := func(err error) error { return &script.Error{Name: l.File, Line: l.Steps[at.Step].Line, Err: err} }
		switch err := h.checkMarksAt(at); {
		case err != nil && slices.ContainsFunc(l.Steps, hasMarks):
			return warnings, inStep(err)
		case err != nil: // the screen has limits that a script has not
			return append(warnings, inStep(err)), nil
		}
		if lack := h.checkPicture(); lack != nil && warned != at.Step {
			warnings, warned = append(warnings, inStep(lack)), at.Step
		}
	}
	return warnings, nil
}

func hasMarks(s walkthrough.Step) bool { return len(s.Marks(false))+len(s.Marks(true)) > 0 }

// checkPicture says what the shown picture lacks, nil for nothing.
func (h *headlessLesson) checkPicture() error {
	f, l := h.Frame(), h.Layout()
	needsFaults := faultrow.HasCut(f.View()) || faultrow.HasCrash(f.View()) && l.Panes[frame.NodesPane].Empty()
	switch {
	case l.Ring.Nodes > 0:
	case f.Ring && f.Page == frame.ClusterPage:
		return say.Errorf("the ring does not fit on a screen of %dx%d, so the row is shown; shorten the text", frame.FullWidth, frame.FullHeight)
	case needsFaults && (l.Faults.Empty() || !faultrow.Fits(f, l.Faults.W)):
		return say.Errorf("a screen of %dx%d does not show all crashes and cut links; choose view=ring", frame.FullWidth, frame.FullHeight)
	}
	return nil
}

// checkMarksAt checks the marks at a position of the lesson. It tries each answer, because the explanation of a wrong one
// takes rows from the view.
func (h *headlessLesson) checkMarksAt(at lessonstate.Position) error {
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
