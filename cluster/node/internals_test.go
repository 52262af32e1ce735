package node

import (
	"fmt"
	"testing"

	"go.etcd.io/etcd/raft/v3"
	"go.etcd.io/etcd/raft/v3/raftpb"
)

// TestInternals fails if a new version of raft no longer has a private field that internals.go
// reads, or uses it differently.
func TestInternals(t *testing.T) {
	storage := raft.NewMemoryStorage()
	n := &Node{}
	rn, err := raft.NewRawNode(&raft.Config{
		ID: 1, ElectionTick: 10, HeartbeatTick: 1, Storage: storage,
		MaxSizePerMsg: 1 << 20, MaxInflightMsgs: 256, Logger: (*logger)(n),
	})
	if err != nil {
		t.Fatal(err)
	}
	if err := rn.Bootstrap([]raft.Peer{{ID: 1}, {ID: 2}}); err != nil {
		t.Fatal(err)
	}
	in := reveal(rn)
	if got := *in.unstableOffset; got != 1 || len(*in.unstableEntries) != 2 || *in.unstableSnapshot != nil {
		t.Errorf("unstable are the entries %v from index %d and the snapshot %v, want two entries from 1 and no snapshot", *in.unstableEntries, got, *in.unstableSnapshot)
	}
	if got := len(in.progress.Progress); got != 2 {
		t.Errorf("progress has %d members, want 2", got)
	}
	if *in.transferee != raft.None {
		t.Errorf("transferee is %d, want none", *in.transferee)
	}

	rd := rn.Ready()
	if err := storage.Append(rd.Entries); err != nil {
		t.Fatal(err)
	}
	rn.Advance(rd)
	for _, timeout := range []int{10, 19} {
		ticks := 0
		*in.electionElapsed = 0
		*in.randomizedElectionTimeout = timeout
		for before := rn.BasicStatus().HardState.Term; rn.BasicStatus().HardState.Term == before; ticks++ {
			if *in.electionElapsed != ticks {
				t.Fatalf("after %d ticks electionElapsed is %d", ticks, *in.electionElapsed)
			}
			rn.Tick()
		}
		if ticks != timeout {
			t.Errorf("the term changed after %d ticks, want %d", ticks, timeout)
		}
	}
	if *in.heartbeatElapsed != 0 {
		t.Errorf("heartbeatElapsed of a candidate is %d, want 0", *in.heartbeatElapsed)
	}
}

func TestInternalsOfReads(t *testing.T) {
	storage := raft.NewMemoryStorage()
	start := raftpb.SnapshotMetadata{Index: 1, Term: 1, ConfState: raftpb.ConfState{Voters: []uint64{1, 2}}}
	if err := storage.ApplySnapshot(raftpb.Snapshot{Metadata: start}); err != nil {
		t.Fatal(err)
	}
	if err := storage.SetHardState(raftpb.HardState{Term: 1, Commit: 1}); err != nil {
		t.Fatal(err)
	}
	rn, err := raft.NewRawNode(&raft.Config{
		ID: 1, ElectionTick: 10, HeartbeatTick: 1, Storage: storage, MaxInflightMsgs: 256, Logger: (*logger)(&Node{}),
	})
	if err != nil {
		t.Fatal(err)
	}
	in := reveal(rn)
	step := func(m raftpb.Message) {
		t.Helper()
		if err := rn.Step(m); err != nil {
			t.Fatal(err)
		}
	}
	if err := rn.Campaign(); err != nil {
		t.Fatal(err)
	}
	step(raftpb.Message{Type: raftpb.MsgVoteResp, From: 2, Term: 2})
	step(raftpb.Message{Type: raftpb.MsgReadIndex, From: 2, Entries: []raftpb.Entry{{Data: []byte("7")}}})
	if got := len(*in.postponedReads); got != 1 {
		t.Errorf("%d reads are postponed before the first commit, want 1", got)
	}
	step(raftpb.Message{Type: raftpb.MsgAppResp, From: 2, Term: 2, Index: 2})
	if in.queuedReads() != 1 || in.queuedContext(0) != "7" || len(*in.postponedReads) != 0 {
		t.Fatalf("%d reads are queued and %d are postponed, want only read 7 in the queue", in.queuedReads(), len(*in.postponedReads))
	}
	read := in.queuedRead("7")
	step(raftpb.Message{Type: raftpb.MsgHeartbeatResp, From: 2, Term: 2, Context: []byte("7")})
	if got, want := fmt.Sprint(read.index(), read.from(), read.acks()), "2 2 [n1 n2]"; got != want {
		t.Errorf("the index, the sender and the acknowledgements of the read are %s, want %s", got, want)
	}
	if last := (*in.messages)[len(*in.messages)-1]; last.Type != raftpb.MsgReadIndexResp {
		t.Errorf("the last message is a %v, want a MsgReadIndexResp", last.Type)
	}
}
