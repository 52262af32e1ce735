package lessonstate

import (
	"strconv"
	"strings"

	"raftviz/ui/lang"
	"raftviz/walkthrough"
)

// This file recommends further lessons on the last page of a lesson.

// recommend returns a row for each lesson that explains a wrong answer, and one for a lesson that practises this one.
// A last row names what the reader lacks for the next lesson.
func (w *Walk) recommend(in lang.Language) (rows []string) {
	reviews, steps := w.findMisses()
	for _, r := range reviews {
		rows = append(rows, w.describeReview(in, r, steps[r]))
	}
	if practice := w.findPractice(); practice != nil {
		rows = append(rows, in.F("to practise, type :walk %s", practice.Name))
	}
	if needs := w.findNeedsOfNext(); needs != nil {
		rows = append(rows, in.F("before the next lesson, take %s", strings.Join(needs, ", ")))
	}
	return rows
}

// review is the place that explains a question. step counts from 1, and is 0 for the whole lesson.
type review struct {
	lesson string
	step   int
}

// findMisses returns the places that the wrongly answered questions name, and for each the numbers of these steps.
func (w *Walk) findMisses() (reviews []review, steps map[review][]string) {
	steps = map[review][]string{}
	for _, i := range w.Missed() {
		q := w.Lesson.Steps[i].Question
		r := review{q.Review, q.ReviewStep}
		if r.lesson == "" {
			continue
		}
		if steps[r] == nil {
			reviews = append(reviews, r)
		}
		steps[r] = append(steps[r], strconv.Itoa(i+1))
	}
	return reviews, steps
}

// describeReview returns the row that sends the reader to a place, with the title of its step if that is one of the course.
func (w *Walk) describeReview(in lang.Language, r review, missed []string) string {
	place := r.lesson
	if r.step > 0 {
		place += " step " + strconv.Itoa(r.step)
		if l := walkthrough.OwnLesson(in.Code(), r.lesson); l != nil && IsOfCourse(w.Lesson) {
			place = in.F("%s (%s)", place, l.Steps[r.step-1].Title)
		}
	}
	if len(missed) == 1 {
		return in.F("for step %s, read :walk %s", missed[0], place)
	}
	return in.F("for steps %s, read :walk %s", strings.Join(missed, ", "), place)
}

// findPractice returns the first other lesson of the course with a question that this lesson explains, nil for none. It
// leaves out those that the reader cannot do yet.
func (w *Walk) findPractice() *walkthrough.Lesson {
	if w.Course == nil || !IsOfCourse(w.Lesson) {
		return nil
	}
	for _, l := range w.Course.Lessons {
		if l.Reviews(w.Lesson.Name) && len(w.findMissing(l)) == 0 {
			return l
		}
	}
	return nil
}
