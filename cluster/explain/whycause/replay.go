package whycause

import (
	"slices"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// This file explains a get that is stale because its node has restarted, and still replays its log.

// StaleReplay says that the last stale get has missed a put that its node had applied before a restart, and returns the causes.
// The text is nil if the get has another cause, once the node has applied that put again, and once something else has happened.
func (f Finder) StaleReplay() (*say.Text, []Cause) {
	if f.v.IsRecorded() || f.v.Timing.StaleGet <= f.h.Oldest() || !f.hasOnlyWorkSince(f.v.Timing.StaleGet) {
		return nil, nil
	}
	s := f.h.Step(f.v.Timing.StaleGet)
	i := slices.IndexFunc(s.Events, func(e view.Event) bool { return e.Kind == view.Got })
	if i < 0 {
		return nil, nil
	}
	get := s.Events[i].Request()
	replay, n := s.View.Node(get.Node).Replay(), f.v.Node(get.Node)
	if replay == nil || replay.KeepsStore || !n.Up {
		return nil, nil
	}
	missed := f.newestPut(get.Key, s.Step)
	if missed == nil || missed.Index > replay.Applied || missed.Index <= n.Applied {
		return nil, nil
	}
	return say.New("the get of step %d was stale: %v had applied %d/%d before its restart, and has not applied it again yet", s.Step, n.ID, missed.Term, missed.Index),
		Ranked(Root, because(say.New("the store of %v was only in memory, and Config.Applied is 0, so the committed entries come again", n.ID)))
}

// hasOnlyWorkSince reports whether the steps after one have only processed Readies and messages.
func (f Finder) hasOnlyWorkSince(step int) bool {
	for at := f.at; at > step; at-- {
		if !f.h.Step(at).Kind.IsWork() {
			return false
		}
	}
	return true
}

// newestPut returns the acknowledgement of the put of a key that has the highest index before a step, nil for none.
func (f Finder) newestPut(key string, before int) (newest *view.Event) {
	f.h.Last(before-1, func(_ int, e *view.Event) bool {
		r := e.Request()
		isPut := r != nil && e.Kind == view.Acknowledged && r.Kind == view.PutRequest && r.Key == key
		if isPut && (newest == nil || e.Index > newest.Index) {
			newest = e
		}
		return false
	})
	return newest
}
