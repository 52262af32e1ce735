package disk

import (
	"os"

	"go.etcd.io/etcd/raft/v3/raftpb"
	"go.etcd.io/etcd/server/v3/etcdserver/api/snap"
	"go.etcd.io/etcd/server/v3/wal"
	"go.etcd.io/etcd/server/v3/wal/walpb"
	"go.uber.org/zap"
)

// medium holds the files of a Directory. It is the file system, or memory: see InMemory. The code that decides what a crash
// leaves and what a restart reads is the same for both.
type medium interface {
	// list returns the sorted paths of the files and folders in dir whose names end in suffix. dir need not exist.
	list(dir, suffix string) ([]string, error)
	hasFolder(dir string) bool
	makeFolder(dir string) error
	removeFolder(dir string) error

	read(path string) ([]byte, error)
	size(path string) (int, error)
	truncate(path string, size int64) error
	remove(path string) error

	createWAL(dir string, metadata []byte) (writeAheadLog, error)
	openWAL(dir string, at walpb.Snapshot) (writeAheadLog, error)
	openWALForRead(dir string, at walpb.Snapshot) (writeAheadLog, error)
	snapshotter(dir string) snapshotter
	readSnapshot(path string) (*raftpb.Snapshot, error)
}

// writeAheadLog has the methods of etcd's wal.WAL that a node uses.
type writeAheadLog interface {
	ReadAll() (metadata []byte, state raftpb.HardState, entries []raftpb.Entry, err error)
	Save(raftpb.HardState, []raftpb.Entry) error
	SaveSnapshot(walpb.Snapshot) error
	Sync() error
	SetUnsafeNoFsync()
	ReleaseLockTo(index uint64) error
	Close() error
}

// snapshotter has the methods of etcd's snap.Snapshotter that a node uses.
type snapshotter interface {
	SaveSnap(raftpb.Snapshot) error
	Load() (*raftpb.Snapshot, error)
}

// fileSystem is the medium of real files, which etcd's own code writes.
type fileSystem struct{}

func (fileSystem) list(dir, suffix string) ([]string, error) { return list(dir, suffix) }
func (fileSystem) makeFolder(dir string) error               { return os.MkdirAll(dir, 0o700) }
func (fileSystem) removeFolder(dir string) error             { return removeAll(dir) }
func (fileSystem) read(path string) ([]byte, error)          { return ReadFile(path, nil) }
func (fileSystem) truncate(path string, size int64) error    { return os.Truncate(path, size) }
func (fileSystem) remove(path string) error                  { return os.Remove(path) }
func (fileSystem) snapshotter(dir string) snapshotter        { return snap.New(nil, dir) }

func (fileSystem) readSnapshot(path string) (*raftpb.Snapshot, error) { return snap.Read(nil, path) }

func (fileSystem) hasFolder(dir string) bool {
	_, err := os.Stat(dir)
	return err == nil
}

func (fileSystem) size(path string) (int, error) {
	info, err := os.Stat(path)
	if err != nil {
		return 0, err
	}
	return int(info.Size()), nil
}

func (fileSystem) createWAL(dir string, metadata []byte) (writeAheadLog, error) {
	return wal.Create(nil, dir, metadata)
}

func (fileSystem) openWAL(dir string, at walpb.Snapshot) (writeAheadLog, error) {
	return wal.Open(zap.NewNop(), dir, at)
}

func (fileSystem) openWALForRead(dir string, at walpb.Snapshot) (writeAheadLog, error) {
	return wal.OpenForRead(zap.NewNop(), dir, at)
}
