package entrytable

import (
	"slices"

	"raftviz/cluster/raftlog"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// row is one place of the picture.
type row struct {
	name string
	at   func(index uint64) cell
	// note is nil for none.
	note *say.Text
}

// cell is what a place has at an index.
type cell struct {
	kind cellKind
	term uint64
}

type cellKind uint8

const (
	nothing cellKind = iota
	inSnapshot
	uncommitted
	committed
	replaced // an entry that raft has discarded, and that its snapshot does not contain
)

// node has the sources of the rows. raft is zero while the node is down.
type node struct {
	*view.Node
	raft view.Places
	wal  *view.Remains
}

// nodeOf returns nil if the places of n are unknown. n can be nil.
func nodeOf(n *view.Node) *node {
	if n == nil || n.Unobserved() || n.Starting() || n.Disk.Killed == nil {
		return nil
	}
	raft, ok := n.Places()
	if n.Up && !ok {
		return nil
	}
	return &node{n, raft, n.Remains(false)}
}

// rows returns the places in the order in which an entry reaches them.
func (n *node) rows() []row {
	rows := []row{
		{"unstable", n.inUnstable, n.unstableNote()},
		{"WAL", n.inWAL, n.walNote()},
		{"MemoryStorage", n.inStorage, nil},
	}
	if !n.Up {
		for _, inMemory := range []*row{&rows[0], &rows[2]} {
			inMemory.at, inMemory.note = func(uint64) cell { return cell{} }, say.New("lost with the process")
		}
	}
	return rows
}

// borders returns indexes after which a place begins or ends. 0 stands for none.
func (n *node) borders() []uint64 {
	return []uint64{
		n.Log.Last(), max(n.raft.Offset, 1) - 1, n.raft.Snapshot, n.raft.StorageLast, max(n.raft.StorageFirst, 1) - 1, n.wal.Last, n.wal.Snapshot,
		min(n.Commit, n.Log.Last()), n.Log.Compacted, max(n.Log.Compacted, 1) - 1,
	}
}

func (n *node) inUnstable(index uint64) cell {
	switch {
	case index <= n.raft.Snapshot:
		return cell{kind: inSnapshot}
	case index < n.raft.Offset:
		return cell{}
	}
	return n.cellOf(index, n.Log.Term(index), n.Log.Compacted) // with raft 3.7, a compacted entry can still be unstable
}

func (n *node) inWAL(index uint64) cell { return n.cellOf(index, n.wal.TermAt(index), n.wal.Snapshot) }

func (n *node) inStorage(index uint64) cell {
	return n.cellOf(index, n.raft.StorageTerm(index), n.raft.StorageFirst-1)
}

// cellOf compares the entry of a place with raft's log. term is 0 for no entry. The place's entries follow the index
// compacted.
func (n *node) cellOf(index, term, compacted uint64) cell {
	isComparable := index >= n.Log.Compacted // raft knows no term before the last one of its snapshot
	switch {
	case index <= compacted:
		return cell{kind: inSnapshot}
	case term == 0:
		return cell{}
	case isComparable && term != n.Log.Term(index):
		return cell{replaced, term}
	case isComparable && index <= n.Commit, !isComparable && index <= n.commitBeforeSnapshot():
		return cell{committed, term}
	}
	return cell{uncommitted, term}
}

// commitBeforeSnapshot returns the commit index for the entries that raft has dropped. A snapshot from the leader does not
// commit the node's own old entries.
func (n *node) commitBeforeSnapshot() uint64 {
	if n.Applied < n.raft.Snapshot {
		return n.Applied
	}
	return n.wal.Commit
}

func (n *node) unstableNote() *say.Text {
	last := n.Log.Last()
	switch {
	case n.raft.Snapshot != 0:
		return say.New("snapshot %v", raftlog.At(n.Log.CompactedTerm, n.raft.Snapshot))
	case n.raft.Offset > last:
		return nil
	case !n.wal.Has(n.Log.Term(last), last):
		return say.New("%v is not saved yet", raftlog.At(n.Log.Term(last), last))
	case n.advanceEmptiesUnstable():
		return say.New("saved; waits for Advance")
	}
	return say.New("saved, but still unstable")
}

// advanceEmptiesUnstable reports whether the current Ready has the last entry, and ends with a call of Advance that counts.
func (n *node) advanceEmptiesUnstable() bool {
	rd := n.Ready
	if rd == nil || len(rd.Entries) == 0 || !slices.Contains(n.StagesLeft(), view.Advance) {
		return false
	}
	isStale := n.Raft != view.Raft35 && n.Term != n.Disk.Term // raft 3.7 ignores the response of an older term
	return !isStale && rd.Entries[len(rd.Entries)-1].Index == n.Log.Last()
}

func (n *node) walNote() *say.Text {
	synced := n.Remains(true)
	switch {
	case n.wal.Unusable():
		return say.New("not enough for a restart")
	case n.wal.Last == 0 && n.Disk.Snapshot == 0:
		return nil
	case !n.Up:
		return say.New("a restart reads this")
	case n.Disk.Snapshot > n.wal.Commit: // a restart ignores a snapshot after the commit index
		return say.New("snapshot awaits HardState")
	case !synced.Has(n.wal.TermAt(n.wal.Last), n.wal.Last):
		return say.New("not all is fsynced")
	}
	return say.New("these survive a crash")
}

func (n *node) commitNote() *say.Text {
	if n.Up && n.wal.Commit != n.Commit {
		return say.New("a crash resets it to %d", n.wal.Commit)
	}
	return nil
}

func (n *node) appliedNote() *say.Text {
	if n.Up && n.raft.Applied != n.Applied {
		return say.New("raft has counted up to %d", n.raft.Applied)
	}
	return nil
}
