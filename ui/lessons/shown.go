package lessons

import (
	"slices"

	"raftviz/ui/screen"
)

// This file says which solutions a screen shows. It reads the shown cluster, so the way that has led there does not matter.

// ListPlayedSolutions returns the steps of the tasks whose solution the lesson has played in the history of the shown step.
// It returns nil for a screen that runs no lesson.
func ListPlayedSolutions(m *screen.Model) []int {
	l, ok := m.Mode().(*lessonMode)
	if !ok {
		return nil
	}
	w := l.walk
	tasks := w.SolutionsBefore(here(&m.State), m.Viewer.State().Branches)
	if showsText := w.Task() != nil && w.Ran; showsText && !slices.Contains(tasks, w.Step) {
		tasks = append(tasks, w.Step)
	}
	return tasks
}

// ListShownSolutions is ListPlayedSolutions for those who watch the screen. They also see the user's attempt, if that is solved
// or repeats a solution.
func ListShownSolutions(m *screen.Model) []int {
	tasks := ListPlayedSolutions(m)
	l, ok := m.Mode().(*lessonMode)
	if !ok || l.attempted == nil {
		return tasks
	}
	w := l.walk
	isSolution := w.Attempt.Reached || l.repeatsSolution
	isShown := w.OpenTask() == l.attempted || w.HasMovesBefore(here(&m.State), m.Viewer.State().Branches)
	if isSolution && isShown {
		tasks = append(tasks, l.attemptedStep())
	}
	return tasks
}

// AskBeforeSolution asks whether to show a solution. does says who will see it. The selected answer is no.
func AskBeforeSolution(m *screen.Model, does string, show screen.Action) {
	m.Pause()
	m.AskBeforeLoss(m.T("show the solution?"), func(*screen.Model) []screen.Item { return []screen.Item{{Key: "y", Does: does, Act: show}} })
}
