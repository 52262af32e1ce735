package walk

import "raftviz/walkthrough"

// Task returns the task of the shown step, nil for none.
func (w *Walk) Task() *walkthrough.Task {
	if s := w.Current(); s != nil {
		return s.Task
	}
	return nil
}

// OpenTask returns the task on which the reader can work now. It is nil while the lesson shows the solution.
func (w *Walk) OpenTask() *walkthrough.Task {
	if w.Ran || w.Running {
		return nil
	}
	return w.Task()
}

// Passed reports whether a step has run, or for a task whether the reader has ever solved it.
func (w *Walk) Passed(step int) bool {
	if w.Lesson.Steps[step].Task != nil {
		return w.Progress.Of(w.Lesson).Moves(step) > 0
	}
	return step < len(w.Done)
}

// BuildsOn reports whether later steps need the cluster after the solution of a step's task.
func (w *Walk) BuildsOn(task int) bool {
	for _, s := range w.Lesson.Steps[task+1:] {
		if len(s.Lines) > 0 {
			return !s.Lines[0].Command.StartsCluster()
		}
		if s.Question != nil {
			return true
		}
	}
	return false
}
