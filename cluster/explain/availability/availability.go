package availability

import (
	"slices"

	"raftviz/cluster/nodefacts"
	"raftviz/cluster/view"
)

// IsAvailable estimates whether a leader can commit new entries. It assumes that the user does nothing more. It does not
// consider a crash or a failed write that is only planned, the random loss of messages, or a race that a leader with a
// quorum can still win: an election timeout or a pre-vote that ends before its next entry is committed.
//
// A leader in another process counts if a local node follows it.
func IsAvailable(v *view.View) bool {
	if v.Leader() != 0 && outlookOf(v).anyCanCommit() {
		return true
	}
	lead := unobservedLeader(v)
	return lead != nil && slices.ContainsFunc(v.Nodes, func(n *view.Node) bool {
		return n.Up && n.Lead == lead.ID && n.ElectionElapsed <= n.ElectionTimeout
	})
}

// IsKnown reports whether a view has the facts for IsAvailable. It is false if the answer depends on nodes in other
// processes, or if no voter is known to run, and the files of a recording say nothing about most nodes.
func IsKnown(v *view.View) bool {
	if unobservedLeader(v) != nil {
		return IsAvailable(v)
	}
	showsEnoughNodes := !v.HasRemote() && 2*len(v.Where(isUnclear)) <= len(v.Nodes)
	return showsEnoughNodes || slices.ContainsFunc(outlookOf(v).Nodes, nodefacts.NeedsQuorum) || IsAvailable(v)
}

// unobservedLeader returns the known leader if the view does not have its state, and else nil.
func unobservedLeader(v *view.View) *view.Node {
	if lead := v.Node(v.KnownLeader()); lead != nil && lead.Unobserved() {
		return lead
	}
	return nil
}

// isUnclear reports whether the files of a recording do not say whether a node runs, or in which configuration.
func isUnclear(n *view.Node) bool { return n.Unobserved() || n.Up && n.Unknown.Has(view.FactConfig) }

// commitTime returns the ticks in which a leader usually commits a new entry: a follower answers a heartbeat, and then the
// entry. A message that arrives later does not prevent that.
func commitTime(v *view.View) int {
	return nodefacts.TimingOf(v).Heartbeat + 4*nodefacts.TimingOf(v).Delay
}

// anyCanCommit reports whether one of the present leaders can commit new entries.
func (o *outlook) anyCanCommit() bool {
	return slices.ContainsFunc(o.now.Nodes, func(l *view.Node) bool { return l.Up && l.Role == view.Leader && o.canCommit(l) })
}

// canCommit reports whether a leader can commit new entries. l is the leader as it is now.
func (o *outlook) canCommit(l *view.Node) bool {
	v := o.now
	switch {
	case l.StalledTicks > 0:
		return false
	case l.Removed: // it is about to stop, but a recording does not show that
		return v.Timing == nil
	case len(l.Config.Voters) == 0: // a recording does not have the configuration
		return false
	case nodefacts.LeaderQuorum(v, l).Lost(), nodefacts.Unsaved(v, l).Exists():
		return false
	}
	return !o.refusesPuts(l) && o.commits(o.Node(l.ID))
}

// refusesPuts reports whether a leader drops new proposals. l is the leader as it is now.
func (o *outlook) refusesPuts(l *view.Node) bool {
	switch {
	case l.Transferee != 0, !l.Config.Has(l.ID):
		return true
	case nodefacts.RefusesPutsInStall(o.now, l) != view.NoLane, refusesPutsForever(o.now, l):
		return true
	}
	return nodefacts.UncommittedIsFull(o.now, l) && !o.ignoresUncommitted
}
