package availability

import (
	"slices"

	"raftviz/cluster/nodefacts"
	"raftviz/cluster/rule"
	"raftviz/cluster/view"
)

// membersAfterCommitted returns the configuration of a node after it has applied its committed changes.
func membersAfterCommitted(n *view.Node) *view.Config {
	if appliesChanges(n) {
		return nodefacts.ConfigAfter(n, n.Commit)
	}
	return n.Config
}

// appliesOwnRemovalNext reports whether a node has taken a Ready with its removal, and applies that before its next Ready.
func appliesOwnRemovalNext(n *view.Node) bool {
	taken := nodefacts.UnreportedReadies(n, view.ApplyLane)
	if n.Threads == nil && n.Ready != nil {
		taken = []*view.Ready{n.Ready}
	}
	if !appliesChanges(n) || nodefacts.ThreadStall(n, view.ApplyLane) > 0 {
		return false
	}
	return slices.ContainsFunc(taken, func(rd *view.Ready) bool {
		k := len(rd.CommittedEntries)
		return k > 0 && n.Config.Has(n.ID) && !nodefacts.ConfigAfter(n, rd.CommittedEntries[k-1].Index).Has(n.ID)
	})
}

// appliesChanges reports whether a node calls ApplyConfChange for its committed changes.
func appliesChanges(n *view.Node) bool {
	return !n.Broken.Has(rule.DropConfChangeApply) && (!n.Loop.Own || n.Loop.Has(view.Publish))
}

// appliesUncommitted reports whether a node applies the entries of its log without waiting for their commit.
func appliesUncommitted(n *view.Node) bool {
	return n.Broken.Has(rule.ApplyUncommittedEntries) || n.Role == view.Leader && n.Broken.Has(rule.ApplyBeforeCommit)
}
