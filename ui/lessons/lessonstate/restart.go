package lessonstate

import (
	"slices"

	"raftviz/cluster/session"
	"raftviz/walkthrough"
)

// This file continues a stored walk whose places are of no use, so that the lesson must run its commands again.

// Carry takes over the reader's answers and help from a stored walk of an edited lesson.
func (w *Walk) Carry(s Stored, e Edit) {
	for step, answer := range s.Answers {
		if now, ok := e.Choice(step, e.before.LoadChoice(step, answer)); ok {
			w.Answers[e.steps[step]] = now
		}
	}
	for step, stored := range s.Headers {
		if now, ok := e.Same(step); ok && w.Lesson.Whole().Steps[now].Task != nil {
			header := stored.Load()
			header.Task = w.Lesson.TaskID(now)
			w.headers[now] = &header
		}
	}
}

// CarryAttempt takes over the attempt, whose task must be the same. It leaves out a searched move, which can be withheld now.
func (w *Walk) CarryAttempt(s Stored) {
	w.Attempt = s.Attempt.load()
	w.Attempt.Searched, w.Attempt.Move = false, ""
}

// Forget drops the results of the lesson's commands. Begin must be called next.
func (w *Walk) Forget() { w.Position, w.places, w.Done, w.Running = Position{}, nil, nil, true }

// IsCut reports whether the branches lack a step that the walk has made.
func (w *Walk) IsCut(branches []session.Branch) bool {
	for _, l := range w.places {
		if Lacks(branches, l) {
			return true
		}
	}
	return false
}

// Lacks reports whether a branch ends before a location.
func Lacks(branches []session.Branch, l Location) bool {
	return slices.ContainsFunc(branches, func(b session.Branch) bool { return b.Name == l.Branch && b.Newest < l.At })
}

// GuessOutline returns what a walk of 0.13.0 says about its lesson: the tasks that the reader has opened.
// It has at least so many steps.
func (s Stored) GuessOutline(steps int) Outline {
	o := make(Outline, max(s.Position.Step+1, s.Latest.Step+1, steps))
	for i := range o {
		o[i] = outlineStep{Number: i, Task: unknownTask}
		if header, ok := s.Headers[i]; ok {
			o[i].Title, o[i].Task = header.Task.Title, walkthrough.TaskKey(header.Load().Task)
		}
	}
	return o
}

// WithGuess merges two results of GuessOutline. It keeps each step whose task is known, and takes the remaining steps from
// the other outline. Both outlines can be nil.
func (o Outline) WithGuess(other Outline) Outline {
	both := slices.Clone(o)
	for i, step := range other {
		if i == len(both) {
			both = append(both, step)
		} else if both[i].Task == unknownTask {
			both[i] = step
		}
	}
	return both
}

// unknownTask stands in a guessed outline for a step that may have had a task.
const unknownTask = "?"

// ListPlayed returns today's steps of the tasks whose solution the stored lesson has played.
func (s Stored) ListPlayed(e Edit) (tasks []int) {
	places := s.loadPlaces()
	for step, old := range e.before {
		from, hasSetup := places[Position{step, false}]
		to, hasRun := places[Position{step, true}]
		hasPlayed := old.Task != "" && hasSetup && hasRun && from != to
		if now, isSame := e.Same(step); hasPlayed && isSame {
			tasks = append(tasks, now)
		}
	}
	return tasks
}

// HasSolution reports whether the stored lesson has played a solution in the history of a branch. It leaves out the tasks
// that the lesson still has, if isShown is true for their step of today.
func (s Stored) HasSolution(b session.Branch, all []session.Branch, e Edit, isShown func(task int) bool) bool {
	places := s.loadPlaces()
	for step, old := range e.before {
		if now, isSame := e.Same(step); old.Task == "" || isSame && isShown(now) {
			continue
		}
		from, hasSetup := places[Position{step, false}]
		to, hasRun := places[Position{step, true}]
		if hasSetup && hasRun && lastShared(Location{b.Name, b.Newest}, to.Branch, all) > from.At {
			return true
		}
	}
	return false
}
