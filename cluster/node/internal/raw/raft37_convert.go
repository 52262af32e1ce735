package raw

import (
	"math"
	"slices"

	"go.etcd.io/etcd/raft/v3"
	"go.etcd.io/etcd/raft/v3/raftpb"
	etcdraft "go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"

	"raftviz/cluster/view"
)

// This file converts between the types of 3.5 and 3.7. In 3.7 each number of a message is a pointer. The conversions
// allocate the numbers together with their message, and share the data of entries and snapshots.

// storage37 lets 3.7 read the node's MemoryStorage.
type storage37 struct{ raft.Storage }

func (s storage37) InitialState() (*pb.HardState, *pb.ConfState, error) {
	hs, cs, err := s.Storage.InitialState()
	return &pb.HardState{Term: &hs.Term, Vote: &hs.Vote, Commit: &hs.Commit}, confStateTo37(cs), err
}

func (s storage37) Entries(lo, hi, maxSize uint64) ([]*pb.Entry, error) {
	// The storage counts more bytes for an entry than 3.7, but never twice as many.
	entries, err := s.Storage.Entries(lo, hi, 2*min(maxSize, math.MaxUint64/2))
	var size uint64
	for i := range entries {
		if size += entrySize37(&entries[i]); i > 0 && size > maxSize {
			return entriesTo37(entries[:i]), nil
		}
	}
	return entriesTo37(entries), storageErrorTo37(err)
}

func (s storage37) Term(index uint64) (uint64, error) {
	term, err := s.Storage.Term(index)
	return term, storageErrorTo37(err)
}

func (s storage37) Snapshot() (*pb.Snapshot, error) {
	snapshot, err := s.Storage.Snapshot()
	return snapshotTo37(snapshot), err
}

// storageErrorTo37 converts the errors of MemoryStorage. raft compares them with ==.
func storageErrorTo37(err error) error {
	switch err {
	case raft.ErrCompacted:
		return etcdraft.ErrCompacted
	case raft.ErrUnavailable:
		return etcdraft.ErrUnavailable
	}
	return err
}

// entrySize37 returns the size of an entry in 3.7, which does not encode the type of a normal entry.
func entrySize37(e *raftpb.Entry) uint64 {
	const typeBytes = 2
	if e.Type == raftpb.EntryNormal {
		return uint64(e.Size() - typeBytes)
	}
	return uint64(e.Size())
}

func entriesTo37(entries []raftpb.Entry) []*pb.Entry {
	if len(entries) == 0 {
		return nil
	}
	values := make([]struct {
		entry       pb.Entry
		term, index uint64
	}, len(entries))
	out := make([]*pb.Entry, len(entries))
	for i := range entries {
		e, v := &entries[i], &values[i]
		v.term, v.index = e.Term, e.Index
		v.entry.Term, v.entry.Index, v.entry.Data = &v.term, &v.index, e.Data
		if e.Type != raftpb.EntryNormal {
			v.entry.Type = pb.EntryType(e.Type).Enum()
		}
		out[i] = &v.entry
	}
	return out
}

func entryFrom37(e *pb.Entry) raftpb.Entry {
	return raftpb.Entry{Term: e.GetTerm(), Index: e.GetIndex(), Type: raftpb.EntryType(e.GetType()), Data: e.Data}
}

// holds37 is Log.Holds for an entry of 3.7.
func holds37(log *view.Log, e *pb.Entry) bool {
	converted := entryFrom37(e)
	return log.Holds(&converted)
}

// entriesFrom37 returns a part of log if that has the entries, so that steps keep no second copy. log can be nil.
func entriesFrom37(entries []*pb.Entry, log *view.Log) []raftpb.Entry {
	if len(entries) == 0 {
		return nil
	}
	if log != nil && !slices.ContainsFunc(entries, func(e *pb.Entry) bool { return !holds37(log, e) }) {
		return log.Slice(entries[0].GetIndex(), len(entries))
	}
	out := make([]raftpb.Entry, len(entries))
	for i, e := range entries {
		out[i] = entryFrom37(e)
	}
	return out
}

func messageTo37(m *raftpb.Message) *pb.Message {
	v := &struct {
		message                                      pb.Message
		to, from, term, logTerm, index, commit, hint uint64
		kind                                         pb.MessageType
		reject                                       bool
	}{
		to: m.To, from: m.From, term: m.Term, logTerm: m.LogTerm, index: m.Index, commit: m.Commit, hint: m.RejectHint,
		kind: pb.MessageType(m.Type), reject: m.Reject,
	}
	out := &v.message
	out.Type, out.To, out.From, out.Term = &v.kind, &v.to, &v.from, &v.term
	out.LogTerm, out.Index, out.Commit = &v.logTerm, &v.index, &v.commit
	out.Reject, out.RejectHint = &v.reject, &v.hint
	out.Entries, out.Context = entriesTo37(m.Entries), m.Context
	if m.Type == raftpb.MsgSnap {
		out.Snapshot = snapshotTo37(m.Snapshot)
	}
	return out
}

// messageFrom37 converts m into out.
func messageFrom37(out *raftpb.Message, m *pb.Message, log *view.Log) {
	out.Type, out.To, out.From, out.Term = raftpb.MessageType(m.GetType()), m.GetTo(), m.GetFrom(), m.GetTerm()
	out.LogTerm, out.Index, out.Commit = m.GetLogTerm(), m.GetIndex(), m.GetCommit()
	out.Reject, out.RejectHint = m.GetReject(), m.GetRejectHint()
	out.Entries, out.Context = entriesFrom37(m.Entries, log), m.Context
	if m.Snapshot != nil {
		out.Snapshot = snapshotFrom37(m.Snapshot)
	}
}

func readyFrom37(rd etcdraft.Ready, log *view.Log) raft.Ready {
	out := raft.Ready{
		HardState: hardStateFrom37(rd.HardState), MustSync: rd.MustSync,
		Entries: entriesFrom37(rd.Entries, log), CommittedEntries: entriesFrom37(rd.CommittedEntries, log),
	}
	if rd.SoftState != nil {
		out.SoftState = new(softStateFrom37(rd.SoftState))
	}
	if rd.Snapshot != nil {
		out.Snapshot = snapshotFrom37(rd.Snapshot)
	}
	for _, state := range rd.ReadStates {
		out.ReadStates = append(out.ReadStates, raft.ReadState(state))
	}
	if len(rd.Messages) > 0 {
		out.Messages = make([]raftpb.Message, len(rd.Messages))
	}
	for i, m := range rd.Messages {
		messageFrom37(&out.Messages[i], m, log)
	}
	return out
}

func softStateFrom37(s *etcdraft.SoftState) raft.SoftState {
	return raft.SoftState{Lead: s.Lead, RaftState: raft.StateType(s.RaftState)}
}

func hardStateFrom37(hs *pb.HardState) raftpb.HardState {
	return raftpb.HardState{Term: hs.GetTerm(), Vote: hs.GetVote(), Commit: hs.GetCommit()}
}

func snapshotTo37(s raftpb.Snapshot) *pb.Snapshot {
	m := &s.Metadata
	return &pb.Snapshot{Data: s.Data, Metadata: &pb.SnapshotMetadata{Index: &m.Index, Term: &m.Term, ConfState: confStateTo37(m.ConfState)}}
}

func snapshotFrom37(s *pb.Snapshot) raftpb.Snapshot {
	m := s.GetMetadata()
	return raftpb.Snapshot{Data: s.Data, Metadata: raftpb.SnapshotMetadata{
		Index: m.GetIndex(), Term: m.GetTerm(), ConfState: confStateFrom37(m.GetConfState()),
	}}
}

func confStateTo37(cs raftpb.ConfState) *pb.ConfState {
	return &pb.ConfState{
		Voters: cs.Voters, VotersOutgoing: cs.VotersOutgoing, Learners: cs.Learners, LearnersNext: cs.LearnersNext, AutoLeave: &cs.AutoLeave,
	}
}

func confStateFrom37(cs *pb.ConfState) raftpb.ConfState {
	return raftpb.ConfState{
		Voters: cs.GetVoters(), VotersOutgoing: cs.GetVotersOutgoing(),
		Learners: cs.GetLearners(), LearnersNext: cs.GetLearnersNext(), AutoLeave: cs.GetAutoLeave(),
	}
}

func confChangeTo37(cc raftpb.ConfChangeV2) *pb.ConfChangeV2 {
	out := &pb.ConfChangeV2{Transition: pb.ConfChangeTransition(cc.Transition).Enum(), Context: cc.Context}
	for _, c := range cc.Changes {
		out.Changes = append(out.Changes, &pb.ConfChangeSingle{Type: pb.ConfChangeType(c.Type).Enum(), NodeId: new(c.NodeID)})
	}
	return out
}
