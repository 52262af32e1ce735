package lessons

import (
	"raftviz/ui/internal/screen"
	"raftviz/ui/internal/teach/lessonstate"
)

// This file keeps the solutions of a lesson from the students of a class: see lessonstate.Walk.Withholds.

// whyWithheld returns why the reader gets no solution and no searching hint, "" if they do.
func (r *reader) whyWithheld(m *screen.Model) string {
	user := m.Role().Rights()
	if r.walk.Lesson.Withholds && !user.Solutions {
		return m.T("this lesson withholds its solutions")
	}
	return screen.Unless(!user.GetsNoSolutions, m.T("the class withholds the solutions of all lessons"))
}

func (r *reader) whyNoHint(m *screen.Model) string {
	hasHint := r.walk.Task() != nil && r.nextHintOfAuthor(m) >= 0
	return screen.Unless(hasHint || r.whyWithheld(m) == "", m.T("this task has no further hint"))
}

// whyBarred returns why the reader may not go to a position: its history would show them a solution.
func (l *lessonMode) whyBarred(m *screen.Model, p lessonstate.Position) string {
	if l.whyWithheld(m) == "" {
		return ""
	}
	for _, task := range l.walk.Lesson.Tasks() {
		if p == (lessonstate.Position{Step: task, Ran: true}) {
			return l.whyWithheld(m)
		}
		if task < p.Step && l.walk.Bars(task, l.firstStep) {
			return m.T("the next steps would show the solution; solve the task first")
		}
	}
	return ""
}
