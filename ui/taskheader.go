package ui

import "raftviz/cluster/grade"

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

// noteHeader tells the engine what "save" writes above the session.
func (l *lessonMode) noteHeader(m *Model) {
	h := l.taskHeader()
	if h == nil {
		m.engine.SetHeader(grade.Header{})
		return
	}
	if l.walk.Ran && !l.walk.Passed(l.walk.Step) {
		h.SawSolution = true
	}
	m.engine.SetHeader(*h)
	m.role.worked(m)
}
