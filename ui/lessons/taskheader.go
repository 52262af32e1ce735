package lessons

import (
	"slices"

	"raftviz/cluster/grade"
	"raftviz/cluster/session"
	"raftviz/ui/lessons/lessonstate"
	"raftviz/ui/screen"
)

// noteHeader notes that the reader sees the solution of a task that they have not solved, and reports their help.
func (l *lessonMode) noteHeader(m *screen.Model) {
	h := l.walk.Header()
	if h == nil {
		return
	}
	if l.walk.Ran && !l.walk.Passed(l.walk.Step) {
		h.SawSolution = true
	}
	m.Role().Worked(m)
}

// Header returns what "save" writes above a branch. If the lesson has played a solution there, the header
// says so, because the file can earn a point with it. A solution in the setup of the task that the header names earns none.
func (l *lessonMode) Header(m *screen.Model, b session.Branch) *grade.Header {
	played, step := l.walk.SolutionsOn(b, m.Viewer.State().Branches), l.walk.Step
	if b.Name == l.walk.Attempt.Branch {
		step = l.attemptedStep()
	}
	if l.walk.HeaderOf(step) == nil {
		return &grade.Header{SawSolution: len(played) > 0}
	}
	beginning, _ := l.walk.Place(lessonstate.Position{Step: step})
	inSetup := l.walk.SolutionsBefore(beginning, m.Viewer.State().Branches)
	isBeyondSetup := func(task int) bool { return !slices.Contains(inSetup, task) }
	h := *l.walk.HeaderOf(step)
	h.SawSolution = h.SawSolution || slices.ContainsFunc(played, isBeyondSetup)
	return &h
}
