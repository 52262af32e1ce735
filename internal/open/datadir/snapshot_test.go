package datadir

import (
	"maps"
	"os"
	"path/filepath"
	"testing"

	"go.etcd.io/etcd/raft/v3/raftpb"
	"go.etcd.io/etcd/server/v3/etcdserver/api/snap"
	"go.etcd.io/etcd/server/v3/wal"
	"go.etcd.io/etcd/server/v3/wal/walpb"
	"go.uber.org/zap"
)

func TestTheSmallNodesFactsAboutMembersAreNoKeys(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "node-1")
	members := raftpb.ConfState{Voters: []uint64{1}}
	must(t, os.MkdirAll(filepath.Join(dir, "snap"), 0o700))
	must(t, snap.New(zap.NewNop(), filepath.Join(dir, "snap")).SaveSnap(raftpb.Snapshot{
		Metadata: raftpb.SnapshotMetadata{Term: 1, Index: 5, ConfState: members},
		Data:     []byte(`{"\u0000member/2": "removed", "/key": "value"}`),
	}))
	w, err := wal.Create(zap.NewNop(), filepath.Join(dir, "wal"), nil)
	must(t, err)
	must(t, w.SaveSnapshot(walpb.Snapshot{Term: 1, Index: 5, ConfState: &members}))
	must(t, w.Save(raftpb.HardState{Term: 1, Commit: 5}, nil))
	must(t, w.Close())

	if got := read(t, Options{Values: true}, dir).Data.Keys.Map(); !maps.Equal(got, map[string]string{"/key": "value"}) {
		t.Errorf("the keys are %q, want only /key", got)
	}
}
