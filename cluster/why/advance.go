package why

import (
	"slices"

	"raftviz/cluster/view"
	"raftviz/kv"
)

// This file derives the effects of a Ready loop without Advance.

func advances(n *view.Node) bool { return !n.Loop.Own || n.Loop.Has(view.Advance) }

// lastAdvanced returns raft's applied index after the node's current Ready. If the loop has no Advance, raft 3.5 returns
// the committed entries after this index in each Ready. The current Ready can still have the stages of an earlier loop.
func lastAdvanced(n *view.Node) uint64 {
	if rd := n.Ready; rd != nil && len(rd.CommittedEntries) > 0 && slices.Contains(rd.Plan, view.Advance) {
		return rd.CommittedEntries[len(rd.CommittedEntries)-1].Index
	}
	return n.RaftApplied()
}

// owesAdvance reports whether raft 3.7 waits for the Advance of an earlier Ready. It panics at the next one.
func owesAdvance(n *view.Node) bool { return n.Waiting != nil && n.Waiting.Unadvanced > 0 }

// hasUnadvancedChange reports whether a log has a committed change that raft does not know to be applied on a node.
func hasUnadvancedChange(now *view.Node, log *view.Log, commit uint64) bool {
	change := log.NextConfChange(lastAdvanced(now) + 1)
	return change != 0 && change <= commit
}

// countsItself reports whether raft counts a node's own vote and its own entries. raft 3.7 does that only in Advance.
func countsItself(n *view.Node) bool { return n.Raft == view.Raft35 || advances(n) }

// lastPublished returns the last index that a node gets in CommittedEntries if the commit index of its log is last. Without
// Advance, raft returns only the entries that fit into one Ready.
func lastPublished(v *view.View, now *view.Node, log *view.Log, last uint64) uint64 {
	if advances(now) || !now.Up {
		return last
	}
	return lastInReady(v, log, max(lastAdvanced(now)+1, log.First()), last)
}

// lastInReady returns the index of the last of some committed entries that fits into a Ready with the first one.
func lastInReady(v *view.View, log *view.Log, first, last uint64) uint64 {
	return lastThatFits(log, first, last, timing(v).CommittedBytes)
}

// lastThatFits returns the index of the last of some entries that stay within a size. The first one always does.
func lastThatFits(log *view.Log, first, last, limit uint64) uint64 {
	var bytes uint64
	for i := first; i <= min(last, log.Last()); i++ {
		if bytes += uint64(log.Entry(i).Size()); i > first && bytes > limit {
			return i - 1
		}
	}
	return last
}

// refusesPutsForever reports whether a leader has no room for another put. raft counts an entry towards
// MaxUncommittedEntriesSize until Advance.
func refusesPutsForever(v *view.View, l *view.Node) bool {
	return !advances(l) && hasNoRoomAfter(v, l, lastAdvanced(l))
}

// UncommittedIsFull reports whether a leader's uncommitted entries leave no room for a put.
func UncommittedIsFull(v *view.View, l *view.Node) bool { return hasNoRoomAfter(v, l, l.Commit) }

// hasNoRoomAfter reports whether the entries that a leader has appended after an index leave no room for a put.
func hasNoRoomAfter(v *view.View, l *view.Node, index uint64) bool {
	limit := timing(v).UncommittedBytes
	if limit == 0 {
		return false
	}
	var counted uint64
	for i := max(index+1, l.Log.First()); i <= l.Log.Last() && counted <= limit; i++ {
		if e := l.Log.Entry(i); e.Term == l.Term {
			counted += uint64(len(e.Data))
		}
	}
	smallestPut := len(kv.Put{Key: "k", Val: "v", ID: 1}.Encode())
	return !v.Timing.Fits(counted, smallestPut)
}
