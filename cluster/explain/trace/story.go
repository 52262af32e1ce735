// Package trace finds out what happened to one put: which node the client asked, which leader
// appended the put to its log, when each node saved, committed and applied it, which answer the
// client got, and where the put was lost. For a linearizable read it finds the read index, the
// heartbeats that confirmed it, and the wait for the applied index.
//
// It reads the events of all steps once, and the views of only a few steps.
package trace

import (
	"bytes"
	"cmp"
	"fmt"
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/history"
	"raftviz/cluster/internal/entryfate"
	"raftviz/cluster/nodefacts"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/kv"
)

// Story is what happened to one put or linearizable read.
type Story struct {
	// Request is nil in a recording of a real cluster, whose files have no requests of clients. The story is
	// about the newest entry that changes the key then. It is also nil for a change of the members.
	Request *view.Request
	// Others has the IDs of the other puts of the key, oldest first.
	Others []uint64
	// Moments has what happened to the request, in order. The progress of an entry on each node is
	// in Entries.
	Moments []Moment
	// Entries has the log entries of a put. There is none before a leader has appended one, and
	// there are several if a proposal was duplicated.
	Entries []*Entry
	// Outcome says what has become of the request.
	Outcome *say.Text
	// Fate is the result of Fate.Given for the put of a client, or for a change of the members.
	Fate Fate
	// OfProgram is set if the nodes are processes of a user's program. It is not known when they apply an entry.
	OfProgram bool
	// HasTicks is false in a recording, which has no clock.
	HasTicks bool
	// Duration says how many ticks the request has taken. It is nil if that is unknown, or if the request has failed.
	Duration *say.Text
}

// Moment is something that happened in a step.
type Moment struct {
	Step int
	Text *say.Text
	// Tick is the clock in that step: see Story.HasTicks.
	Tick int
}

// Entry is a log entry that contains the put.
type Entry struct {
	Term, Index uint64
	// Copies are the copies on the nodes, sorted by the nodes' IDs. There can be copies that do not
	// exist: see Copy.Exists.
	Copies []*Copy
	// data is nil in a recording, whose files can hide it.
	data []byte
	// untakenBy is the leader that has appended the entry, until it takes a Ready or goes down.
	untakenBy view.NodeID
}

// Copy says what one node has done with the entry. It is zero while the node does not have the
// entry.
type Copy struct {
	Node view.NodeID
	// Saved, Appended, Committed and Applied are the steps in which the node first did this with
	// the entry, 0 for not yet. Appended means to MemoryStorage.
	Saved, Appended, Committed, Applied int
	// Synced is set if the entry was fsynced when it was saved.
	Synced bool
	// Snapshot is the step in which the node got the entry as a part of a snapshot, 0 for none.
	Snapshot int
	// superseded is set if the node has committed the index when its log did not have the entry: it
	// had another entry there, or a snapshot.
	superseded bool
	// isUndone is set from a restart that has lost the effect of the entry until the node applies it again.
	isUndone bool
	// lostAt is the last step in which the node's log lost the entry, 0 for none.
	lostAt int
}

// Exists reports whether the node has the entry.
func (c *Copy) Exists() bool { return c.Saved+c.Appended+c.Committed+c.Applied+c.Snapshot > 0 }

// Of returns the story of a request for a key, up to step `last`. request is the ID of the request.
// If it is 0, Of takes the last put of the key, or the last read if there is no put. It returns an
// error if the steps that are kept have no such request.
func Of(all *history.History, key string, request uint64, last int) (*Story, error) {
	h := all.Kept()
	puts, reads, unsafe := requestsFor(h, key, last)
	requests := slices.Concat(reads, puts)
	if len(requests) == 0 && key == changeKey {
		if s := OfChange(h, last, last); s != nil {
			return s, nil
		}
	}
	if oldest := h.Oldest(); len(requests) == 0 && oldest > 0 {
		return nil, say.Errorf("trace: no put of key %q is in the kept steps, %d-%d", key, oldest, h.Len()-1)
	} else if s := ofEntry(h, key, last); len(requests) == 0 && s != nil {
		return s, nil
	} else if len(requests) == 0 && key == changeKey {
		return nil, say.Errorf("trace: no membership change was proposed, and key %q was never put", key)
	} else if len(requests) == 0 {
		return nil, neverPut(h, key, last)
	}
	chosen := requests[len(requests)-1]
	if request != 0 {
		i := slices.IndexFunc(requests, func(r *view.Request) bool { return r.ID == request })
		if i < 0 {
			slices.SortFunc(requests, func(a, b *view.Request) int { return cmp.Compare(a.ID, b.ID) })
			return nil, say.Errorf("trace: request %d is not for key %q; the requests for this key are %s", request, key, say.Join(idsOf(requests, nil), ", "))
		}
		chosen = requests[i]
	}
	s := &Story{Request: chosen, Others: idsOf(puts, chosen), OfProgram: isOfProgram(&h.Step(last).View)}
	t := &tracer{h: h, story: s, last: last, route: newRoute()}
	first := chosen.Step
	if n := t.node(first, chosen.Node); n != nil && n.Remote {
		first = 0 // its step can be recorded after its effects on other nodes
	}
	if chosen.Kind == view.PutRequest {
		t.kind = &put{tracer: t, unsafe: unsafe, isIn: func(e *raftpb.Entry) bool { return contains(e, chosen) }}
	} else {
		t.kind, first = newRead(t), 0
	}
	h.Walk(first, t.step)
	s.Outcome = t.kind.outcome(&h.Step(last).View)
	s.Duration = t.duration()
	return s, nil
}

// requestsFor returns the puts and linearizable reads of a key up to a step, oldest first. unsafe is the field of
// the type put.
func requestsFor(h *history.Kept, key string, last int) (puts, reads []*view.Request, unsafe bool) {
	h.Walk(0, func(step int, events []view.Event) bool {
		for i := range events {
			kind := events[i].Kind
			unsafe = unsafe || kind.VoidsGuarantees()
			if kind != view.Proposed {
				continue
			}
			switch r := events[i].Request(); {
			case r.Key != key:
			case r.Kind == view.PutRequest:
				puts = append(puts, r)
			default:
				reads = append(reads, r)
			}
		}
		return step < last
	})
	return puts, reads, unsafe
}

// idsOf returns the IDs of all requests except one. except may be nil.
func idsOf(requests []*view.Request, except *view.Request) (ids []uint64) {
	for _, r := range requests {
		if r != except {
			ids = append(ids, r.ID)
		}
	}
	return ids
}

// contains reports whether a log entry is the put of a request. e may be nil.
func contains(e *raftpb.Entry, r *view.Request) bool {
	const maxCompared = 32 // a longer key would be copied
	beginning := []byte(r.Key[:min(len(r.Key), maxCompared)])
	if e == nil || e.Type != raftpb.EntryNormal || len(e.Data) == 0 || !bytes.Contains(e.Data, beginning) {
		return false
	}
	p, err := kv.Peek(e.Data, 0)
	return err == nil && p.ID == r.ID
}

// inLogOf reports whether a node's log has the entry. n may be nil.
func (e *Entry) inLogOf(n *view.Node) bool {
	return n != nil && n.Log.Term(e.Index) == e.Term && !isTwin(n.Log.Entry(e.Index), e.data)
}

// isOneOf reports whether the entry is in a list.
func (e *Entry) isOneOf(entries []raftpb.Entry) bool {
	return slices.ContainsFunc(entries, func(other raftpb.Entry) bool { return e.is(&other) })
}

// is reports whether a log entry is e.
func (e *Entry) is(other *raftpb.Entry) bool {
	return other.Index == e.Index && other.Term == e.Term && !isTwin(other, e.data)
}

func (e *Entry) raw() raftpb.Entry { return raftpb.Entry{Term: e.Term, Index: e.Index, Data: e.data} }

// verdict returns the fate of this entry alone.
func (e *Entry) verdict(v *view.View) entryfate.Verdict { return v.FateOf(e.Term, e.Index, e.data) }

// committed reports whether the entry is committed in the cluster. After a violation of safety, nodes can have committed
// different entries at its index.
func (e *Entry) committed(v *view.View) bool {
	hasCommitted := func(c *Copy) bool {
		isUndone := c.Saved == 0 && nodefacts.IsEndedProcess(v.Node(c.Node))
		return c.Committed > 0 && !isUndone
	}
	return e.verdict(v).Fate == entryfate.Committed || slices.ContainsFunc(e.Copies, hasCommitted)
}

// on returns the copy on a node.
func (e *Entry) on(id view.NodeID) *Copy {
	i, ok := slices.BinarySearchFunc(e.Copies, id, func(c *Copy, id view.NodeID) int { return cmp.Compare(c.Node, id) })
	if !ok {
		e.Copies = slices.Insert(e.Copies, i, &Copy{Node: id})
	}
	return e.Copies[i]
}

func (e *Entry) String() string { return fmt.Sprintf("%d/%d", e.Term, e.Index) }

// neverPut returns the error for a key without requests. The keys of the REST API begin with a slash, which users leave out.
func neverPut(h *history.Kept, key string, last int) error {
	v := &h.Step(last).View
	if knowsKey(v, key) {
		return say.Errorf("trace: the put of key %q is in no step here; it came from files or from another process", key)
	}
	if puts, _, _ := requestsFor(h, "/"+key, last); len(puts) > 0 || knowsKey(v, "/"+key) {
		return say.Errorf("trace: key %q was never put; did you mean %q?", key, "/"+key)
	}
	const shownColumns = 60
	return say.Errorf("trace: key %q was never put; put it first", say.Cut(key, shownColumns))
}

// knowsKey reports whether a node has a key in its store or in its log.
func knowsKey(v *view.View, key string) bool {
	return slices.ContainsFunc(v.Nodes, func(n *view.Node) bool {
		if _, isStored := n.KV.Get(key); isStored {
			return true
		}
		for i := n.Log.First(); i <= n.Log.Last(); i++ {
			if e := n.Log.Entry(i); e != nil && touches(e, key) {
				return true
			}
		}
		return false
	})
}
