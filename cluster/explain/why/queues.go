package why

import (
	"cmp"
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/explain/whycause"
	"raftviz/cluster/nodefacts"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// This file has the sentences about the queues of a node with AsyncStorageWrites.

// threadWork says that a thread is stalled, or which stage it runs next. It is nil for an idle thread.
func (q *question) threadWork(n *view.Node, lane view.Lane) *say.Text {
	switch rd, stage := n.Work(lane); {
	case nodefacts.ThreadStall(n, lane) > 0:
		return n.SayStall(lane)
	case rd != nil:
		return say.New("the next stage of the %s of %v is %v, for Ready #%d", lane.Title(), n.ID, stage, rd.Number)
	}
	return nil
}

// waitingResponses returns a reason if responses of the threads wait for raft, else nil.
func (q *question) waitingResponses(n *view.Node) *say.Text {
	if len(n.Threads.Responses) == 0 {
		return nil
	}
	return say.New("responses of the %s of %v wait for raft", n.Threads.Responses[0].Lane.Title(), n.ID)
}

// untilSaved returns `why` as a reason, and adds how far a node is from the next responses of its append thread.
func (q *question) untilSaved(n *view.Node, why *say.Text) *say.Text {
	next := cmp.Or(q.threadWork(n, view.AppendLane), q.waitingResponses(n), q.unfinishedReady(n))
	if next == nil {
		return why
	}
	return say.New("%s; %s", why, next)
}

// unsentResponse is unsent for a message in the queue of the append thread.
func (q *question) unsentResponse(n *view.Node, name *say.Text, matches func(*view.Message) bool) *say.Text {
	rd := n.QueuedFor(view.SendResponses, func(rd *view.Ready) bool { return slices.ContainsFunc(rd.PeerResponses(), matches) })
	if rd == nil {
		return nil
	}
	return q.untilSaved(n, say.New("%s is in the append queue of %v, with Ready #%d", name, n.ID, rd.Number))
}

// queues says what the threads of the node have to do.
func (q *question) queues() {
	n := q.n
	if n.Threads == nil {
		return
	}
	for _, lane := range []view.Lane{view.AppendLane, view.ApplyLane} {
		work := q.threadWork(n, lane)
		length := len(n.Threads.Thread(lane).Queue)
		if length > 0 {
			work = say.New("%ss in its queue: %d; %s", lane.Message(), length, work)
		}
		switch isStalled := nodefacts.ThreadStall(n, lane) > 0; {
		case !isStalled:
			q.sayReason(work)
		case length > 0: // the causes have the stall
			q.Linef("%s", work)
		}
	}
	q.sayReason(q.waitingResponses(n))
}

// queuedApplication says where a committed entry waits that a node with threads has not applied.
func (q *question) queuedApplication() {
	n := q.n
	where, needed := q.placeInLanes()
	var longest view.Lane
	for _, lane := range needed {
		if n.StalledIn(lane) > 0 && (longest == view.NoLane || n.StalledIn(lane) > n.StalledIn(longest)) {
			longest = lane
		}
	}
	if longest != view.NoLane {
		where = say.New("%s; %s", where, n.SayStall(longest))
		q.firstNames(whycause.OfStall(n, longest))
	}
	q.Linef("it is not applied: %s", where)
}

// placeInLanes returns the place of a committed entry that is not applied, and the lanes that it still needs.
func (q *question) placeInLanes() (where *say.Text, needed []view.Lane) {
	n := q.n
	hasSnapshot := func(rd *view.Ready) bool { return rd.Snapshot != nil && rd.Snapshot.Index >= q.index }
	if rd := n.QueuedFor(view.ApplySnapshot, hasSnapshot); rd != nil {
		return say.New("it is in the append queue, in snapshot %d/%d of Ready #%d", rd.Snapshot.Term, rd.Snapshot.Index, rd.Number), []view.Lane{view.AppendLane}
	}
	if q.index <= n.Log.Compacted { // the apply thread skips the entries that this snapshot has
		return say.New("it is in a snapshot that raft has yet to give to the append thread"), []view.Lane{view.RaftLane, view.AppendLane}
	}
	if rd := n.QueuedFor(view.Publish, q.isCommittedIn); rd != nil {
		return say.New("it is in the apply queue, in CommittedEntries of Ready #%d", rd.Number), []view.Lane{view.ApplyLane}
	}
	hasEntry := func(rd *view.Ready) bool {
		return slices.ContainsFunc(rd.Entries, func(e raftpb.Entry) bool { return e.Index == q.index && n.Log.Holds(&e) })
	}
	if rd := n.QueuedFor(view.SendResponses, hasEntry); rd != nil {
		return say.New("it is in the append queue, in Entries of Ready #%d, and raft returns only saved entries as committed", rd.Number), view.Lanes()
	}
	needed = []view.Lane{view.RaftLane, view.ApplyLane}
	if q.needsAppendThread() {
		needed = view.Lanes()
	}
	return say.New("raft has yet to give it to the apply thread"), needed
}

// needsAppendThread reports whether raft holds back a committed entry until the append thread answers. The entry can be on
// disk already, because raft ignores a MsgStorageAppendResp of an earlier term.
func (q *question) needsAppendThread() bool {
	_, isLimited := q.committedLimit()
	isHeldBack := !q.n.ReadyWaiting || !q.isInWaitingReady()
	return q.index > nodefacts.LastStable(q.n) || q.n.AwaitsSnapshot() || isHeldBack && !isLimited
}
