package nodefacts

import (
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/view"
)

// This file has the facts about the storage threads of a node with AsyncStorageWrites. Its functions accept any node.

// ThreadStall returns the ticks until a storage thread continues, 0 if the node has none.
func ThreadStall(n *view.Node, lane view.Lane) int {
	if n.Threads == nil {
		return 0
	}
	return int(n.StalledIn(lane))
}

// CanPromiseIn returns the ticks until a node can send a vote or an acknowledgement again.
func CanPromiseIn(n *view.Node) int { return max(int(n.StalledTicks), ThreadStall(n, view.AppendLane)) }

// UnreportedReadies returns the Readies for which raft has not got the responses of a thread, oldest first.
func UnreportedReadies(n *view.Node, lane view.Lane) (readies []*view.Ready) {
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

// LastStable returns the last index that raft knows to be saved on a node with threads. It returns no committed entry after
// that one.
func LastStable(n *view.Node) uint64 {
	last := n.Saved()
	for _, rd := range UnreportedReadies(n, view.AppendLane) {
		if len(rd.Entries) > 0 {
			last = min(last, rd.Entries[0].Index-1)
		}
	}
	return last
}

// unsentResponses returns the votes and acknowledgements for other nodes that a node's append thread has yet to send.
func unsentResponses(n *view.Node) (all []*view.Message) {
	for _, rd := range UnreportedReadies(n, view.AppendLane) {
		if slices.Contains(n.StagesLeftOf(rd), view.SendResponses) {
			all = append(all, rd.PeerResponses()...)
		}
	}
	return all
}

// SendsIn returns the ticks until a node can send one of its unsent messages.
func SendsIn(n *view.Node, m *view.Message) int {
	isPromise := m.Type == raftpb.MsgAppResp || m.Type == raftpb.MsgVoteResp || m.Type == raftpb.MsgPreVoteResp
	if isPromise {
		return CanPromiseIn(n)
	}
	return int(n.StalledTicks)
}

// Unsaved returns the reason why a leader that reaches a quorum gets too few acknowledgements now: the shortest stall of an
// append thread that it needs. It returns the zero Obstacle if there is no such reason.
func Unsaved(v *view.View, leader *view.Node) view.Obstacle {
	if leader.Threads == nil {
		return view.Obstacle{}
	}
	savers := QuorumOf(leader.Config, func(id view.NodeID) bool { return !v.Promise(leader.ID, id).Exists() })
	var first view.Obstacle
	for _, id := range savers.Missing() {
		o := v.Promise(leader.ID, id)
		if o.Kind == view.AppendStalled && (!first.Exists() || CanPromiseIn(v.Node(id)) < CanPromiseIn(v.Node(first.Node))) {
			first = o
		}
	}
	return first
}
