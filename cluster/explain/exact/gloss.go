package exact

import (
	"slices"

	"go.etcd.io/etcd/raft/v3"
	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/kv"
)

// This file says what a value means in its place. A gloss has about 26 columns. It is about the Ready, and not about the
// node's present state, so it stays true after a crash.

func (r *Ready) whyUnknown() say.Sayer {
	switch {
	case r.node.IsRecorded():
		return say.Word("not in the recording")
	case r.number == 0:
		return say.Word("unknown until it is taken")
	}
	return say.Word("unknown")
}

func glossSoft(s *raft.SoftState) say.Sayer {
	switch {
	case s.RaftState == raft.StateLeader:
		return say.Word("it became the leader")
	case s.RaftState == raft.StateCandidate:
		return say.Word("it began an election")
	case s.RaftState == raft.StatePreCandidate:
		return say.Word("it began a pre-vote")
	case s.Lead == 0:
		return say.Word("a follower without a leader")
	}
	return say.New("a follower of %v", view.NodeID(s.Lead))
}

// glossHard names the values that differ from those that the node had saved.
func (r *Ready) glossHard(h raftpb.HardState) say.Sayer {
	n := r.node
	if knowsSaved := r.isAtTake && n.Threads == nil && !n.IsRecorded(); !knowsSaved {
		return say.Word("for the WAL")
	}
	var changes []say.Sayer
	if n.Disk.Term != h.Term {
		changes = append(changes, say.New("term %d→%d", n.Disk.Term, h.Term))
	}
	if h.Vote != 0 && (uint64(n.Disk.Vote) != h.Vote || n.Disk.Term != h.Term) {
		changes = append(changes, say.New("votes for %v", view.NodeID(h.Vote)))
	}
	if n.Disk.Commit != h.Commit {
		changes = append(changes, say.New("commit %d→%d", n.Disk.Commit, h.Commit))
	}
	if changes == nil {
		return say.Word("for the WAL")
	}
	return say.Join(changes, ", ")
}

func (r *Ready) glossMustSync() say.Sayer {
	awaitsWrite := func(m message) bool { return m.Type == msgStorageAppend && len(m.Responses) > 0 }
	switch {
	case !r.values.MustSync && slices.ContainsFunc(r.values.Messages, awaitsWrite): // see Config.AsyncStorageWrites
		return say.Word("but Responses need an fsync")
	case !r.values.MustSync && r.inSteps.Async && r.unknown[view.PartMessages]:
		return say.Word("Responses can need an fsync")
	case !r.values.MustSync:
		return say.Word("raft asks for no fsync")
	case len(r.values.Entries) > 0:
		return say.Word("because of the Entries")
	}
	return say.Word("because of Term or Vote")
}

func glossCommitted(entries []raftpb.Entry) say.Sayer {
	isChange := func(e raftpb.Entry) bool { return e.Type != raftpb.EntryNormal }
	if slices.ContainsFunc(entries, isChange) {
		return say.Word("for ApplyConfChange")
	}
	return say.Word("for the state machine")
}

// glossEntry describes an entry. in is the message that has it, nil for none.
func glossEntry(in *view.Message, e *raftpb.Entry) say.Sayer {
	if in != nil && in.ReadContext() != "" {
		return say.Word("names a read; not for a log")
	}
	return view.SayData(e)
}

// sayEntries describes a list that is not empty.
func sayEntries(entries []raftpb.Entry) say.Sayer {
	if len(entries) == 1 {
		return view.SayEntry(&entries[0])
	}
	return say.New("index %d to %d", entries[0].Index, entries[len(entries)-1].Index)
}

// maxDecodedBytes is the size of the largest snapshot whose keys a gloss lists.
const maxDecodedBytes = 1024

func (r *Ready) glossStore(data Field) say.Sayer {
	switch store := kv.NewStore(kv.NewState(nil)); {
	case data.Value == unknownValue:
		return r.whyUnknown()
	case data.IsZero:
		return say.Word("Storage has given no data")
	case r.node.Kind != view.OwnNode || len(data.Bytes) > maxDecodedBytes || store.Recover(data.Bytes) != nil:
		return say.Word("the state machine's content")
	case store.State().Len() == 0:
		return say.Word("an empty store")
	default:
		var pairs []string
		for key, value := range store.State().All {
			pairs = append(pairs, key+"="+value)
		}
		return say.Join(pairs, " ")
	}
}

func glossJoint(c *raftpb.ConfState) say.Sayer {
	if len(c.VotersOutgoing) == 0 {
		return say.Word("no joint configuration")
	}
	return say.Word("joint: the old voters")
}

func glossAutoLeave(c *raftpb.ConfState) say.Sayer {
	switch {
	case len(c.VotersOutgoing) == 0:
		return say.Word("only used while joint")
	case c.AutoLeave:
		return say.Word("raft proposes to leave it")
	}
	return say.Word("the program must leave it")
}

// glossMessage says what a message is for.
func glossMessage(m *message) say.Sayer {
	if m.inSteps == nil {
		return glossesOfThreads[m.Type]
	}
	switch to := view.NodeID(m.To); raftpb.MessageType(m.Type) {
	case raftpb.MsgApp:
		return say.New("replicates the log to %v", to)
	case raftpb.MsgVote:
		return say.New("asks %v for its vote", to)
	case raftpb.MsgPreVote:
		return say.New("would %v vote in term %d?", to, m.Term)
	case raftpb.MsgHeartbeat:
		return say.New("a heartbeat for %v", to)
	case raftpb.MsgSnap:
		return say.New("a snapshot for %v", to)
	case raftpb.MsgProp, raftpb.MsgReadIndex, raftpb.MsgTransferLeader:
		return say.New("forwarded to %v", to)
	case raftpb.MsgTimeoutNow:
		return say.New("tells %v to campaign now", to)
	default:
		if m.To == m.From {
			return say.Word("the node counts itself")
		}
		return say.New("the answer to %v", to)
	}
}

var glossesOfThreads = map[messageType]say.Word{
	msgStorageAppend: say.Word("for the append thread"), msgStorageAppendResp: say.Word("tells raft: it is saved"),
	msgStorageApply: say.Word("for the apply thread"), msgStorageApplyResp: say.Word("tells raft: it is applied"),
}

// glosses has those of a message's fields. position is for LogTerm and Index together.
type glosses struct {
	position, logTerm, index, noEntries, commit, vote, snapshot, reject, hint, context say.Sayer
}

func glossFields(m *message) (g glosses) {
	switch raftpb.MessageType(m.Type) {
	case raftpb.MsgApp:
		g.position, g.commit = say.New("the previous entry is %d/%d", m.LogTerm, m.Index), say.Word("the leader's commit index")
		g.noEntries = say.Word("none in this MsgApp")
		if m.LogTerm == 0 && m.Index > 0 {
			g.position = say.New("the leader has no entry %d", m.Index)
		}
	case raftpb.MsgAppResp:
		return glossAppResp(m)
	case raftpb.MsgVote, raftpb.MsgPreVote:
		g.position = say.New("its last entry is %d/%d", m.LogTerm, m.Index)
		if g.context = say.Word("no leadership transfer"); len(m.Context) > 0 {
			g.context = say.Word("a transfer: ignore the lease")
		}
	case raftpb.MsgVoteResp, raftpb.MsgPreVoteResp:
		if g.reject = say.Word("it says yes"); m.Reject {
			g.reject = glossRejection(m.inSteps.Rejection)
		}
	case raftpb.MsgHeartbeat:
		g.commit, g.context = say.New("commit, at most %v's match", view.NodeID(m.To)), glossReadContext(m)
	case raftpb.MsgHeartbeatResp:
		g.context = glossReadContext(m)
	case raftpb.MsgReadIndexResp:
		g.index = say.New("answer once %d is applied", m.Index)
	case raftpb.MsgSnap:
		g.snapshot = glossSentSnapshot(m)
	default:
		return glossStorageMessage(m)
	}
	return g
}

func glossAppResp(m *message) (g glosses) {
	switch {
	case m.Reject:
		g.logTerm, g.index = say.Word("the term at RejectHint"), say.Word("Index of the refused MsgApp")
		g.reject, g.hint = glossRejection(m.inSteps.Rejection), say.New("logs may match up to %d/%d", m.LogTerm, m.RejectHint)
		if m.RejectHint == m.Index { // that entry has just failed to match
			g.hint = say.New("any match is before %d/%d", m.LogTerm, m.RejectHint)
		}
	case m.Index == 0:
		g.index, g.reject = say.Word("it acknowledges no entry"), say.Word("no rejection, so no hint")
	default:
		g.index, g.reject = say.New("its log matches up to %d", m.Index), say.Word("no rejection, so no hint")
	}
	return g
}

func glossRejection(r *view.Rejection) say.Sayer {
	if r == nil {
		return say.Word("refused")
	}
	switch r.Cause {
	case view.HasHigherTerm:
		return say.New("no: it is at term %d", r.OwnTerm)
	case view.HasVoted:
		return say.New("no: it voted for %v", r.Chosen)
	case view.HasLeader:
		return say.New("no: it follows %v", r.Chosen)
	case view.HasOtherEntry:
		return say.New("no: it has %d/%d there", r.OwnTerm, r.OwnIndex)
	}
	return say.New("no: its log ends at %d/%d", r.OwnTerm, r.OwnIndex)
}

func glossReadContext(m *message) say.Sayer {
	switch {
	case len(m.Context) == 0:
		return say.Word("not about a read")
	case m.Type == messageType(raftpb.MsgHeartbeat):
		return say.Word("for reads: am I the leader?")
	}
	return say.Word("confirms the leader's reads")
}

func glossSentSnapshot(m *message) say.Sayer {
	if sent := m.inSteps.Snapshot; sent != nil && sent.Index != m.Snapshot.Metadata.Index {
		return say.New("the node sends %d/%d instead", sent.Term, sent.Index)
	}
	return say.Word("from Storage.Snapshot")
}

func glossStorageMessage(m *message) (g glosses) {
	switch {
	case m.Type == msgStorageAppend && m.Term != 0:
		g.commit, g.vote = say.Word("from the HardState"), say.Word("from the HardState")
	case m.Type == msgStorageAppendResp && m.Index != 0:
		g.position = say.New("the log up to %d/%d", m.LogTerm, m.Index)
	}
	return g
}
