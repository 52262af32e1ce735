package lessonstate

import (
	"reflect"
	"slices"
	"strconv"

	"raftviz/walkthrough"
)

// This file finds the steps, tasks and options of a saved lesson in the lesson of today.

// Edit is the difference between two outlines of a lesson.
type Edit struct {
	before, now Outline
	// steps has the step of now for each step of before that the lesson still has.
	steps map[int]int
	// exists is set if the outlines differ in any way.
	exists bool
}

// stepKeys identify a step, the most reliable first. "" identifies none.
var stepKeys = []func(outlineStep) string{
	func(s outlineStep) string { return s.Title + "\n" + s.Task + s.Question },
	func(s outlineStep) string { return s.Task + s.Question },
	func(s outlineStep) string { return s.Title },
	func(s outlineStep) string { return strconv.Itoa(s.Number) }, // it has a new title
}

// Compare returns the edit from one outline to another. If before is nil, nothing is known of an edit.
func Compare(before, now Outline) Edit {
	if before == nil {
		before = now
	}
	e, isTaken := Edit{before: before.withCorrections(), now: now.withCorrections(), steps: map[int]int{}}, map[int]bool{}
	e.exists = !slices.EqualFunc(e.before, e.now, func(a, b outlineStep) bool {
		a.Plain, b.Plain = nil, nil // an older outline lacks it
		return reflect.DeepEqual(a, b)
	})
	for _, key := range stepKeys {
		for from, old := range e.before {
			for to, s := range e.now {
				if _, isFound := e.steps[from]; !isFound && !isTaken[to] && key(old) != "" && key(old) == key(s) {
					e.steps[from], isTaken[to] = to, true
				}
			}
		}
	}
	for from, to := range e.steps {
		e.before[from] = e.before[from].withWordingOf(e.now[to])
	}
	return e
}

// Exists reports whether the outlines differ in any way.
func (e Edit) Exists() bool { return e.exists }

// KeepsNumbers reports whether each number of a step or of an option still means the same.
func (e Edit) KeepsNumbers() bool {
	for from, old := range e.before {
		if to, ok := e.Same(from); !ok || to != from {
			return false
		}
		for i := range old.Options {
			if option, _ := e.Option(from, i+1); option != i+1 {
				return false
			}
		}
	}
	return len(e.before) == len(e.now)
}

// Same returns the number of a step today. ok is false if the step is gone, or has another task or question.
func (e Edit) Same(step int) (now int, ok bool) {
	now, ok = e.steps[step]
	if !ok {
		return 0, false
	}
	a, b := e.before[step], e.now[now]
	for _, old := range a.Options {
		hasOtherMeaning := func(o outlineOption) bool { return o.Text == old.Text && o.ID != old.ID }
		if !slices.Contains(b.Options, old) && slices.ContainsFunc(b.Options, hasOtherMeaning) {
			return now, false
		}
	}
	return now, a.Task == b.Task && a.Question == b.Question && a.Several == b.Several
}

// LostTasks returns the old title of each step whose task the edit has removed or changed.
func (e Edit) LostTasks() (titles []string) {
	for step, old := range e.before {
		if _, isSame := e.Same(step); !isSame && old.Task != "" && old.Task != unknownTask {
			titles = append(titles, old.Title)
		}
	}
	return titles
}

// Option returns the number of an option today. Both count from 1. ok is false if its question has changed.
func (e Edit) Option(step, option int) (now int, ok bool) {
	to, ok := e.Same(step)
	if !ok || option < 1 || option > len(e.before[step].Options) {
		return 0, false
	}
	id := e.before[step].Options[option-1].ID
	now = slices.IndexFunc(e.now[to].Options, func(o outlineOption) bool { return o.ID == id }) + 1
	return now, now > 0
}

// Choice returns an answer with today's order of the options. ok is false if its question has changed.
func (e Edit) Choice(step int, before Choice) (now Choice, ok bool) {
	for _, chosen := range before.Options() {
		option, ok := e.Option(step, chosen+1)
		if !ok {
			return 0, false
		}
		now |= ChoiceOf(option - 1)
	}
	return now, now != 0
}

// Position returns where a reader goes on. A changed step begins again. For a step that is gone, it is the step after the
// nearest earlier one.
func (e Edit) Position(p Position) Position {
	if p.Step >= len(e.before) {
		return Position{Step: len(e.now)}
	}
	if _, exists := e.steps[p.Step]; exists {
		step, isSame := e.Same(p.Step)
		return Position{step, p.Ran && isSame}
	}
	for earlier := p.Step - 1; earlier >= 0; earlier-- {
		if step, exists := e.steps[earlier]; exists {
			return Position{Step: min(step+1, len(e.now)-1)}
		}
	}
	return Position{}
}

// Progress returns the progress in a teacher's lesson with the numbers of today. It drops the results of changed steps.
func (e Edit) Progress(r walkthrough.Reached) walkthrough.Reached {
	if e.KeepsNumbers() {
		return r
	}
	p := e.Position(Position{r.Step, r.Done})
	r.Step, r.Done = p.Step, p.Ran
	r.Chosen, r.RightChoices, r.Solved = renumberKeys(e, r.Chosen), renumberKeys(e, r.RightChoices), renumberKeys(e, r.Solved)
	r.Earlier = renumberKeys(e, r.Earlier)
	seen := []int{}
	for _, step := range r.Seen {
		if now, ok := e.Same(step); ok {
			seen = append(seen, now)
		}
	}
	r.Seen = seen
	return r
}

func renumberKeys[V any](e Edit, byStep map[string]V) map[string]V {
	result := map[string]V{}
	for key, value := range byStep {
		step, err := strconv.Atoi(key)
		if now, ok := e.Same(step); ok && err == nil {
			result[strconv.Itoa(now)] = value
		}
	}
	return result
}
