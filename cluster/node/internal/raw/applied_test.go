package raw_test

import (
	"fmt"
	"io"
	"log"
	"testing"

	raft35 "go.etcd.io/etcd/raft/v3"
	pb35 "go.etcd.io/etcd/raft/v3/raftpb"
	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"
)

// This file shows what the bare libraries do with Config.Applied, as the help of "restart" says it.

// The log has a snapshot at index 2, and the entries up to lastEntry.
const snapshotIndex, lastEntry = 2, 6

var silent = log.New(io.Discard, "", 0)

func TestConfigAppliedDecidesWhichEntriesComeAgain(t *testing.T) {
	for _, c := range []struct {
		name            string
		commit, applied uint64
		want            string
	}{
		{"the store's index", 5, 4, "[5]"},
		{"0", 5, 0, "[3 4 5]"},
		{"above the store's index", 5, 5, "[]"},
		{"above the commit index", 4, 5, "applied(5) is out of range [prevApplied(2), committed(4)]"},
		{"the commit index is raised to the store's", 6, 6, "[]"},
		{"below the snapshot", 5, 1, "applied(1) is out of range [prevApplied(2), committed(5)]"},
	} {
		for version, restart := range map[string]func(commit, applied uint64) []uint64{"3.5": restart35, "3.7": restart37} {
			if got := describeOutcome(func() []uint64 { return restart(c.commit, c.applied) }); got != c.want {
				t.Errorf("raft %s, %s: got %s, want %s", version, c.name, got, c.want)
			}
		}
	}
}

// describeOutcome returns the result of a function as a text, or its panic.
func describeOutcome(run func() []uint64) (outcome string) {
	defer func() {
		if p := recover(); p != nil {
			outcome = fmt.Sprint(p)
		}
	}()
	return fmt.Sprint(run())
}

// restart35 returns the indexes of the CommittedEntries in the first Ready after a restart.
func restart35(commit, applied uint64) (indexes []uint64) {
	s := raft35.NewMemoryStorage()
	_ = s.ApplySnapshot(pb35.Snapshot{Metadata: pb35.SnapshotMetadata{Index: snapshotIndex, Term: 1, ConfState: pb35.ConfState{Voters: []uint64{1}}}})
	_ = s.SetHardState(pb35.HardState{Term: 1, Commit: commit})
	for i := uint64(snapshotIndex + 1); i <= lastEntry; i++ {
		_ = s.Append([]pb35.Entry{{Term: 1, Index: i}})
	}
	rn, _ := raft35.NewRawNode(&raft35.Config{
		ID: 1, ElectionTick: 10, HeartbeatTick: 1, MaxSizePerMsg: 1 << 20, MaxInflightMsgs: 1, Storage: s, Applied: applied,
		Logger: &raft35.DefaultLogger{Logger: silent},
	})
	for _, e := range rn.Ready().CommittedEntries {
		indexes = append(indexes, e.Index)
	}
	return indexes
}

// restart37 is restart35 for raft 3.7.
func restart37(commit, applied uint64) (indexes []uint64) {
	s, term := raft.NewMemoryStorage(), new(uint64(1))
	_ = s.ApplySnapshot(&raftpb.Snapshot{Metadata: &raftpb.SnapshotMetadata{Index: new(uint64(snapshotIndex)), Term: term, ConfState: &raftpb.ConfState{Voters: []uint64{1}}}})
	_ = s.SetHardState(&raftpb.HardState{Term: term, Commit: &commit})
	for i := uint64(snapshotIndex + 1); i <= lastEntry; i++ {
		_ = s.Append([]*raftpb.Entry{{Term: term, Index: new(i)}})
	}
	rn, _ := raft.NewRawNode(&raft.Config{
		ID: 1, ElectionTick: 10, HeartbeatTick: 1, MaxSizePerMsg: 1 << 20, MaxInflightMsgs: 1, Storage: s, Applied: applied,
		Logger: &raft.DefaultLogger{Logger: silent},
	})
	for _, e := range rn.Ready().CommittedEntries {
		indexes = append(indexes, e.GetIndex())
	}
	return indexes
}
