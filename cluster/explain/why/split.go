package why

import (
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/view"
)

// SplitRivals returns the candidates of a split vote, nil for none. The votes are split if several nodes have campaigned in the
// highest term, a majority has voted, and the votes that are given or under way elect none of them.
func SplitRivals(v *view.View) []view.NodeID {
	term := v.Term()
	voteOf := func(id view.NodeID) view.NodeID {
		if n := v.Node(id); n != nil && n.Term == term {
			return n.Vote
		}
		return 0
	}
	rivals := v.Where(func(n *view.Node) bool { return voteOf(n.ID) == n.ID })
	knowsWinner := func(n *view.Node) bool { return n.Term == term && n.Lead != 0 || n.Log.Term(n.Log.Last()) == term }
	if len(rivals) < 2 || v.IsRecorded() || v.HasRemote() || slices.ContainsFunc(v.Nodes, knowsWinner) {
		return nil
	}
	for _, rival := range rivals {
		mayVoteForIt := func(id view.NodeID) bool {
			isUndecided := voteOf(id) == 0 && v.Node(id) != nil && v.Node(id).Up
			return voteOf(id) == rival || isUndecided && IsPolling(v, rival)
		}
		config := v.Node(rival).Config
		if config.Majority(mayVoteForIt) || !config.Majority(func(id view.NodeID) bool { return voteOf(id) != 0 }) {
			return nil
		}
	}
	return rivals
}

// IsPolling reports whether a request of a node for votes or pre-votes, or an answer, can still be under way.
func IsPolling(v *view.View, id view.NodeID) bool {
	polls := func(m view.InFlight) bool {
		isRequest := m.Type == raftpb.MsgVote || m.Type == raftpb.MsgPreVote
		isAnswer := m.Type == raftpb.MsgVoteResp || m.Type == raftpb.MsgPreVoteResp
		return isRequest && m.From == id || isAnswer && m.To == id
	}
	return v.HasRemote() || slices.ContainsFunc(v.Nodes, HasUnfinishedReady) || slices.ContainsFunc(v.Messages, polls)
}

// HasUnfinishedReady reports whether a node that is up has a Ready to begin or to finish. This includes a stalled node.
func HasUnfinishedReady(n *view.Node) bool {
	hasQueue := n.Threads != nil && len(n.Threads.Append.Queue)+len(n.Threads.Responses) > 0
	return n.Up && (n.ReadyWaiting || n.Ready != nil || hasQueue)
}
