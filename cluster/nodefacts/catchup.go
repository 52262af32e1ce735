package nodefacts

import (
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/rule"
	"raftviz/cluster/view"
)

// This file finds the members that a leader cannot bring up to date.

// IsEndedProcess reports whether a node is a program that is down, and whose log is only the last one that was seen. n can be nil.
func IsEndedProcess(n *view.Node) bool { return n != nil && n.HidesTerm() }

// LostAcknowledged reports whether a member has lost committed entries that it had acknowledged to
// the leader. Then the leader sends it a commit index after the end of its log, and raft panics:
// "tocommit is out of range" (commitTo in log.go). The log of a member in another process arrives
// late, so LostAcknowledged is true for it only if the member has stopped with an error.
func LostAcknowledged(l, n *view.Node) bool {
	if n.Unobserved() || IsEndedProcess(n) || n.Remote && n.Failure == nil {
		return false
	}
	return LacksAcknowledged(l, n)
}

// LacksAcknowledged reports whether the log of a member, as far as it is known, ends before a committed entry that the member
// has acknowledged to the leader.
func LacksAcknowledged(l, n *view.Node) bool {
	return min(l.ProgressOf(n.ID).Match, l.Commit) > n.Log.Last()
}

// NeverCatchesUp reports whether a member that answers the leader can still not acknowledge new entries. It has lost
// acknowledged ones, it ignores the leader's snapshot, or the leader waits for a report about a snapshot and never gets one.
func NeverCatchesUp(v *view.View, l, n *view.Node) bool {
	if n == nil || n.Unobserved() || n.ID == l.ID {
		return false
	}
	p := l.ProgressOf(n.ID)
	unreported := p.State == view.StateSnapshot && l.Broken.Has(rule.NoReportSnapshot)
	willPanic := LostAcknowledged(l, n) && !mayBeRepaired(v, l, n)
	isStuckInSnapshot := unreported && !snapshotUnderWay(v, l, n)
	return willPanic || ignoresSnapshot(v, l, n) || isStuckInSnapshot
}

// mayBeRepaired reports whether a probe or a snapshot can repair a member's log before a heartbeat makes it panic.
func mayBeRepaired(v *view.View, l, n *view.Node) bool {
	p := l.ProgressOf(n.ID)
	isAppend := func(f view.InFlight) bool { return f.Type == raftpb.MsgApp && f.From == l.ID && f.To == n.ID }
	isAnswer := func(f view.InFlight) bool { return f.Type == raftpb.MsgAppResp && f.From == n.ID && f.To == l.ID }
	if p.State == view.StateReplicate { // the rejection of a new entry starts a probe
		return slices.ContainsFunc(v.Messages, func(f view.InFlight) bool { return isAppend(f) && f.Index > p.Match })
	}
	isInFlight := slices.ContainsFunc(v.Messages, isAppend) || slices.ContainsFunc(v.Messages, isAnswer)
	return !p.Paused || IsAboutToSend(l, n.ID) || HasReadyAhead(n) || isInFlight
}

// ignoresSnapshot reports whether a new member needs the leader's snapshot, whose ConfState lacks it because it was added
// later (restore in raft.go). It is false if the leader is about to take a snapshot that has the member.
func ignoresSnapshot(v *view.View, l, n *view.Node) bool {
	if !l.Broken.Has(rule.SkipSnapshotConfState) || n.Log.Last() > 0 || l.Log.Compacted == 0 {
		return false
	}
	nextSnapshot := l.Disk.Snapshot + TimingOf(v).Snapshot + 1
	isDue := nextSnapshot <= max(l.Commit, l.PendingConfIndex) && l.Loop.Has(view.TriggerSnapshot)
	for i := l.Log.NextConfChange(l.Disk.Snapshot + 1); i != 0; i = l.Log.NextConfChange(i + 1) {
		cc, err := view.DecodeConfChange(l.Log.Entry(i))
		isAbout := func(c raftpb.ConfChangeSingle) bool { return view.NodeID(c.NodeID) == n.ID }
		if err == nil && slices.ContainsFunc(cc.AsV2().Changes, isAbout) {
			nextSnapshotHasMember := isDue && i <= nextSnapshot
			return !nextSnapshotHasMember
		}
	}
	return false
}

// snapshotUnderWay reports whether the leader's snapshot or the answer to it may still arrive.
func snapshotUnderWay(v *view.View, l, n *view.Node) bool {
	belongs := func(m *view.Message) bool {
		return m.Snapshot != nil && m.To == n.ID || Acknowledges(m, n.ID, l.ID, l.ProgressOf(n.ID).PendingSnapshot)
	}
	return l.ReadyWaiting || n.ReadyWaiting || slices.ContainsFunc(PendingMessages(v, Forever), belongs)
}
