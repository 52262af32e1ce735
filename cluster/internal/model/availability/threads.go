package availability

import (
	"raftviz/cluster/internal/model/nodefacts"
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

// threadsRest reports whether no thread of a node is stalled or has work, and no responses wait.
func threadsRest(n *view.Node) bool {
	t := n.Threads
	return t == nil || len(t.Append.Queue)+len(t.Apply.Queue)+len(t.Responses) == 0 && n.StalledLane() == view.NoLane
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

// campaignsIn returns the ticks for which the stalled threads of a node keep raft from starting an election: raft must know
// first that a snapshot and the committed changes of the configuration are applied.
func campaignsIn(n *view.Node) (ticks int) {
	if n.Threads == nil {
		return 0
	}
	hasChangeAfter := func(index uint64) bool {
		change := n.Log.NextConfChange(index + 1)
		return change != 0 && change <= n.Commit
	}
	if n.AwaitsSnapshot() || hasChangeAfter(max(nodefacts.LastStable(n), n.RaftApplied())) {
		ticks = nodefacts.ThreadStall(n, view.AppendLane)
	}
	if hasChangeAfter(n.RaftApplied()) {
		ticks = max(ticks, nodefacts.ThreadStall(n, view.ApplyLane))
	}
	return ticks
}

func stalled(v *view.View) []view.NodeID {
	return v.Where(func(n *view.Node) bool { return n.StalledLane() != view.NoLane })
}
