package exact

import (
	"slices"

	"go.etcd.io/etcd/raft/v3"
	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/history"
	"raftviz/cluster/internal/raftcalls"
	"raftviz/cluster/view"
)

// This file finds the values of a Ready in the history.

// Source has the Readies of a lab. The zero value knows only what a step has.
type Source struct {
	history *history.History
	// realData returns the bytes that the label in an entry of a user's program replaces. It is nil for other nodes.
	realData func(*raftpb.Entry) []byte
}

// NewSource returns the source for a history. realData is nil unless the nodes are a user's program.
func NewSource(h *history.History, realData func(*raftpb.Entry) []byte) Source {
	return Source{h, realData}
}

// searchedSteps limits the search for the step that has taken a Ready.
const searchedSteps = 1024

// Taken returns a Ready that a node has taken in a step, or before it. n is the node after that step.
func (s Source) Taken(step int, n *view.Node, rd *view.Ready) *Ready {
	r := &Ready{node: n, number: rd.Number, unknown: map[view.ReadyPart]bool{}}
	if take := s.findTake(step, n.ID); take != nil && take.Events[0].Ready().Number == rd.Number {
		r.node, r.isAtTake = take.View.Node(n.ID), true
	}
	own := rd
	switch {
	case n.Kind == view.SteppedProgram:
		own = s.withRealBytes(r, step, rd)
	case rd.Foreign:
		own = new(*rd)
		own.ReadStates = make([]raft.ReadState, min(rd.RecordedReads, maxUnknownItems))
		r.unknown[view.PartReadStates], r.unknown[view.PartCommittedEntries] = rd.RecordedReads > 0, rd.LacksEntries
		r.unknown[view.PartMessages] = rd.Async // the recorder leaves out the messages for the storage threads
	}
	r.fill(rd, own, s.dataOf(n))
	return r
}

// maxUnknownItems limits a list of which only the length is known. A file or another process can have any number.
const maxUnknownItems = 1 << 16

// findTake returns the last step up to a given one in which a node has taken a Ready since its start, nil for none.
func (s Source) findTake(step int, id view.NodeID) *view.Step {
	if s.history == nil {
		return nil
	}
	kept := s.history.Kept()
	for at := min(step, kept.Len()-1); at >= max(kept.Oldest(), step-searchedSteps); at-- {
		switch st := kept.Step(at); {
		case st.Node != id:
		case st.Kind == view.KindStart:
			return nil
		case len(st.Events) > 0 && st.Events[0].Kind == view.Took:
			return st
		}
	}
	return nil
}

// withRealBytes returns a program's Ready with the messages, the reads and the snapshot that raft had queued for it.
func (s Source) withRealBytes(r *Ready, step int, rd *view.Ready) *view.Ready {
	own := *rd
	var q *raftcalls.Queues
	if s.history != nil {
		q = s.history.QueuesOfProgram(r.node.ID, rd.Number, step)
	}
	if q != nil {
		own.Messages, own.ReadStates = readyOfQueues(q, false).Messages, q.Reads
	}
	if q == nil || len(own.Messages) != len(rd.Messages) || len(own.ReadStates) != len(rd.ReadStates) {
		own.Messages, own.ReadStates = rd.Messages, rd.ReadStates
		r.unknown[view.PartMessages], r.unknown[view.PartReadStates], r.unknown[view.PartSnapshot] = true, true, true
	} else if rd.Snapshot != nil {
		own.Snapshot = q.Snapshot
	}
	return &own
}

// dataOf returns a function that gives the entries of a node's log their real data.
func (s Source) dataOf(n *view.Node) func([]raftpb.Entry) []raftpb.Entry {
	return func(entries []raftpb.Entry) []raftpb.Entry {
		hasData := func(e raftpb.Entry) bool { return len(e.Data) > 0 }
		if n.Kind != view.SteppedProgram || !slices.ContainsFunc(entries, hasData) {
			return entries
		}
		entries = slices.Clone(entries)
		for i := range entries {
			switch e := &entries[i]; {
			case len(e.Data) == 0:
			case s.realData == nil:
				e.Data = unknownBytes
			default:
				e.Data = s.realData(e)
			}
		}
		return entries
	}
}

// Waiting returns what RawNode.Ready would return after a step. n is the node after that step. The result is nil if no
// Ready waits, or if the step says nothing about it.
func (s Source) Waiting(step int, n *view.Node) *Ready {
	rd, w := n.Outline(), n.Waiting
	if rd == nil {
		return nil
	}
	r := &Ready{node: n, isAtTake: true, unknown: map[view.ReadyPart]bool{}}
	rd.MustSync, rd.Async = w.MustSync, n.Threads != nil
	later := s.laterValues(step, n)
	rd.Messages = firstOf(later.Messages, w.Messages, 0, n.ID)
	if r.unknown[view.PartReadStates] = len(later.ReadStates) < w.Reads; r.unknown[view.PartReadStates] {
		rd.ReadStates = make([]raft.ReadState, min(w.Reads, maxUnknownItems))
	} else {
		rd.ReadStates = later.ReadStates[:w.Reads]
	}
	if w.Snapshot && later.Snapshot != nil && later.Snapshot.Index == rd.Snapshot.Index {
		rd.Snapshot = later.Snapshot
	} else {
		r.unknown[view.PartSnapshot] = w.Snapshot
	}
	if rd.Async {
		rd.Append = waitingAppend(n, rd, later)
	}
	r.fill(rd, rd, s.dataOf(n))
	return r
}

// laterValues returns a Ready that has at least the messages, the reads and the snapshot that wait after a step. It is
// empty if they are unknown.
func (s Source) laterValues(step int, n *view.Node) *view.Ready {
	if s.history == nil {
		return &view.Ready{}
	}
	switch q, taken := s.history.Queues(n.ID, step); {
	case q != nil:
		return readyOfQueues(q, n.Threads != nil)
	case taken != nil && n.Kind != view.SteppedProgram:
		return taken
	}
	return &view.Ready{}
}

// readyOfQueues arranges raft's queues as readyWithoutAccept in raft's rawnode.go does.
func readyOfQueues(q *raftcalls.Queues, isAsync bool) *view.Ready {
	rd := &view.Ready{ReadStates: q.Reads, Snapshot: q.Snapshot, Append: &view.StorageAppend{}}
	for i := range q.Messages {
		rd.Messages = append(rd.Messages, &q.Messages[i])
	}
	for i := range q.AfterAppend {
		switch m := &q.AfterAppend[i]; {
		case isAsync:
			rd.Append.Responses = append(rd.Append.Responses, m)
		case m.To != q.Node:
			rd.Messages = append(rd.Messages, m)
		}
	}
	return rd
}

// firstOf returns as many of the first messages of each type and receiver as were counted, and own ones for the node itself.
// If the list lacks some, it adds partial messages.
func firstOf(list []*view.Message, counts view.MessageCounts, own int32, self view.NodeID) (first []*view.Message) {
	left := slices.Clone(counts)
	for _, m := range list {
		i := slices.IndexFunc(left, func(c view.MessageCount) bool { return c.Type == m.Type && c.To == m.To && c.Count > 0 })
		switch {
		case i >= 0:
			left[i].Count--
			first = append(first, m)
		case m.To == self && own > 0:
			own--
			first = append(first, m)
		}
	}
	for _, c := range left {
		first = append(first, slices.Repeat([]*view.Message{{Type: c.Type, From: self, To: c.To, Partial: true}}, min(c.Count, maxUnknownItems))...)
	}
	return first
}

// waitingAppend returns the responses of the MsgStorageAppend in a Ready that waits, nil if it has no such message.
func waitingAppend(n *view.Node, rd, later *view.Ready) *view.StorageAppend {
	var queued []*view.Message
	if later.Append != nil {
		queued = later.Append.Responses
	}
	a := &view.StorageAppend{Responses: firstOf(queued, n.Waiting.Responses, n.Waiting.OwnResponses, n.ID)}
	saves := len(rd.Entries) > 0 || !raft.IsEmptyHardState(rd.Hard) || rd.Snapshot != nil
	switch last := n.Log.Last(); {
	case !saves && len(a.Responses) == 0:
		return nil
	case n.Backlog.Unstable > 0:
		a.Stable = &view.StorageAppendResp{Term: n.Term, LogTerm: n.Log.Term(last), Index: last}
	case rd.Snapshot != nil:
		a.Stable = &view.StorageAppendResp{Term: n.Term}
	}
	return a
}

// current returns the Ready that a node processes after a step, or else the one that waits, or else its last one. It
// returns nil if there is none.
func (s Source) current(step int, n *view.Node) *Ready {
	switch take := s.findTake(step, n.ID); {
	case n.Ready != nil && !n.Ready.IsStart():
		return s.Taken(step, n, n.Ready)
	case n.ReadyWaiting && n.Waiting != nil:
		return s.Waiting(step, n)
	case take != nil:
		return s.Taken(step, n, take.Events[0].Ready())
	}
	return nil
}
