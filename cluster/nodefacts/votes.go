package nodefacts

import (
	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/view"
)

// CampaignTransfer is the Context of the vote requests of a leadership transfer. The voters then do not wait for the end
// of a lease.
const CampaignTransfer = "CampaignTransfer"

// RequestOf returns the MsgVote or MsgPreVote that node n sends, or would send if its election timeout
// ended now.
func RequestOf(n *view.Node, t view.Timing) *view.Message {
	last := n.Log.Last()
	r := &view.Message{Type: raftpb.MsgVote, From: n.ID, Term: n.Term + 1, LogTerm: n.Log.Term(last), Index: last}
	if n.Role == view.Candidate {
		r.Term = n.Term
	} else if t.PreVote || n.Role == view.PreCandidate {
		r.Type = raftpb.MsgPreVote
	}
	return r
}

// LeaseLeft returns for how many more ticks a node ignores requests for votes of higher terms (InLease in raft.Step).
func LeaseLeft(t view.Timing, n *view.Node) int {
	if !t.CheckQuorum || n.Lead == 0 {
		return 0
	}
	return t.Election - int(n.ElectionElapsed)
}

// InLease reports whether a lease makes a voter ignore the request r, unless it belongs to a transfer.
func InLease(voter *view.Node, r *view.Message, t view.Timing) bool {
	return r.Term > voter.Term && LeaseLeft(t, voter) > 0
}

// WouldGrant reports whether a voter that receives the request r votes for the sender.
func WouldGrant(voter *view.Node, r *view.Message, t view.Timing) bool {
	ignores := InLease(voter, r, t) && r.Context != CampaignTransfer
	return !ignores && voter.RejectionOf(r) == nil
}

func AsksForVotes(n *view.Node) bool {
	return n.Up && (n.Role == view.Candidate || n.Role == view.PreCandidate)
}
