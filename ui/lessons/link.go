package lessons

import (
	"slices"

	"raftviz/cluster/say"
	"raftviz/cluster/script"
	"raftviz/ui/internal/link"
	"raftviz/ui/lessons/lessonstate"
	"raftviz/ui/screen"
	"raftviz/walkthrough"
)

// This file makes and opens links to lessons.

// Share returns the link to the lesson. A user without files must not get the teacher's file, and gets only the cluster.
func (r *reader) Share(m *screen.Model) (screen.SharedLink, error) {
	mayPassOn := lessonstate.IsOfCourse(r.walk.Lesson) || m.Role().Rights().Files
	switch {
	case mayPassOn && !m.Away():
		l, err := linkToLesson(r.walk)
		return screen.SharedLink{Link: l}, err
	case r.walk.Lesson.Withholds && r.walk.Lesson.Tasks() != nil:
		return screen.SharedLink{}, say.Errorf("this lesson withholds its solutions, and the cluster's history can have one")
	}
	s, err := r.Mode.Share(m)
	s.After = m.T("This link has the cluster, but not the text of the lesson.")
	return s, err
}

// Place keeps the text of a lesson that comes from a link, because the progress belongs to that text.
func (r *reader) Place(*screen.Model) (string, link.Link) {
	l, err := linkToLesson(r.walk)
	switch {
	case r.walk.Lesson.IsLinked():
		l.Markdown = r.walk.Lesson.Whole().Source()
	case err != nil:
		l = link.Link{}
	}
	return r.walk.Lesson.Title, l
}

// linkToLesson returns the link to the reader's position.
func linkToLesson(w *lessonstate.Walk) (link.Link, error) {
	step := min(w.Step, len(w.Lesson.Steps)-1)
	l := link.Link{Step: w.Lesson.StoredNumber(step) + 1, Ran: w.Ran || w.Current() == nil}
	if lessonstate.IsOfCourse(w.Lesson) {
		l.Lesson = w.Lesson.Name
		return l, nil
	}
	public := w.Lesson.ForLink()
	l.Markdown, l.Name = public.Source(), public.OrderName()
	if at := slices.IndexFunc(public.Steps, func(s walkthrough.Step) bool { return s.ClosedBy > 0 }); at >= 0 { // no reader could open it
		return l, say.Errorf("later steps need the withheld solution of step %d; begin the next commands with cluster", public.Steps[at].ClosedBy)
	}
	if len(l.Markdown) > link.MaxText {
		return l, say.Errorf("the lesson has %d bytes; at most %d are allowed", len(l.Markdown), link.MaxText)
	}
	return l, checkLinkedLines(public)
}

func (library) OpenLink(m *screen.Model, l link.Link) error {
	if l.Lesson == "" {
		return openLinkedMarkdown(m, l)
	}
	course, progress := courseOf(m)
	w := Walk{Lesson: walkthrough.OwnLesson(m.Code(), l.Lesson), Course: course, Progress: progress}
	if w.Lesson == nil {
		return say.Errorf("there is no lesson %.30q", l.Lesson)
	}
	return showLinkedStep(m, w, l)
}

// openLinkedMarkdown opens a lesson whose text is in a link. No lesson can name a file: see walkthrough.Parse.
func openLinkedMarkdown(m *screen.Model, l link.Link) error {
	lesson, err := walkthrough.ParseLinkedAs(l.Name, l.Markdown)
	if err != nil {
		return err
	}
	if err := checkLinkedLines(lesson); err != nil {
		return err
	}
	_, progress := courseOf(m)
	return showLinkedStep(m, Walk{Lesson: lesson, Progress: progress, untrusted: true}, l)
}

// checkLinkedLines returns an error if a command of a lesson is too long for a link.
func checkLinkedLines(l *walkthrough.Lesson) error {
	for _, step := range l.Steps {
		for _, line := range slices.Concat(step.Lines, checksOf(step.Task)) {
			if n, limit := len(line.Command.String()), screen.LinkLimits().Line; n > limit {
				return &script.Error{Name: l.File, Line: line.Number, Err: say.Errorf("the line has %d bytes; %d are allowed here", n, limit)}
			}
		}
	}
	return nil
}

// checksOf returns the checks of a task, which can be nil.
func checksOf(t *walkthrough.Task) (lines []script.Line) {
	if t == nil {
		return nil
	}
	for _, c := range slices.Concat(t.Checks, t.Always) {
		lines = append(lines, script.Line{Number: t.Line, Command: c})
	}
	return lines
}

// showLinkedStep opens a lesson at the step that a link names.
func showLinkedStep(m *screen.Model, w Walk, l link.Link) error {
	switch step, isSame := w.Lesson.StepOfNumber(l.Step - 1); {
	case l.Step == link.NoStep:
	case step < 0 || step >= len(w.Lesson.Steps):
		return say.Errorf("the lesson has the steps 1 to %d", w.Lesson.StoredNumber(len(w.Lesson.Steps)-1)+1)
	default:
		w.linked = &lessonstate.Position{Step: step, Ran: l.Ran && isSame || !w.Lesson.Steps[step].HasResult()}
	}
	m.Open(Show(w))
	return nil
}
