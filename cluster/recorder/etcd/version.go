package record

import (
	"go.etcd.io/etcd/raft/v3"
	"go.etcd.io/etcd/raft/v3/raftpb"
)

// This file has what only raft 3.5 needs.

// isAsync returns false, because raft 3.5 has no AsyncStorageWrites.
func isAsync(*raft.Ready) bool { return false }

// outbound returns the messages of a Ready that go to other members.
func outbound(rd *raft.Ready) []raftpb.Message { return rd.Messages }

// snapshotOf returns the position of a MsgSnap's snapshot.
func snapshotOf(m *raftpb.Message) raftpb.SnapshotMetadata { return m.Snapshot.Metadata }
