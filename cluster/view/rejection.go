package view

import (
	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/say"
)

// Rejection says why a node rejects a MsgVote, a MsgPreVote or a MsgApp. The event Rejected and the answer share it.
type Rejection struct {
	Cause RejectionCause
	// Node rejects a message of this Type, which Peer has sent for Term.
	Type       raftpb.MessageType
	Node, Peer NodeID
	Term       uint64
	// LogTerm and Index are those of the message.
	LogTerm, Index uint64
	// Chosen, OwnTerm and OwnIndex are the part of Node's state that the Cause names.
	Chosen            NodeID
	OwnTerm, OwnIndex uint64
	// HintTerm and HintIndex are the last entry up to which the logs can agree. Only a rejected MsgApp has them.
	HintTerm, HintIndex uint64
}

// RejectionCause is the rule of raft by which a node rejects a message.
type RejectionCause uint8

// The causes, in the order in which raft tests them.
const (
	HasHigherTerm RejectionCause = iota // the node is at OwnTerm
	HasVoted                            // it has voted for Chosen in this term
	HasLeader                           // it follows Chosen in this term
	HasNewerLog                         // its log ends at OwnTerm/OwnIndex
	LacksEntry                          // its log ends at OwnTerm/OwnIndex, before Index
	HasOtherEntry                       // its entry at Index has OwnTerm
	HasLongerLog                        // its log ends at OwnIndex, and it breaks rule.LongestLogWins
)

// RejectionOf returns the rule by which the node rejects a vote request or a MsgApp, nil for none (raft.Step and
// handleAppendEntries). It does not ask whether raft ignores the message, and it sets no hint.
func (n *Node) RejectionOf(m *Message) *Rejection {
	last := n.Log.Last()
	r := &Rejection{
		Type: m.Type, Node: n.ID, Peer: m.From, Term: m.Term, LogTerm: m.LogTerm, Index: m.Index,
		OwnTerm: n.Log.Term(last), OwnIndex: last,
	}
	if m.Type == raftpb.MsgApp {
		return n.rejectAppend(r)
	}
	return n.rejectVote(r)
}

func (n *Node) rejectVote(r *Rejection) *Rejection {
	isFree := r.Term > n.Term || n.Vote == r.Peer
	hasNewerLog := r.OwnTerm > r.LogTerm || r.OwnTerm == r.LogTerm && r.OwnIndex > r.Index
	switch {
	case r.Term < n.Term:
		r.Cause, r.OwnTerm = HasHigherTerm, n.Term
	case !isFree && n.Vote != 0:
		r.Cause, r.Chosen = HasVoted, n.Vote
	case !isFree && n.Lead != 0:
		r.Cause, r.Chosen = HasLeader, n.Lead
	case hasNewerLog:
		r.Cause = HasNewerLog
	default:
		return nil
	}
	return r
}

func (n *Node) rejectAppend(r *Rejection) *Rejection {
	switch {
	case r.Index > n.Log.Last():
		r.Cause = LacksEntry
	case r.Index >= n.Commit && n.Log.Term(r.Index) != r.LogTerm:
		r.Cause, r.OwnTerm, r.OwnIndex = HasOtherEntry, n.Log.Term(r.Index), r.Index
	default:
		return nil
	}
	return r
}

// Sentence says what the node rejects, and why.
func (r *Rejection) Sentence() *say.Text {
	switch r.Type {
	case raftpb.MsgVote:
		return say.New("%v refuses to vote for %v: %s.", r.Node, r.Peer, r.Reason())
	case raftpb.MsgPreVote:
		return say.New("%v would not vote for %v: %s.", r.Node, r.Peer, r.Reason())
	}
	return say.New("%v rejects the MsgApp of %v: %s.", r.Node, r.Peer, r.Reason())
}

// Reason returns the cause as a clause about the node: "it has voted for n2 in term 3".
func (r *Rejection) Reason() *say.Text {
	switch r.Cause {
	case HasHigherTerm:
		return say.New("it is at term %d, and the request is for term %d", r.OwnTerm, r.Term)
	case HasVoted:
		if r.Chosen == r.Node {
			return say.New("it has voted for itself in term %d", r.Term)
		}
		return say.New("it has voted for %v in term %d", r.Chosen, r.Term)
	case HasLeader:
		return say.New("it follows the leader %v in term %d", r.Chosen, r.Term)
	case HasNewerLog:
		return say.New("its log ends at %d/%d, and that of %v only at %d/%d", r.OwnTerm, r.OwnIndex, r.Peer, r.LogTerm, r.Index)
	case HasLongerLog:
		return say.New("its log ends at index %d, and that of %v only at index %d", r.OwnIndex, r.Peer, r.Index)
	case LacksEntry:
		return say.New("it lacks the previous entry %d/%d; its hint is to go back at least to index %d", r.LogTerm, r.Index, r.HintIndex)
	}
	return say.New("it has %d/%d in place of the previous entry %d/%d; its hint is to go back at least to term %d and index %d",
		r.OwnTerm, r.OwnIndex, r.LogTerm, r.Index, r.HintTerm, r.HintIndex)
}

// Backtrack says why a leader has lowered a follower's next index in this step, in which it got a rejection of a MsgApp. It
// returns nil for other steps. before is the cluster before the step. The sentence follows from the change of the progress
// (stepLeader in raft.go, and Progress.MaybeDecrTo).
func (s *Step) Backtrack(before *View) *say.Text {
	m := s.Message
	if m == nil || m.Type != raftpb.MsgAppResp || !m.Reject || m.Partial {
		return nil
	}
	was, now := before.Node(m.To), s.View.Node(m.To)
	if was == nil || now == nil || now.Unknown.Has(FactProgress) || now.Unknown.Has(FactLog) {
		return nil
	}
	old, next := was.ProgressOf(m.From), now.ProgressOf(m.From).Next
	switch {
	case next == 0 || next >= old.Next:
		return nil
	case old.State == StateReplicate && next == old.Match+1:
		return say.New("%v goes back to index %d for %v: in the state replicate, it ignores the hint and continues after match.", m.To, next, m.From)
	case next == m.RejectHint+1:
		return say.New("%v goes back to index %d for %v, which is the first one after the hint.", m.To, next, m.From)
	case next <= m.RejectHint && now.Log.Term(next) > m.LogTerm:
		return say.New("%v goes back to index %d for %v: it skips its own entries with a term above the hint's term %d.", m.To, next, m.From, m.LogTerm)
	}
	return nil
}
