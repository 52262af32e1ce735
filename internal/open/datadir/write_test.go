package datadir

import (
	"iter"
	"os"
	"path/filepath"
	"testing"

	"go.etcd.io/etcd/raft/v3/raftpb"
	"go.etcd.io/etcd/server/v3/wal"
	"go.uber.org/zap"
)

// writeWAL writes a WAL with one entry for each data, and a HardState after each `saved` entries.
func writeWAL(t testing.TB, dir string, metadata []byte, saved int, data iter.Seq[[]byte]) {
	t.Helper()
	if err := os.MkdirAll(filepath.Dir(dir), 0o700); err != nil {
		t.Fatal(err)
	}
	w, err := wal.Create(zap.NewNop(), dir, metadata)
	if err != nil {
		t.Fatal(err)
	}
	w.SetUnsafeNoFsync()
	var entries []raftpb.Entry
	index := uint64(0)
	save := func() {
		if err := w.Save(raftpb.HardState{Term: 1, Commit: index}, entries); err != nil {
			t.Fatal(err)
		}
		entries = entries[:0]
	}
	for d := range data {
		index++
		if entries = append(entries, raftpb.Entry{Term: 1, Index: index, Data: d}); len(entries) == saved {
			save()
		}
	}
	if len(entries) > 0 {
		save()
	}
	if err := w.Close(); err != nil {
		t.Fatal(err)
	}
}
