package why

import (
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// This file predicts which nodes would win if they started an election now.

// chances says for each node whether it would win if it asked for votes now, and who would refuse.
// It skips candidates and pre-candidates, because their elections have already started.
func (q *question) chances() {
	var sure []view.NodeID
	for _, n := range q.v.Nodes {
		if !n.Up || asksForVotes(n) {
			continue
		}
		if why := q.cannotCampaign(n); why != nil {
			q.Linef("%s", why)
			continue
		}
		c := q.chanceOf(n)
		switch reasons := say.Join(c.reasons, "; "); {
		case len(c.reasons) == 0:
			sure = append(sure, n.ID)
		case c.hasQuorum && c.meetsHigherTerm && hasUnequalDelays(q.v):
			q.Linef("%v would win if it asked for votes now, unless a rejection with a higher term arrives first: %s", n.ID, reasons)
		case c.hasQuorum && !c.deposed:
			q.Linef("%v would win if it asked for votes now, although %s", n.ID, reasons)
		default:
			q.Linef("%v would lose if it asked for votes now: %s", n.ID, reasons)
		}
	}
	if len(sure) > 0 {
		q.Linef("%s would win if it asked for votes now, because no voter would refuse", names(sure, say.Word(" or ")))
	}
}

// cannotCampaign says why a node cannot ask for votes now, nil if it can.
func (q *question) cannotCampaign(n *view.Node) *say.Text {
	switch {
	case n.StalledTicks > 0:
		return q.v.Obstacle(n.ID, n.ID).Text()
	case len(n.Config.Voters) == 0:
		return say.New("%v does not know the members yet, so it cannot ask for votes", n.ID)
	case !isVoter(n.Config, n.ID):
		return say.New("%v is not a voter in the configuration that it has applied, so it cannot ask for votes", n.ID)
	case hasUnreportedSnapshot(n):
		return say.New("%v cannot ask for votes, because it has not finished applying a snapshot", n.ID)
	case hasUnadvancedChange(n, n.Log, n.Commit):
		return say.New("%v cannot ask for votes, because it has not finished a Ready with a committed configuration change", n.ID)
	}
	return nil
}

// chance is how the voters would answer a node that asked for votes now.
type chance struct {
	// reasons says why some voters would not vote for it, and hasQuorum whether the others are a quorum.
	reasons   []*say.Text
	hasQuorum bool
	// meetsHigherTerm is set if a voter rejects the pre-vote with a higher term. That makes the node a follower.
	meetsHigherTerm bool
	// deposed is set if such a rejection arrives before the node has won. Answers arrive in the order of the voters' IDs.
	deposed bool
}

func (q *question) chanceOf(n *view.Node) (c chance) {
	r := requestOf(n, timing(q.v))
	if why := withoutOwnVote(n); why != nil {
		c.reasons = append(c.reasons, why)
	}
	granted := map[view.NodeID]bool{n.ID: len(c.reasons) == 0}
	hasMajority := func() bool { return n.Config.Majority(func(id view.NodeID) bool { return granted[id] }) }
	if hasMajority() {
		return chance{hasQuorum: true} // it asks nobody
	}
	for _, id := range members(n.Config) {
		if id == n.ID {
			continue
		}
		voter, o := q.v.Node(id), q.v.Exchange(n.ID, id)
		var why *say.Text
		switch {
		case o.Lasting():
			why = o.Text()
		case promisesIn(voter) > 0:
			why = q.v.Promise(id, id).Text()
		case !voter.Unobserved():
			why = refusal(voter, r, timing(q.v))
			c.meetsHigherTerm = c.meetsHigherTerm || why != nil && rejectionDeposes(voter, r, false)
			c.deposed = c.deposed || why != nil && rejectionDeposes(voter, r, hasMajority())
		}
		if granted[id] = why == nil; why != nil {
			c.reasons = append(c.reasons, why)
		}
	}
	c.hasQuorum = hasMajority()
	return c
}

// hasUnequalDelays reports whether a message can overtake another one.
func hasUnequalDelays(v *view.View) bool {
	differs := func(r view.LinkRule) bool { return r.MinDelay != r.MaxDelay || r.MaxDelay != timing(v).Delay }
	return v.Links != nil && slices.ContainsFunc(v.Links.Rules, differs)
}

// withoutOwnVote says why raft would not count the own vote of a node that is not stalled, nil if it would.
func withoutOwnVote(n *view.Node) *say.Text {
	if !countsItself(n) {
		return say.New("%v does not call Advance, so raft 3.7 does not count it in its own quorum", n.ID)
	}
	return n.SayStall(view.AppendLane)
}

// rejectionDeposes reports whether a voter's rejection of a pre-vote makes the sender a follower, because it has a higher
// term. If the sender has won the pre-vote before, it is at the term of its request by then.
func rejectionDeposes(voter *view.Node, r *view.Message, won bool) bool {
	return r.Type == raftpb.MsgPreVote && (voter.Term > r.Term || voter.Term == r.Term && !won)
}
