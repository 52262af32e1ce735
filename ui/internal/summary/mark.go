package summary

import (
	"slices"

	"raftviz/cluster/explain/moment"
	"raftviz/cluster/view"
)

// marks has the steps with important moments.
type marks struct {
	// steps has a sorted list for each kind, with each step only once.
	steps  [moment.Kinds][]int
	finder moment.Finder
}

// add adds the step if the event is an important moment.
func (m *marks) add(step int, e *view.Event) {
	k, ok := m.finder.Kind(step, e)
	if n := len(m.steps[k]); ok && (n == 0 || m.steps[k][n-1] != step) {
		m.steps[k] = append(m.steps[k], step)
	}
}

// Next searches from step on for a moment of that kind, and returns the number of its step. ok is
// false if there is none.
func (s *Summary) Next(k moment.Kind, step int) (at int, ok bool) {
	steps := s.marks.steps[k]
	i, _ := slices.BinarySearch(steps, step)
	if i == len(steps) {
		return 0, false
	}
	return steps[i], true
}

// Last returns the last step up to `step` with a moment of that kind. ok is false if there is none.
func (s *Summary) Last(k moment.Kind, step int) (at int, ok bool) {
	i, _ := slices.BinarySearch(s.marks.steps[k], step+1)
	if i == 0 {
		return 0, false
	}
	return s.marks.steps[k][i-1], true
}

// Count returns how many of the steps from..to-1 have a moment of that kind.
func (s *Summary) Count(k moment.Kind, from, to int) int {
	i, _ := slices.BinarySearch(s.marks.steps[k], from)
	j, _ := slices.BinarySearch(s.marks.steps[k], to)
	return j - i
}
