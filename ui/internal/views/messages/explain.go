package messages

import (
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/raftlog"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/ui/internal/pane/notate"
)

// Explain explains in one or more sentences what the sender says with a message. They stay true when the message is
// old. Explain returns an empty text for a type of message that raft does not send.
func Explain(m *view.Message) say.Sayer {
	if m.Rejection != nil {
		return m.Rejection.Sentence()
	}
	switch m.Type {
	case raftpb.MsgApp:
		return explainApp(m)
	case raftpb.MsgAppResp:
		return explainAppResp(m)
	case raftpb.MsgVote:
		return explainVote(m, say.New("%v asks %v for its vote in term %d.", m.From, m.To, m.Term))
	case raftpb.MsgPreVote:
		return explainVote(m, say.New("%v asks whether %v would vote for %v in term %d.", m.From, m.To, m.From, m.Term))
	case raftpb.MsgVoteResp:
		return explainVoteAnswer(m)
	case raftpb.MsgPreVoteResp:
		return explainPreVoteAnswer(m)
	case raftpb.MsgHeartbeat:
		return say.New("%v announces that it leads term %d. At least the entries up to index %d are committed.", m.From, m.Term, m.Commit)
	case raftpb.MsgHeartbeatResp:
		return say.New("%v has received the heartbeat of %v. Such an answer makes a leader send the entries that the follower lacks.", m.From, m.To)
	case raftpb.MsgSnap:
		return explainSnap(m)
	case raftpb.MsgTimeoutNow:
		return say.New("%v transfers its leadership. It asks %v to start an election at once, without waiting for its timeout.", m.From, m.To)
	case raftpb.MsgProp:
		proposals := say.Each(slices.Collect(view.Folded(m.Entries, true)), view.SayRowData) // only a fill proposes several empty entries
		return say.New("A follower forwards a proposal of %v to its leader %v: %s.", m.From, m.To, say.Join(proposals, ", "))
	case raftpb.MsgReadIndex:
		return say.New("Before a linearizable read, %v asks %v which index %v must have applied.", m.From, m.To, m.From)
	case raftpb.MsgReadIndexResp:
		return say.New("%v answers as the leader of term %d: the read on %v must wait until index %d is applied.", m.From, m.Term, m.To, m.Index)
	case raftpb.MsgTransferLeader:
		return say.New("%v is asked to transfer its leadership to %v.", m.To, m.From)
	}
	return say.Word("")
}

// ExplainIn is Explain for a message in the cluster v. If the message is in flight, ExplainIn adds what its receiver
// would do with it now.
func ExplainIn(v *view.View, m *view.Message) say.Sayer {
	if !v.RunsRaft() {
		return observed(m)
	}
	flies := slices.ContainsFunc(v.Messages, func(f view.InFlight) bool { return f.ID == m.ID })
	if effect := outlook(v.Node(m.To), m); flies && effect != nil {
		return say.Join([]say.Sayer{Explain(m), effect}, "")
	}
	return Explain(m)
}

// observed says only what a message contains, because its meaning depends on Raft's rules.
func observed(m *view.Message) say.Sayer {
	if m.Rejection != nil {
		return m.Rejection.Sentence()
	}
	return say.Join([]*view.Message{m}, "")
}

// outlook says what node `to` would do with a message now, nil if that is unknown or what the sender asks for. to is nil
// for a node that was never started.
func outlook(to *view.Node, m *view.Message) *say.Text {
	switch {
	case to != nil && (to.Unobserved() || to.Unknown != 0):
		return nil
	case to != nil && to.Removed && !to.Up:
		return say.New(" %v was removed, so the message is lost if it arrives now.", m.To)
	case to == nil || !to.Up:
		return say.New(" %v is down, so the message is lost if it arrives now.", m.To)
	case m.Term != 0 && m.Term < to.Term && m.Type != raftpb.MsgPreVote: // raft rejects a MsgPreVote
		return say.New(" %v is at the higher term %d, so it ignores the message.", m.To, to.Term)
	case m.Type == raftpb.MsgHeartbeat && to.StalledTicks == 0 && (to.Role != view.Leader || to.Term < m.Term):
		return say.New(" If it arrives now, %v restarts its election timer.", m.To)
	}
	return nil
}

func explainApp(m *view.Message) say.Sayer {
	if m.Partial {
		return say.New("%v leads term %d. The logs do not say what is in the message.", m.From, m.Term)
	}
	at := notate.Position(m.LogTerm, m.Index)
	if len(m.Entries) == 0 {
		return say.New("%v sends %v no entries. It asks whether the receiver's log has %s, and announces that the entries up to index %d are committed.",
			m.From, m.To, at, m.Commit)
	}
	entries := view.Entries(len(m.Entries))
	if m.Index == 0 {
		return say.New("%v asks %v to append %s at the beginning of its log. The entries up to index %d are committed.", m.From, m.To, entries, m.Commit)
	}
	return say.New("%v asks %v to append %s after %s, if %v has that entry. The entries up to index %d are committed.",
		m.From, m.To, entries, at, m.To, m.Commit)
}

func explainAppResp(m *view.Message) say.Sayer {
	if m.Reject {
		return say.New("%v reports that it has no entry at index %d, or a different one than %v. The two logs may agree up to %v.", m.From, m.Index, m.To, raftlog.At(m.LogTerm, m.RejectHint))
	}
	if m.Index == 0 {
		// raft answers this to a leader of a lower term (raft.go, Step), and to a snapshot that it
		// does not need. Other answers have at least index 1, because a leader's log is never
		// empty.
		return say.New("%v acknowledges no entries, and reports its term %d. This makes a leader of a lower term step down.", m.From, m.Term)
	}
	return say.New("%v reports that its log agrees with the log of %v up to index %d.", m.From, m.To, m.Index)
}

// explainVote explains a MsgVote or MsgPreVote. question says what the candidate asks. explainVote
// adds the condition for a vote.
func explainVote(m *view.Message, question say.Sayer) say.Sayer {
	rule := say.New(" %v reports that its log ends at %v. %v votes only if its own log is not more up to date.", m.From, raftlog.At(m.LogTerm, m.Index), m.To)
	if m.Context != "" { // only the request of a transfer has one
		return say.Join([]say.Sayer{question, rule, say.New(" The request belongs to a transfer, so it overrides a lease.")}, "")
	}
	return say.Join([]say.Sayer{question, rule}, "")
}

func explainVoteAnswer(m *view.Message) say.Sayer {
	if m.Reject {
		return say.New("%v does not vote for %v in term %d.", m.From, m.To, m.Term)
	}
	return say.New("%v votes for %v in term %d.", m.From, m.To, m.Term)
}

// explainPreVoteAnswer explains the answer to a MsgPreVote. The message's term is the term of the
// planned election if the answer is yes, and the current term of the answering node if it is no.
func explainPreVoteAnswer(m *view.Message) say.Sayer {
	if m.Reject {
		return say.New("%v answers in term %d that it would not vote for %v.", m.From, m.Term, m.To)
	}
	return say.New("%v would vote for %v in term %d.", m.From, m.To, m.Term)
}

func explainSnap(m *view.Message) say.Sayer {
	if m.Snapshot == nil {
		return say.New("%v sends %v a snapshot.", m.From, m.To)
	}
	if m.ByHand {
		return say.New("%v sends %v the snapshot at %v, although raft has not asked for it. It has %d bytes.",
			m.From, m.To, raftlog.At(m.Snapshot.Term, m.Snapshot.Index), len(m.Snapshot.Data))
	}
	return say.New("%v has compacted the entries that it would send to %v. The snapshot at %v replaces them. It has %d bytes.",
		m.From, m.To, raftlog.At(m.Snapshot.Term, m.Snapshot.Index), len(m.Snapshot.Data))
}
