package disk

import (
	"errors"
	"os"
	"path/filepath"
	"slices"
	"syscall"
	"testing"

	"raftviz/cluster/raftlog"

	"go.etcd.io/etcd/raft/v3/raftpb"
	"go.etcd.io/etcd/server/v3/wal"
)

// durableNames has the names that each folder had at its last fsync.
type durableNames map[string][]string

// watchFolders follows the fsyncs of folders until the test ends.
func watchFolders(t *testing.T) durableNames {
	durable, sync := durableNames{}, syncFolder
	t.Cleanup(func() { syncFolder = sync })
	syncFolder = func(dir string) error {
		durable[dir], _ = list(dir, "")
		return sync(dir)
	}
	return durable
}

func (d durableNames) has(path string) bool { return slices.Contains(d[filepath.Dir(path)], path) }

func (d durableNames) expect(t *testing.T, paths ...string) {
	t.Helper()
	for _, path := range paths {
		if !d.has(path) {
			t.Errorf("a loss of power can lose the name %s", path)
		}
	}
}

func failFolders(t *testing.T) {
	sync := syncFolder
	t.Cleanup(func() { syncFolder = sync })
	syncFolder = func(string) error { return syscall.EIO }
}

// removals is a medium that calls a function before it removes a file.
type removals struct {
	fileSystem
	before func(path string)
}

func (r removals) remove(path string) error {
	r.before(path)
	return r.fileSystem.remove(path)
}

// A restart needs the new snapshot, and refuses a WAL with a gap between its segments.
func TestAPurgeBeginsFromDurableNames(t *testing.T) {
	defer SetSegmentBytes(wal.SegmentSizeBytes)
	SetSegmentBytes(512)
	durable, d, removed := watchFolders(t), newDirectory(t), map[string]bool{}
	d.Fsync()
	d.KeepSegments(1)
	walDir, snapDir := d.Folders(1)
	var previous string
	d.medium = removals{before: func(path string) {
		snapshots, _ := list(snapDir, ".snap")
		durable.expect(t, snapshots...)
		if filepath.Dir(path) == walDir {
			if _, isSynced := durable[walDir]; previous != "" && (!isSynced || durable.has(previous)) {
				t.Errorf("a loss of power can bring %s back without the next segment", previous)
			}
			previous = path
		}
		removed[filepath.Ext(path)] = true
	}}
	f := create(t, d)
	defer f.Close()
	for index := uint64(1); index <= keptSnapshots+1; index++ {
		save(t, f, raftpb.HardState{Term: 2, Commit: index}, raftpb.Entry{Term: 2, Index: index, Data: make([]byte, 256<<10)})
		if err := f.SaveSnapshot(snapshot(index)); err != nil {
			t.Fatal(err)
		}
	}
	if !removed[".wal"] || !removed[".snap"] {
		t.Errorf("the removed files are %v, want a segment and a snapshot", removed)
	}
}

func TestASnapshotWithoutADurableNameGetsNoRecord(t *testing.T) {
	d := newDirectory(t)
	d.Fsync()
	f := create(t, d)
	defer f.Close()
	failFolders(t)
	if err := f.SaveSnapshot(snapshot(1)); !errors.Is(err, syscall.EIO) || f.snapshots.hasRecord(raftlog.At(2, 1)) {
		t.Errorf("the error is %v, and the records are %v; want EIO and no record", err, f.snapshots.recorded)
	}
}

// The earlier process can have been killed before its fsync, or can be of a release without one.
func TestARestartMakesTheNamesOfSnapshotsDurable(t *testing.T) {
	d := newDirectory(t)
	f := create(t, d)
	takeSnapshots(t, f, 1, 1, true)
	crash(t, f, false)
	durable := watchFolders(t)
	d.Fsync()
	reopen(t, d)
	durable.expect(t, f.snapshotPath(raftlog.At(2, 1)))
}

func TestANewNodeHasADurablePath(t *testing.T) {
	durable, path := watchFolders(t), filepath.Join(t.TempDir(), "new", "data")
	d, err := Open(path, Contents{Nodes: 3})
	if err != nil {
		t.Fatal(err)
	}
	defer d.Close()
	d.Fsync()
	defer create(t, d).Close()
	durable.expect(t, filepath.Dir(path), path, filepath.Join(path, markerName), d.node(1))
}

func TestALabSyncsNoFolder(t *testing.T) {
	durable, d := watchFolders(t), newDirectory(t)
	f := create(t, d)
	takeSnapshots(t, f, 1, 1, true)
	crash(t, f, false)
	if reopen(t, d); len(durable) > 0 {
		t.Errorf("these folders were synced: %v", durable)
	}
}

func TestADraftIsGoneBeforeItsMarker(t *testing.T) {
	durable, path := watchFolders(t), t.TempDir()
	d, err := Open(path, Contents{Nodes: 3})
	if err != nil {
		t.Fatal(err)
	}
	if err := errors.Join(create(t, d).Close(), d.SetDraft(true), d.Close()); err != nil {
		t.Fatal(err)
	}
	if durable.has(d.node(1)) || !durable.has(filepath.Join(path, markerName)) {
		t.Errorf("the last fsync has seen %q, want the marker without n1", durable[path])
	}
}

func TestAReplacedFileHasADurableName(t *testing.T) {
	durable, path := watchFolders(t), filepath.Join(t.TempDir(), "a.raft")
	if err := WriteOutput(path, []byte("a")); err != nil {
		t.Fatal(err)
	}
	durable.expect(t, path)
}

func TestAFileIsReplacedInAFolderThatCannotBeSynced(t *testing.T) {
	failFolders(t)
	path := filepath.Join(t.TempDir(), "a.raft")
	err := WriteOutput(path, []byte("a"))
	if data, _ := os.ReadFile(path); err != nil || string(data) != "a" {
		t.Errorf("the file has %q (error: %v)", data, err)
	}
}
