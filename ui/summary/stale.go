package summary

import (
	"slices"

	"raftviz/cluster/history"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// IsStale reports whether an event answers a get or a read with an old value.
func (s *Summary) IsStale(e *view.Event) bool {
	if e.Kind != view.Got && e.Kind != view.Acknowledged {
		return false
	}
	r := e.Subject.(*view.Request)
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
	s.Operations[i].Stale = s.newerValue(&kept.Step(r.Step).View, r, n.Applied)
}

// newerValue compares the answer r, from a store at the index applied, with the newest value when the client asked, in
// the view v. If they differ, it returns a text for Operation.Stale. Otherwise, it returns nil.
func (s *Summary) newerValue(v *view.View, r *view.Request, applied uint64) *say.Text {
	newest, holder := *r, r.Node
	for _, n := range v.Nodes {
		if n.Up && n.Applied > applied {
			applied, holder = n.Applied, n.ID
			newest.Value, newest.Found = n.KV.Get(r.Key)
		}
	}
	if o := s.acknowledgedAfter(v, r.Key, applied); o != nil {
		newest.Value, newest.Found, holder = o.Value, true, o.Node
	}
	if newest == *r {
		return nil
	}
	return say.New("%v had %s", holder, newest.Answer())
}

// acknowledgedAfter returns the last put of a key that was acknowledged with an entry after an index, nil for none. The
// node that applied it can have gone down since.
func (s *Summary) acknowledgedAfter(v *view.View, key string, index uint64) (last *Operation) {
	if index >= v.Committed.Index {
		return nil
	}
	for i, o := range slices.Backward(s.OperationsUpTo(v.Step)) {
		if o.Key == key && o.AcknowledgedIndex > index && o.FateAt(v.Step) == Acknowledged {
			last, index = &s.Operations[i], o.AcknowledgedIndex
		}
	}
	return last
}
