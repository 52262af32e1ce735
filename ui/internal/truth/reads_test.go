package truth

import (
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/view"
)

// This file finds the reads that heartbeats are for. The context of raft 3.5 is the ID of a read, and that of raft 3.7 counts
// the reads that the leader has queued in its term.

// queuedReads returns the IDs of the reads that a leader has queued in a term up to the moment, oldest first.
func (m *moment) queuedReads(leader view.NodeID, term uint64) (ids []string) {
	m.lastEvent(func(e *view.Event) bool {
		if e.Node != leader || e.Term != term {
			return false
		}
		if e.Kind == view.ReadIndexed {
			ids = slices.Insert(ids, 0, e.ReadContext())
		}
		return isElected(e)
	})
	return ids
}

// confirmations counts how often a leader has confirmed a read in its term.
func (m *moment) confirmations(leader *view.Node, context string) (times int) {
	m.lastEvent(func(e *view.Event) bool {
		if e.Kind == view.ReadConfirmed && e.Node == leader.ID && e.Term == leader.Term && e.ReadContext() == context {
			times++
		}
		return false
	})
	return times
}

// readCount returns the counter in a context of raft 3.7, 0 for any other context. A run has fewer than 256 reads.
func readCount(m *view.Message) int {
	if len(m.Context) != 8 {
		return 0
	}
	return int(m.Context[0])
}

// readOf returns the ID of the read that a heartbeat or its answer is for.
func (m *moment) readOf(x *view.Message) string {
	if readCount(x) == 0 {
		return x.Context
	}
	leader := x.From
	if x.Type == raftpb.MsgHeartbeatResp {
		leader = x.To
	}
	if queued := m.queuedReads(leader, x.Term); readCount(x) <= len(queued) {
		return queued[readCount(x)-1]
	}
	return "" // the leader queues it after the moment
}

// hasAcknowledged reports whether a node is the leader, or has answered a heartbeat for a read since the leader has queued it.
// raft 3.7 also counts the answers for later reads. It queues each copy of a MsgReadIndex, and skip leaves out the first ones.
func (m *moment) hasAcknowledged(leader *view.Node, id view.NodeID, context string, skip int) bool {
	counts, since := func(a *view.Message) bool { return a.Context == context }, m.lastQueued(leader.ID, context)
	if leader.Raft == view.Raft37 {
		var numbers []int
		for i, read := range m.queuedReads(leader.ID, leader.Term) {
			if read == context {
				numbers = append(numbers, i+1)
			}
		}
		counts, since = func(a *view.Message) bool { return readCount(a) >= numbers[skip] }, 0
	}
	_, step := m.lastEvent(func(e *view.Event) bool {
		a := e.Message()
		isAnswer := e.Kind == view.Delivered && a.Type == raftpb.MsgHeartbeatResp && a.From == id
		return isAnswer && a.To == leader.ID && a.Term == leader.Term && counts(a)
	})
	return id == leader.ID || step > since
}
