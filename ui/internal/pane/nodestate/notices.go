package nodestate

import (
	"slices"
	"strconv"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/rule"
	"raftviz/cluster/view"
	"raftviz/ui/grid"
	"raftviz/ui/paint"
)

// Notice is something that only some nodes have, such as a fault.
type Notice struct {
	Style grid.Style
	// Texts have the same meaning, the longest first.
	Texts []string
}

func notice(style grid.Style, texts ...string) Notice { return Notice{style, texts} }

// Notices returns the notices about a transfer of leadership, the faults of the node, and its snapshot, in this order.
func (n Node) Notices() (all []Notice) {
	f := n.f
	if to := n.Transferee; to != 0 {
		all = append(all, notice(paint.Warn, f.F("→ transferring leadership to %s", to), f.F("→ transfer to %s", to), "★ → "+f.Node(to)))
	}
	if at := n.CrashAt; at != view.NoStage {
		all = append(all, notice(paint.Bad, f.F("✗ will crash before %s", at), f.F("✗ crash at %s", at), "✗ at "+at.String()))
	}
	all = append(all, n.lineNotices()...)
	if at := n.FailDiskAt; at != view.NoStage {
		all = append(all, notice(paint.Bad, f.F("✗ its disk will fail in %s", at), f.F("✗ disk fails in %s", at), f.F("✗ disk: %s", at)))
	}
	all = append(all, n.stalledThreads()...)
	all = append(all, n.speedNotices()...)
	if n.WaitsForNil {
		all = append(all, notice(paint.Bad, f.T("✗ does not serve clients"), f.T("✗ does not serve")))
	}
	if broken := n.brokenRules(); broken.Texts != nil {
		all = append(all, broken)
	}
	if texts, style := n.snapshotNotice(); texts != nil {
		all = append(all, Notice{style, texts})
	}
	return all
}

// lineNotices returns the notice about the line of a user's program before which the node will crash.
func (n Node) lineNotices() []Notice {
	timing := n.f.View().Timing
	if timing == nil || timing.PlannedCrashes[n.ID] == nil {
		return nil
	}
	at := timing.PlannedCrashes[n.ID]
	return []Notice{notice(paint.Bad, n.f.F("✗ will crash before %s", at.String()), n.f.F("✗ crash at %s", at.String()), "✗ at "+at.String(), "✗ :"+strconv.Itoa(at.Line))}
}

// brokenRules returns the notice of a node that breaks rules or has its own loop, and else the zero Notice.
func (n Node) brokenRules() Notice {
	switch count := len(n.Broken.Rules()); {
	case n.Broken == rule.Raftexample2020:
		return notice(paint.Warn, "raftexample 2020", "2020")
	case count > 1:
		return notice(paint.Bad, n.f.F("✗ fault: %s", n.Broken), n.f.F("✗ %d faults", count))
	case count == 1:
		return notice(paint.Bad, n.f.F("✗ fault: %s", n.Broken), "✗ "+n.Broken.String())
	case n.hasOtherLoop():
		return notice(paint.Warn, n.f.F("Ready loop: %s", n.Loop), n.f.T("own Ready loop"))
	}
	return Notice{}
}

// hasOtherLoop reports whether the node has a changed loop that sets it apart from another node.
func (n Node) hasOtherLoop() bool {
	differs := func(other *view.Node) bool { return other.Loop != n.Loop }
	return n.Loop != (view.Loop{}) && slices.ContainsFunc(n.f.View().Nodes, differs)
}

// stalledThreads returns a notice for each storage thread that is stalled apart from the rest of the node.
func (n Node) stalledThreads() (all []Notice) {
	for _, lane := range []view.Lane{view.AppendLane, view.ApplyLane} {
		switch left := n.StalledIn(lane); {
		case left == 0 || left == n.StalledTicks:
		case n.Threads.Thread(lane).InFsync:
			all = append(all, notice(paint.Warn, n.f.F("fsync: %d left", int(left))))
		default:
			queued := len(n.Threads.Thread(lane).Queue)
			all = append(all, notice(paint.Warn, n.f.F("%v stalled: %d, queue %d", lane, left, queued), n.f.F("%v stalled: %d", lane, left)))
		}
	}
	return all
}

// speedNotices returns the notices about a slow disk and a clock that differs.
func (n Node) speedNotices() (all []Notice) {
	if n.FsyncTicks > 0 {
		all = append(all, notice(paint.Warn, n.f.F("slow disk: %d ticks", int(n.FsyncTicks)), n.f.T("slow disk")))
	}
	if n.ClockSkew != 0 {
		all = append(all, notice(paint.Warn, n.f.F("clock %d%%", n.ClockPercent())))
	}
	return all
}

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
