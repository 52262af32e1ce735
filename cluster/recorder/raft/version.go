package record

import (
	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"
)

// This file has what raft needs from version 3.6 on.

// SavedMessage is Saved for a program with AsyncStorageWrites. Call it when the content of a MsgStorageAppend is
// durable, before its Responses are sent.
func SavedMessage(node any, m raftpb.Message) {
	Saved(node, raft.Ready{
		HardState: raftpb.HardState{Term: m.Term, Vote: m.Vote, Commit: m.Commit},
		Entries:   m.Entries,
		Snapshot:  raftpb.Snapshot{Metadata: snapshotOf(&m)},
	})
}

// isAsync reports whether a Ready has messages to the storage threads. raft puts them last.
func isAsync(rd *raft.Ready) bool {
	return len(rd.Messages) > 0 && raft.IsLocalMsgTarget(rd.Messages[len(rd.Messages)-1].To)
}

// outbound returns the messages of a Ready that go to other members. With AsyncStorageWrites, some
// of them are in the Responses of the messages to the local storage threads.
func outbound(rd *raft.Ready) []raftpb.Message {
	var messages []raftpb.Message
	for i, m := range rd.Messages {
		if !raft.IsLocalMsgTarget(m.To) {
			if messages != nil {
				messages = append(messages, m)
			}
			continue
		}
		if messages == nil {
			messages = append(make([]raftpb.Message, 0, len(rd.Messages)), rd.Messages[:i]...)
		}
		for _, response := range m.Responses {
			if response.To != m.From {
				messages = append(messages, response)
			}
		}
	}
	if messages == nil {
		return rd.Messages
	}
	return messages
}

// snapshotOf returns the position of a MsgSnap's snapshot.
func snapshotOf(m *raftpb.Message) raftpb.SnapshotMetadata {
	if m.Snapshot == nil {
		return raftpb.SnapshotMetadata{}
	}
	return m.Snapshot.Metadata
}
