package why

import (
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/node"
	"raftviz/cluster/rule"
	"raftviz/cluster/view"
)

// nextChange returns the index of the first change of the configuration that a node has not applied, 0 if there is none up
// to the index last.
func nextChange(n *view.Node, last uint64) uint64 {
	for i := max(n.Applied+1, n.Log.First()); i <= min(last, n.Log.Last()); i++ {
		if n.Log.Entry(i).Type != raftpb.EntryNormal {
			return i
		}
	}
	return 0
}

// membersAfterCommitted returns the configuration of a node after it has applied its committed changes.
func membersAfterCommitted(n *view.Node) *view.Config {
	if appliesChanges(n) {
		return configAfter(n, n.Commit)
	}
	return n.Config
}

// configAfter returns the configuration of a node after it has applied its log up to an index.
func configAfter(n *view.Node, last uint64) *view.Config {
	later := *n
	for index := nextChange(&later, last); index != 0; index = nextChange(&later, last) {
		later.Config, later.Applied = changed(later.Config, n.Log.Entry(index)), index
	}
	return later.Config
}

// appliesOwnRemovalNext reports whether a node has taken a Ready with its removal, and applies that before its next Ready.
func appliesOwnRemovalNext(n *view.Node) bool {
	taken := unreported(n, view.ApplyLane)
	if n.Threads == nil && n.Ready != nil {
		taken = []*view.Ready{n.Ready}
	}
	if !appliesChanges(n) || threadStall(n, view.ApplyLane) > 0 {
		return false
	}
	return slices.ContainsFunc(taken, func(rd *view.Ready) bool {
		k := len(rd.CommittedEntries)
		return k > 0 && n.Config.Has(n.ID) && !configAfter(n, rd.CommittedEntries[k-1].Index).Has(n.ID)
	})
}

// pendingRemoval returns the index of the change in a leader's log that is not applied and removes a member, 0 for none.
func pendingRemoval(l *view.Node, id view.NodeID) uint64 {
	index := nextChange(l, l.Log.Last())
	if index == 0 || changed(l.Config, l.Log.Entry(index)).Has(id) {
		return 0
	}
	return index
}

// removalBefore returns the index of a change before an entry that a node has not applied and that removes it, 0 for none.
func removalBefore(n *view.Node, index uint64) uint64 {
	later := *n
	for change := nextChange(&later, index-1); change != 0; change = nextChange(&later, index-1) {
		was := later.Config.Has(n.ID)
		later.Config, later.Applied = changed(later.Config, n.Log.Entry(change)), change
		if was && !later.Config.Has(n.ID) {
			return change
		}
	}
	return 0
}

// appliesChanges reports whether a node calls ApplyConfChange for its committed changes.
func appliesChanges(n *view.Node) bool {
	return !n.Broken.Has(rule.DropConfChangeApply) && (!n.Loop.Own || n.Loop.Has(view.Publish))
}

// appliesUncommitted reports whether a node applies the entries of its log without waiting for their commit.
func appliesUncommitted(n *view.Node) bool {
	return n.Broken.Has(rule.ApplyUncommittedEntries) || n.Role == view.Leader && n.Broken.Has(rule.ApplyBeforeCommit)
}

// lastTaken returns the last index that was in the Entries of a Ready whose stage publish is over. A node that applies
// Entries instead of CommittedEntries never applies the entries up to there again.
func lastTaken(n *view.Node) uint64 {
	if slices.Contains(n.StagesLeft(), view.Publish) && len(n.Ready.Entries) > 0 {
		return n.Ready.Entries[0].Index - 1
	}
	return n.Saved()
}

// changed returns a configuration after the change in an entry. Like a node, it skips a change that is not possible.
func changed(c *view.Config, e *raftpb.Entry) *view.Config {
	cc, err := view.DecodeConfChange(e)
	if err != nil {
		return c
	}
	next, err := node.Reconfigure(c, cc)
	if err != nil {
		return c
	}
	return next
}

// sameVoters reports whether two configurations need the same quorum.
func sameVoters(a, b *view.Config) bool {
	return slices.Equal(a.Voters, b.Voters) && slices.Equal(a.Outgoing, b.Outgoing)
}
