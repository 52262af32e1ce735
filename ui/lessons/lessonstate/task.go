package lessonstate

import (
	"regexp"
	"slices"

	"raftviz/cluster/command"
	"raftviz/cluster/grade"
	"raftviz/cluster/script"
	"raftviz/cluster/session"
	"raftviz/cluster/view"
	"raftviz/walkthrough"
)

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

// Passed reports whether the reader has ever seen the result of a step, or has solved its task.
func (w *Walk) Passed(step int) bool {
	if w.Lesson.Whole().Steps[step].Task != nil {
		return w.Progress.Of(w.Lesson).Moves(step) > 0
	}
	return slices.Contains(w.seenSteps(), step)
}

// SolutionsBefore returns the steps of the tasks whose solution the lesson has played in the history of a location. A part
// of a solution counts too.
func (w *Walk) SolutionsBefore(l Location, branches []session.Branch) (tasks []int) {
	for _, task := range w.Lesson.Tasks() {
		from, hasSetup := w.places[Position{task, false}]
		if hasSetup && lastShared(l, w.places[Position{task, true}].Branch, branches) > from.At { // only the lesson adds steps to its branch
			tasks = append(tasks, task)
		}
	}
	return tasks
}

// HasMovesBefore reports whether the history of a location has a move of the reader's attempt.
func (w *Walk) HasMovesBefore(l Location, branches []session.Branch) bool {
	return lastShared(l, w.Attempt.Branch, branches) > w.Attempt.Start
}

// lastShared returns the last step of a branch that is in the history of a location, 0 for none.
func lastShared(l Location, branch string, branches []session.Branch) int {
	for _, b := range slices.Backward(branches) { // a parent is older than its child
		if b.Name != l.Branch {
			continue
		}
		if b.Name == branch {
			return l.At
		}
		l = Location{b.Parent, min(l.At, b.Fork)}
	}
	return 0
}

// Header returns the header for a file with the reader's work on the shown task, nil if the step has none. It keeps the
// help that the reader has had in all attempts.
func (w *Walk) Header() *grade.Header { return w.HeaderOf(w.Step) }

// HeaderOf is Header for any step.
func (w *Walk) HeaderOf(step int) *grade.Header {
	if !slices.Contains(w.Lesson.Tasks(), step) {
		return nil
	}
	if w.headers[step] == nil {
		w.headers[step] = &grade.Header{Task: w.Lesson.TaskID(step)}
	}
	return w.headers[step]
}

// IsAttempt reports whether a branch has the reader's attempt at the open task.
func (w *Walk) IsAttempt(b session.Branch) bool {
	return w.OpenTask() != nil && b.Name == w.Attempt.Branch
}

// SolutionsOn returns the steps of the tasks whose solution the lesson has played on a branch.
func (w *Walk) SolutionsOn(b session.Branch, all []session.Branch) []int {
	return w.SolutionsBefore(Location{Branch: b.Name, At: b.Newest}, all)
}

// readyInCondition matches the parts of a condition that read a Ready.
var readyInCondition = regexp.MustCompile(`\bready\(|\.(ready|readyWaiting|stage)\b`)

// isAboutReady reports whether the goal of a task reads a Ready, or its solution acts at a stage.
func isAboutReady(t *walkthrough.Task) bool {
	return slices.ContainsFunc(t.Goal(), readyInCondition.MatchString) || ActsAtStage(t)
}

// ActsAtStage reports whether the solution of a task names a stage, or runs single stages.
func ActsAtStage(t *walkthrough.Task) bool {
	return slices.ContainsFunc(t.Solution, func(l script.Line) bool {
		for _, argument := range l.Command.Args {
			if stage, ok := argument.(view.Stage); ok && stage != view.NoStage {
				return true
			}
		}
		return l.Command.Spec == command.Find("stage")
	})
}
