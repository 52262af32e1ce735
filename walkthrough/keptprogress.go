package walkthrough

import (
	"maps"
	"slices"
	"strconv"
)

// This file keeps the parts of a stored progress that a lesson cannot show, because the lesson has changed since. Each
// Reached here has the stored numbers.

// withKept returns the new progress r with the parts of the stored one that it must not delete.
func (l *Lesson) withKept(r, stored Reached) Reached {
	r.Seen = l.withLostSteps(r.Seen, stored.Seen)
	if r.Answers == nil {
		r.Answers = stored.Answers
	}
	r.Finished, r.RightChoices = r.Finished || stored.Finished, Join(stored.RightChoices, r.RightChoices)

	// The reader has started again if r lacks an answer that the lesson can show.
	keepsScore := true
	for number, condition := range stored.Chosen {
		_, isAnswered := r.Chosen[number]
		switch {
		case stored.Finished || !l.hasOption(number, condition):
			if !isAnswered {
				r.Chosen = Join(r.Chosen, map[string]string{number: condition})
			}
			if !isAnswered && l.hasOption(number, condition) {
				r.Earlier = Join(r.Earlier, map[string]bool{number: true})
			}
		case r.Chosen[number] != condition:
			keepsScore = false
		}
	}
	if keepsScore {
		r.Right = max(r.Right, stored.Right)
	}
	return r.withSolved(stored)
}

// Join returns a new map with the answers of both, nil if they have none.
func Join[V any](older, newer map[string]V) map[string]V {
	if len(older)+len(newer) == 0 {
		return nil
	}
	both := map[string]V{}
	maps.Copy(both, older)
	maps.Copy(both, newer)
	return both
}

// withLostSteps returns seen with those stored steps that the lesson no longer has. If seen is nil, it returns all stored ones.
func (l *Lesson) withLostSteps(seen, stored []int) []int {
	if seen == nil {
		return stored
	}
	for _, number := range stored {
		if l.stepWith(number) == nil && !slices.Contains(seen, number) {
			seen = append(seen, number)
		}
	}
	return seen
}

// hasOption reports whether the step with a stored number has a question with this choice.
func (l *Lesson) hasOption(key, condition string) bool {
	number, err := strconv.Atoi(key)
	s := l.stepWith(number)
	if l.own {
		condition = shownValues.Replace(condition)
	}
	return err == nil && s != nil && s.Question != nil && s.Question.FindChoice(condition) >= 0
}

// stepWith returns the step with a stored number, nil if the lesson has none.
func (l *Lesson) stepWith(number int) *Step {
	step, isSame := l.StepOfNumber(number)
	if !isSame || step < 0 || step >= len(l.Steps) {
		return nil
	}
	return &l.Steps[step]
}
