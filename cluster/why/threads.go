package why

import (
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/view"
)

// This file has the facts about the storage threads of a node with AsyncStorageWrites. Its functions accept any node.

// threadStall returns the ticks until a storage thread continues, 0 if the node has none.
func threadStall(n *view.Node, lane view.Lane) int {
	if n.Threads == nil {
		return 0
	}
	return int(n.StalledIn(lane))
}

// promisesIn returns the ticks until a node can send a vote or an acknowledgement again.
func promisesIn(n *view.Node) int { return max(int(n.StalledTicks), threadStall(n, view.AppendLane)) }

// withThreadStalls returns threads whose stalls are changed by a function.
func withThreadStalls(t *view.Threads, change func(ticks int32) int32) *view.Threads {
	if t == nil || t.Append.StalledTicks+t.Apply.StalledTicks == 0 {
		return t
	}
	changed := *t
	changed.Append.StalledTicks, changed.Apply.StalledTicks = change(t.Append.StalledTicks), change(t.Apply.StalledTicks)
	return &changed
}

// threadsRest reports whether no thread of a node is stalled or has work, and no responses wait.
func threadsRest(n *view.Node) bool {
	t := n.Threads
	return t == nil || len(t.Append.Queue)+len(t.Apply.Queue)+len(t.Responses) == 0 && n.StalledLane() == view.NoLane
}

// unreported returns the Readies for which raft has not got the responses of a thread, oldest first.
func unreported(n *view.Node, lane view.Lane) (readies []*view.Ready) {
	if n.Threads == nil {
		return nil
	}
	for _, r := range n.Threads.Responses {
		if r.Lane == lane {
			readies = append(readies, r.Ready)
		}
	}
	readies = append(readies, n.Threads.Thread(lane).Queue...)
	if n.Ready != nil && len(n.Ready.StagesIn(lane)) > 0 {
		readies = append(readies, n.Ready)
	}
	return readies
}

// lastStable returns the last index that raft knows to be saved on a node with threads. It returns no committed entry after
// that one.
func lastStable(n *view.Node) uint64 {
	last := n.Saved()
	for _, rd := range unreported(n, view.AppendLane) {
		if len(rd.Entries) > 0 {
			last = min(last, rd.Entries[0].Index-1)
		}
	}
	return last
}

// lastTakenEntry returns the last index of a node's log that is saved, or in the queue of its append thread.
func lastTakenEntry(n *view.Node) uint64 {
	last := n.Saved()
	for _, rd := range unreported(n, view.AppendLane) {
		if k := len(rd.Entries); k > 0 && n.Log.Holds(&rd.Entries[k-1]) {
			last = max(last, rd.Entries[k-1].Index)
		}
	}
	return last
}

// lastAppliedInStalls returns the last index up to which a node applies committed entries while its threads are stalled.
func lastAppliedInStalls(n *view.Node, last uint64) uint64 {
	switch {
	case threadStall(n, view.ApplyLane) > 0:
		return min(last, n.Applied)
	case threadStall(n, view.AppendLane) > 0:
		return min(last, lastStable(n))
	}
	return last
}

// campaignsIn returns the ticks for which the stalled threads of a node keep raft from starting an election: raft must know
// first that a snapshot and the committed changes of the configuration are applied.
func campaignsIn(n *view.Node) (ticks int) {
	if n.Threads == nil {
		return 0
	}
	hasChangeAfter := func(index uint64) bool {
		change := n.Log.NextConfChange(index + 1)
		return change != 0 && change <= n.Commit
	}
	if n.AwaitsSnapshot() || hasChangeAfter(max(lastStable(n), n.RaftApplied())) {
		ticks = threadStall(n, view.AppendLane)
	}
	if hasChangeAfter(n.RaftApplied()) {
		ticks = max(ticks, threadStall(n, view.ApplyLane))
	}
	return ticks
}

// unsentResponses returns the votes and acknowledgements for other nodes that a node's append thread has yet to send.
func unsentResponses(n *view.Node) (all []*view.Message) {
	for _, rd := range unreported(n, view.AppendLane) {
		if slices.Contains(n.StagesLeftOf(rd), view.SendResponses) {
			all = append(all, rd.PeerResponses()...)
		}
	}
	return all
}

// sendsIn returns the ticks until a node can send one of its unsent messages.
func sendsIn(n *view.Node, m *view.Message) int {
	isPromise := m.Type == raftpb.MsgAppResp || m.Type == raftpb.MsgVoteResp || m.Type == raftpb.MsgPreVoteResp
	if isPromise {
		return promisesIn(n)
	}
	return int(n.StalledTicks)
}

// Unsaved returns the reason why a leader that reaches a quorum gets too few acknowledgements now: the shortest stall of an
// append thread that it needs. It returns the zero Obstacle if there is no such reason.
func Unsaved(v *view.View, leader *view.Node) view.Obstacle {
	if leader.Threads == nil {
		return view.Obstacle{}
	}
	savers := quorumOf(leader.Config, func(id view.NodeID) bool { return !v.Promise(leader.ID, id).Exists() })
	var first view.Obstacle
	for _, id := range savers.missing() {
		o := v.Promise(leader.ID, id)
		if o.Kind == view.AppendStalled && (!first.Exists() || promisesIn(v.Node(id)) < promisesIn(v.Node(first.Node))) {
			first = o
		}
	}
	return first
}

// RefusesPutsInStall returns the stalled thread for which a leader has no room for another put, NoLane for none. raft counts
// an entry towards MaxUncommittedEntriesSize until it knows that the entry is applied.
func RefusesPutsInStall(v *view.View, l *view.Node) view.Lane {
	switch {
	case threadStall(l, view.ApplyLane) > 0 && hasNoRoomAfter(v, l, l.RaftApplied()):
		return view.ApplyLane
	case threadStall(l, view.AppendLane) > 0 && hasNoRoomAfter(v, l, max(lastStable(l), l.RaftApplied())):
		return view.AppendLane
	}
	return view.NoLane
}

func stalled(v *view.View) []view.NodeID {
	return v.Where(func(n *view.Node) bool { return n.StalledLane() != view.NoLane })
}
