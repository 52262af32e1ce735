package lessonstate

// This file has the bar that keeps a withheld solution from a student.

// Allowed returns p, or else the task at which a reader without solutions must stop on their way to p.
func (w *Walk) Allowed(p Position) Position {
	for _, task := range w.Lesson.Tasks() {
		if task == p.Step || task < p.Step && w.Bars(task) {
			return Position{Step: task}
		}
	}
	return p
}

// Bars reports whether the steps after a task would show its solution to a reader who has not solved it.
func (w *Walk) Bars(task int) bool {
	return w.PresenterStep <= task && !w.Passed(task) && w.BuildsOn(task)
}
