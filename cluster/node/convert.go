package node

import (
	"slices"

	"go.etcd.io/etcd/raft/v3"
	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/nodefacts"
	"raftviz/cluster/view"
)

// FromMessage converts a message for views, and gives it the number id. The result shares the entries
// of m. Their slice is clipped, because the receiver's raft appends to it, and would otherwise write
// into the sender's log.
func FromMessage(id int, m *raftpb.Message) *view.Message { return new(convertMessage(id, m)) }

func convertMessage(id int, m *raftpb.Message) view.Message {
	v := view.Message{
		ID: id, Type: m.Type, From: view.NodeID(m.From), To: view.NodeID(m.To), Reject: m.Reject,
		Term: m.Term, LogTerm: m.LogTerm, Index: m.Index, Commit: m.Commit, RejectHint: m.RejectHint,
		Entries: slices.Clip(m.Entries), Context: string(m.Context),
	}
	if !raft.IsEmptySnap(m.Snapshot) {
		v.Snapshot = fromSnapshot(&m.Snapshot)
	}
	return v
}

// ToMessage is the inverse of FromMessage. The result shares the entries of v.
func ToMessage(v *view.Message) raftpb.Message {
	m := raftpb.Message{
		Type: v.Type, From: uint64(v.From), To: uint64(v.To), Reject: v.Reject,
		Term: v.Term, LogTerm: v.LogTerm, Index: v.Index, Commit: v.Commit, RejectHint: v.RejectHint,
		Entries: v.Entries,
	}
	if v.Context != "" {
		m.Context = []byte(v.Context)
	}
	if v.Snapshot != nil {
		m.Snapshot = ToSnapshot(v.Snapshot)
	}
	return m
}

// fromSnapshot converts a snapshot for views.
func fromSnapshot(s *raftpb.Snapshot) *view.Snapshot {
	return &view.Snapshot{
		Index: s.Metadata.Index, Term: s.Metadata.Term,
		Config: nodefacts.FromConfState(&s.Metadata.ConfState), Data: s.Data,
	}
}

// ToSnapshot converts a snapshot for raft.
func ToSnapshot(v *view.Snapshot) raftpb.Snapshot {
	return raftpb.Snapshot{
		Data:     v.Data,
		Metadata: raftpb.SnapshotMetadata{Index: v.Index, Term: v.Term, ConfState: nodefacts.ToConfState(&v.Config)},
	}
}

// Reconfigure returns the configuration after a committed change, as raft applies it. It returns an error if
// the change is not possible.
func Reconfigure(c *view.Config, change raftpb.ConfChangeI) (*view.Config, error) {
	return nodefacts.Reconfigure(c, change)
}
