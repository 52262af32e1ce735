package node

import (
	"slices"

	"go.etcd.io/etcd/raft/v3"
	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/rule"
	"raftviz/cluster/view"
)

// usualStages saves an allocation for each Ready.
var usualStages = view.Stages()

// plan returns the stages of the node's loop that have something to do, in order.
func (n *Node) plan() []view.Stage {
	if n.threads != nil {
		return n.sharePlan(n.threads.planLanes(&n.job))
	}
	stages := usualStages
	if n.loop.Own {
		stages = n.loop.Stages()
	}
	needed := n.needed()
	plan := make([]view.Stage, 0, view.Advance)
	for _, s := range stages {
		if needed[s] {
			plan = append(plan, s)
		}
	}
	return n.sharePlan(plan)
}

// sharePlan returns an equal plan of an earlier Ready, or else a copy.
func (n *Node) sharePlan(plan []view.Stage) []view.Stage {
	for _, known := range n.plans {
		if slices.Equal(known, plan) {
			return known
		}
	}
	kept := make([]view.Stage, len(plan))
	copy(kept, plan)
	n.plans = append(n.plans, kept)
	return kept
}

// needed reports for each stage whether it has something to do for the Ready.
func (n *Node) needed() [view.Advance + 1]bool {
	rd := &n.ready
	snapshot := !raft.IsEmptySnap(rd.Snapshot)
	save := len(rd.Entries) > 0 || !raft.IsEmptyHardState(rd.HardState)
	return [...]bool{
		view.SaveSnapshot:    snapshot,
		view.SaveWAL:         save,
		view.ApplySnapshot:   snapshot,
		view.AppendStorage:   save,
		view.Send:            len(rd.Messages) > 0,
		view.Publish:         len(n.toApply) > 0,
		view.TriggerSnapshot: n.willSnapshot(),
		view.Advance:         true,
	}
}

// entriesToApply returns the entries that the publish stage applies. These are the
// committed ones, unless the node breaks a rule.
func (n *Node) entriesToApply() []raftpb.Entry {
	switch {
	case n.breaks(rule.ApplyUncommittedEntries):
		return n.ready.Entries
	case n.breaks(rule.ApplyBeforeCommit):
		return Unapplied(n.seen.log, n.seen.role, n.applied, n.ready.CommittedEntries)
	}
	return n.ready.CommittedEntries
}

// Unapplied returns the entries that a node applies if it breaks rule.ApplyBeforeCommit. A leader applies its whole log
// after the applied index. Any other node applies the committed entries after that index.
func Unapplied(log *view.Log, role view.Role, applied uint64, committed []raftpb.Entry) []raftpb.Entry {
	if first := max(applied+1, log.First()); role == view.Leader && first <= log.Last() {
		return log.Slice(first, int(log.Last()+1-first))
	}
	for len(committed) > 0 && committed[0].Index <= applied {
		committed = committed[1:]
	}
	return committed
}

// willSnapshot reports whether the node must take a snapshot after it has published
// this Ready: more than SnapshotEntries entries are then applied since the last one,
// or more than LogBytes.
func (n *Node) willSnapshot() bool {
	if n.asCode {
		return n.snapshotIsDue() || n.logTooLarge()
	}
	applied, snapshotted := n.applied, n.snapshotted
	if !raft.IsEmptySnap(n.ready.Snapshot) {
		applied = n.ready.Snapshot.Metadata.Index
		snapshotted = applied
	}
	return max(applied, n.lastToApply())-snapshotted > n.cfg.SnapshotEntries || n.logTooLarge()
}
