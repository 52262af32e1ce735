package disk

import (
	"errors"
	"path/filepath"

	"go.etcd.io/etcd/raft/v3"
	"go.etcd.io/etcd/raft/v3/raftpb"
	"go.etcd.io/etcd/server/v3/wal"
	"go.etcd.io/etcd/server/v3/wal/walpb"

	"raftviz/cluster/raftlog"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// segmentBytes is the default size of a WAL segment. etcd's 64 MiB would be too much for
// nine nodes on a laptop.
const segmentBytes = 1 << 20

func init() { SetSegmentBytes(segmentBytes) }

// SetSegmentBytes sets the size of WAL segments, which is 1 MiB by default. It must be
// called before the first Directory is opened, because etcd's wal has one size for all WALs.
// Small segments make the start of a node cheaper. The WAL fsyncs each full segment, so with
// small ones more data can survive a loss of power.
func SetSegmentBytes(n int64) { wal.SegmentSizeBytes = n }

// Files are the WAL and the snapshots of one running node. They are not safe for
// concurrent use.
type Files struct {
	directory       *Directory
	medium          medium
	walDir, snapDir string
	// metadata is the first record of the WAL. It names the node.
	metadata []byte

	// wal and snapshotter are etcd's wal.WAL and snap.Snapshotter, except in a search: see InMemory.
	wal         writeAheadLog
	snapshotter snapshotter

	snapshots snapshots
	// state is the last HardState. The WAL compares it with the next one to decide whether to
	// fsync.
	state raftpb.HardState
	tail  tail
	// holds is the result of Holds.
	holds   view.Disk
	outline outline
	purged  purgedAt
	// buffered are the HardStates that were saved after the last flush. Entries are
	// always flushed (raft.MustSync). A Past shares the elements.
	buffered []raftpb.HardState
	// commitWithoutSync is the result of CommitWithoutSync.
	commitWithoutSync uint64
	// snapshotWrites counts the files and the records of snapshots that were written.
	snapshotWrites int
	// failure and fileFailure are the errors that the next Save and the next snapshot file
	// return, nil for none.
	failure, fileFailure error
	// skipsFsync is set while the node breaks the rule to fsync: see SkipFsync.
	skipsFsync bool
	// realFsync is set if the WAL really calls fsync: see Directory.Fsync.
	realFsync bool
	// opening is nil once the files are open: see Directory.Closed.
	opening *opening
}

// Written is the result of a Save.
type Written struct {
	// Bytes is the size of the data, without the WAL's framing.
	Bytes int
	// Synced is false if the data may still be in the WAL's buffer or in the operating system's
	// cache.
	Synced bool
}

// Create creates the files of a node that has none.
func (d *Directory) Create(id view.NodeID) (*Files, error) {
	f := d.files(id)
	if err := f.medium.makeFolder(f.snapDir); err != nil {
		return nil, d.errorf("cannot be written: %w", reason(err))
	}
	w, err := f.medium.createWAL(f.walDir, f.metadata)
	if err != nil {
		return nil, d.errorf("cannot be written: %w", reason(err))
	}
	if err := f.syncFolder(d.path); err != nil { // the WAL has synced the node's own folder
		return nil, errors.Join(d.errorf("cannot be written: %w", reason(err)), w.Close())
	}
	if err := f.begin(w, headBytes, nil); err != nil {
		return nil, d.errorf("cannot be read: %w", reason(err))
	}
	f.holds = *Describe(Recovered{})
	f.holds.JustOpened = true
	return f, nil
}

// files returns the files of a node that is down.
func (d *Directory) files(id view.NodeID) *Files {
	wal, snap := d.Folders(id)
	return &Files{
		directory: d, medium: d.medium, walDir: wal, snapDir: snap, metadata: []byte("raftviz " + id.String()),
		tail: tail{medium: d.medium, unsynced: d.unsyncedOf(id)}, realFsync: d.realFsync,
	}
}

// begin prepares f for writing to an open WAL, whose last segment has `used` bytes of records. records are
// those of all segments.
func (f *Files) begin(w writeAheadLog, used int, records []Record) (err error) {
	f.wal = w
	f.snapshotter = f.medium.snapshotter(f.snapDir)
	if !f.realFsync {
		f.wal.SetUnsafeNoFsync()
	}
	f.directory.quota.addSegments(2) // the WAL prepares the next one
	if f.snapshots, err = findSnapshots(f.medium, f.walDir, f.snapDir, records); err != nil {
		return err
	}
	if len(f.snapshots.files) > 0 { // the last process can have ended before it synced their folder
		if err := f.syncFolder(f.snapDir); err != nil {
			return err
		}
	}
	f.tail.flushed, f.tail.records = used, inLastSegment(records)
	f.tail.segment, err = lastSegment(f.medium, f.walDir)
	return err
}

// Holds describes the current content of the files.
func (f *Files) Holds() view.Disk {
	d := f.holds
	d.SegmentFull = f.tail.full()
	return d
}

// Save writes a Ready's HardState and Entries to the WAL. Either can be empty. If
// both are, Save does nothing. It fsyncs if raft.MustSync asks for it, and when a
// segment is full.
func (f *Files) Save(hs raftpb.HardState, entries []raftpb.Entry) (Written, error) {
	if raft.IsEmptyHardState(hs) && len(entries) == 0 {
		return Written{}, nil
	}
	if err := takeFailure(&f.failure); err != nil {
		return Written{}, say.Errorf("WAL: %w", err)
	}
	flush := raft.MustSync(hs, f.state, len(entries))
	if err := f.tail.beforeSave(flush && f.skipsFsync); err != nil {
		return Written{}, err
	}
	if err := f.wal.Save(hs, entries); err != nil {
		return Written{}, say.Errorf("WAL: %w", reason(err))
	}
	data, framed := sizes(hs, entries)
	f.tail.bufferedRecords += countRecords(hs, entries)
	cut, err := f.tail.afterSave(framed)
	if err != nil {
		return Written{}, err
	}
	f.remember(hs, entries)
	f.directory.quota.add(framed)
	f.holds.BufferedBytes += data
	synced := false
	switch {
	case cut:
		f.directory.quota.addSegments(1)
		f.tail.records = headRecords + countRecords(f.state, nil)
		synced = f.afterSync()
	case flush:
		synced = f.afterFlush()
	default:
		f.buffered = append(f.buffered, hs)
	}
	if cut || flush {
		f.commitWithoutSync = f.holds.Commit
	}
	return Written{Bytes: data, Synced: synced}, nil
}

// SaveSyncs reports whether etcd's wal.Save would call fsync for a HardState and a number of entries.
func (f *Files) SaveSyncs(hs raftpb.HardState, entries int) bool {
	isEmpty := raft.IsEmptyHardState(hs) && entries == 0
	return !isEmpty && (raft.MustSync(hs, f.state, entries) || f.tail.full())
}

// afterFlush updates the state after the WAL has flushed its buffer for an fsync. It
// reports whether the data was fsynced.
func (f *Files) afterFlush() (synced bool) {
	if !f.skipsFsync {
		return f.afterSync()
	}
	f.tail.afterFlush()
	f.buffered = nil
	f.tail.bytes += f.holds.BufferedBytes
	f.holds.BufferedBytes, f.holds.UnsyncedBytes = 0, f.tail.bytes
	f.updateRemains(f.lastHardState())
	return false
}

// afterSync updates the state after an fsync, and returns true. The simulation assumes that
// an fsync makes all files durable, also the snapshot files, as with one journal for the
// whole file system.
func (f *Files) afterSync() bool {
	f.tail.afterSync()
	f.buffered = nil
	f.holds.BufferedBytes, f.holds.UnsyncedBytes = 0, 0
	f.updateRemains(f.lastHardState())
	f.purgeWAL(f.outline.snapshot)
	return true
}

// lastHardState returns the last HardState in the WAL or in its buffer, also if an earlier process has saved it.
func (f *Files) lastHardState() raftpb.HardState {
	return raftpb.HardState{Term: f.holds.Term, Vote: uint64(f.holds.Vote), Commit: f.holds.Commit}
}

// remember updates the state after a HardState and entries were saved.
func (f *Files) remember(hs raftpb.HardState, entries []raftpb.Entry) {
	if !raft.IsEmptyHardState(hs) {
		f.state, f.holds.JustOpened = hs, false
		f.holds.Term, f.holds.Vote, f.holds.Commit = hs.Term, view.NodeID(hs.Vote), hs.Commit
	}
	if n := len(entries); n > 0 {
		f.holds.Last = entries[n-1].Index
	}
	f.outline.addAll(entries)
}

// SaveSnapshot writes the snapshot's file first, and its record in the WAL second. So
// a crash between the two leaves a file without a record, which a restart ignores. It
// cannot leave a record without a file.
func (f *Files) SaveSnapshot(s raftpb.Snapshot) error {
	if err := f.SaveSnapshotFile(s); err != nil {
		return err
	}
	return f.SaveSnapshotRecord(s)
}

// SaveSnapshotFile writes the snapshot's file, but not its record in the WAL.
func (f *Files) SaveSnapshotFile(s raftpb.Snapshot) error {
	if err := takeFailure(&f.fileFailure); err != nil {
		return say.Errorf("snapshot file: %w", err)
	}
	if err := f.snapshotter.SaveSnap(s); err != nil {
		return say.Errorf("snapshot file: %w", reason(err))
	}
	if err := f.syncFolder(f.snapDir); err != nil { // etcd's SaveSnap does not
		return say.Errorf("snapshot file: %w", reason(err))
	}
	at := raftlog.At(s.Metadata.Term, s.Metadata.Index)
	f.holds.Snapshot = at.Index
	f.snapshots.addFile(at)
	f.snapshotWrites++
	f.directory.quota.add(len(s.Data) + blockBytes)
	if f.skipsFsync {
		f.tail.files = append(f.tail.files, f.snapshotPath(at))
		f.tail.bytes += len(s.Data)
		f.holds.UnsyncedBytes = f.tail.bytes
	}
	flushed := f.holds.Killed
	f.updateRemains(raftpb.HardState{Term: flushed.Term, Vote: uint64(flushed.Vote), Commit: flushed.Commit})
	return nil
}

// SaveSnapshotRecord writes only the WAL's record of a snapshot, and fsyncs it. It then removes old
// snapshot files.
func (f *Files) SaveSnapshotRecord(s raftpb.Snapshot) error {
	if err := f.tail.beforeSave(f.skipsFsync); err != nil {
		return err
	}
	m := s.Metadata
	record := walpb.Snapshot{Index: m.Index, Term: m.Term, ConfState: &m.ConfState}
	if err := f.wal.SaveSnapshot(record); err != nil {
		return say.Errorf("WAL: %w", err)
	}
	f.tail.buffered += framedSize(record.Size())
	f.holds.BufferedBytes += record.Size()
	f.tail.bufferedRecords++
	f.snapshots.addRecord(raftlog.At(m.Term, m.Index), f.tail.segment)
	f.snapshotWrites++
	f.afterFlush()
	f.commitWithoutSync = f.holds.Commit
	f.holds.Last = max(f.holds.Last, m.Index)
	f.purge()
	return nil
}

func (f *Files) snapshotPath(p raftlog.Position) string {
	return filepath.Join(f.snapDir, snapshotName(p))
}

// FailNext makes the next Save return err and write nothing, as if the disk was full.
func (f *Files) FailNext(err error) { f.failure = err }

// FailNextSnapshot makes the next write of a snapshot file return err. The snapshot's record
// in the WAL does not fail, because the WAL allocates its segments in advance.
func (f *Files) FailNextSnapshot(err error) { f.fileFailure = err }

// takeFailure returns a planned failure, nil for none, and clears it.
func takeFailure(planned *error) error {
	err := *planned
	*planned = nil
	return err
}

// SkipFsync sets whether the node skips fsyncs. Data that should be fsynced then stays in the
// operating system's cache until the next fsync that is not skipped.
func (f *Files) SkipFsync(skip bool) { f.skipsFsync = skip }

// Sync fsyncs all saved data. synced is false if the node skips fsyncs.
func (f *Files) Sync() (synced bool, err error) {
	if err := f.tail.beforeSave(f.skipsFsync); err != nil {
		return false, err
	}
	if err := f.wal.Sync(); err != nil {
		return false, say.Errorf("WAL: %w", err)
	}
	return f.afterFlush(), nil
}

// CommitWithoutSync returns the commit index that the WAL's file would have if Sync had never been called.
func (f *Files) CommitWithoutSync() uint64 { return f.commitWithoutSync }

// Close writes all buffered data and closes the files.
func (f *Files) Close() error {
	if f.wal == nil { // see Directory.Closed
		return nil
	}
	f.commitWithoutSync = f.holds.Commit
	return f.wal.Close()
}

// Crash closes the files, and removes the data that a kill of the process would lose: that in
// the WAL's buffer. If power is set, it simulates a loss of power, and also removes the data
// that was not fsynced.
func (f *Files) Crash(power bool) (err error) {
	if f.opening != nil {
		if !power {
			return f.Close() // this process has written nothing yet
		}
		if f.tail.segment, err = lastSegment(f.medium, f.walDir); err != nil {
			return err
		}
	}
	left, err := f.tail.surviving(power)
	if err != nil {
		return err
	}
	if power && f.tail.durable > 0 {
		f.directory.keepRemoved(f.walDir, f.tail.segment, left)
	}
	// Close flushes the buffer. Truncate removes those records again.
	if f.wal != nil {
		if err := f.wal.Close(); err != nil {
			return err
		}
	}
	if err := f.medium.truncate(f.tail.segment, int64(left)); err != nil {
		return err
	}
	// A segment is preallocated with zeros. It can also be longer than usual, because the
	// WAL begins a new one only after the next save.
	if err := f.medium.truncate(f.tail.segment, max(int64(left), wal.SegmentSizeBytes)); err != nil || !power {
		return err
	}
	return f.tail.removeFiles()
}
