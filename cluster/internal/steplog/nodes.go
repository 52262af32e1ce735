package steplog

import (
	"cmp"
	"slices"
	"unsafe"

	"raftviz/cluster/internal/slab"
	"raftviz/cluster/view"
)

// nodesNow returns the nodes for the current step. A node that did not change is the same
// *view.Node as in the last step.
func (r *Recorder) nodesNow() []*view.Node {
	if len(r.changed) == 0 {
		return r.nodes
	}
	nodes := slab.Keep(&r.slabs.nodeLists, r.nodes)
	for _, n := range r.changed {
		i, known := slices.BinarySearchFunc(nodes, n.ID, byID)
		if known {
			nodes[i] = r.slabs.keepNode(n, nodes[i])
		} else {
			nodes = slices.Insert(nodes, i, r.slabs.keepNode(n, nil))
		}
	}
	r.nodes = nodes
	return nodes
}

// SetRaftLog makes the steps show another log for a node that is up, nil for its own: see node.RaftLog. The checks still
// get its own log, so a saved session has the same violations, and with them the same steps.
func (r *Recorder) SetRaftLog(id view.NodeID, log *view.Log) {
	if r.raftLogs == nil {
		r.raftLogs, r.shown = map[view.NodeID]*view.Log{}, map[view.NodeID]*view.Node{}
	}
	r.raftLogs[id] = log
}

// withRaftLogs returns the nodes with the logs of SetRaftLog. As in nodesNow, a node that did not change stays the same.
func (r *Recorder) withRaftLogs(nodes []*view.Node) []*view.Node {
	if r.raftLogs == nil {
		return nodes
	}
	nodes = slab.Keep(&r.slabs.nodeLists, nodes)
	for i, n := range nodes {
		log, shown := r.raftLogs[n.ID], r.shown[n.ID]
		if log == nil || !n.Up {
			delete(r.raftLogs, n.ID)
			continue
		}
		if shown == nil || shown.WithDropped() != n || shown.Log != log {
			r.shown[n.ID] = n.WithRaftLog(log)
		}
		nodes[i] = r.shown[n.ID]
	}
	return nodes
}

func byID(n *view.Node, id view.NodeID) int { return cmp.Compare(n.ID, id) }

// slabs allocates the values to which recorded steps point.
type slabs struct {
	events    slab.Slab[view.Event]
	nodeLists slab.Slab[*view.Node]
	nodes     slab.Slab[view.Node]
	disks     slab.Slab[view.Disk]
	progress  slab.Slab[view.Progress]
}

// keepNode returns an immutable copy of n. It shares equal parts with before, the same node in the
// last step, and returns before if all is equal. before is nil for a new node.
func (r *slabs) keepNode(n, before *view.Node) *view.Node {
	kept := *n
	if before != nil && *n.Disk == *before.Disk {
		kept.Disk = before.Disk
	} else {
		kept.Disk = slab.KeepOne(&r.disks, n.Disk)
	}
	if before != nil && slices.Equal(n.Progress, before.Progress) {
		kept.Progress = before.Progress
	} else {
		kept.Progress = slab.Keep(&r.progress, n.Progress)
	}
	if before != nil && isIdentical(&kept, before) { // as is a leader after most responses to its heartbeats
		return before
	}
	return slab.KeepOne(&r.nodes, &kept)
}

// isIdentical reports whether two nodes have the same values and pointers. A Node has a slice, so == does not compile.
func isIdentical(a, b *view.Node) bool {
	type memory = [unsafe.Sizeof(view.Node{})]byte
	return *(*memory)(unsafe.Pointer(a)) == *(*memory)(unsafe.Pointer(b))
}
