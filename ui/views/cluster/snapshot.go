package cluster

import (
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/view"
	"raftviz/ui/grid"
	"raftviz/ui/paint"
)

// snapshotRank puts the row of a snapshot before those of the timer and the votes.
const snapshotRank = 1

// listSnapshot adds the row of a snapshot. In a low box it takes the row of the timer, which moves to the border.
func (p *pane) listSnapshot() {
	texts, style := p.snapshotNotice()
	if texts == nil {
		return
	}
	r := row{snapshotRank, func(_ *pane, c grid.Canvas) { c.Text(0, 0, style, grid.Fit(c.W(), texts...)) }}
	if p.high || p.n.StalledTicks > 0 {
		p.rows = append(p.rows, r)
	} else {
		p.rows[len(p.rows)-1] = r
	}
}

// snapshotNotice returns the texts of a notice, nil for none. There is one while a snapshot is sent or restored, and until
// the node applies an entry after its snapshot.
func (p *pane) snapshotNotice() ([]string, grid.Style) {
	n, f := p.n, p.f
	if !n.Up || n.Disk == nil || n.Unknown.Has(view.FactDisk|view.FactLog|view.FactApplied) {
		return nil, paint.Text
	}
	index, style := n.Disk.Snapshot, paint.Accent
	if n.Applied != p.was.Applied || p.was.Disk != nil && index != p.was.Disk.Snapshot {
		style = paint.Changed
	}
	switch to := f.NodeList(p.snapshotReceivers(), " "); {
	case to != "":
		return []string{f.F("snapshot → %s", to), "snap → " + to}, paint.Accent
	case n.Log.Compacted > n.Applied && n.AwaitsSnapshot():
		return []string{f.F("snapshot %d received", n.Log.Compacted), f.F("got snap %d", n.Log.Compacted)}, paint.Accent
	case index == 0 || index < n.Applied:
		return nil, style
	case p.hasJustRestored():
		return []string{f.F("snapshot %d restored", index), f.F("snapshot at %d", index), f.F("snap %d", index)}, style
	default:
		return []string{f.F("snapshot at %d", index), f.F("snap %d", index)}, style
	}
}

// snapshotReceivers returns the nodes to which the node sends a snapshot.
func (p *pane) snapshotReceivers() (to []view.NodeID) {
	for _, pr := range p.n.Progress {
		inFlight := func(m view.InFlight) bool { return m.Type == raftpb.MsgSnap && m.From == p.n.ID && m.To == pr.ID }
		if pr.State == view.StateSnapshot || slices.ContainsFunc(p.f.View().Messages, inFlight) {
			to = append(to, pr.ID)
		}
	}
	return to
}

// hasJustRestored reports whether the node's store comes from the Ready in progress, or from a start in the shown step.
func (p *pane) hasJustRestored() bool {
	rd, _ := nextStage(p.n)
	return !p.was.Up || rd != nil && rd.Snapshot != nil && rd.Snapshot.Index == p.n.Applied
}
