package node

import (
	"go.etcd.io/etcd/raft/v3"
	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/node/internal/raw"
	"raftviz/cluster/rule"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// This file has the stages of a node that breaks a rule on purpose. variants.go calls them. The rules that are only a wrong
// order of the stages are in stageorder.go, and those that change the algorithm in internal/raw.

// mistakes is the state of the broken rules. It can outlast them, because "obey" undoes nothing.
type mistakes struct {
	// ofProgram are the rules that the Program breaks with the current Ready.
	ofProgram rule.Set
	breaker   raw.Breaker
	// withoutFile is the number of the last Ready whose snapshot got its record in the WAL, but no file
	// (rule.SnapshotRecordBeforeFile).
	withoutFile int
	// late is a snapshot that the store loads only after it has applied the entry at index lateAfter
	// (rule.LoadSnapshotLate, rule.WaitForNil). lateAfter is 0 if the store waits for no entry.
	late      raftpb.Snapshot
	lateAfter uint64
	// waitsForNil is set while the node serves no clients: see view.Node.WaitsForNil.
	waitsForNil bool
}

func (n *Node) breaks(r rule.Rule) bool { return n.cfg.Broken.Has(r) || n.mistakes.ofProgram.Has(r) }

// omit emits an event for something that the node does not do because it breaks a rule.
func (n *Node) omit(r rule.Rule, format string, args ...any) {
	n.emit(view.Event{Kind: view.Omitted, Reason: say.New(format, args...)}.About(r))
}

// fillStorageWithoutVote replaces fillStorage (rule.ForgetVoteOnRestart).
func (n *Node) fillStorageWithoutVote() error {
	if hs := &n.start.recovered.Hard; hs.Vote != 0 {
		n.omit(rule.ForgetVoteOnRestart, "restore its vote for %v at term %d", view.NodeID(hs.Vote), hs.Term)
		hs.Vote = 0
	}
	return n.fillStorage()
}

// loadStoreWrongly replaces loadStore (rule.LoadNewestSnapshot, rule.LoadSnapshotLate).
func (n *Node) loadStoreWrongly() error {
	s, last := n.start.recovered.Snapshot, n.lastRecovered()
	if n.breaks(rule.LoadNewestSnapshot) {
		newest, err := n.files.NewestSnapshot()
		if err != nil {
			return err
		}
		if m := newest.Metadata; m.Index != s.Metadata.Index {
			n.omit(rule.LoadNewestSnapshot, "ask the WAL which snapshot file to load: the store has %d/%d, raft starts at %d", m.Term, m.Index, s.Metadata.Index)
		}
		s = newest
	}
	if n.breaks(rule.LoadSnapshotLate) && s.Metadata.Index > 0 && last > s.Metadata.Index {
		n.omit(rule.LoadSnapshotLate, "load snapshot %d/%d into the store before its log is replayed up to %d", s.Metadata.Term, s.Metadata.Index, last)
		n.mistakes.late, n.mistakes.lateAfter = s, last
		return nil
	}
	return n.recoverStore(s)
}

// waitForNil does what newKVStore did in raftexample up to etcd 3.4. It reads commitC
// until a nil ends the replay, and only then the HTTP server starts. The raft
// goroutine sends this nil after the last entry of the WAL. If the WAL has no entry,
// replayWAL sends it at once (rule.WaitForNil).
func (n *Node) waitForNil() error {
	n.mistakes.waitsForNil = true
	if len(n.start.recovered.Entries) == 0 {
		return n.receiveNil()
	}
	last := n.lastRecovered()
	n.mistakes.lateAfter = last
	n.omit(rule.WaitForNil, "serve clients: newKVStore waits for the nil that follows entry %d on commitC", last)
	return nil
}

// receiveNil does what readCommits did with a nil. If there is a snapshot file, the
// nil means "load the snapshot", and readCommits waits for the next nil. Else the nil
// means "the replay is done".
func (n *Node) receiveNil() error {
	s, err := n.files.NewestSnapshot()
	if err != nil {
		return err
	}
	if raft.IsEmptySnap(s) {
		n.mistakes.waitsForNil = false
		if n.start == nil {
			n.emit(view.Event{Kind: view.Recovered, Reason: say.New("received the nil that ends the replay, and serves clients now")}.About(view.LoadStore))
		}
		return nil
	}
	n.omitReturn(s.Metadata)
	return n.recoverStore(s)
}

// omitReturn emits the event for a nil with which the store has loaded a snapshot.
func (n *Node) omitReturn(m raftpb.SnapshotMetadata) {
	n.omit(rule.WaitForNil, "serve clients: newKVStore took the nil as \"load the snapshot\", loaded %d/%d, and waits for another nil", m.Term, m.Index)
}

// chooseEntries returns the entries for the publish stage. These are the committed ones, unless the node breaks a rule.
func (n *Node) chooseEntries() []raftpb.Entry {
	switch {
	case n.breaks(rule.ApplyUncommittedEntries):
		return n.ready.Entries
	case n.breaks(rule.ApplyBeforeCommit):
		return Unapplied(n.seen.log, n.seen.role, n.applied, n.ready.CommittedEntries)
	}
	return n.ready.CommittedEntries
}

// Unapplied returns the entries that a node applies if it breaks rule.ApplyBeforeCommit. A leader applies its whole log
// after the applied index. Any other node applies the committed entries after that index.
func Unapplied(log *view.Log, role view.Role, applied uint64, committed []raftpb.Entry) []raftpb.Entry {
	if first := max(applied+1, log.First()); role == view.Leader && first <= log.Last() {
		return log.Slice(first, int(log.Last()+1-first))
	}
	for len(committed) > 0 && committed[0].Index <= applied {
		committed = committed[1:]
	}
	return committed
}

// saveOnlyRecord replaces saveSnapshot (rule.SnapshotRecordBeforeFile). The file follows in the stage apply-snapshot.
func (n *Node) saveOnlyRecord(j *job) error {
	n.mistakes.withoutFile = j.readyView.Number
	if err := n.write(func() error { return n.files.SaveSnapshotRecord(j.ready.Snapshot) }); err != nil {
		return err
	}
	n.reportSavedSnapshot(j.ready.Snapshot, false, say.New("the WAL's record, and no file yet"))
	return nil
}

// saveRecordThenFile writes a snapshot that the node has taken itself (rule.SnapshotRecordBeforeFile).
func (n *Node) saveRecordThenFile(s raftpb.Snapshot) error {
	if err := n.files.SaveSnapshotRecord(s); err != nil {
		return err
	}
	return n.files.SaveSnapshotFile(s)
}

// saveOnlyEntries replaces saveWAL (rule.ForgetHardState).
func (n *Node) saveOnlyEntries(j *job) error {
	n.omit(rule.ForgetHardState, "save the HardState")
	return n.saveWAL(j, raftpb.HardState{}, j.readyView.Entries)
}

// affectSnapshotOf reports whether an earlier mistake has left work for the stage apply-snapshot. The node can obey the
// rule again by now.
func (m *mistakes) affectSnapshotOf(j *job) bool {
	return m.withoutFile == j.readyView.Number || m.lateAfter > 0 || m.waitsForNil
}

// applySnapshotAfterMistake replaces applySnapshot.
func (n *Node) applySnapshotAfterMistake(j *job) error {
	s := j.ready.Snapshot
	if n.mistakes.withoutFile == j.readyView.Number {
		if err := n.write(func() error { return n.files.SaveSnapshotFile(s) }); err != nil {
			return err
		}
		n.reportSavedSnapshot(s, true, say.New("the file"))
	}
	if err := n.installSnapshot(s); err != nil {
		return err
	}
	n.forgetLate() // its snapshot is older than s
	if n.mistakes.waitsForNil {
		n.omitReturn(s.Metadata)
	}
	n.publishSnapshot(s)
	return nil
}

// publishesWrongly reports whether a broken rule, or an earlier mistake, changes the stage publish.
func (n *Node) publishesWrongly() bool {
	return n.breaks(rule.ReorderApply) || n.breaks(rule.DropConfChangeApply) || n.mistakes.lateAfter > 0
}

// publishWrongly replaces publish.
func (n *Node) publishWrongly(j *job) (err error) {
	defer n.observe(&err)
	entries, err := n.entriesToApply(j)
	if err != nil {
		return err
	}
	for i := range entries {
		if n.breaks(rule.ReorderApply) {
			i = len(entries) - 1 - i
		}
		e := &entries[i]
		if n.breaks(rule.DropConfChangeApply) && (e.Type == raftpb.EntryConfChange || e.Type == raftpb.EntryConfChangeV2) {
			n.applied = max(n.applied, e.Index)
			n.omit(rule.DropConfChangeApply, "call ApplyConfChange for %s", view.SayEntry(e))
		} else {
			n.publishEntries(entries[i : i+1])
		}
		if err := n.loadLate(e.Index); err != nil {
			return err
		}
	}
	return nil
}

// loadLate loads the snapshot that the store should have loaded at the restart. It
// does so after the store has applied the entries that the log had at the restart
// (rule.LoadSnapshotLate, rule.WaitForNil).
func (n *Node) loadLate(applied uint64) error {
	if n.mistakes.lateAfter == 0 || applied < n.mistakes.lateAfter {
		return nil
	}
	s := n.mistakes.late
	n.forgetLate()
	if n.mistakes.waitsForNil {
		return n.receiveNil()
	}
	if err := n.recoverStore(s); err != nil {
		return err
	}
	n.omit(rule.LoadSnapshotLate, "keep the replayed entries: snapshot %d/%d has overwritten them in the store", s.Metadata.Term, s.Metadata.Index)
	return nil
}

// forgetLate makes the store wait for no entry any more.
func (n *Node) forgetLate() { n.mistakes.late, n.mistakes.lateAfter = raftpb.Snapshot{}, 0 }
