package availability

import (
	"raftviz/cluster/nodefacts"
	"raftviz/cluster/view"
)

// This file derives the effects of stalled storage threads. Its functions accept any node.

// withThreadStalls returns threads whose stalls are changed by a function.
func withThreadStalls(t *view.Threads, change func(ticks int32) int32) *view.Threads {
	if t == nil || t.Append.StalledTicks+t.Apply.StalledTicks == 0 {
		return t
	}
	changed := *t
	changed.Append.StalledTicks, changed.Apply.StalledTicks = change(t.Append.StalledTicks), change(t.Apply.StalledTicks)
	return &changed
}

// lastTakenEntry returns the last index of a node's log that is saved, or in the queue of its append thread.
func lastTakenEntry(n *view.Node) uint64 {
	last := n.Saved()
	for _, rd := range nodefacts.UnreportedReadies(n, view.AppendLane) {
		if k := len(rd.Entries); k > 0 && n.Log.Holds(&rd.Entries[k-1]) {
			last = max(last, rd.Entries[k-1].Index)
		}
	}
	return last
}

// lastAppliedInStalls returns the last index up to which a node applies committed entries while its threads are stalled.
func lastAppliedInStalls(n *view.Node, last uint64) uint64 {
	switch {
	case nodefacts.ThreadStall(n, view.ApplyLane) > 0:
		return min(last, n.Applied)
	case nodefacts.ThreadStall(n, view.AppendLane) > 0:
		return min(last, nodefacts.LastStable(n))
	}
	return last
}

func stalled(v *view.View) []view.NodeID {
	return v.Where(func(n *view.Node) bool { return n.StalledLane() != view.NoLane })
}
