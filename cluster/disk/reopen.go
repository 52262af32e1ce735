package disk

import (
	"errors"
	"os"
	"slices"

	"go.etcd.io/etcd/server/v3/wal"
	"go.etcd.io/etcd/server/v3/wal/walpb"
	"go.uber.org/zap"

	"raftviz/cluster/raftlog"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// Reopen opens the files of a node that ran before. It removes an incomplete last write, and
// ignores a damaged snapshot if an older one and the log can replace it. In both cases it
// keeps the original file with the suffix .broken. For any other damage it returns a *Damaged
// error and does not change the files.
func (d *Directory) Reopen(id view.NodeID) (*Files, Recovered, error) {
	f := d.Closed(id)
	err := f.LoadSnapshot()
	if err == nil {
		err = f.OpenWAL()
	}
	var r Recovered
	if err == nil {
		r, err = f.ReadWAL()
	}
	if err != nil {
		_ = f.Close() // err says what is wrong
		return nil, Recovered{}, err
	}
	return f, r, nil
}

// HasSnapshotAbove reports whether a snapshot with a higher index has a file or a record.
func (f *Files) HasSnapshotAbove(index uint64) bool {
	isAbove := func(p raftlog.Position) bool { return p.Index > index }
	return slices.ContainsFunc(f.snapshots.files, isAbove) || slices.ContainsFunc(f.snapshots.fileless, isAbove)
}

// Rewrite closes the files that Reopen has returned with r. It replaces them by files that hold only r, and opens these.
func (d *Directory) Rewrite(id view.NodeID, old *Files, r Recovered) (*Files, Recovered, error) {
	if err := errors.Join(old.Close(), d.Remove(id)); err != nil {
		return nil, r, err
	}
	f, err := d.Create(id)
	if err != nil {
		return nil, r, err
	}
	if r.Snapshot.Metadata.Index > 0 {
		err = f.SaveSnapshot(r.Snapshot)
	}
	if err == nil {
		_, err = f.Save(r.Hard, r.Entries)
	}
	if err := errors.Join(err, f.Close()); err != nil {
		return nil, r, err
	}
	return d.Reopen(id)
}

// Closed returns the files of a node that ran before. They are not open yet. LoadSnapshot, OpenWAL
// and ReadWAL, in this order, do the same as Reopen. After an error, and in between, only
// Close and Crash can be called.
func (d *Directory) Closed(id view.NodeID) *Files {
	f := d.files(id)
	f.opening = &opening{id: id}
	return f
}

// opening is the state of files that are not completely open yet.
type opening struct {
	id   view.NodeID
	plan plan
}

// LoadSnapshot loads the newest snapshot that has a record in the WAL. It only reads the files.
func (f *Files) LoadSnapshot() (err error) {
	o := f.opening
	if o.plan, err = f.plan(); err != nil {
		return f.directory.damaged(o.id, err)
	}
	return nil
}

// Snapshot returns the position of the snapshot that LoadSnapshot has loaded, zero for none.
func (f *Files) Snapshot() raftlog.Position { return f.opening.plan.Snapshot }

// OpenWAL opens the WAL at the snapshot. Before that, it cuts off a torn record at the end.
func (f *Files) OpenWAL() (err error) {
	o := f.opening
	if o.plan.Torn > 0 && !wal.Repair(zap.NewNop(), f.walDir) {
		return f.directory.errorf("has a torn record in the WAL of %v, which cannot be cut off; free some disk space, and make the files writable", o.id)
	}
	if f.wal, err = retryLocked(func() (writeAheadLog, error) { return f.openAt(f.medium.openWAL, o.plan) }); err != nil {
		return f.directory.openFailure(o.id, err)
	}
	return nil
}

// ReadWAL reads the HardState and the entries after the snapshot. The WAL can be written then.
func (f *Files) ReadWAL() (Recovered, error) {
	o := f.opening
	r, err := f.readAll(f.wal, o.plan)
	if err != nil {
		return Recovered{}, f.directory.openFailure(o.id, err)
	}
	for _, path := range o.plan.damaged {
		err = errors.Join(err, os.Rename(path, path+".broken"))
	}
	if err == nil {
		err = f.begin(f.wal, o.plan.used, o.plan.records)
	}
	if err != nil {
		return Recovered{}, f.directory.errorf("cannot be used: %v", reason(err))
	}
	// f.state stays empty, because the opened WAL does not know its last HardState either.
	f.holds, f.outline, f.opening = *Describe(r), outlineOf(o.plan.records), nil
	f.holds.JustOpened, f.commitWithoutSync = true, f.holds.Commit
	return r, nil
}

// openFailure returns the error for a WAL that cannot be opened or read because of cause.
func (d *Directory) openFailure(id view.NodeID, cause error) error {
	if IsFull(cause) {
		return d.errorf("has no room to start %v: %w; free some space", id, cause)
	}
	if IsMachineError(cause) {
		return d.errorf("cannot be read: %w", cause)
	}
	return d.damaged(id, cause)
}

// openAt opens the WAL at the snapshot of the plan.
func (f *Files) openAt(open func(string, walpb.Snapshot) (writeAheadLog, error), p plan) (writeAheadLog, error) {
	w, err := open(f.walDir, walpb.Snapshot{Index: p.Snapshot.Index, Term: p.Snapshot.Term})
	if err != nil {
		return nil, say.Errorf("WAL: %w", err)
	}
	return w, nil
}

// readAll returns what the plan recovers, from a WAL that openAt has opened.
func (f *Files) readAll(w writeAheadLog, p plan) (Recovered, error) {
	_, hard, entries, err := w.ReadAll()
	// The plan has seen the snapshot's record. It can be in a segment before those that the WAL reads.
	if err != nil && !errors.Is(err, wal.ErrSnapshotNotFound) {
		return Recovered{}, say.Errorf("WAL: %w", err)
	}
	if len(entries) > 0 && stale(entries[0].Term, p.Snapshot.Term) {
		entries = nil
	}
	return Recovered{Snapshot: p.snapshot, Hard: hard, Entries: entries, UnsyncedBytes: f.tail.bytes, Repaired: p.Repaired(), fsynced: f.tail.remains, snapshotFiles: p.snapshotFiles}, nil
}
