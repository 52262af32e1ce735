package lessonstate

import "slices"

// This file lets a reader answer the missed questions again, from the end of a lesson.

// Missed returns the steps for which IsMissed is true.
func (w *Walk) Missed() (steps []int) {
	for step := range w.Done {
		if w.IsMissed(step) {
			steps = append(steps, step)
		}
	}
	return steps
}

// OffersRetry reports whether the screen shows the end of the lesson to a reader who has missed a question.
func (w *Walk) OffersRetry() bool {
	isPresenter := w.Presents != nil || w.HasClass && !w.isFollower()
	return w.Current() == nil && !isPresenter && w.Missed() != nil
}

// Onward returns the position to which the reader goes on. During a retry, that is the next of its questions, or the end.
func (w *Walk) Onward() Position {
	if !w.Ran {
		return w.After(w.Position)
	}
	if w.Retry == nil {
		return w.Beginning(w.NextOpen())
	}
	if next := slices.IndexFunc(w.Retry, func(step int) bool { return step > w.Step }); next >= 0 {
		return w.Beginning(w.Retry[next])
	}
	return w.Beginning(len(w.Lesson.Steps))
}

// NoteArrival takes back the answer to a question that a retry asks now, and ends the retry at the end of the lesson.
func (w *Walk) NoteArrival() {
	if at := slices.Index(w.Retry, w.Step); at >= 0 && !w.Ran {
		delete(w.Answers, w.Step)
		w.Retry, w.Urged = w.Retry[at+1:], 0 // it stays non-nil
	} else if w.Current() == nil {
		w.Retry = nil
	}
}
