package node

import (
	"testing"

	"go.etcd.io/etcd/raft/v3"
	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/view"
)

// A leader accepts one entry of any size, and no other one until that is committed
// (increaseUncommittedSize in raft.go).
func TestAProposalIsDroppedWhileTheUncommittedLogIsFull(t *testing.T) {
	storage := raft.NewMemoryStorage()
	n := &Node{cfg: Config{ID: 1, Raft: raft.Config{MaxUncommittedEntriesSize: 10}}, storage: storage}
	var err error
	n.raw, err = n.newRawNode(raft.Config{
		ID: 1, ElectionTick: 10, HeartbeatTick: 1, Storage: storage,
		MaxSizePerMsg: 1 << 20, MaxInflightMsgs: 256, MaxUncommittedEntriesSize: 10, Logger: (*logger)(n),
	})
	if err != nil {
		t.Fatal(err)
	}
	if err := n.raw.Bootstrap([]raft.Peer{{ID: 1}}); err != nil {
		t.Fatal(err)
	}
	for range 2 { // the first Ready has the configuration, the second the leader's empty entry
		rd := n.raw.Ready()
		if err := storage.Append(rd.Entries); err != nil {
			t.Fatal(err)
		}
		n.raw.Advance(rd)
		if err := n.raw.Campaign(); err != nil {
			t.Fatal(err)
		}
	}
	n.raft = n.raw.Fields()
	n.seen.role, n.seen.config = view.Leader, &view.Config{Voters: []view.NodeID{1}}
	proposal := []raftpb.Entry{{Data: make([]byte, 20)}}
	if err := n.dropped(n.raw.Step(raftpb.Message{Type: raftpb.MsgProp, Entries: proposal}), proposal); err != nil {
		t.Fatal(err)
	}
	err = n.dropped(n.raw.Step(raftpb.Message{Type: raftpb.MsgProp, Entries: proposal}), proposal)
	if want := "n1 has too many committed entries for which it has not called Advance (MaxUncommittedEntriesSize): " +
		"raft counts 20 bytes, the proposal has 20, and the limit is 10"; err == nil || err.Error() != want {
		t.Errorf("the error of the second proposal is %v, want %s", err, want)
	}
}
