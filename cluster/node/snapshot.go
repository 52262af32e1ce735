package node

import (
	"cmp"
	"fmt"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/rule"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// currentSnapshot returns a snapshot of the applied state, for a MsgSnap.
//
// raft puts the last saved snapshot into the message. A node that joined later is
// not in the configuration of that snapshot, and would ignore it. To avoid that,
// raftexample replaces only the configuration in the message. The receiver
// then applies the configuration changes after the snapshot a second time. So this
// node sends its current state, like etcd's server.
func (n *Node) currentSnapshot() (raftpb.Snapshot, error) {
	data, err := n.store.Snapshot()
	return raftpb.Snapshot{Data: data, Metadata: n.appliedMetadata()}, err
}

func (n *Node) appliedMetadata() raftpb.SnapshotMetadata {
	return raftpb.SnapshotMetadata{Index: n.applied, Term: n.seen.log.Term(n.applied), ConfState: n.confState}
}

// saveSnapshot writes the snapshot file first, and its record in the WAL second.
// After a crash between the two, the file has no record, and a restart ignores it.
// With a record but no file, the node could not start.
func (n *Node) saveSnapshot(j *job) error {
	if n.breaks(rule.SnapshotRecordBeforeFile) {
		j.snapshotFileMissing = true
		err := n.write(func() error { return n.files.SaveSnapshotRecord(j.ready.Snapshot) })
		return n.saved(false, "the WAL's record, and no file yet", j, err)
	}
	err := n.write(func() error { return n.files.SaveSnapshot(j.ready.Snapshot) })
	return n.saved(true, "the file, then the WAL's record", j, err)
}

// saved emits an event after a part of the Ready's snapshot was written. part names
// it. hasFile is false if the snapshot file does not exist yet. If the write has failed
// with err, saved only returns err.
func (n *Node) saved(hasFile bool, part string, j *job, err error) error {
	if err == nil {
		m := j.ready.Snapshot.Metadata
		n.seen.saved = max(n.seen.saved, m.Index)
		e := view.Event{
			Kind: view.SavedSnapshot, Term: m.Term, Index: m.Index, Bytes: int32(len(j.ready.Snapshot.Data)),
			Synced: !n.breaks(rule.NoFsync), Reason: say.New(part),
		}
		e.SetWroteSnapshotFile(hasFile)
		n.emit(e)
	}
	return err
}

func (n *Node) applySnapshot(j *job) error {
	s := j.ready.Snapshot
	if j.snapshotFileMissing {
		err := n.write(func() error { return n.files.SaveSnapshotFile(s) })
		if err := n.saved(true, "the file", j, err); err != nil {
			return err
		}
	}
	if err := n.storage.ApplySnapshot(raftpb.Snapshot{Metadata: s.Metadata, Data: n.keptData(s.Data)}); err != nil {
		return fmt.Errorf("snapshot %d/%d: %w", s.Metadata.Term, s.Metadata.Index, err)
	}
	n.observeStorage(0)
	if err := n.store.Recover(s.Data); err != nil {
		return fmt.Errorf("snapshot %d/%d: %w", s.Metadata.Term, s.Metadata.Index, err)
	}
	n.forgetLate() // its snapshot is older than s
	if n.waitsForNil {
		n.omitReturn(s.Metadata)
	}
	n.confState, n.applied, n.snapshotted = s.Metadata.ConfState, s.Metadata.Index, s.Metadata.Index
	n.size = logSize{snapshotBytes: len(s.Data)}
	n.emit(view.Event{Kind: view.AppliedSnapshot, Term: s.Metadata.Term, Index: s.Metadata.Index})
	n.configured(raftpb.ConfChangeV2{})
	return nil
}

// Snapshot takes a snapshot of the store and compacts the log. If nothing was
// applied since the last snapshot, or if the current Ready has a newer one,
// Snapshot only emits a Refused event.
func (n *Node) Snapshot() error { return n.snapshotAt(n.applied) }

// triggerSnapshot takes a snapshot at the last entry of the Ready. If this stage runs
// before publish, the store does not have these entries yet, and the snapshot is wrong. The
// small node takes it at the index that the store has applied.
func (n *Node) triggerSnapshot(j *job) error {
	if j.asCode {
		return n.snapshotAsCode()
	}
	return n.snapshotAt(max(n.applied, j.lastToApply()))
}

// snapshotAt takes a snapshot of the store, and records it as the one at index.
func (n *Node) snapshotAt(index uint64) (err error) {
	defer n.observe(&err)
	if n.readyView != nil && n.readyView.Snapshot != nil && n.readyView.Snapshot.Index > n.snapshotted {
		n.refuse("a snapshot: the current Ready has a newer one")
		return nil
	}
	if n.threads != nil && n.threads.pendingSnapshot() > n.snapshotted {
		n.refuse("a snapshot: a newer one from the leader waits for the append thread")
		return nil
	}
	if index <= n.snapshotted {
		n.refuse("a snapshot: nothing was applied since the last one")
		return nil
	}
	return n.snapshot(index)
}

// snapshot saves the content of the store as the snapshot at index. It then
// compacts the log, but keeps the last CatchUpEntries entries before the snapshot.
func (n *Node) snapshot(index uint64) error {
	if last, err := n.storage.LastIndex(); err != nil || index > last {
		return cmp.Or(err, say.Errorf("a snapshot at index %d is not possible: MemoryStorage ends with index %d, because append-storage has not run", index, last))
	}
	var s raftpb.Snapshot
	err := n.writeSnapshot(func() error {
		data, err := n.store.Snapshot()
		if err != nil {
			return err
		}
		if s, err = n.storage.CreateSnapshot(index, &n.confState, n.keptData(data)); err != nil {
			return fmt.Errorf("snapshot at %d: %w", index, err)
		}
		s.Data = data
		return n.saveOwn(s)
	})
	if err != nil {
		return err
	}
	n.snapshotted, n.size = index, logSize{snapshotBytes: len(s.Data)}
	n.seen.saved = max(n.seen.saved, index)
	n.emit(view.Event{Kind: view.TriggeredSnapshot, Term: s.Metadata.Term, Index: index, Bytes: int32(len(s.Data))})
	// raft learns only in the advance stage which entries are applied. Until then
	// it can read them from the storage, so the log must keep them (contract of
	// raft.Storage).
	return n.compact(min(n.compactionIndex(index), n.raw.BasicStatus().Applied))
}

// saveOwn writes a snapshot that this node has taken. It writes the file and the
// record in the same order as saveSnapshot.
func (n *Node) saveOwn(s raftpb.Snapshot) error {
	if !n.breaks(rule.SnapshotRecordBeforeFile) {
		return n.files.SaveSnapshot(s)
	}
	if err := n.files.SaveSnapshotRecord(s); err != nil {
		return err
	}
	return n.files.SaveSnapshotFile(s)
}

// Compact removes the log up to index, which must be applied. It takes a snapshot
// first if the last one is older, because a restart needs the entries after the
// snapshot.
func (n *Node) Compact(index uint64) (err error) {
	defer n.observe(&err)
	if first, applied := n.seen.log.First(), n.raw.BasicStatus().Applied; index < first || index > applied {
		n.refuse("a compaction up to %d: the log begins at %d, and is applied up to %d", index, first, applied)
		return nil
	}
	if n.snapshotted < index {
		if err := n.Snapshot(); err != nil || n.snapshotted < index {
			return err
		}
	}
	return n.compact(index)
}

// compact removes the log up to index. If the log begins after index, it does
// nothing. raftexample panicked in this case.
func (n *Node) compact(index uint64) error {
	if index <= n.seen.log.Compacted {
		return nil
	}
	term := n.seen.log.Term(index)
	if err := n.storage.Compact(index); err != nil {
		return fmt.Errorf("compaction at %d: %w", index, err)
	}
	n.observeStorage(n.seen.storageLast + 1)
	n.seen.log = n.seen.log.Compact(index, term)
	n.emit(view.Event{Kind: view.Compacted, Index: index})
	return nil
}
