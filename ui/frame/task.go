package frame

import "raftviz/cluster/grade"

// Attempt is the reader's work on the task of a lesson's step.
type Attempt struct {
	grade.Standing
	// Hints is the number of the task's hints that the reader has asked for.
	Hints int
	// Searched is set after a search for a next move from the shown step. Move is its result, "" for none.
	Searched bool
	Move     string
	// Student is the number of the student whose moves a presenter has repeated, 0 for none.
	Student int
	// Held has the parts of the goal that hold at the shown step.
	Held grade.Held
}

// Task is what the screen shows of a task, besides its text.
type Task struct {
	Attempt
	// Buttons are the actions of the task.
	Buttons []Hint
	// Allows reports whether the limits allow the action of a key. It is nil while no task is open.
	Allows func(action string) bool
	// IsAboutReady is set if the reader must see the Ready to solve the task.
	IsAboutReady bool
	// NeededHints is the result of walkthrough.Task.NeededHints at the shown step. It is nil while no task is open.
	NeededHints []bool
	// Solvers of Students have solved the task. Both are 0 without a class.
	Solvers, Students int
}

func (t *Task) forbids(action string) bool { return t.Allows != nil && !t.Allows(action) }
