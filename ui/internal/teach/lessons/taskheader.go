package lessons

import (
	"slices"

	"raftviz/cluster/grade"
	"raftviz/ui/internal/screen"
	"raftviz/ui/internal/teach/lessonstate"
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

// Header returns what "save" writes above the current branch. If the lesson has played a solution there, the header
// says so, because the file can earn a point with it. A solution in the setup of the task that the header names earns none.
func (l *lessonMode) Header(m *screen.Model) *grade.Header {
	played := l.walk.SolutionsOn(m.State().Branch, m.State().Branches)
	if l.walk.Header() == nil {
		return &grade.Header{SawSolution: len(played) > 0}
	}
	beginning, _ := l.walk.Place(lessonstate.Position{Step: l.walk.Step})
	inSetup := l.walk.SolutionsBefore(beginning, m.State().Branches)
	isBeyondSetup := func(task int) bool { return !slices.Contains(inSetup, task) }
	h := *l.walk.Header()
	h.SawSolution = h.SawSolution || slices.ContainsFunc(played, isBeyondSetup)
	return &h
}
