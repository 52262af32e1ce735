package nodestate

import (
	"slices"
	"strconv"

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
	place := at.String()
	return []Notice{notice(paint.Bad, n.f.F("✗ will crash before %s", place), n.f.F("✗ crash at %s", place),
		"✗ at "+place, "✗ "+place, "✗ :"+strconv.Itoa(at.Line))}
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
