package walkthrough

import (
	"maps"
	"slices"
	"strconv"
	"strings"
)

// Progress files and links name a step of the program's own course by a number that never changes. So they keep their
// meaning when the lesson loses steps.

// retiredNumbers has the numbers, from 0 and in rising order, that no step of a lesson has any more. The steps have the other
// numbers in their order. If you join steps, retire all their numbers but the last.
var retiredNumbers = map[string][]int{
	"tour":             {3, 4},
	"shape":            {3, 12},
	"election":         {4},
	"ready":            {7},
	"replication":      {8},
	"save-before-send": {5},
	"crash":            {2, 5},
	"snapshot":         {1, 7, 13},
	"nil":              {5, 13},
	"confstate":        {1},
	"loop":             {0, 1, 7, 8, 9, 10},
	"minority":         {9},
	"figure8":          {2, 10},
	"members":          {5, 9},
	"prevote":          {3},
	"reads":            {0, 5, 11},
	"find-the-bug":     {3},
}

// reusedNumbers has the numbers that other steps had up to release 1a549184. They stay, because release 8903ad92 has stored
// solved tasks under them. Never reuse another number.
var reusedNumbers = map[string][]int{"loop": {2, 3, 4, 5}}

// An answer is stored as its condition. The lessons save-before-send and figure8 have renamed two values, and the stored
// answers keep the old names.
var (
	storedValues = strings.NewReplacer(`"tea"`, `"red"`, `"milk"`, `"blue"`)
	shownValues  = strings.NewReplacer(`"red"`, `"tea"`, `"blue"`, `"milk"`)
)

// withValues returns r with other values in the conditions of its answers. Only the program's own course has renamed any.
func (l *Lesson) withValues(r Reached, values *strings.Replacer) Reached {
	if !l.own {
		return r
	}
	r.Chosen, r.RightChoices = maps.Clone(r.Chosen), maps.Clone(r.RightChoices)
	for _, answers := range []map[string]string{r.Chosen, r.RightChoices} {
		for step, condition := range answers {
			answers[step] = values.Replace(condition)
		}
	}
	return r
}

// hasReusedNumber reports whether the step's number means another step in a progress without Seen.
func (l *Lesson) hasReusedNumber(step int) bool {
	return l.own && slices.Contains(reusedNumbers[l.Name], l.StoredNumber(step))
}

// StoredNumber returns the number under which a step is stored. Both count from 0.
func (l *Lesson) StoredNumber(step int) int {
	number := step
	for _, retired := range l.retired {
		if retired <= number {
			number++
		}
	}
	return number
}

// StepOfNumber is the inverse of StoredNumber. For a step that the lesson has lost, it returns the one that has taken its
// place, and isSame is false. The step can be beyond the lesson's end.
func (l *Lesson) StepOfNumber(number int) (step int, isSame bool) {
	retiredBefore, isRetired := slices.BinarySearch(l.retired, number)
	step = number - retiredBefore
	if wasLast := isRetired && step == len(l.Steps); wasLast {
		step--
	}
	return step, !isRetired
}

// stored returns a progress with the numbers and the values of the file.
func (l *Lesson) stored(r Reached) Reached {
	return l.withValues(r, storedValues).renumbered(func(step int) (int, bool) { return l.StoredNumber(step), true })
}

// renumbered returns r with other numbers for its steps. It drops the results of a step for which isSame is false.
func (r Reached) renumbered(number func(int) (other int, isSame bool)) Reached {
	step, isSame := number(r.Step)
	r.Step, r.Done = step, r.Done && isSame
	r.Chosen, r.Solved = renumberKeys(r.Chosen, number), renumberKeys(r.Solved, number)
	r.RightChoices, r.Earlier = renumberKeys(r.RightChoices, number), renumberKeys(r.Earlier, number)
	seen := r.Seen
	r.Seen = seen[:0:0] // nil stays nil
	for _, step := range seen {
		if other, isSame := number(step); isSame {
			r.Seen = append(r.Seen, other)
		}
	}
	return r
}

func renumberKeys[V any](byStep map[string]V, number func(int) (other int, isSame bool)) map[string]V {
	if byStep == nil {
		return nil
	}
	result := map[string]V{}
	for key, value := range byStep {
		step, err := strconv.Atoi(key)
		if other, isSame := number(step); err == nil && isSame {
			result[strconv.Itoa(other)] = value
		}
	}
	return result
}
