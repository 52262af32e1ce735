package lessonstate

import (
	"slices"
	"strconv"
	"strings"

	"raftviz/ui/lang"
	"raftviz/walkthrough"
)

// This file recommends further lessons on the last page of a lesson.

// recommend returns a row for each lesson that explains a wrong answer, and one for a lesson that practises this one.
// A last row names what the reader lacks for the next lesson.
func (w *Walk) recommend(in lang.Language) (rows []string) {
	names, steps := w.findMisses()
	for _, name := range names {
		missed := strings.Join(steps[name], ", ")
		if len(steps[name]) == 1 {
			rows = append(rows, in.F("for step %s, read :walk %s", missed, name))
		} else {
			rows = append(rows, in.F("for steps %s, read :walk %s", missed, name))
		}
	}
	if practice := w.findPractice(); practice != nil {
		rows = append(rows, in.F("to practise, type :walk %s", practice.Name))
	}
	if needs := w.findNeedsOfNext(); needs != nil {
		rows = append(rows, in.F("before the next lesson, take %s", strings.Join(needs, ", ")))
	}
	return rows
}

// IsMissed reports whether the question of a step has run, and the reader has chosen a wrong option.
func (w *Walk) IsMissed(step int) bool {
	chosen := w.Answers[step]
	return step < len(w.Done) && chosen != 0 && chosen != w.Done[step].Right+1
}

// findMisses returns the lessons that the wrongly answered questions name, and for each the numbers of these steps.
func (w *Walk) findMisses() (names []string, steps map[string][]string) {
	steps = map[string][]string{}
	for i := range w.Done {
		q := w.Lesson.Steps[i].Question
		if !w.IsMissed(i) || q.Review == "" {
			continue
		}
		if steps[q.Review] == nil {
			names = append(names, q.Review)
		}
		steps[q.Review] = append(steps[q.Review], strconv.Itoa(i+1))
	}
	return names, steps
}

// findPractice returns the first other lesson of the course with a question that this lesson explains, nil for none. It
// leaves out those that the reader cannot do yet.
func (w *Walk) findPractice() *walkthrough.Lesson {
	if w.Course == nil || !IsOfCourse(w.Lesson) {
		return nil
	}
	isExplained := func(s walkthrough.Step) bool { return s.Question != nil && s.Question.Review == w.Lesson.Name }
	for _, l := range w.Course.Lessons {
		if slices.ContainsFunc(l.Steps, isExplained) && len(w.findMissing(l)) == 0 {
			return l
		}
	}
	return nil
}
