package truth

import (
	"slices"
	"strings"

	"raftviz/cluster/view"
)

// lastOfRead returns the newest read as its newest event has it, with that event's kind.
func (s *statement) lastOfRead() (*view.Request, view.EventKind) {
	asked, _ := s.lastEvent(func(e *view.Event) bool {
		return e.Kind == view.Proposed && e.Request().Kind == view.ReadRequest
	})
	id := asked.Request().ID
	if answer := s.answerTo(id); answer != nil {
		return answer, view.Acknowledged
	}
	if slices.ContainsFunc(s.v.Requests, func(r *view.Request) bool { return r.ID == id }) {
		return asked.Request(), view.Proposed
	}
	return asked.Request(), view.Abandoned
}

// answerTo returns the answer to a request up to the moment, nil for none.
func (s *statement) answerTo(id uint64) *view.Request {
	e, _ := s.lastEvent(func(e *view.Event) bool { return e.Kind == view.Acknowledged && e.Request().ID == id })
	if e == nil {
		return nil
	}
	return e.Request()
}

func narratorReadChecks() checks {
	hasKey := func(r *view.Request, text string) bool {
		return strings.HasPrefix(r.Key, strings.TrimSuffix(text, "…"))
	}
	unanswered := func(want view.EventKind) check {
		return fact(func(s *statement) bool {
			r, kind := s.lastOfRead()
			return kind == want && hasKey(r, s.text(0)) && r.Node == s.nodeID(1)
		})
	}
	answered := func(says func(r *view.Request, text string) bool) check {
		return fact(func(s *statement) bool {
			r, kind := s.lastOfRead()
			return kind == view.Acknowledged && r.Node == s.nodeID(0) && says(r, s.text(1))
		})
	}
	return checks{
		"The read of %s waits until %v has a confirmed read index, and has applied it.": unanswered(view.Proposed),

		"The read of %s gets no answer from %v.":     unanswered(view.Abandoned),
		"%v has answered the read with %s.":          answered(func(r *view.Request, text string) bool { return r.Found && namesPut(text, r.Key, r.Value) }),
		"%v has answered the read: %s has no value.": answered(func(r *view.Request, text string) bool { return !r.Found && hasKey(r, text) }),
	}.and(elsewhere("%v has taken a Ready that confirms reads. The recording lacks their indexes."))
}
