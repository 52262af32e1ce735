package why

import (
	"cmp"
	"slices"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// clusterTrouble returns a cause that a count of the reached voters does not show, nil for none. An answer begins with it.
func clusterTrouble(v *view.View) *say.Text {
	if recorded(v) || v.HasRemote() {
		return nil
	}
	if l := v.Node(v.Leader()); l != nil {
		return cmp.Or(blockedTransfer(v, l), disruptor(v, l))
	}
	return cmp.Or(slowVotes(v), splitVote(v))
}

// blockedTransfer says why a leader does not reach its transferee.
func blockedTransfer(v *view.View, l *view.Node) *say.Text {
	if l.Transferee == 0 || !v.Exchange(l.ID, l.Transferee).Lasting() {
		return nil
	}
	return say.New("%v does not reach the target of its transfer: %s", l.ID, v.Exchange(l.ID, l.Transferee).Text())
}

// disruptor names a voter that gets no heartbeats, while its requests for votes arrive.
func disruptor(v *view.View, l *view.Node) *say.Text {
	if timing(v).PreVote || timing(v).CheckQuorum {
		return nil
	}
	for _, n := range v.Nodes {
		if mayCampaign(n) && v.Links.Between(l.ID, n.ID) != nil && !v.Obstacle(n.ID, l.ID).Exists() {
			return say.New("%v can send to %v, but not receive from it; such a node deposes the leader with ever higher terms, unless PreVote is on", n.ID, l.ID)
		}
	}
	return nil
}

// slowVotes names a slow link, if no voter has a quorum of links that are fast enough for an election.
func slowVotes(v *view.View) (text *say.Text) {
	for _, id := range v.Where(needsQuorum) {
		config := v.Node(id).Config
		isSlow := func(voter view.NodeID) bool { return voter != id && tooSlow(v, id, voter) }
		if config.Majority(func(voter view.NodeID) bool { return !isSlow(voter) }) {
			return nil
		}
		voter := members(config)[slices.IndexFunc(members(config), isSlow)]
		text = cmp.Or(text, say.New("a round trip from %v to %v takes at least %d ticks, and the longest election timeout is %d",
			id, voter, roundTrip(v, id, voter), longestTimeout(v)))
	}
	return text
}

// splitVote lists the votes of the highest term, if too few are left for any of its candidates.
func splitVote(v *view.View) *say.Text {
	var term uint64
	for _, n := range v.Nodes {
		term = max(term, n.Term)
	}
	var shares []*say.Text
	for _, c := range v.Nodes {
		votes := v.Where(func(n *view.Node) bool { return n.Term == term && n.Vote == c.ID })
		if len(votes) == 0 {
			continue
		}
		open := v.Where(func(n *view.Node) bool { return n.Up && (n.Term < term || n.Vote == 0) })
		knowsVoters := needsQuorum(c) && c.Applied >= c.Commit
		if !knowsVoters || c.Config.Majority(func(id view.NodeID) bool { return slices.Contains(votes, id) || slices.Contains(open, id) }) {
			return nil
		}
		shares = append(shares, say.New("%d for %v", len(votes), c.ID))
	}
	if len(shares) < 2 {
		return nil
	}
	return say.New("the votes of term %d are split: %s", term, say.Join(shares, ", "))
}

// unreportedSnapshot names a voter that is stuck because the leader does not call ReportSnapshot.
func unreportedSnapshot(v *view.View, l *view.Node) *say.Text {
	for _, id := range members(l.Config) {
		if progressOf(l, id).State == view.StateSnapshot && neverCatchesUp(v, l, v.Node(id)) {
			return say.New("%v sends %v no entries, because it still waits for the report about its snapshot", l.ID, id)
		}
	}
	return nil
}
