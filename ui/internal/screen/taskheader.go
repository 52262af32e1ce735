package screen

import (
	"slices"

	"raftviz/cluster/grade"
	"raftviz/ui/internal/walk"
)

// taskHeader returns the header for a file with the reader's work on the shown task, nil if the step has none. It keeps the
// help that the reader has had in all attempts.
func (l *lessonMode) taskHeader() *grade.Header {
	w := l.walk
	if w.Task() == nil {
		return nil
	}
	if l.headers[w.Step] == nil {
		l.headers[w.Step] = &grade.Header{Task: w.Lesson.TaskID(w.Step)}
	}
	return l.headers[w.Step]
}

// noteHeader notes that the reader sees the solution of a task that they have not solved, and reports their help.
func (l *lessonMode) noteHeader(m *Model) {
	h := l.taskHeader()
	if h == nil {
		return
	}
	if l.walk.Ran && !l.walk.Passed(l.walk.Step) {
		h.SawSolution = true
	}
	m.role.Worked(m)
}

func (l *lessonMode) beforeSave(m *Model) { m.engine.SetHeader(l.savedHeader(m)) }

// savedHeader returns what "save" writes above the current branch. If the lesson has played a solution there, the header
// says so, because the file can earn a point with it. A solution in the setup of the task that the header names earns none.
func (l *lessonMode) savedHeader(m *Model) grade.Header {
	played := l.playedSolutions(m)
	if l.taskHeader() == nil {
		return grade.Header{SawSolution: len(played) > 0}
	}
	beginning, _ := l.walk.Place(walk.Position{Step: l.walk.Step})
	inSetup := l.walk.SolutionsBefore(beginning, m.state.Branches)
	isBeyondSetup := func(task int) bool { return !slices.Contains(inSetup, task) }
	h := *l.taskHeader()
	h.SawSolution = h.SawSolution || slices.ContainsFunc(played, isBeyondSetup)
	return h
}

// playedSolutions returns the steps of the tasks whose solution the lesson has played on the current branch.
func (l *lessonMode) playedSolutions(m *Model) []int {
	end := walk.Location{Branch: m.state.Branch.Name, At: m.state.Branch.Newest}
	return l.walk.SolutionsBefore(end, m.state.Branches)
}
