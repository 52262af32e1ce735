// Package offer says which requests the screen can offer at a step. It reads only the step's view, so it also works for
// older steps. In doubt it does not offer a request. It does not decide about a command that a user types: raft does.
package offer

import (
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// Obstacle is the reason not to offer a request. The zero value is none.
type Obstacle struct {
	Why    *say.Text
	Remedy Remedy
}

// Exists reports whether there is an obstacle.
func (o Obstacle) Exists() bool { return o.Why != nil }

// Remedy is what a user can do about an obstacle.
type Remedy uint8

const (
	NoRemedy     Remedy = iota
	Work                // Let the node process its Readies.
	Wait                // Let the cluster run, with ticks.
	Elect               // Let the cluster elect a leader.
	Write               // Put a key.
	ChangeConfig        // Change the members.
	OtherNode           // Select another node.
	Finish              // Let the leader finish a membership change or a transfer.
)

const (
	// maxScanned limits the entries that are read for one frame.
	maxScanned = 1024
	// smallEntryBytes is more than the size of a short put or of a change. The user has not typed the request yet.
	smallEntryBytes = 96
)

// Node returns the obstacle for any request to a node, and for its ticks.
func Node(v *view.View, id view.NodeID) Obstacle {
	switch n := v.Node(id); {
	case n == nil || !n.Up || n.Remote:
		return Obstacle{say.New("%v does not run here", id), OtherNode}
	case n.StalledTicks > 0:
		return Obstacle{say.New("%v is stalled", id), Wait}
	}
	return Obstacle{}
}

// Campaign returns the obstacle for an election of a node.
func Campaign(v *view.View, id view.NodeID) Obstacle {
	if o := Node(v, id); o.Exists() {
		return o
	}
	n := v.Node(id)
	if n.Role != view.Leader && n.Commit > n.RaftApplied()+maxScanned {
		return unfinished(n)
	}
	switch n.DeniesCampaign() {
	case view.DeniedAsLeader:
		return Obstacle{say.New("%v is already the leader", id), OtherNode}
	case view.DeniedBySnapshot, view.DeniedByChange:
		return unfinished(n)
	case view.DeniedAsLearner, view.DeniedAsOutsider:
		return Obstacle{say.New("%v is not a voter", id), OtherNode}
	}
	return Obstacle{}
}

// Snapshot returns the obstacle for a snapshot of a node.
func Snapshot(v *view.View, id view.NodeID) Obstacle {
	if o := Node(v, id); o.Exists() {
		return o
	}
	n := v.Node(id)
	hasNews := n.Applied > n.Disk.Snapshot
	switch {
	case n.AwaitsSnapshot(), n.Log.Compacted > n.Applied, !hasNews && n.Commit > n.Applied:
		return unfinished(n)
	case !hasNews:
		return Obstacle{say.New("%v has applied nothing new", id), Write}
	case n.Applied > n.StorageLast():
		return Obstacle{say.New("the MemoryStorage of %v lacks index %d", id, n.Applied), Work}
	}
	return Obstacle{}
}

func unfinished(n *view.Node) Obstacle {
	return Obstacle{say.New("%v has not finished applying", n.ID), Work}
}

// Put returns the obstacle for a put through the node that clients use by default.
func Put(v *view.View) Obstacle {
	if n := v.Node(v.ClientNode()); n != nil && n.WaitsForNil {
		return Obstacle{Why: say.New("%v does not serve clients", n.ID)}
	}
	return proposal(v)
}

// Read returns the obstacle for a read with ReadIndex on a node.
func Read(v *view.View, id view.NodeID) Obstacle {
	if o := Node(v, id); o.Exists() || v.Node(id).Lead != 0 {
		return o
	}
	return Obstacle{say.New("%v knows no leader", id), Wait}
}

// Change returns the obstacle for any change of the members.
func Change(v *view.View) Obstacle {
	if o := anyChange(v); o.Exists() || !config(v).Joint() {
		return o
	}
	return Obstacle{say.New("the configuration is joint"), ChangeConfig}
}

// LeaveJoint returns the obstacle for leaving a joint configuration.
func LeaveJoint(v *view.View) Obstacle {
	if o := anyChange(v); o.hidesConfig(v, entersJoint) || config(v).Joint() {
		return o
	}
	return Obstacle{Why: say.New("the configuration is not joint")}
}

// Promote returns the obstacle for making a learner a voter.
func Promote(v *view.View, id view.NodeID) Obstacle {
	if o := Change(v); o.hidesConfig(v, namesNode(id)) || slices.Contains(config(v).Learners, id) {
		return o
	}
	return Obstacle{say.New("%v is not a learner", id), OtherNode}
}

// Remove returns the obstacle for the removal of a node.
func Remove(v *view.View, id view.NodeID) Obstacle {
	switch o := Change(v); {
	case o.hidesConfig(v, namesNode(id)):
		return o
	case !config(v).Has(id):
		return Obstacle{say.New("%v is not a member", id), OtherNode}
	case o.Exists():
		return o
	case slices.Equal(config(v).Voters, []view.NodeID{id}):
		return Obstacle{Why: say.New("%v is the only voter", id)}
	}
	return Obstacle{}
}

// AddAgain returns an obstacle unless a node has stopped after its removal.
func AddAgain(v *view.View, id view.NodeID) Obstacle {
	if n := v.Node(id); n != nil && n.Removed && n.Down() {
		return Obstacle{}
	}
	return Obstacle{say.New("%v was not removed", id), OtherNode}
}

// Transfer returns the obstacle for a transfer of the leadership to a node.
func Transfer(v *view.View, id view.NodeID) Obstacle {
	if o := leader(v); o.Exists() {
		return o
	}
	switch n := v.Node(v.ClientNode()); {
	case id == n.Lead:
		return Obstacle{say.New("%v is already the leader", id), OtherNode}
	case !n.Config.IsVoter(id):
		return Obstacle{say.New("%v is not a voter", id), OtherNode}
	case id == n.Transferee:
		return transferring(n)
	}
	return Obstacle{}
}

func transferring(n *view.Node) Obstacle {
	return Obstacle{say.New("%v transfers its leadership", n.ID), Finish}
}

// leader returns the obstacle for any request that needs a leader. If there is none, the view has a ClientNode.
func leader(v *view.View) Obstacle {
	if n := v.Node(v.ClientNode()); n == nil || n.Lead == 0 || v.KnownLeader() == 0 {
		return Obstacle{say.New("no node leads"), Elect}
	}
	return Node(v, v.ClientNode())
}

// proposal returns the obstacle for any new entry.
func proposal(v *view.View) Obstacle {
	if o := leader(v); o.Exists() {
		return o
	}
	switch n := v.Node(v.ClientNode()); n.DeniesProposal(v.Timing, smallEntryBytes) {
	case view.DeniedAsOutsider:
		return Obstacle{say.New("%v is not a member", n.ID), Wait}
	case view.DeniedByTransfer:
		return transferring(n)
	case view.DeniedBySize:
		return Obstacle{say.New("%v is near its limit of entries", n.ID), Wait}
	}
	return Obstacle{}
}

// ReplacesChange reports whether the leader would take a change, and turn it into a no-op entry. The menu lets its users
// make that mistake.
func ReplacesChange(v *view.View) bool {
	n := v.Node(v.Leader())
	if proposal(v).Exists() || n == nil || n.ID != v.ClientNode() {
		return false
	}
	denials := []view.Denial{view.DeniedByChange, view.DeniedByLostChange, view.DeniedInJoint}
	return slices.Contains(denials, n.DeniesChange(v.Timing, 0, false))
}

// anyChange leaves the joint configuration to its callers, because they check it also where raft does not.
func anyChange(v *view.View) Obstacle {
	n := v.Node(v.Leader())
	if o := proposal(v); o.Exists() || n == nil {
		return o
	}
	switch n.DeniesChange(v.Timing, 0, false) {
	case view.DeniedByChange:
		return Obstacle{say.New("%v must first finish index %d", n.ID, n.PendingConfIndex), Finish}
	case view.DeniedByLostChange:
		return Obstacle{say.New("%v first needs a new entry", n.ID), Write}
	}
	return Obstacle{}
}

func config(v *view.View) *view.Config { return v.Node(v.ClientNode()).Config }

// NamesRemovedNode reports whether a proposed membership change names a removed node. The screen then suggests no key.
func NamesRemovedNode(v *view.View, proposed *view.Event) bool {
	cc := proposed.ProposedChange()
	return cc != nil && slices.ContainsFunc(cc.AsV2().Changes, func(change raftpb.ConfChangeSingle) bool {
		n := v.Node(view.NodeID(change.NodeID))
		return n != nil && n.Removed
	})
}

// NeedsHealing reports whether the network separates each node from a majority.
func NeedsHealing(v *view.View) bool {
	return v.ClientNode() != 0 && !HasMajority(v, func(from, to view.NodeID) bool { return from == to || v.Links.Between(from, to) == nil })
}

// HasMajority reports whether a node that is up reaches a majority of its voters, or has yet to apply the entries that add them.
func HasMajority(v *view.View, reaches func(from, to view.NodeID) bool) bool {
	return slices.ContainsFunc(v.Nodes, func(n *view.Node) bool {
		return n.Up && (len(n.Config.Voters) == 0 && n.Log.Last() > 0 || n.Config.Majority(func(to view.NodeID) bool { return reaches(n.ID, to) }))
	})
}
