package lessonstate

import (
	"maps"
	"slices"

	"raftviz/walkthrough"
)

// This file says which steps are open to the reader: a withheld solution and an open question close the later ones.

// ChooseAudience gives the walk the lesson that an audience may have. The reader belongs to it, so their solved tasks are known.
func (w *Walk) ChooseAudience(a walkthrough.Audience) {
	w.Lesson = w.Lesson.For(w.addSolved(a))
	w.terms, w.aboutReady = w.Lesson.FirstTerms(), map[int]bool{}
	for _, step := range w.Lesson.Tasks() {
		w.aboutReady[step] = isAboutReady(w.Lesson.Steps[step].Task)
	}
}

// OpenSolved opens the steps that need a task which the reader has solved since the last call.
func (w *Walk) OpenSolved() {
	if a := w.addSolved(w.Lesson.Audience); len(a.Known) > len(w.Lesson.Audience.Known) {
		w.ChooseAudience(a)
	}
}

// addSolved adds the reader's solved tasks to an audience. A presenter adds only the shown one, because they can reload an edited
// lesson, whose steps have other numbers than their progress.
func (w *Walk) addSolved(a walkthrough.Audience) walkthrough.Audience {
	if !a.Withholds {
		return a
	}
	for _, task := range w.Lesson.Whole().Tasks() {
		isSolvedNow := task == w.Step && w.OpenTask() != nil && w.Attempt.Reached
		if isSolvedNow || w.Presents == nil && w.Passed(task) {
			a = a.Knowing(w.Lesson, task)
		}
	}
	return a
}

// Allowed returns p if it is open. If p needs a withheld solution, it returns the beginning of that task.
func (w *Walk) Allowed(p Position) Position {
	if p.Step == len(w.Lesson.Steps) || !w.Lesson.Audience.Withholds {
		return p
	}
	s := &w.Lesson.Steps[p.Step]
	if s.ClosedBy > 0 {
		return Position{Step: s.ClosedBy - 1}
	}
	return Position{p.Step, p.Ran && s.Task == nil}
}

// NextOpen returns the next step that is not closed, or len(Steps) if there is none.
func (w *Walk) NextOpen() int {
	step := w.Step + 1
	for step < len(w.Lesson.Steps) && w.Lesson.Steps[step].ClosedBy > 0 {
		step++
	}
	return step
}

// CatchUp forgets the results of the steps that lack a solution which the reader now has, so that they run again on the way to p.
func (w *Walk) CatchUp(p Position) {
	last := min(p.Step, len(w.Done)-1)
	if last < 0 {
		return
	}
	task := Position{Step: w.Done[last].unsolved - 1}
	if task.Step < 0 || w.Done[last].unsolved == w.Lesson.Steps[last].Unsolved {
		return
	}
	w.latest, w.Done = task, slices.Clone(w.Done[:task.Step])
	maps.DeleteFunc(w.places, func(at Position, _ Location) bool { return at.Step >= task.Step && at != task })
}

// FirstUnseenQuestion returns the first step with a question whose result the reader has not seen, -1 for none.
func (w *Walk) FirstUnseenQuestion() int {
	seen := w.Progress.Of(w.Lesson).Seen
	for step, s := range w.Lesson.Steps {
		if s.Question != nil && !slices.Contains(seen, step) {
			return step
		}
	}
	return -1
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
			return w.Allowed(Position{step - 1, w.Lesson.Steps[step-1].Task == nil}), step
		}
	}
	return p, 0
}
