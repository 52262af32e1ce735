package lessons

import (
	"raftviz/ui/lessons/lessonstate"
	"raftviz/ui/screen"
)

// This file keeps the solutions of a lesson from the students of a class: see lessonstate.Walk.Withholds.

// whyWithheld returns why the reader gets no solution and no searching hint, "" if they do.
func (r *reader) whyWithheld(m *screen.Model) string {
	user := m.Role().Rights()
	if r.walk.Lesson.Withholds && !user.Solutions || r.walk.Lesson.LacksSolutions {
		return m.T("this lesson withholds its solutions")
	}
	return screen.Unless(!user.GetsNoSolutions, m.T("the class withholds the solutions of all lessons"))
}

// isBarred reports whether the reader must solve the shown task to see the next step.
func (r *reader) isBarred(m *screen.Model) bool {
	return r.whyWithheld(m) != "" && r.walk.Bars(r.walk.Step)
}

func (r *reader) whyNoHint(m *screen.Model) string {
	hasHint := r.walk.Task() != nil && r.nextHintOfAuthor(m) >= 0
	return screen.Unless(hasHint || r.whyWithheld(m) == "", m.T("this task has no further hint"))
}

// limit returns the furthest position on the way to p that the reader may see, and why that is not p. The history of a
// position can have a withheld solution, or an answer that the presenter has not shown yet. Each way to a step ends in
// reach, which obeys this limit.
func (l *lessonMode) limit(m *screen.Model, p lessonstate.Position) (allowed lessonstate.Position, why string) {
	w, vote := l.walk, m.Role().Rights().OpenVote
	showsAnswer := p.Step > vote.Step || p.Step == vote.Step && p.Ran
	if vote.IsIn(w.Lesson) && showsAnswer {
		p, why = w.Beginning(vote.Step), m.F("the class is voting on step %d; wait until the presenter shows the answer", vote.Step+1)
	}
	if inClass := m.Role().Rights().AllowedInClass; inClass != nil {
		if allowed, question := inClass(w, p); allowed != p {
			p, why = allowed, m.F("the presenter has not answered the question of step %d yet", question+1)
		}
	}
	switch allowed = w.Allowed(p); {
	case allowed == p || l.whyWithheld(m) == "":
		return p, why
	case allowed.Step == p.Step:
		return allowed, l.whyWithheld(m)
	}
	return allowed, m.T("the next steps would show the solution; solve the task first")
}
