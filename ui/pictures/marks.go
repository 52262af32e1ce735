package pictures

import (
	"errors"
	"slices"
	"strings"

	"raftviz/cluster/command"
	"raftviz/cluster/say"
	"raftviz/cluster/script"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/internal/views/faultrow"
	"raftviz/ui/lang"
	"raftviz/ui/lessons/lessonstate"
	"raftviz/ui/screen"
	"raftviz/walkthrough"
)

// Check draws each step of a lesson at 80×24, without a terminal. It returns an error for the first mark whose item is not
// visible together with its text, and a warning for each step whose picture lacks its ring or a fault, and for each mark
// of unlike items. The lesson must have passed its own Check.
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
		case errors.As(err, new(*script.Error)):
			return warnings, err
		case err != nil && slices.ContainsFunc(l.Steps, hasMarks):
			return warnings, inStep(err)
		case err != nil: // the screen has limits that a script has not
			return append(warnings, inStep(err)), nil
		}
		warnings = append(warnings, h.findUnlikeItems()...)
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
		return errors.New(h.Status.Current().Note)
	}
	options := 0
	if q := w.Question(); q != nil {
		options = len(q.Options)
	}
	for answer := range options + 1 {
		if answer > 0 {
			w.Answers[w.Step] = lessonstate.ChoiceOfNumber(w.Question(), answer-1)
		}
		f := h.Drawn()
		for _, m := range f.Lesson.Marks {
			if len(f.AreasOf(m)) == 0 {
				hidden := say.Errorf("the item is not on a screen of %dx%d; choose another view or zoom, or shorten the text", frame.FullWidth, frame.FullHeight)
				if isOfNode := m.Kind == "node" || m.Kind == "progress" || m.Kind == "configuration"; isOfNode && f.View().Node(view.NodeID(m.Number)) == nil {
					hidden = say.Errorf("the cluster has no node %d at this step", m.Number)
				}
				return h.errorAt(m, command.NewUnmet("mark", hidden, m.String()))
			}
		}
	}
	return nil
}

// findUnlikeItems returns a warning for each shown mark that hits unlike items.
func (h *headlessLesson) findUnlikeItems() (warnings []error) {
	f := h.Drawn()
	for _, m := range f.Lesson.Marks {
		if filters := f.MissingFilters(m); filters != nil {
			unlike := say.Errorf("%v marks unlike items; add one of these, or list all values: %s", m.String(), strings.Join(filters, " "))
			warnings = append(warnings, h.errorAt(m, unlike))
		}
	}
	return warnings
}

// errorAt adds the line of a mark's link to an error. If the step has the link twice, the text about the result has the last.
func (h *headlessLesson) errorAt(m walkthrough.Mark, err error) error {
	w := h.walk
	lines, found := strings.Split(w.Lesson.Whole().Source(), "\n"), w.Current().Line
	if next := w.Step + 1; next < len(w.Lesson.Steps) {
		lines = lines[:w.Lesson.Steps[next].Line-1]
	}
	for i := found; i < len(lines); i++ {
		if isFirst := found == w.Current().Line; (isFirst || w.Ran) && strings.Contains(lines[i], "("+m.String()+")") {
			found = i + 1
		}
	}
	return &script.Error{Name: w.Lesson.File, Line: found, Err: err}
}
