package view

import (
	"slices"
	"sort"

	"raftviz/cluster/raftlog"
	"raftviz/cluster/say"
)

// Remains is what a crash leaves of a node's files. It is immutable.
type Remains struct {
	// Term, Vote and Commit are the last HardState.
	Term   uint64
	Vote   NodeID
	Commit uint64
	// Snapshot is the index of the snapshot that a restart loads, 0 for none.
	Snapshot uint64
	// Last is the index of the WAL's last entry, or Snapshot if that is higher.
	Last uint64
	// Terms has the terms of the entries after the snapshot, oldest first.
	Terms []TermStart
	// Unused has the indexes of the snapshot files that a restart does not load, because they are above Commit.
	Unused []uint64
	// Damaged is set if a restart cannot read the log, because entries or a snapshot file are missing.
	Damaged bool
}

// TermStart is the first entry of a term in a log.
type TermStart raftlog.Position

// Has reports whether the entry term/index remains, in the WAL or as a part of the snapshot.
func (r *Remains) Has(term, index uint64) bool {
	return index <= r.Snapshot || term != 0 && r.TermAt(index) == term
}

// Ignores reports whether the file of the snapshot at an index remains, but a restart does not load it.
func (r *Remains) Ignores(snapshot uint64) bool { return slices.Contains(r.Unused, snapshot) }

// Unusable reports whether a node cannot start from the files. raft refuses a commit index beyond the end of the log.
func (r *Remains) Unusable() bool { return r.Damaged || r.Commit > r.Last }

// Remains returns what the node's files would have after a crash of its process, or after a power loss.
func (n *Node) Remains(power bool) *Remains {
	switch d := n.Disk; {
	case d.Killed == nil: // the source has only the other fields, so all that was saved counts
		return &Remains{Term: d.Term, Vote: d.Vote, Commit: d.Commit, Snapshot: n.Saved(), Last: n.Saved()}
	case power:
		return d.PowerLost
	default:
		return d.Killed
	}
}

// SayLoss is Loss as a clause, for the subject of a Crashed event.
func SayLoss(before *Node, after *Remains) *say.Text {
	if loss := Loss(before, after); loss != nil {
		return say.New("it lost %s", loss)
	}
	return say.New("its log and HardState are on disk; its store was in memory")
}

// Loss names the data that a node loses in a crash: its vote or its term, a snapshot, and entries, or else its commit index.
// It returns nil if nothing is lost. To predict a crash of a running node, pass before.Remains as after.
func Loss(before *Node, after *Remains) say.Sayer {
	var parts []*say.Text
	switch {
	case before.Vote != 0 && (before.Term != after.Term || before.Vote != after.Vote):
		parts = append(parts, say.New("its vote for %v at term %d", before.Vote, before.Term))
	case before.Term > after.Term:
		parts = append(parts, say.New("term %d", before.Term))
	}
	log := before.Log
	if start := log.First() - 1; !after.Has(log.Term(start), start) {
		if before.Disk != nil {
			start = max(start, before.Disk.Snapshot) // a node keeps some entries before its own snapshot
		}
		snapshot := say.New("snapshot %d/%d", log.Term(start), start)
		if after.Ignores(start) {
			snapshot = say.New("the commit index %d (%s stays on disk, but raft will not use it without that index)", before.Commit, snapshot)
		}
		parts = append(parts, snapshot)
	}
	if entries := lostEntries(log, after); entries != nil {
		parts = append(parts, entries)
	}
	switch {
	case len(parts) > 0:
		return say.Join(parts, " and ")
	case before.Commit > after.Commit:
		return say.New("the commit index %d, which raft learns again", before.Commit)
	}
	return nil
}

// lostEntries names the entries at the end of a log that do not remain, nil for none.
func lostEntries(log *Log, after *Remains) *say.Text {
	// If the files have an entry, they also have those before it (log matching).
	first := log.First() + uint64(sort.Search(int(log.Last()+1-log.First()), func(i int) bool {
		index := log.First() + uint64(i)
		return !after.Has(log.Term(index), index)
	}))
	switch last := log.Last(); {
	case first > last:
		return nil
	case first == last:
		return say.New("entry %s", SayEntry(log.Entry(last)))
	default:
		return say.New("entries %d/%d to %d/%d", log.Term(first), first, log.Term(last), last)
	}
}
