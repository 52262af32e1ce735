package why

import (
	"slices"

	"raftviz/cluster/view"
)

// mayCampaign reports whether a node asks for votes when its election timeout ends. raft refuses while a committed change
// of the configuration is not applied (hup in raft.go), and it learns of applied entries only in Advance.
func mayCampaign(n *view.Node) bool {
	if !n.Up || n.Config == nil || !isVoter(n.Config, n.ID) {
		return false
	}
	return !n.Loop.Own || n.Loop.Has(view.Advance) || nextChange(n, n.Commit) == 0
}

// timesOut reports whether a node asks for votes when its timer ends, also if no further message reaches it.
func (o *outlook) timesOut(id view.NodeID) bool {
	alone := *o.now.Node(id)
	alone.Role = view.Follower
	(&outlook{View: *o.now, now: o.now}).applyChanges(&alone)
	return mayCampaign(&alone) && mayCampaign(o.Node(id))
}

// canWin reports whether n could be elected in a later term: it reaches enough voters whose log is
// not newer than its own (Raft 5.4.1), and their answers arrive before its longest election timeout. An unobserved node
// has an empty log here, so it counts as a voter for n. usable leaves out nodes.
func (o *outlook) canWin(n *view.Node, usable func(view.NodeID) bool) bool {
	return mayCampaign(n) && usable(n.ID) && n.Config.Majority(func(id view.NodeID) bool {
		if o.Exchange(n.ID, id).Lasting() || !usable(id) {
			return false
		}
		return !newer(o.Node(id).Log, n.Log) && !tooSlow(&o.View, n.ID, id)
	})
}

// anyNode is the argument of canWin that leaves out no node.
func anyNode(view.NodeID) bool { return true }

// tooSlow reports whether a candidate always starts its next election before the answer of a voter arrives.
func tooSlow(v *view.View, candidate, voter view.NodeID) bool {
	longestTimeout := 2*timing(v).Election - 1
	return v.Timing != nil && roundTrip(v, candidate, voter) >= longestTimeout
}

// newer reports whether raft treats log a as newer than b. It compares the terms of the last
// entries, and if they are equal the indices.
func newer(a, b *view.Log) bool {
	ta, tb := a.Term(a.Last()), b.Term(b.Last())
	return ta > tb || ta == tb && a.Last() > b.Last()
}

// outlastsTimeouts reports whether the cluster has a leader after leader l can act again: no election timeout ends before,
// or an election can succeed.
func (o *outlook) outlastsTimeouts(l *view.Node) bool {
	now := o.now.Node(l.ID)
	timesOut := func(n *view.Node) bool { return n != l && mayCampaign(n) && !heardInTime(o.now, now, o.now.Node(n.ID)) }
	canWin := func(n *view.Node) bool { return o.canWin(n, anyNode) }
	return now.StalledTicks == 0 || !slices.ContainsFunc(o.Nodes, timesOut) || slices.ContainsFunc(o.Nodes, canWin)
}

// restless returns the nodes whose election timeouts will end again and again, if no leader can commit. The heartbeats of a
// leader keep the others quiet, unless CheckQuorum makes it step down, or a higher term gets to them.
func (o *outlook) restless() map[view.NodeID]bool {
	restless := map[view.NodeID]bool{}
	// disturbed has the nodes that get ever higher terms from a restless one. PreVote prevents that.
	disturbed := map[view.NodeID]bool{}
	for changed := true; changed; {
		changed = false
		for _, n := range o.Nodes {
			if restless[n.ID] || !mayCampaign(n) || o.isQuiet(n, disturbed) {
				continue
			}
			restless[n.ID], changed = true, true
			for _, id := range members(n.Config) {
				if !timing(o.now).PreVote && !o.Obstacle(n.ID, id).Lasting() {
					disturbed[id] = true
				}
			}
		}
	}
	return restless
}

// isQuiet reports whether a node keeps its lead, or keeps hearing a leader.
func (o *outlook) isQuiet(n *view.Node, disturbed map[view.NodeID]bool) bool {
	if o.Timing == nil || disturbed[n.ID] {
		return false
	}
	for _, l := range o.Nodes {
		if !l.Up || l.Role != view.Leader || disturbed[l.ID] || o.Timing.CheckQuorum && leaderQuorum(&o.View, l).lost() {
			continue
		}
		if l == n || hearsHeartbeats(&o.View, l, n) && heardInTime(o.now, o.now.Node(l.ID), o.now.Node(n.ID)) {
			return true
		}
	}
	return false
}
