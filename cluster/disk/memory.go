package disk

import (
	"bytes"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"syscall"

	"go.etcd.io/etcd/raft/v3"
	"go.etcd.io/etcd/raft/v3/raftpb"
	"go.etcd.io/etcd/server/v3/etcdserver/api/snap"

	"raftviz/cluster/raftlog"
	"raftviz/cluster/view"
)

// InMemory returns a temporary directory without real files, for the many short runs of a search. Nodes make the same steps
// on it, and start much faster. Only one goroutine may use it and its files, except for Taken.List.
func InMemory(c Contents) *Directory {
	return &Directory{
		medium: &memory{files: map[string][]byte{}}, path: "memory", temporary: true,
		marker: marker{Format: format, Contents: c}, unsynced: map[view.NodeID]*unsynced{},
	}
}

// memory is the medium of InMemory. A folder exists while it has a file. Segments lack the zeros after their records, and
// snapshots their checksum. Nothing can damage these files, so no restart repairs them.
type memory struct {
	// mu lets Taken.List call content while another goroutine changes files.
	mu sync.Mutex
	// files has the content for each path. The bytes of a content never change.
	files map[string][]byte
	// quota is nil for none.
	quota *Quota
}

// charge makes the files count towards a quota until they are removed.
func (m *memory) charge(q *Quota) {
	for _, data := range m.files {
		m.quota.addInMemory(-len(data))
		q.addInMemory(len(data))
	}
	m.quota = q
}

// set replaces the content of a file, or creates it.
func (m *memory) set(path string, data []byte) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.quota.addInMemory(len(data) - len(m.files[path]))
	m.files[path] = data
}

// content returns the bytes of a file, and not a copy. The error is that of a real file, because steps can have its text.
func (m *memory) content(path string) ([]byte, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	data, exists := m.files[path]
	if !exists {
		return nil, &os.PathError{Op: "open", Path: path, Err: syscall.ENOENT}
	}
	return data, nil
}

// below returns the sorted paths of the files in a folder and below it.
func (m *memory) below(dir string) (paths []string) {
	prefix := dir + string(filepath.Separator)
	for path := range m.files {
		if strings.HasPrefix(path, prefix) {
			paths = append(paths, path)
		}
	}
	slices.Sort(paths)
	return paths
}

func (m *memory) list(dir, suffix string) (paths []string, _ error) {
	for _, path := range m.below(dir) {
		name, _, _ := strings.Cut(path[len(dir)+1:], string(filepath.Separator))
		if strings.HasSuffix(name, suffix) {
			paths = append(paths, filepath.Join(dir, name))
		}
	}
	return slices.Compact(paths), nil
}

func (m *memory) hasFolder(dir string) bool { return len(m.below(dir)) > 0 }
func (m *memory) makeFolder(string) error   { return nil }

func (m *memory) removeFolder(dir string) error {
	for _, path := range m.below(dir) {
		_ = m.remove(path) // it exists
	}
	return nil
}

func (m *memory) read(path string) ([]byte, error) {
	data, err := m.content(path)
	return bytes.Clone(data), err
}

func (m *memory) size(path string) (int, error) {
	data, err := m.content(path)
	return len(data), err
}

func (m *memory) truncate(path string, size int64) error {
	data, err := m.content(path)
	if size < int64(len(data)) {
		m.set(path, slices.Clip(data[:size]))
	}
	return err
}

func (m *memory) remove(path string) error {
	data, err := m.content(path)
	m.quota.addInMemory(-len(data))
	m.mu.Lock()
	defer m.mu.Unlock()
	delete(m.files, path)
	return err
}

func (m *memory) readSnapshot(path string) (*raftpb.Snapshot, error) {
	data, err := m.content(path)
	if err != nil {
		return nil, err
	}
	s := new(raftpb.Snapshot)
	return s, s.Unmarshal(data)
}

func (m *memory) snapshotter(dir string) snapshotter { return memorySnapshotter{m, dir} }

// memorySnapshotter stands for etcd's snap.Snapshotter.
type memorySnapshotter struct {
	memory *memory
	dir    string
}

func (m memorySnapshotter) SaveSnap(s raftpb.Snapshot) error {
	if raft.IsEmptySnap(s) {
		return nil
	}
	m.memory.set(filepath.Join(m.dir, snapshotName(raftlog.At(s.Metadata.Term, s.Metadata.Index))), marshal(&s))
	return nil
}

func (m memorySnapshotter) Load() (*raftpb.Snapshot, error) {
	paths := m.memory.below(m.dir)
	if len(paths) == 0 {
		return nil, snap.ErrNoSnapshot
	}
	return m.memory.readSnapshot(paths[len(paths)-1])
}

// marshal encodes one of raft's or the WAL's types. Their generated code returns no error.
func marshal(message interface{ Marshal() ([]byte, error) }) []byte {
	data, _ := message.Marshal()
	return data
}
