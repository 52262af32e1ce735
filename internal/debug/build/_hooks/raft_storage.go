//go:build go1.26

package raft

import (
	pb "go.etcd.io/raft/v3/raftpb"

	"raftviz/cluster/debuggee/wire"
	"raftviz/internal/debug/build/agent"
)

// raftvizDescribe adds the content of the storage to the note of a start.
func (ms *MemoryStorage) raftvizDescribe(note *wire.Note) {
	ms.Lock()
	defer ms.Unlock()
	note.Hard, note.Entries = ms.hardState, ms.ents[1:]
	note.Term, note.Index = agent.Number(ms.ents[0].Term), agent.Number(ms.ents[0].Index)
}

func (ms *MemoryStorage) Append(entries []raftvizEntry) error {
	err := ms.raftvizAppend(entries)
	if err == nil && len(entries) > 0 {
		agent.Report(wire.Note{Kind: wire.Append, Entries: entries})
	}
	return err
}

func (ms *MemoryStorage) SetHardState(hard raftvizHardState) error {
	agent.Report(wire.Note{Kind: wire.SetHardState})
	return ms.raftvizSetHardState(hard)
}

func (ms *MemoryStorage) ApplySnapshot(s raftvizSnapshot) error {
	err := ms.raftvizApplySnapshot(s)
	if err == nil && !IsEmptySnap(s) {
		agent.Report(wire.Note{Kind: wire.ApplySnapshot, Term: agent.Number(s.Metadata.Term), Index: agent.Number(s.Metadata.Index)})
	}
	return err
}

func (ms *MemoryStorage) CreateSnapshot(index uint64, members *pb.ConfState, data []byte) (raftvizSnapshot, error) {
	s, err := ms.raftvizCreateSnapshot(index, members, data)
	if err == nil {
		agent.Report(wire.Note{Kind: wire.CreateSnapshot, Term: agent.Number(s.Metadata.Term), Index: index, Bytes: len(data)})
	}
	return s, err
}

func (ms *MemoryStorage) Compact(index uint64) error {
	err := ms.raftvizCompact(index)
	if err == nil {
		agent.Report(wire.Note{Kind: wire.Compact, Index: index})
	}
	return err
}
