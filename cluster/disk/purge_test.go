package disk

import (
	"errors"
	"os"
	"slices"
	"testing"

	"go.etcd.io/etcd/raft/v3/raftpb"
	"go.etcd.io/etcd/server/v3/wal"
)

// takeSnapshots saves the entries from..to, and a snapshot after each of them. If commits is set, it also saves
// their commit indexes.
func takeSnapshots(t *testing.T, f *Files, from, to uint64, commits bool) {
	t.Helper()
	for index := from; index <= to; index++ {
		var hs raftpb.HardState
		if commits {
			hs = raftpb.HardState{Term: 2, Commit: index}
		}
		save(t, f, hs, small(index))
		if err := f.SaveSnapshot(snapshot(index)); err != nil {
			t.Fatal(err)
		}
	}
}

func expectSnapshotFiles(t *testing.T, f *Files, want ...uint64) {
	t.Helper()
	var got []uint64
	for _, s := range listing(t, f).Snapshots {
		got = append(got, s.Index)
	}
	if !slices.Equal(got, want) {
		t.Errorf("the snapshot files have the indexes %v, want %v", got, want)
	}
}

func expectRestartAt(t *testing.T, d *Directory, want uint64) *Files {
	t.Helper()
	f, r := reopen(t, d)
	if got := r.Snapshot.Metadata.Index; got != want {
		t.Errorf("the restart loads snapshot %d, want %d", got, want)
	}
	return f
}

func TestOnlyTheNewestSnapshotsStay(t *testing.T) {
	d := newDirectory(t)
	f := create(t, d)
	takeSnapshots(t, f, 1, 8, true)
	expectSnapshotFiles(t, f, 4, 5, 6, 7, 8)
	if missing := listing(t, f).MissingSnapshots(); missing != nil {
		t.Errorf("the purged snapshots %v count as missing", missing)
	}
	crash(t, f, true)
	f = expectRestartAt(t, d, 8)
	takeSnapshots(t, f, 9, 9, true)
	expectSnapshotFiles(t, f, 5, 6, 7, 8, 9)
}

func TestSnapshotsWithoutFsyncReplaceNoFsyncedOne(t *testing.T) {
	for power, want := range map[bool]uint64{false: 12, true: 2} {
		d := newDirectory(t)
		f := create(t, d)
		takeSnapshots(t, f, 1, 2, true)
		f.SkipFsync(true)
		takeSnapshots(t, f, 3, 12, true)
		expectSnapshotFiles(t, f, 1, 2, 8, 9, 10, 11, 12)
		crash(t, f, power)
		expectRestartAt(t, d, want)
	}
}

func TestSnapshotsAboveTheCommitIndexReplaceNone(t *testing.T) {
	d := newDirectory(t)
	f := create(t, d)
	takeSnapshots(t, f, 1, 1, true)
	takeSnapshots(t, f, 2, 8, false)
	expectSnapshotFiles(t, f, 1, 2, 3, 4, 5, 6, 7, 8)
	crash(t, f, false)
	expectRestartAt(t, d, 1)
}

func TestHalfSavedSnapshotsReplaceNone(t *testing.T) {
	d := newDirectory(t)
	f := create(t, d)
	takeSnapshots(t, f, 1, 1, true)
	for index := uint64(2); index < 14; index += 2 {
		save(t, f, raftpb.HardState{Term: 2, Commit: index + 1}, small(index), small(index+1))
		if err := errors.Join(f.SaveSnapshotFile(snapshot(index)), f.SaveSnapshotRecord(snapshot(index+1))); err != nil {
			t.Fatal(err)
		}
	}
	crash(t, f, false)
	f = expectRestartAt(t, d, 1)
	takeSnapshots(t, f, 14, 14, true)
	expectSnapshotFiles(t, f, 1, 2, 4, 6, 8, 10, 12, 14)
}

func TestAPurgeDoesNotChangeWhatWasTaken(t *testing.T) {
	f := create(t, newDirectory(t))
	takeSnapshots(t, f, 1, 2, true)
	taken, err := f.Take()
	if err != nil {
		t.Fatal(err)
	}
	takeSnapshots(t, f, 3, 9, true)
	if l, err := taken.List(); err != nil || l.Killed.Snapshot.Index != 2 || len(l.Snapshots) != 2 {
		t.Errorf("the listing is %+v (error: %v); want two files, and a restart at 2", l, err)
	}
}

// A live node removes old segments of its WAL, and with them the records of its older snapshots.
func TestSnapshotsWhoseRecordsArePurgedDoNotPileUp(t *testing.T) {
	defer SetSegmentBytes(wal.SegmentSizeBytes)
	SetSegmentBytes(512)
	d := newDirectory(t)
	f := create(t, d)
	for index := uint64(1); index <= 9; index++ {
		save(t, f, raftpb.HardState{Term: 2, Commit: index}, raftpb.Entry{Term: 2, Index: index, Data: make([]byte, 256<<10)})
		if err := errors.Join(f.SaveSnapshot(snapshot(index)), f.Close()); err != nil {
			t.Fatal(err)
		}
		segments, _ := list(f.walDir, ".wal")
		for _, path := range segments[:len(segments)-2] {
			if err := os.Remove(path); err != nil {
				t.Fatal(err)
			}
		}
		f = expectRestartAt(t, d, index)
	}
	expectSnapshotFiles(t, f, 5, 6, 7, 8, 9)
}

// The node crashes before the HardState of a received snapshot, and then gets the entries from another leader. The snapshot
// becomes valid several segments after its record.
func TestAPurgeKeepsTheRecordOfASnapshotThatBecomesValidLater(t *testing.T) {
	defer SetSegmentBytes(wal.SegmentSizeBytes)
	SetSegmentBytes(512)
	d := newDirectory(t)
	d.KeepSegments(1)
	f := create(t, d)
	if err := f.SaveSnapshot(snapshot(4)); err != nil {
		t.Fatal(err)
	}
	for index := uint64(1); index <= 6; index++ {
		crash(t, f, true)
		f, _ = reopen(t, d)
		save(t, f, raftpb.HardState{Term: 2, Commit: index}, raftpb.Entry{Term: 2, Index: index, Data: make([]byte, 256<<10)})
	}
	crash(t, f, true)
	if r, err := d.Inspect(1); err != nil || len(r.Entries) != 2 {
		t.Errorf("Inspect finds %d entries (error: %v), want 2", len(r.Entries), err)
	}
	expectRestartAt(t, d, 4)
}
