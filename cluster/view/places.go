package view

import "sort"

// This file says where a node keeps its entries, and which reads wait in its raft.

// Stored describes the entries of a MemoryStorage. It lacks their last index, so it changes only with a new term or a
// compaction. It is immutable.
type Stored struct {
	// Compacted is the index before the first entry.
	Compacted uint64
	// Terms has the terms of the entries, oldest first. The first one can start before the first entry.
	Terms []TermStart
}

// Places has the indexes that divide a node's log between raftLog and MemoryStorage.
type Places struct {
	// Offset is unstable.offset. The entries from there to the end of the log are unstable.
	Offset uint64
	// Snapshot is the index of the unstable snapshot, 0 for none.
	Snapshot uint64
	// StorageFirst and StorageLast are MemoryStorage's FirstIndex and LastIndex.
	StorageFirst, StorageLast uint64
	// Applied is raftLog.applied.
	Applied uint64
	// OffsetInProgress and Applying are raft's fields of these names. They are 0 with raft 3.5, which lacks them.
	OffsetInProgress, Applying uint64

	storageTerms []TermStart
}

// Places returns the places of the node's entries. ok is false if the node is not up, or if the source lacks them.
func (n *Node) Places() (p Places, ok bool) {
	b, end := n.Backlog, n.Log.Last()+1
	if b == nil || b.Stored == nil {
		return Places{}, false
	}
	p = Places{
		Offset: end - b.Unstable, Applied: n.RaftApplied(),
		StorageFirst: b.Stored.Compacted + 1, StorageLast: n.StorageLast(), storageTerms: b.Stored.Terms,
	}
	if b.Snapshot {
		p.Snapshot = n.Log.Compacted
	}
	if n.Raft != Raft35 {
		p.OffsetInProgress, p.Applying = p.Offset+b.Saving, p.Applied+b.Applying
	}
	return p, true
}

// StorageTerm returns the term of MemoryStorage's entry at an index, 0 for none. After a conflict, it differs from the
// term in the node's Log.
func (p *Places) StorageTerm(index uint64) uint64 {
	if index < p.StorageFirst || index > p.StorageLast {
		return 0
	}
	return termAt(p.storageTerms, index)
}

// TermAt returns the term of the entry that a restart reads from the WAL at an index, 0 for none.
func (r *Remains) TermAt(index uint64) uint64 {
	if index <= r.Snapshot || index > r.Last {
		return 0
	}
	return termAt(r.Terms, index)
}

func termAt(terms []TermStart, index uint64) uint64 {
	begun := sort.Search(len(terms), func(i int) bool { return terms[i].Index > index })
	if begun == 0 {
		return 0
	}
	return terms[begun-1].Term
}

// WaitingReads has the linearizable reads that raft has not confirmed. It is immutable.
type WaitingReads struct {
	// Queued reads wait in readOnly for a quorum. Postponed ones wait for a leader's first commit in its term. raft
	// keeps these also if the leader steps down.
	Queued, Postponed ReadQueue
}

// ReadQueue describes one of raft's queues for reads.
type ReadQueue struct {
	Len int
	// Oldest has only the first few reads, so that the size of a step does not depend on their number.
	Oldest []WaitingRead
}

// WaitingRead is a read in a ReadQueue.
type WaitingRead struct {
	// Context is the argument of ReadIndex, and From the node that has called it.
	Context string
	From    NodeID
	// Index is the read index. Acks has the nodes that have acknowledged the read, sorted, also the leader and learners.
	// A postponed read has neither.
	Index uint64
	Acks  []NodeID
}

// WaitingReads returns the reads that wait in the node's raft. The result is empty if the node has no Backlog.
func (n *Node) WaitingReads() WaitingReads {
	if n.Backlog == nil || n.Backlog.Reads == nil {
		return WaitingReads{}
	}
	return *n.Backlog.Reads
}
