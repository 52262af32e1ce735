package why

import (
	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/view"
)

// This file has single facts for callers that make their own sentences.

// Held reports whether the State is Deadlocked only because the heartbeats of a leader without a quorum keep the others
// from asking for votes.
func (a *Availability) Held() bool { return a.held }

// QuorumIsLost reports whether no voter reaches a quorum at this step. Unlike the State, this is a fact. The estimate only
// makes it false while something under way, such as a start, can bring the quorum back.
func (a *Availability) QuorumIsLost() bool {
	return a.State == QuorumLost && !AnyReachesQuorum(a.outlook.now)
}

// BestConnected returns the running voter or leader that reaches most voters now, 0 for none. If these are no quorum,
// missing has the others.
func BestConnected(v *view.View) (id view.NodeID, missing []view.NodeID) {
	id, q := bestQuorum(v)
	return id, q.missing()
}

// NeedsRemovedFollower reports whether a new leader can only be elected with the vote of a follower that is being removed.
// That follower stops when it applies its removal, so it can vote only if it misses the commit.
func (a *Availability) NeedsRemovedFollower() bool {
	return a.outlook != nil && a.outlook.uninformed != 0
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
	id, q := bestQuorum(v)
	return id != 0 && !q.lost()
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
