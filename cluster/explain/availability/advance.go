package availability

import (
	"raftviz/cluster/nodefacts"
	"raftviz/cluster/view"
)

// This file derives the effects of a Ready loop without Advance.

// hasUnadvancedChange reports whether a log has a committed change that raft does not know to be applied on a node.
func hasUnadvancedChange(now *view.Node, log *view.Log, commit uint64) bool {
	change := log.NextConfChange(nodefacts.LastAdvanced(now) + 1)
	return change != 0 && change <= commit
}

// lastPublished returns the last index that a node gets in CommittedEntries if the commit index of its log is last. Without
// Advance, raft returns only the entries that fit into one Ready.
func lastPublished(v *view.View, now *view.Node, log *view.Log, last uint64) uint64 {
	if nodefacts.Advances(now) || !now.Up {
		return last
	}
	return lastInReady(v, log, max(nodefacts.LastAdvanced(now)+1, log.First()), last)
}

// lastInReady returns the index of the last of some committed entries that fits into a Ready with the first one.
func lastInReady(v *view.View, log *view.Log, first, last uint64) uint64 {
	return lastThatFits(log, first, last, nodefacts.TimingOf(v).CommittedBytes)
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
	return !nodefacts.Advances(l) && nodefacts.HasNoRoomAfter(v, l, nodefacts.LastAdvanced(l))
}
