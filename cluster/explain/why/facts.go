package why

import (
	"raftviz/cluster/nodefacts"
	"raftviz/cluster/view"
)

// This file has single facts for callers that make their own sentences.

// BestConnected returns the running voter or leader that reaches most voters now, 0 for none. If these are no quorum,
// missing has the others.
func BestConnected(v *view.View) (id view.NodeID, missing []view.NodeID) {
	id, q := nodefacts.BestQuorum(v)
	return id, q.Missing()
}

// Unanswered returns the reason why a leader reaches no quorum now: the obstacle between it and a voter that it needs. It
// returns the zero Obstacle if the leader reaches a quorum, or if it is itself stalled or about to stop.
func Unanswered(v *view.View, leader *view.Node) view.Obstacle {
	missing := nodefacts.LeaderQuorum(v, leader).Missing()
	if len(missing) == 0 || leader.StalledTicks > 0 || leader.Removed {
		return view.Obstacle{}
	}
	return v.Exchange(leader.ID, missing[0])
}

// Follows reports whether a node is a member that gets the entries of a leader, and acknowledges them. It is false for
// a node that has its own removal in its log.
func Follows(v *view.View, leader, n *view.Node) bool {
	stays := leader.Config.Has(n.ID) && nodefacts.RemovalUpTo(n, n.Log.Last()) == 0
	return stays && !v.Exchange(leader.ID, n.ID).Exists() && !nodefacts.NeverCatchesUp(v, leader, n)
}

// Votes returns how many voters have voted for a candidate in its term. Their answers need not have arrived. It returns 0 if
// a voter has a higher term, and has forgotten its vote.
func Votes(v *view.View, candidate *view.Node) (votes int) {
	for _, id := range candidate.Config.Voters {
		switch n := v.Node(id); {
		case n == nil:
		case n.Term > candidate.Term:
			return 0
		case n.Term == candidate.Term && n.Vote == candidate.ID:
			votes++
		}
	}
	return votes
}

// MissedAutoLeave reports whether raft has missed the moment to propose leaving a leader's joint configuration. This happens
// if the node calls Advance before it applies the change. raft 3.5 proposes it only in an Advance whose applied index moves
// to, past or on from PendingConfIndex. raft 3.7 tries again for each later entry.
func MissedAutoLeave(leader *view.Node) bool {
	if leader.Ready != nil || leader.Unknown != 0 {
		return false
	}
	if !nodefacts.Advances(leader) || nodefacts.OwesAdvance(leader) {
		return leader.Applied >= leader.PendingConfIndex
	}
	advanced := nodefacts.LastAdvanced(leader)
	return advanced == leader.Log.Last() || leader.Raft == view.Raft35 && advanced > leader.PendingConfIndex
}

// Matters reports whether an event is a usual cause of a change of the availability. A routine step, such as the delivery
// of a message, can change it too.
func Matters(e view.Event) bool {
	switch e.Kind {
	case view.Started, view.Crashed, view.Stopped, view.Ended, view.LinksChanged, view.LoopChanged, view.ConfigChanged, view.AppliedSnapshot,
		view.RoleChanged, view.LeaderChanged, view.Watched, view.Unwatched, view.ActivityChanged,
		view.ConfigSwitched, view.ConnectionLost, view.ConnectionBack, view.LogEnded,
		view.TermChanged, view.Stalled, view.TransferStarted, view.TransferAborted, view.ConfigProposed, view.Dropped, view.Wiped,
		view.RuleBroken, view.RuleObeyed, view.Recovered, view.LaneStalled, view.LaneResumed:
		return true
	case view.Ticked:
		return e.EndsStall()
	}
	return false
}
