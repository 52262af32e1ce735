package nodefacts

import (
	"testing"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/rule"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

func breaks(r rule.Rule) change { return on(1, func(n *view.Node) { n.Broken = n.Broken.With(r) }) }

var (
	probed       = progress(2, func(p *view.Progress) { p.State, p.Paused = view.StateProbe, true })
	getsSnapshot = progress(2, func(p *view.Progress) { p.State, p.PendingSnapshot = view.StateSnapshot, 4 })
)

func neverCatchesUp(s scene) any { return NeverCatchesUp(s.v, s.n1, s.n2) }

func TestAMemberWithoutAcknowledgedEntriesNeverCatchesUp(t *testing.T) {
	t.Parallel()
	want, lost := asking(t, neverCatchesUp), logEnds(2, 3)
	after := func(index uint64) change {
		return flying(&view.Message{Type: raftpb.MsgApp, From: 1, To: 2, Index: index}, 0)
	}
	watched := on(2, func(n *view.Node) { n.Remote, n.Watched = true, true })
	want(false)
	want(true, lost)
	want(false, lost, on(1, func(n *view.Node) { n.Commit = 3 }))
	want(false, lost, progress(2, func(p *view.Progress) { p.Match = 3 }))
	want(false, lost, remote(2))
	want(false, lost, watched)
	want(true, lost, watched, on(2, func(n *view.Node) { n.Failure = say.New("%s", "panic") }))
	want(true, lost, down(2))
	want(true, lost, program(2))
	want(true, lost, program(2), down(2))
	want(false, lost, program(2), down(2), on(2, func(n *view.Node) { n.Unknown |= view.FactTerm | view.FactLog }))
	want(true, lost, after(4))
	want(false, lost, after(5))
	want(true, lost, probed)
	want(false, lost, progress(2, func(p *view.Progress) { p.State = view.StateProbe }))
	want(false, lost, probed, waiting(1))
	want(false, lost, probed, waiting(2))
	want(false, lost, probed, after(4))
	want(false, lost, probed, flying(message(raftpb.MsgAppResp, 2, 1), 0))
	want(true, lost, probed, flying(message(raftpb.MsgAppResp, 3, 1), 0), flying(message(raftpb.MsgApp, 1, 3), 0))
}

func TestALeaderWithoutAReportWaitsUnlessTheSnapshotIsUnderWay(t *testing.T) {
	t.Parallel()
	want, silent := asking(t, neverCatchesUp), breaks(rule.NoReportSnapshot)
	want(false, getsSnapshot)
	want(false, silent)
	want(true, silent, getsSnapshot)
	want(false, silent, getsSnapshot, waiting(1))
	want(false, silent, getsSnapshot, waiting(2))
	want(false, silent, getsSnapshot, flying(&view.Message{To: 2, Snapshot: &view.Snapshot{}}, 9))
	want(true, silent, getsSnapshot, flying(&view.Message{To: 3, Snapshot: &view.Snapshot{}}, 9))
	want(false, silent, getsSnapshot, flying(&view.Message{Type: raftpb.MsgAppResp, From: 2, To: 1, Index: 4}, 0))
	want(true, silent, getsSnapshot, flying(&view.Message{Type: raftpb.MsgAppResp, From: 2, To: 1, Index: 3}, 0))
}

func TestANewMemberIgnoresASnapshotFromBeforeItsChange(t *testing.T) {
	t.Parallel()
	want := asking(t, func(s scene) any { s.n1.Progress[1].Match = 0; return neverCatchesUp(s) })
	stale, isNew, added := breaks(rule.SkipSnapshotConfState), logEnds(2, 0), appended(changeOf(raftpb.ConfChangeAddNode, 2))
	compacted := on(1, func(n *view.Node) { n.Log, n.Disk.Snapshot, n.Commit = n.Log.Compact(3, 1), 3, 5 })
	threshold := func(entries uint64) change { return func(s scene) { s.v.Timing.Snapshot = entries } }
	want(true, stale, isNew, added, compacted)
	want(false, isNew, added, compacted)
	want(false, stale, added, compacted)
	want(false, stale, isNew, added)
	want(false, stale, isNew, addsN4, compacted)
	want(false, stale, isNew, added, compacted, threshold(1)) // the next snapshot is at index 5
	want(true, stale, isNew, added, compacted, threshold(0))
	want(true, stale, isNew, added, compacted, threshold(2))
	want(true, stale, isNew, added, compacted, threshold(1), loop(1, view.Send))
}
