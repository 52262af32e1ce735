package lessonstate

import (
	"maps"
	"slices"
)

// This file has the bars that keep a withheld solution, and the answer to a question of the class, from a student.

// Allowed returns p, or else the task at which a reader without solutions must stop on their way to p.
func (w *Walk) Allowed(p Position) Position {
	for _, task := range w.Lesson.Tasks() {
		next, hasNext := w.NextCluster(task)
		if task == p.Step || task < p.Step && w.Bars(task) && (!hasNext || p.Step < next) {
			return Position{Step: task}
		}
	}
	return p
}

// Bars reports whether the steps after a task would show its solution to a reader who has not solved it.
func (w *Walk) Bars(task int) bool {
	return w.PresenterStep <= task && !w.Passed(task) && w.BuildsOn(task)
}

// NextCluster returns the first step after a task that starts a cluster. No solution before it is in its history.
func (w *Walk) NextCluster(task int) (step int, ok bool) {
	for step = task + 1; step < len(w.Lesson.Steps); step++ {
		if lines := w.Lesson.Steps[step].Lines; len(lines) > 0 && lines[0].Command.StartsCluster() {
			return step, true
		}
	}
	return 0, false
}

// LeaveOut replaces Advance at a task that bars the reader: the positions up to the next cluster count as reached, without their
// commands. It reports whether the lesson was at such a task.
func (w *Walk) LeaveOut() bool {
	task := w.latest.Step
	if w.latest.Ran || !slices.Contains(w.Lesson.Tasks(), task) || !w.Bars(task) {
		return false
	}
	next, ok := w.NextCluster(task)
	for here := w.places[w.latest]; ok && w.After(w.latest).Step < next; {
		w.latest = w.After(w.latest)
		if w.places[w.latest] = here; w.latest.Ran {
			w.Done = append(w.Done, Result{barredBy: task + 1})
		}
	}
	return ok
}

// CatchUp takes LeaveOut back if it has left out p, so that the commands after the task run now.
func (w *Walk) CatchUp(p Position) {
	if p.Step >= len(w.Done) {
		return
	}
	task := Position{Step: w.Done[p.Step].barredBy - 1}
	if task.Step < 0 || p == task {
		return
	}
	w.latest, w.Done = task, slices.Clone(w.Done[:task.Step])
	maps.DeleteFunc(w.places, func(at Position, _ Location) bool { return at.Step >= task.Step && at != task })
}

// AllowedInClass returns p, or else the furthest position that has no answer which the presenter has yet to show. question is
// then the step of that answer. The reader can pass a question that the presenter has skipped, but cannot read a later one.
func (w *Walk) AllowedInClass(p Position, presenterStep int, isAnswered func(step int) bool) (allowed Position, question int) {
	presenterStep = max(presenterStep, w.PresenterStep)
	for step, s := range w.Lesson.Steps[:min(p.Step+1, len(w.Lesson.Steps))] {
		switch {
		case s.Question == nil, isAnswered(step), step < min(presenterStep, p.Step):
		case step <= presenterStep:
			return Position{Step: step}, step
		default:
			return Position{step - 1, w.Lesson.Steps[step-1].Task == nil}, step
		}
	}
	return p, 0
}
