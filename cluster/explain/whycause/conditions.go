package whycause

import (
	"slices"

	"raftviz/cluster/nodefacts"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// This file lists all present conditions of a node or a cluster. The lists can name a fault twice.

// Conditions returns the faults of a node, and those between it and the nodes that it depends on. A follower of a leader with
// a quorum depends only on that leader.
func (f Finder) Conditions(n *view.Node) []Cause {
	if f.v.IsRecorded() || !n.Up {
		return nil
	}
	all := append(ownFaults(n), f.Removal(n))
	l := f.leader
	isMember := l != nil && l != n && l.Config.Has(n.ID)
	if isMember {
		all = slices.Concat(all, f.links(n.ID, l.ID), ownFaults(l))
	}
	switch {
	case n.Role == view.Leader:
		all = append(all, f.around(n, members(n.Config))...)
	case n.Role != view.Follower || l == nil:
		all = append(all, f.around(n, nodefacts.AllVoters(n.Config))...)
	case isMember && nodefacts.LeaderQuorum(f.v, l).Lost():
		all = append(all, f.ownQuorum(l, l.Log.Last()+1))
	}
	return known(append(all, f.joint(n)))
}

// ConditionsOfVoters is Conditions for a cluster in which no node leads.
func (f Finder) ConditionsOfVoters() (all []Cause) {
	if f.v.IsRecorded() {
		return nil
	}
	for _, n := range f.v.Nodes {
		all = append(all, f.Removal(n))
		if n.Down() && !n.Removed {
			all = append(all, f.absence(n.ID))
		}
	}
	// One sentence about the node that is cut off most says what several about the others would.
	missing := func(id view.NodeID) int {
		return len(f.v.Where(func(n *view.Node) bool { return n.Up && f.v.Exchange(id, n.ID).Lasting() }))
	}
	voters := f.v.Where(isRunningVoter)
	slices.SortStableFunc(voters, func(a, b view.NodeID) int { return missing(b) - missing(a) })
	for _, id := range voters {
		n := f.v.Node(id)
		all = slices.Concat(all, ownFaults(n), f.around(n, nodefacts.AllVoters(n.Config)))
	}
	return known(all)
}

func members(c *view.Config) []view.NodeID { return slices.Concat(nodefacts.AllVoters(c), c.Learners) }

// ownFaults returns the stalls, the planned fault, the clock and the disk of a running node. Some causes can be zero.
func ownFaults(n *view.Node) []Cause {
	all := []Cause{OfStall(n, view.RaftLane)}
	for _, lane := range []view.Lane{view.AppendLane, view.ApplyLane} {
		if n.StalledIn(lane) > n.StalledTicks { // a stall of the node includes its threads
			all = append(all, OfStall(n, lane))
		}
	}
	return append(all, halt(n), PlannedFault(n), OfClock(n), OfDisk(n))
}

// absence returns the cause for a node that is down, was never started, or is stalled.
func (f Finder) absence(id view.NodeID) Cause { return OfObstacle(f.v, f.v.Obstacle(id, id)) }

// around returns the faults of some nodes, and those of their links to n. Some causes can be zero.
func (f Finder) around(n *view.Node, ids []view.NodeID) []Cause {
	var absent, own []Cause
	var running []view.NodeID
	for _, id := range ids {
		switch other := f.v.Node(id); {
		case id == n.ID:
		case other == nil || other.Down():
			absent = append(absent, f.absence(id))
		default:
			running = append(running, id)
			own = append(own, ownFaults(other)...)
			if n.Role == view.Leader {
				own = append(own, OfObstacle(f.v, f.v.Exchange(n.ID, id)))
			}
		}
	}
	return slices.Concat(absent, f.links(n.ID, running...), own)
}

// links returns the faults of the links between a node and others, in both directions. Some causes can be zero.
func (f Finder) links(id view.NodeID, others ...view.NodeID) []Cause {
	var partitioned, cut, lossy []Cause
	var cutNames []*say.Text
	for _, other := range others {
		for _, link := range []view.Link{{From: id, To: other}, {From: other, To: id}} {
			switch c := OfCut(f.v, link.From, link.To); {
			case c.Fault.Kind == Link:
				cut, cutNames = append(cut, c), append(cutNames, say.New("%v->%v", link.From, link.To))
			case c.Fault.Kind != Partition:
				lossy = append(lossy, f.lossyLink(link.From, link.To))
			default:
				partitioned = append(partitioned, c)
			}
		}
	}
	partitioned = withOnePartition(id, slices.CompactFunc(partitioned, isSame))
	if len(cut) > 1 {
		cut = []Cause{Group(say.New("the links %s are cut", say.Join(cutNames, ", ")), cut...)}
	}
	const maxLossy = 2 // Risks has one sentence for all
	if lossy = known(lossy); len(lossy) > maxLossy {
		lossy = nil
	}
	return slices.Concat(partitioned, cut, lossy)
}

// withOnePartition returns causes in which one sentence, the first, replaces several about the partition around a node.
func withOnePartition(id view.NodeID, causes []Cause) []Cause {
	var partitioned, others []Cause
	var apart []view.NodeID
	for _, c := range causes {
		switch f := c.Fault; {
		case f.Kind != Partition:
			others = append(others, c)
		case f.Node == id:
			partitioned, apart = append(partitioned, c), append(apart, f.Peer)
		default:
			partitioned, apart = append(partitioned, c), append(apart, f.Node)
		}
	}
	if len(partitioned) < 2 {
		return causes
	}
	return slices.Insert(others, 0, Group(say.New("%v is partitioned from %s", id, say.Join(apart, ", ")), partitioned...))
}
