// Package disk stores the persistent state of nodes: etcd's WAL and snapshot files, with one
// directory for each node, in a data directory that belongs to one run.
//
// It also simulates crashes. A killed process loses the data in the WAL's buffer. A machine
// without power also loses the data that was not fsynced.
package disk

import (
	"encoding/json"
	"errors"
	"io"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"syscall"

	"go.etcd.io/etcd/client/pkg/v3/fileutil"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

const (
	markerName = "raftviz.json"
	lockName   = "lock"
	// format is the layout of a data directory. Other formats are refused.
	format = 1
)

// Directory is an open data directory. It has the files of all nodes of a cluster, or of one node.
type Directory struct {
	medium    medium
	path      string
	temporary bool
	lock      io.Closer
	marker    marker
	// realFsync is set if the WALs really call fsync: see Fsync.
	realFsync bool
	// keptSegments is the argument of KeepSegments.
	keptSegments int
	// unsynced has the data that each node did not fsync in this run.
	unsynced map[view.NodeID]*unsynced
	// quota is nil if the files have no limit: see Charge.
	quota *Quota
	// memoryQuota is the argument of Charge, also for files in memory. chargedBytes is the sum of ChargeMemory.
	memoryQuota  *Quota
	chargedBytes int
	// removals has the result of nextRemoval for each folder of a WAL. removedBytes is the size of all that they keep.
	removals     map[string]*removal
	removedBytes int
}

// marker is the file that identifies a data directory of raftviz.
type marker struct {
	Format int `json:"format"`
	Contents
	// Started is set once all nodes that the cluster was started with have files.
	Started bool `json:"started"`
	// NoBootstrap is set if the logs do not begin with an entry for each of these nodes.
	NoBootstrap bool `json:"noBootstrap,omitempty"`
	// Draft is set while no later run may start from the files of the nodes: see SetDraft.
	Draft bool `json:"draft,omitempty"`
	// Raft has the versions of raft that the nodes ran last, as view.ParseVersions reads them. It is "" for the default.
	Raft string `json:"raft,omitempty"`
}

// Contents describes the cluster or node that a data directory belongs to.
type Contents struct {
	// Nodes is the number of nodes that the cluster was started with.
	Nodes int `json:"nodes"`
	// Node is the only node that has files in the directory, 0 for a whole cluster.
	Node view.NodeID `json:"node,omitempty"`
}

// Open opens and locks a data directory, and creates it if necessary. If path is empty, it
// creates a temporary directory, which Close removes. If the directory has
// files of another program, is in use by another run, or was made for another cluster or node,
// Open returns an error and does not change it.
func Open(path string, c Contents) (*Directory, error) {
	if path == "" {
		tmp, err := os.MkdirTemp("", "raftviz-")
		if err != nil {
			return nil, say.Errorf("no temporary directory: %w; set TMPDIR to one that can be written", noTemp{reason(err)})
		}
		return &Directory{medium: fileSystem{}, path: tmp, temporary: true, marker: marker{Format: format, Contents: c}, unsynced: map[view.NodeID]*unsynced{}}, nil
	}
	d := &Directory{medium: fileSystem{}, path: path, unsynced: map[view.NodeID]*unsynced{}}
	empty, err := d.isNew()
	if err != nil {
		return nil, err
	}
	if err := d.acquire(); err != nil {
		return nil, err
	}
	if empty {
		err = d.writeMarker(marker{Format: format, Contents: c})
	} else {
		err = d.readMarker(c)
	}
	if err != nil {
		d.lock.Close()
		return nil, err
	}
	return d, nil
}

// isNew reports whether the directory is empty or does not exist. It returns an error if the
// directory has files of another program.
func (d *Directory) isNew() (bool, error) {
	files, err := os.ReadDir(d.path)
	if errors.Is(err, os.ErrNotExist) {
		return true, nil
	}
	if err != nil {
		return false, d.errorf("cannot be read: %w", reason(err))
	}
	if slices.ContainsFunc(files, func(f os.DirEntry) bool { return f.Name() == markerName }) {
		return false, nil
	}
	// A run that crashed while it created the directory can leave these files.
	if !slices.ContainsFunc(files, func(f os.DirEntry) bool { return f.Name() != lockName && !strings.HasPrefix(f.Name(), replacePrefix) }) {
		return true, nil
	}
	return false, d.errorf("does not belong to raftviz: it has files, but no %s; use a new or empty directory", markerName)
}

// acquire creates the directory if necessary, and locks it.
func (d *Directory) acquire() error {
	if err := makeDurableFolder(d.path); err != nil {
		return d.errorf("cannot be created: %w; use another directory", reason(err))
	}
	lock, err := retryLocked(func() (io.Closer, error) { return tryLock(filepath.Join(d.path, lockName)) })
	if errors.Is(err, fileutil.ErrLocked) {
		return d.errorf("is in use by another run; end that run or use another directory")
	}
	if err != nil {
		return d.errorf("cannot be written: %w; use another directory", reason(err))
	}
	d.lock = lock
	return nil
}

func (d *Directory) writeMarker(m marker) error {
	d.marker = m
	data, err := json.Marshal(m)
	if err != nil {
		return err
	}
	if err := Replace(filepath.Join(d.path, markerName), append(data, '\n'), 0o600); err != nil {
		return d.errorf("cannot be written: %w; use another directory", reason(err))
	}
	return nil
}

// readMarker reads the marker. It returns an error if the directory was made for another cluster or
// node than c.
func (d *Directory) readMarker(c Contents) error {
	data, err := os.ReadFile(filepath.Join(d.path, markerName))
	if err != nil {
		return d.errorf("cannot be read: %w", reason(err))
	}
	if err := json.Unmarshal(data, &d.marker); err != nil {
		return d.errorf("has a damaged %s: %v", markerName, err)
	}
	_, versionErr := view.ParseVersions(d.marker.Raft)
	switch m := d.marker; {
	case m.Format != format:
		return d.errorf("has format %d; this raftviz reads format %d", m.Format, format)
	case m.Raft != "" && versionErr != nil:
		return d.errorf("has nodes of raft %q, which this raftviz cannot run; use another directory", m.Raft)
	case m.Draft: // the last run was killed
		if err := d.discard(); err != nil {
			return err
		}
		return d.writeMarker(marker{Format: format, Contents: c})
	case m.Node != c.Node && c.Node == 0:
		return d.errorf("holds %v alone, not a whole cluster; use another directory", m.Node)
	case m.Node != c.Node && m.Node == 0:
		return d.errorf("holds a whole cluster, not %v alone; use another directory", c.Node)
	case m.Node != c.Node:
		return d.errorf("holds %v, not %v; use another directory", m.Node, c.Node)
	case c.Node == 0 && m.Nodes != c.Nodes:
		return d.errorf("holds a cluster started with nodes=%[1]d, not nodes=%[2]d; start %[1]d nodes or use another directory", m.Nodes, c.Nodes)
	}
	return nil
}

// Fsync makes the WALs that are opened from now on really call fsync. Without it, saving is
// faster, and the simulated crashes have the same results.
func (d *Directory) Fsync() { d.realFsync = true }

// KeepSegments makes the nodes remove old segments of their WALs. The newest n stay, and all that a restart needs. With 0,
// the default, all stay.
func (d *Directory) KeepSegments(n int) { d.keptSegments = n }

// Path returns the path, "" for a temporary directory.
func (d *Directory) Path() string {
	if d.temporary {
		return ""
	}
	return d.path
}

// Folders returns the directories of node id's WAL and of its snapshots.
func (d *Directory) Folders(id view.NodeID) (wal, snap string) {
	return filepath.Join(d.node(id), "wal"), filepath.Join(d.node(id), "snap")
}

func (d *Directory) node(id view.NodeID) string { return filepath.Join(d.path, id.String()) }

// Members returns the IDs of the nodes that have files in the directory, in their order.
func (d *Directory) Members() []view.NodeID {
	paths, _ := d.medium.list(d.path, "") // Open has read it
	var ids []view.NodeID
	for _, path := range paths {
		name := filepath.Base(path)
		id, err := strconv.ParseUint(strings.TrimPrefix(name, "n"), 16, 64)
		if err == nil && name == view.NodeID(id).String() && d.Has(view.NodeID(id)) {
			ids = append(ids, view.NodeID(id))
		}
	}
	slices.Sort(ids)
	return ids
}

// unsyncedOf returns the data that a node did not fsync in this run.
func (d *Directory) unsyncedOf(id view.NodeID) *unsynced {
	if d.unsynced[id] == nil {
		d.unsynced[id] = &unsynced{}
	}
	return d.unsynced[id]
}

// Started records that each of the cluster's first nodes now has its files. Lacks uses this record.
func (d *Directory) Started() error {
	if d.temporary || d.marker.Started {
		return nil
	}
	m := d.marker
	m.Started = true
	return d.writeMarker(m)
}

// SetVersions records the versions of raft that the nodes run, nil for the default.
func (d *Directory) SetVersions(versions view.Versions) error {
	if d.temporary || d.marker.Raft == versions.String() {
		return nil
	}
	m := d.marker
	m.Raft = versions.String()
	return d.writeMarker(m)
}

// Versions returns the last argument of SetVersions, also from an earlier run.
func (d *Directory) Versions() view.Versions {
	versions, _ := view.ParseVersions(d.marker.Raft) // readMarker has checked it, and "" gives nil
	return versions
}

// OmitBootstrap records that the logs do not begin with entries that list the cluster's first nodes.
func (d *Directory) OmitBootstrap() error {
	d.marker.NoBootstrap = true
	if d.temporary {
		return nil
	}
	return d.writeMarker(d.marker)
}

// OmitsBootstrap reports whether this run or an earlier one has called OmitBootstrap.
func (d *Directory) OmitsBootstrap() bool { return d.marker.NoBootstrap }

// SetDraft sets whether the files of the nodes are a draft. Close removes a draft. If the process is killed, the next Open
// removes it.
func (d *Directory) SetDraft(draft bool) error {
	if d.temporary {
		return nil
	}
	d.marker.Draft = draft
	return d.writeMarker(d.marker)
}

// discard makes the directory a new one. It removes the marker last, so that the next Open continues after a kill.
func (d *Directory) discard() error {
	for _, id := range d.marker.firstNodes() {
		if err := d.Remove(id); err != nil {
			return err
		}
	}
	d.marker.Draft = false
	marker := filepath.Join(d.path, markerName)
	syncName(marker) // a loss of power must not bring the nodes back without it
	return os.Remove(marker)
}

// FirstVoters returns the first nodes of the cluster in the data directory at path, if its logs do not list them: see
// OmitBootstrap. It also reports whether the files are a draft. It does not lock or change the directory, and returns zero
// values if it cannot read it.
func FirstVoters(path string) (ids []view.NodeID, draft bool) {
	const maxMarkerBytes = 1 << 10
	path = filepath.Join(path, markerName)
	if info, err := os.Stat(path); err != nil || !info.Mode().IsRegular() || info.Size() > maxMarkerBytes {
		return nil, false
	}
	var m marker
	data, err := ReadFile(path, nil)
	if err != nil || json.Unmarshal(data, &m) != nil || !m.NoBootstrap {
		return nil, m.Draft
	}
	return m.firstNodes(), m.Draft
}

// firstNodes returns the nodes that the cluster was started with.
func (c Contents) firstNodes() (ids []view.NodeID) {
	for i := range min(c.Nodes, view.MaxNodes) {
		ids = append(ids, view.NodeID(i+1))
	}
	return ids
}

// Lacks returns an error if the files of node id are lost. Call it only for nodes that the
// cluster was started with. It returns nil until Started is called, because the files may not exist
// yet.
func (d *Directory) Lacks(id view.NodeID) error {
	if !d.marker.Started || d.Has(id) {
		return nil
	}
	return d.errorf("has no files of %v any more; %s", id, d.adviceAfterLoss())
}

// Has reports whether node id has files here.
func (d *Directory) Has(id view.NodeID) bool {
	wal, _ := d.Folders(id)
	return d.medium.hasFolder(wal)
}

// Remove removes all files of a node that is down.
func (d *Directory) Remove(id view.NodeID) error {
	walDir, _ := d.Folders(id)
	segments, _ := d.medium.list(walDir, ".wal") // if they cannot be read, removeFolder reports it
	for _, path := range segments {
		d.keepRemoved(walDir, path, 0)
	}
	if err := d.medium.removeFolder(d.node(id)); err != nil {
		return d.errorf("cannot be written: %w", reason(err))
	}
	delete(d.unsynced, id)
	return nil
}

// Wipe replaces the files of a node that is down with those of a new node.
func (d *Directory) Wipe(id view.NodeID) error {
	if err := d.Remove(id); err != nil {
		return err
	}
	f, err := d.Create(id)
	if err != nil {
		return err
	}
	return f.Close()
}

// Close unlocks the directory, or removes it if it is temporary. The nodes' files must be
// closed before.
func (d *Directory) Close() error {
	d.ChargeMemory(-d.chargedBytes)
	if d.temporary {
		return d.medium.removeFolder(d.path)
	}
	if d.marker.Draft {
		return errors.Join(d.discard(), d.lock.Close())
	}
	return d.lock.Close()
}

func (d *Directory) errorf(format string, args ...any) error {
	return say.Errorf("data directory %q %w", d.path, say.Errorf(format, args...))
}

// reason returns the cause of a file error, without the operation and the path.
func reason(err error) error {
	if path, ok := errors.AsType[*os.PathError](err); ok {
		if runtime.GOOS == "js" {
			return lowerCase{path.Err}
		}
		return path.Err
	}
	return err
}

// lowerCase gives an error of GOOS=js the text that it has on Linux, because steps can have this text.
type lowerCase struct{ error }

func (e lowerCase) Error() string { return strings.ToLower(e.error.Error()) }
func (e lowerCase) Unwrap() error { return e.error }

// noTemp is the reason why a temporary directory cannot be created.
type noTemp struct{ error }

func (n noTemp) Unwrap() error { return n.error }

// IsMachineError reports whether an error comes from this machine, and not from a script or a node: the disk is full or
// broken, or too many files are open.
func IsMachineError(err error) bool {
	errno, _ := errors.AsType[syscall.Errno](err)
	return IsFull(err) || errors.As(err, new(noTemp)) || slices.Contains([]syscall.Errno{
		syscall.EDQUOT, syscall.EFBIG, syscall.EIO, syscall.EROFS, syscall.EMFILE, syscall.ENFILE, syscall.ENOMEM,
	}, errno)
}

// retryLocked repeats open for a moment while a file is locked. Between fork and exec, a child such as the program for
// the clipboard holds the locks of files that this process has closed. It counts attempts, because the core has no clock.
func retryLocked[T any](open func() (T, error)) (T, error) {
	const attempts = 10_000
	for n := 1; ; n++ {
		if opened, err := open(); n == attempts || !errors.Is(err, fileutil.ErrLocked) {
			return opened, err
		}
	}
}
