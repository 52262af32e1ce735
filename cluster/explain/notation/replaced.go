package notation

import (
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/raftlog"
	"raftviz/cluster/view"
)

// replaced is the end of a node's stored log, which the Entries of a Ready overwrite.
type replaced struct{ first, last raftlog.Position }

// findReplaced returns what a node loses when it saves entries from first on. n has not taken their Ready yet, and can be nil.
func findReplaced(n *view.Node, first *raftpb.Entry) (old replaced, ok bool) {
	if n == nil || n.Waiting != nil && n.Waiting.Snapshot { // the snapshot empties the storage before
		return old, false
	}
	last := findLastStored(n)
	if first.Index > last {
		return old, false
	}
	old = replaced{raftlog.At(findStoredTerm(n, first.Index), first.Index), raftlog.At(findStoredTerm(n, last), last)}
	return old, old.first.Term != 0 && old.first.Term != first.Term // raft repeats entries until Advance
}

// findQueued returns the Readies that the append thread saves before the next one, oldest first.
func findQueued(n *view.Node) []*view.Ready {
	if n.Threads == nil {
		return nil
	}
	return n.Threads.Append.Queue
}

// findLastStored returns the last index of the storage after all Readies that the node has taken. A recording lacks the
// storage, but its log changes only with a Ready.
func findLastStored(n *view.Node) uint64 {
	for _, rd := range slices.Backward(findQueued(n)) {
		if count := len(rd.Entries); count > 0 {
			return rd.Entries[count-1].Index
		}
		if rd.Snapshot != nil {
			return rd.Snapshot.Index
		}
	}
	if places, ok := n.Places(); ok {
		return places.StorageLast
	}
	return n.Log.Last()
}

// findStoredTerm returns the term at an index up to findLastStored, 0 if the storage has no entry there.
func findStoredTerm(n *view.Node, index uint64) uint64 {
	for _, rd := range slices.Backward(findQueued(n)) {
		if len(rd.Entries) > 0 && rd.Entries[0].Index <= index {
			return rd.Entries[min(index-rd.Entries[0].Index, uint64(len(rd.Entries)-1))].Term
		}
		if rd.Snapshot != nil {
			return 0
		}
	}
	if places, ok := n.Places(); ok {
		return places.StorageTerm(index)
	}
	return n.Log.Term(index)
}

// Replaces reports whether the Entries of a Ready overwrite others. n is its node before it takes the Ready.
func Replaces(n *view.Node, entries []raftpb.Entry) bool {
	if len(entries) == 0 {
		return false
	}
	_, ok := findReplaced(n, &entries[0])
	return ok
}
