package trace

import (
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/history"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/kv"
)

// ofEntry returns the story of the newest log entry that changes a key, up to step `last`. It returns nil if the steps
// are not from a recording, or if no log has such an entry.
func ofEntry(h *history.Kept, key string, last int) *Story {
	var newest *raftpb.Entry
	for _, n := range h.Step(last).View.Nodes {
		if !n.IsRecorded() {
			return nil
		}
		for i := n.Log.Last(); i >= n.Log.First(); i-- {
			if e := n.Log.Entry(i); touches(e, key) {
				if newest == nil || e.Term > newest.Term || e.Term == newest.Term && e.Index > newest.Index {
					newest = e
				}
				break
			}
		}
	}
	if newest == nil {
		return nil
	}
	s := &Story{Entries: []*Entry{{Term: newest.Term, Index: newest.Index}}}
	t := &tracer{h: h, story: s, last: last}
	h.Walk(0, func(step int, events []view.Event) bool {
		for i := range events {
			t.inLogs(step, &events[i], s.Entries[0])
		}
		return step < last
	})
	outcome := (&put{tracer: t}).state(&h.Step(last).View)
	s.Outcome = say.New("%s; %s", view.SayEntry(newest), outcome)
	return s
}

// touches reports whether an entry changes a key.
func touches(e *raftpb.Entry, key string) bool {
	return e.Type == raftpb.EntryNormal && slices.ContainsFunc(kv.WrittenKeys(e.Data), func(r kv.Range) bool { return r.Has(key) })
}
