package node

import (
	"fmt"
	"slices"
	"testing"

	"go.etcd.io/etcd/raft/v3"
	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/view"
)

// These tests fail if a new release of raft lacks a private field that the node reads, or uses it differently.

// eachVersion runs a test with a RawNode of each version, as node 1, on a storage that fill has filled.
func eachVersion(t *testing.T, fill func(*raft.MemoryStorage) error, test func(t *testing.T, rn rawNode, process func())) {
	for _, version := range view.AllVersions() {
		t.Run(version.String(), func(t *testing.T) {
			storage, n := raft.NewMemoryStorage(), &Node{cfg: Config{Version: version}}
			if err := fill(storage); err != nil {
				t.Fatal(err)
			}
			rn, err := n.newRawNode(raft.Config{
				ID: 1, ElectionTick: 10, HeartbeatTick: 1, Storage: storage, MaxSizePerMsg: 1 << 20, MaxInflightMsgs: 256, Logger: (*logger)(n),
			})
			if err != nil {
				t.Fatal(err)
			}
			test(t, rn, func() {
				rd := rn.Ready()
				if err := storage.Append(rd.Entries); err != nil {
					t.Fatal(err)
				}
				rn.Advance(rd)
			})
		})
	}
}

func TestInternals(t *testing.T) {
	eachVersion(t, func(*raft.MemoryStorage) error { return nil }, func(t *testing.T, rn rawNode, process func()) {
		if err := rn.Bootstrap([]raft.Peer{{ID: 1}, {ID: 2}}); err != nil {
			t.Fatal(err)
		}
		in, entries := rn.fields(), rn.newEntries(view.NewLog(0, 0))
		if snapshot, _ := rn.unstableSnapshot(); len(entries) != 2 || entries[0].Index != 1 || snapshot != 0 {
			t.Errorf("unstable are the entries %v and snapshot %d, want two entries from 1 and no snapshot", entries, snapshot)
		}
		if got := rn.confState().Voters; !slices.Equal(got, []uint64{1, 2}) {
			t.Errorf("the voters are %v, want 1 and 2", got)
		}
		if *in.transferee != raft.None {
			t.Errorf("transferee is %d, want none", *in.transferee)
		}

		process()
		for _, timeout := range []int{10, 19} {
			ticks := 0
			*in.electionElapsed = 0
			*in.randomizedElectionTimeout = timeout
			for before := rn.BasicStatus().Term; rn.BasicStatus().Term == before; ticks++ {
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
	})
}

func TestInternalsOfReads(t *testing.T) {
	fill := func(storage *raft.MemoryStorage) error {
		start := raftpb.SnapshotMetadata{Index: 1, Term: 1, ConfState: raftpb.ConfState{Voters: []uint64{1, 2}}}
		if err := storage.ApplySnapshot(raftpb.Snapshot{Metadata: start}); err != nil {
			return err
		}
		return storage.SetHardState(raftpb.HardState{Term: 1, Commit: 1})
	}
	eachVersion(t, fill, func(t *testing.T, rn rawNode, process func()) {
		step := func(m raftpb.Message) {
			t.Helper()
			if err := rn.Step(m); err != nil {
				t.Fatal(err)
			}
		}
		if err := rn.Campaign(); err != nil {
			t.Fatal(err)
		}
		process()
		step(raftpb.Message{Type: raftpb.MsgVoteResp, From: 2, Term: 2})
		process()
		step(raftpb.Message{Type: raftpb.MsgReadIndex, From: 2, Entries: []raftpb.Entry{{Data: []byte("7")}}})
		if got := rn.readCounts().postponed; got != 1 {
			t.Errorf("%d reads are postponed before the first commit, want 1", got)
		}
		step(raftpb.Message{Type: raftpb.MsgAppResp, From: 2, Term: 2, Index: 2})
		want := read{index: 2, from: 2, context: "7"}
		if got := rn.readCounts(); got.queued != 1 || got.postponed != 0 {
			t.Fatalf("the queues have %+v, want only one read in the queue", got)
		}

		sent := rn.Ready().Messages
		heartbeat := sent[slices.IndexFunc(sent, func(m raftpb.Message) bool { return m.Type == raftpb.MsgHeartbeat })]
		queued := want
		queued.number = FromMessage(1, &heartbeat).ReadNumber()
		if got := rn.queuedRead(0); got != queued {
			t.Errorf("the queue has %+v, want %+v", got, queued)
		}
		before, round := rn.readCounts(), rn.round(heartbeat.Context)
		step(raftpb.Message{Type: raftpb.MsgHeartbeatResp, From: 2, Term: 2, Context: heartbeat.Context})
		quorum := round()
		slices.Sort(quorum.acks)
		if got := fmt.Sprint(quorum.context, quorum.acks); got != "7[n1 n2]" {
			t.Errorf("the read and its acknowledgements are %s, want 7[n1 n2]", got)
		}
		if got := rn.confirmedReads(before); !slices.Equal(got, []read{want}) {
			t.Errorf("the confirmed reads are %+v, want %+v", got, want)
		}
	})
}
