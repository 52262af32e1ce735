package view

import "slices"

// This file has the two forms of a node whose raft has dropped entries or a snapshot: see Timing.Dropper.

// WithRaftLog returns the node with the log that its raft has. n must be up and immutable, and have the dropped data in its Log.
func (n *Node) WithRaftLog(log *Log) *Node {
	shown, b := *n, *n.Backlog
	stored := n.StorageLast()
	shorter := min(log.Last(), stored)
	b.Unstored, b.Surplus, b.WithDropped = log.Last()-shorter, stored-shorter, n
	saved := min(n.Saved(), log.Last())
	if log.First() >= n.Log.First() { // otherwise the WAL has a snapshot in place of these entries
		saved = min(saved, log.DiffersAt(n.Log)-1)
	}
	shown.Log, shown.Backlog, shown.Overwritten = log, &b, uint32(n.Disk.Last-saved)
	return &shown
}

// WithDropped reverses WithRaftLog. It returns n itself if its raft lacks nothing.
func (n *Node) WithDropped() *Node {
	if n.Backlog == nil || n.Backlog.WithDropped == nil {
		return n
	}
	return n.Backlog.WithDropped
}

// WithDropped returns the view with Node.WithDropped in place of each node. The checksums of saved sessions cover this form.
func (v View) WithDropped() View {
	v.Nodes = slices.Clone(v.Nodes)
	for i, n := range v.Nodes {
		v.Nodes[i] = n.WithDropped()
	}
	return v
}
