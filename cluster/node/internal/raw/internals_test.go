package raw

import (
	"fmt"
	"log"
	"slices"
	"testing"

	"go.etcd.io/etcd/raft/v3"
	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/view"
)

// These tests fail if a new release of raft lacks a private field that the node reads, or uses it differently.

// eachVersion runs a test with a RawNode of each version, as node 1, on a storage that fill has filled.
func eachVersion(t *testing.T, fill func(*raft.MemoryStorage) error, test func(t *testing.T, rn Node, process func())) {
	for _, version := range view.AllVersions() {
		t.Run(version.String(), func(t *testing.T) {
			if int(version) >= len(versions) {
				t.Fatal("versions in config.go has no constructor for this version")
			}
			storage := raft.NewMemoryStorage()
			if err := fill(storage); err != nil {
				t.Fatal(err)
			}
			c := raft.Config{
				ID: 1, ElectionTick: 10, HeartbeatTick: 1, Storage: storage, MaxSizePerMsg: 1 << 20, MaxInflightMsgs: 256,
				Logger: &raft.DefaultLogger{Logger: log.New(t.Output(), "", 0)},
			}
			rn, err := New(Config{Version: version, Raft: c, SentStorage: storage, Log: func() *view.Log { return nil }})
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
	eachVersion(t, func(*raft.MemoryStorage) error { return nil }, func(t *testing.T, rn Node, process func()) {
		if err := rn.Bootstrap([]raft.Peer{{ID: 1}, {ID: 2}}); err != nil {
			t.Fatal(err)
		}
		in, entries := rn.Fields(), rn.NewEntries(view.NewLog(0, 0))
		if snapshot, _ := rn.UnstableSnapshot(); len(entries) != 2 || entries[0].Index != 1 || snapshot != 0 {
			t.Errorf("unstable are the entries %v and snapshot %d, want two entries from 1 and no snapshot", entries, snapshot)
		}
		if got := rn.ConfState().Voters; !slices.Equal(got, []uint64{1, 2}) {
			t.Errorf("the voters are %v, want 1 and 2", got)
		}
		if *in.Transferee != raft.None {
			t.Errorf("transferee is %d, want none", *in.Transferee)
		}

		process()
		for _, timeout := range []int{10, 19} {
			ticks := 0
			*in.ElectionElapsed = 0
			*in.RandomizedElectionTimeout = timeout
			for before := rn.BasicStatus().Term; rn.BasicStatus().Term == before; ticks++ {
				if *in.ElectionElapsed != ticks {
					t.Fatalf("after %d ticks electionElapsed is %d", ticks, *in.ElectionElapsed)
				}
				rn.Tick()
			}
			if ticks != timeout {
				t.Errorf("the term changed after %d ticks, want %d", ticks, timeout)
			}
		}
		if *in.HeartbeatElapsed != 0 {
			t.Errorf("heartbeatElapsed of a candidate is %d, want 0", *in.HeartbeatElapsed)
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
	eachVersion(t, fill, func(t *testing.T, rn Node, process func()) {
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
		if got := rn.ReadCounts().Postponed; got != 1 {
			t.Errorf("%d reads are postponed before the first commit, want 1", got)
		}
		step(raftpb.Message{Type: raftpb.MsgAppResp, From: 2, Term: 2, Index: 2})
		want := Read{Index: 2, From: 2, Context: "7"}
		if got := rn.ReadCounts(); got.Queued != 1 || got.Postponed != 0 {
			t.Fatalf("the queues have %+v, want only one read in the queue", got)
		}

		sent := rn.Ready().Messages
		heartbeat := sent[slices.IndexFunc(sent, func(m raftpb.Message) bool { return m.Type == raftpb.MsgHeartbeat })]
		queued := want
		queued.Number = (&view.Message{Type: heartbeat.Type, Context: string(heartbeat.Context)}).ReadNumber()
		if got := rn.QueuedRead(0); got != queued {
			t.Errorf("the queue has %+v, want %+v", got, queued)
		}
		before, round := rn.ReadCounts(), rn.Round(heartbeat.Context)
		step(raftpb.Message{Type: raftpb.MsgHeartbeatResp, From: 2, Term: 2, Context: heartbeat.Context})
		quorum := round()
		slices.Sort(quorum.Acks)
		if got := fmt.Sprint(quorum.Context, quorum.Acks); got != "7[n1 n2]" {
			t.Errorf("the read and its acknowledgements are %s, want 7[n1 n2]", got)
		}
		if got := rn.ConfirmedReads(before); !slices.Equal(got, []Read{want}) {
			t.Errorf("the confirmed reads are %+v, want %+v", got, want)
		}
	})
}
