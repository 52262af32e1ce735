package traffic

import (
	"iter"
	"slices"

	"raftviz/cluster/view"
	"raftviz/ui/frame"
)

// This file finds what has happened on the page of a lesson.

// maxPageSteps limits the time for a frame.
const maxPageSteps = 2000

// isBeforePage reports whether the ring of a lesson has shown a step on an earlier page.
func isBeforePage(f *frame.Frame, step int) bool {
	return f.Lesson != nil && (!f.Lesson.Away || f.At > f.Lesson.Since) && f.Ring && step <= f.Lesson.Since
}

// StepsOfPage returns the steps that the text of the frame's lesson tells of, up to the shown one.
func StepsOfPage(f *frame.Frame) iter.Seq[*view.Step] {
	return func(yield func(*view.Step) bool) {
		for i := max(f.Lesson.Since+1, f.Oldest, f.At-maxPageSteps); i <= f.At; i++ {
			if !yield(f.Step(i)) {
				return
			}
		}
	}
}

// MarkedClients returns the clients whose requests a lesson points at, if these are open or have ended on its page.
func MarkedClients(f *frame.Frame) (all []Client) {
	if f.Lesson == nil {
		return nil
	}
	for _, m := range f.Lesson.Marks {
		var c Client
		switch {
		case m.Kind == "request":
			c = clientOfPage(f, m.Number)
		case m.Kind == "get" && f.LastGet(m.Name) >= f.Oldest:
			c = clientIn(f, f.Step(f.LastGet(m.Name)), anyRequest)
		}
		if c.Request != nil {
			all = append(all, c.withEarlyAnswer(f))
		}
	}
	return all
}

func clientOfPage(f *frame.Frame, id uint64) (last Client) {
	open := f.View().Requests
	if i := slices.IndexFunc(open, func(r *view.Request) bool { return r.ID == id }); i >= 0 {
		return Client{Request: open[i]}
	}
	for step := range StepsOfPage(f) {
		if c := clientIn(f, step, id); c.Request != nil {
			last = c
		}
	}
	return last
}
