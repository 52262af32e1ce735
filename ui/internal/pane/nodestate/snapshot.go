package nodestate

import (
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/view"
	"raftviz/ui/grid"
	"raftviz/ui/paint"
)

// snapshotNotice returns the texts of a notice, nil for none. There is one while a snapshot is sent or restored, and until
// the node applies an entry after its snapshot.
func (n Node) snapshotNotice() ([]string, grid.Style) {
	f := n.f
	if !n.Up || n.Disk == nil || n.Unknown.Has(view.FactDisk|view.FactLog|view.FactApplied) {
		return nil, paint.Text
	}
	index, style := n.Disk.Snapshot, paint.Accent
	if n.Applied != n.Was.Applied || n.Was.Disk != nil && index != n.Was.Disk.Snapshot {
		style = paint.Changed
	}
	switch to := f.NodeList(n.snapshotReceivers(), " "); {
	case to != "":
		return []string{f.F("snapshot → %s", to), "snap → " + to}, paint.Accent
	case n.Log.Compacted > n.Applied && n.AwaitsSnapshot():
		return []string{f.F("snapshot %d received", n.Log.Compacted), f.F("got snap %d", n.Log.Compacted)}, paint.Accent
	case index == 0 || index < n.Applied:
		return nil, style
	case n.hasJustRestored():
		return []string{f.F("snapshot %d restored", index), f.F("snapshot at %d", index), f.F("snap %d", index)}, style
	default:
		return []string{f.F("snapshot at %d", index), f.F("snap %d", index)}, style
	}
}

// snapshotReceivers returns the nodes to which the node sends a snapshot.
func (n Node) snapshotReceivers() (to []view.NodeID) {
	for _, pr := range n.Progress {
		inFlight := func(m view.InFlight) bool { return m.Type == raftpb.MsgSnap && m.From == n.ID && m.To == pr.ID }
		if pr.State == view.StateSnapshot || slices.ContainsFunc(n.f.View().Messages, inFlight) {
			to = append(to, pr.ID)
		}
	}
	return to
}

// hasJustRestored reports whether the node's store comes from the Ready in progress, or from a start in the shown step.
func (n Node) hasJustRestored() bool {
	rd, _ := NextStage(n.Node)
	return !n.Was.Up || rd != nil && rd.Snapshot != nil && rd.Snapshot.Index == n.Applied
}
