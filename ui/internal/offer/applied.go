package offer

import (
	"slices"

	"raftviz/cluster/view"
)

// This file says what a node's raft still waits for. raft learns only with Advance, or from a thread's response, that
// something is applied.

// maxScanned limits the entries that are read for one frame.
const maxScanned = 1024

// unreported returns the Readies whose end in a lane raft has not heard of.
func unreported(n *view.Node, lane view.Lane) (all []*view.Ready) {
	if n.Ready != nil {
		all = append(all, n.Ready)
	}
	if n.Threads == nil {
		return all
	}
	for _, r := range n.Threads.Responses {
		if r.Lane == lane {
			all = append(all, r.Ready)
		}
	}
	return append(all, n.Threads.Thread(lane).Queue...)
}

// raftApplied returns an index up to which raft certainly knows that the entries are applied.
func raftApplied(n *view.Node) uint64 {
	applied := n.Applied
	if w := n.Waiting; w != nil {
		applied = min(applied, n.Commit-w.Unapplied-w.Unadvanced)
	}
	for _, rd := range unreported(n, view.ApplyLane) {
		if len(rd.CommittedEntries) > 0 {
			applied = min(applied, rd.CommittedEntries[0].Index-1)
		}
	}
	return applied
}

// awaitsSnapshot reports whether raft may have a snapshot from the leader that is not done.
func awaitsSnapshot(n *view.Node) bool { return n.Log.Compacted > n.Applied || HasSnapshotInReady(n) }

// HasSnapshotInReady reports whether a Ready with a snapshot waits or is in progress.
func HasSnapshotInReady(n *view.Node) bool {
	hasSnapshot := func(rd *view.Ready) bool { return rd.Snapshot != nil }
	return n.Waiting != nil && n.Waiting.Snapshot || slices.ContainsFunc(unreported(n, view.AppendLane), hasSnapshot)
}

// awaitsChange reports whether raft may have a committed configuration change that is not done.
func awaitsChange(n *view.Node) bool {
	applied := raftApplied(n)
	if n.Log.Last() > applied+maxScanned {
		return n.Commit > applied
	}
	change := n.Log.NextConfChange(applied + 1)
	return change != 0 && change <= n.Commit
}

// smallPutBytes is more than the size of an entry with a short key and a short value.
const smallPutBytes = 96

// isNearLimit reports whether a small put can exceed a leader's MaxUncommittedEntriesSize. raft always accepts the
// first entry.
func isNearLimit(n *view.Node, limit uint64) bool {
	var bytes uint64
	first := max(raftApplied(n)+1, n.Log.First())
	for i := first; i <= min(n.Log.Last(), first+maxScanned); i++ {
		bytes += uint64(len(n.Log.Entry(i).Data))
	}
	return limit > 0 && bytes > 0 && bytes+smallPutBytes > limit
}
