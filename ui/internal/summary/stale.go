package summary

import (
	"raftviz/cluster/history"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// IsStale reports whether an event answers a get or a read with an old value.
func (s *Summary) IsStale(e *view.Event) bool {
	if e.Kind != view.Got && e.Kind != view.Acknowledged {
		return false
	}
	r := e.Request()
	i, ok := s.Find(r.Step, r.ID)
	return ok && s.Operations[i].Stale != nil
}

// markStale sets Operation.Stale for a request that is answered in a step.
func (s *Summary) markStale(kept *history.Kept, step int, r *view.Request) {
	if r.Kind == view.PutRequest || r.Step < kept.Oldest() {
		return
	}
	i, ok := s.Find(r.Step, r.ID)
	n := kept.Step(step).View.Node(r.Node)
	// The steps of another process arrive late, so its read can be older than it seems.
	if !ok || n == nil || !n.Up || n.Remote && r.Kind == view.ReadRequest {
		return
	}
	s.Operations[i].applied = n.Applied
	applied := n.Applied
	if n.Unknown.Has(view.FactApplied) {
		applied = n.Commit // a program can have applied a newer put before its Advance
	}
	if applied >= s.highestAcknowledged {
		return // the usual case needs no search
	}
	if put := r.MissedPut(applied, s.acknowledgedPuts); put != nil {
		newest := view.Request{Kind: r.Kind, Key: r.Key, Value: put.Value, Found: true}
		s.Operations[i].Stale = say.New("%v had %s", put.Node, newest.Answer())
	}
}

func (s *Summary) acknowledgedPuts(yield func(view.AcknowledgedPut) bool) {
	for i := range s.Operations {
		o := &s.Operations[i]
		isPut := o.Fate == Acknowledged && o.Kind == view.PutRequest
		if isPut && !yield(view.AcknowledgedPut{Put: o.Request, Index: o.AcknowledgedIndex, Step: o.End}) {
			return
		}
	}
}
