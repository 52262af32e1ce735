package availability

import (
	"slices"

	"raftviz/cluster/internal/model/nodefacts"
	"raftviz/cluster/view"
)

// This file has the estimates that only deprecated methods of package why need.

// NeedsLastCommit reports whether the State is Leaderless only if the others learn that the removal of the leader is
// committed. Until then they need its vote. The leader stops when it has applied the removal, so flow control or a slow link
// can prevent that.
func (a *Availability) NeedsLastCommit() bool {
	if a.State != Leaderless || a.Cause == nil {
		return false
	}
	o, v := a.outlook, a.outlook.now
	leader := v.Node(v.Leader())
	if o.Node(leader.ID).Up {
		return false
	}
	uninformed := outlookWithout(v, leader)
	keepsQuorum := func(id view.NodeID) bool { // an overlapping change can remove a further voter
		return o.Node(id).Up && !nodefacts.CandidateQuorum(&o.View, uninformed.Node(id)).Lost()
	}
	return !slices.ContainsFunc(uninformed.winners(), keepsQuorum)
}

// Rivals returns two nodes that keep starting elections, where the candidate needs the vote of the other. That voter does
// not have the candidate among its own voters, so it sends it no MsgVote with its term. The candidate wins only if its own
// term happens to be higher.
//
// Both results are 0 if some node can win without such a voter. They are also 0 with PreVote, because a failed pre-vote
// raises no term.
func (a *Availability) Rivals() (candidate, voter view.NodeID) {
	o := a.outlook
	if a.State != Leaderless || o.Timing == nil || o.Timing.PreVote {
		return 0, 0
	}
	restless := o.restless(false)
	for _, id := range o.electableInStalls() {
		n := o.Node(id)
		isRival := func(other view.NodeID) bool { return restless[other] && !o.Node(other).Config.IsVoter(id) }
		if o.canWin(n, func(other view.NodeID) bool { return !isRival(other) }) {
			return 0, 0
		}
		voters := nodefacts.AllVoters(n.Config)
		grants := func(other view.NodeID) bool { return isRival(other) && o.canGrant(other, n) }
		candidate, voter = id, voters[slices.IndexFunc(voters, grants)]
	}
	return candidate, voter
}
