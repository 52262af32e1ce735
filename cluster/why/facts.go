package why

import (
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/view"
)

// This file has single facts for callers that make their own sentences.

// Held reports whether the State is Deadlocked only because the heartbeats of a leader without a quorum keep the others
// from asking for votes.
func (a *Availability) Held() bool { return a.held }

// AwaitsChange reports whether the State is lost only by an estimate of what a ConfChange does. The leader has not applied
// that change, and still reaches a quorum.
func (a *Availability) AwaitsChange() bool {
	if !a.State.Lost() || a.Cause == nil {
		return false
	}
	l := a.outlook.now.Node(a.outlook.now.Leader())
	return l != nil && l.Unknown == 0 && nextChange(l, l.Log.Last()) != 0 && !leaderQuorum(a.outlook.now, l).lost()
}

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
		return o.Node(id).Up && !candidateQuorum(&o.View, uninformed.Node(id)).lost()
	}
	return !slices.ContainsFunc(uninformed.winners(), keepsQuorum)
}

// NeedsRemovedFollower reports whether a new leader can only be elected with the vote of a follower that is being removed.
// That follower stops when it applies its removal, so it can vote only if it misses the commit.
func (a *Availability) NeedsRemovedFollower() bool {
	return a.outlook != nil && a.outlook.uninformed != 0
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
		isRival := func(other view.NodeID) bool { return restless[other] && !isVoter(o.Node(other).Config, id) }
		if o.canWin(n, func(other view.NodeID) bool { return !isRival(other) }) {
			return 0, 0
		}
		voters := members(n.Config)
		grants := func(other view.NodeID) bool { return isRival(other) && o.canGrant(other, n) }
		candidate, voter = id, voters[slices.IndexFunc(voters, grants)]
	}
	return candidate, voter
}

// Unanswered returns the reason why a leader reaches no quorum now: the obstacle between it and a voter that it needs. It
// returns the zero Obstacle if the leader reaches a quorum, or if it is itself stalled or about to stop.
func Unanswered(v *view.View, leader *view.Node) view.Obstacle {
	missing := leaderQuorum(v, leader).missing()
	if len(missing) == 0 || leader.StalledTicks > 0 || leader.Removed {
		return view.Obstacle{}
	}
	return v.Exchange(leader.ID, missing[0])
}

// AnyReachesQuorum reports whether a voter or a leader reaches a quorum of the configuration that it has applied.
func AnyReachesQuorum(v *view.View) bool {
	return slices.ContainsFunc(v.Nodes, func(n *view.Node) bool {
		return needsQuorum(n) && !candidateQuorum(v, n).lost()
	})
}

// Follows reports whether a node is a member that gets the entries of a leader, and acknowledges them.
func Follows(v *view.View, leader, n *view.Node) bool {
	return leader.Config.Has(n.ID) && !v.Exchange(leader.ID, n.ID).Exists() && !neverCatchesUp(v, leader, n)
}

// WillCampaign reports whether a node can ask for votes, and no leader keeps its election timeout from ending.
func WillCampaign(v *view.View, id view.NodeID) bool { return outlookOf(v, never).restless(false)[id] }

// Votes returns how many voters have voted for a candidate in its term. Their answers need not have arrived. ok is false if
// one number cannot say it: the configuration is joint, or a voter has a higher term, and has forgotten its vote.
func Votes(v *view.View, candidate *view.Node) (votes int, ok bool) {
	for _, id := range candidate.Config.Voters {
		switch n := v.Node(id); {
		case n == nil:
		case n.Term > candidate.Term:
			return 0, false
		case n.Term == candidate.Term && n.Vote == candidate.ID:
			votes++
		}
	}
	return votes, candidate.Role == view.Candidate && !candidate.Config.Joint()
}

// CanApply reports whether the change in an entry is possible in a configuration. A node skips one that is not.
func CanApply(c *view.Config, e *raftpb.Entry) bool { return changed(c, e) != c }

// MissedAutoLeave reports whether raft has missed the moment to propose leaving a leader's joint configuration. This happens
// if the node calls Advance before it applies the change. raft 3.5 proposes it only in an Advance whose applied index moves
// to, past or on from PendingConfIndex. raft 3.7 tries again for each later entry.
func MissedAutoLeave(leader *view.Node) bool {
	if leader.Ready != nil || leader.Unknown != 0 {
		return false
	}
	if !advances(leader) || owesAdvance(leader) {
		return leader.Applied >= leader.PendingConfIndex
	}
	advanced := lastAdvanced(leader)
	return advanced == leader.Log.Last() || leader.Raft == view.Raft35 && advanced > leader.PendingConfIndex
}
