package whycause

import (
	"slices"

	"raftviz/cluster/nodefacts"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// OfLeader returns what keeps the leader from taking or committing a new entry. The cluster must have a leader.
func (f Finder) OfLeader() Cause {
	l := f.leader
	if f.v.IsRecorded() {
		return Cause{}
	}
	if c := f.ownQuorum(l, l.Log.Last()+1); c.Text != nil || l.Transferee == 0 {
		return c
	}
	if o := f.v.Exchange(l.ID, l.Transferee); o.Lasting() {
		return OfObstacle(f.v, o).saying(say.New("%v does not reach the target of its transfer: %s", l.ID, o.Text()))
	}
	return Cause{}
}

// OfNoLeader returns why no node leads, if this is so. If each voter lacks a quorum, it names the faults around the voter `best`.
func (f Finder) OfNoLeader(best view.NodeID) Cause {
	if f.v.IsRecorded() || f.v.KnownLeader() != 0 {
		return Cause{}
	}
	var faults Cause
	if best != 0 && !slices.ContainsFunc(f.v.Nodes, f.canAskQuorum) {
		faults = f.ownQuorum(f.v.Node(best), 0)
	}
	return First(faults, f.SlowVotes(), f.splitVote(), f.firstHalt(), f.EndOfLead(0))
}

// canAskQuorum reports whether no fault keeps a node from a quorum of votes. A lost message does not hinder its next election.
func (f Finder) canAskQuorum(n *view.Node) bool {
	mayVote := func(id view.NodeID) bool {
		c := f.voter(n, id, 0)
		return c.Text == nil || c.Fault.Kind == Message
	}
	return isRunningVoter(n) && f.absence(n.ID).Text == nil && n.Config.Majority(mayVote)
}

// LostVote returns a lost message of a candidate that could otherwise get a quorum, and that needs the vote.
func (f Finder) LostVote() Cause {
	for _, id := range f.v.Where(f.canAskQuorum) {
		for _, c := range Lines(f.quorum(f.v.Node(id), 0)) {
			if c.Fault.Kind == Message {
				return c
			}
		}
	}
	return Cause{}
}

// OfMembers returns what keeps nodes from following the leader, and a configuration from ending.
func (f Finder) OfMembers() (all []Cause) {
	l := f.leader
	if l == nil || f.v.IsRecorded() {
		return nil
	}
	for _, n := range f.v.Nodes {
		switch {
		case n.Down() && l.Config.Has(n.ID):
			all = append(all, f.absence(n.ID))
		case !n.Up:
		case l.Config.Has(n.ID):
			all = append(all, First(stall(n), f.contact(l, n), f.unusableSnapshot(l, n.ID)))
		default:
			all = append(all, f.Removal(n))
		}
	}
	return known(append(all, f.joint(l)))
}

// Risks returns the faults that can stop a leader although it reaches a quorum.
func (f Finder) Risks() (all []Cause) {
	if f.v.IsRecorded() {
		return nil
	}
	for _, n := range f.v.Nodes {
		if n.Up || n.Starting() {
			all = append(all, f.disruptor(n), PlannedFault(n), halt(n))
		}
	}
	lossy, slow := f.UnreliableLinks()
	return known(append(all, lossy, slow))
}

// disruptor returns the cause for a voter that gets no heartbeats, while its requests for votes arrive.
func (f Finder) disruptor(n *view.Node) Cause {
	l := f.leader
	if l == nil || f.v.Timing.PreVote || f.v.Timing.CheckQuorum || !isRunningVoter(n) {
		return Cause{}
	}
	if f.v.Links.Between(l.ID, n.ID) == nil || f.v.Obstacle(n.ID, l.ID).Lasting() {
		return Cause{}
	}
	return Of(Disruptor, 0, say.New("%v can send to %v, but not receive from it; such a node deposes the leader with ever higher terms, unless PreVote is on", n.ID, l.ID))
}

// UnreliableLinks says that the network can make an election timeout end at any time, if this is so.
func (f Finder) UnreliableLinks() (lossy, slow Cause) {
	loss, delay := 0, 0
	for _, from := range f.v.Nodes {
		for _, to := range f.v.Nodes {
			if from == to || f.v.Obstacle(from.ID, to.ID).Lasting() {
				continue
			}
			if rule := f.v.Links.Rule(view.Link{From: from.ID, To: to.ID}); rule != nil {
				loss = max(loss, rule.LossPercent)
			}
			_, longest := f.v.Delays(from.ID, to.ID)
			delay = max(delay, longest)
		}
	}
	if loss > 0 {
		lossy = Of(Link, 0, say.New("links lose up to %d%% of their messages, so a request or its answer can be lost", loss))
	}
	if 2*delay >= f.v.Timing.Election {
		slow = Of(Message, 0, say.New("messages take up to %d ticks, so an election timeout can end before an answer arrives", delay))
	}
	return lossy, slow
}

// SlowVotes names a slow link, if no voter has a quorum of links that are fast enough for an election.
func (f Finder) SlowVotes() (c Cause) {
	longest := 2*f.v.Timing.Election - 1
	for _, id := range f.v.Where(isRunningVoter) {
		config := f.v.Node(id).Config
		isFast := func(voter view.NodeID) bool { return f.v.RoundTrip(id, voter) < longest }
		if config.Majority(isFast) || f.v.HasRemote() {
			return Cause{}
		}
		slow := slices.DeleteFunc(nodefacts.AllVoters(config), isFast)[0]
		c = First(c, Of(Message, 0, say.New("a round trip from %v to %v takes at least %d ticks, and the longest election timeout is %d",
			id, slow, f.v.RoundTrip(id, slow), longest)))
	}
	return c
}

// splitVote lists the votes of the highest term, if too few are left for any of its candidates.
func (f Finder) splitVote() Cause {
	var term uint64
	for _, n := range f.v.Nodes {
		term = max(term, n.Term)
	}
	var shares []*say.Text
	for _, c := range f.v.Nodes {
		votes := f.v.Where(func(n *view.Node) bool { return n.Term == term && n.Vote == c.ID })
		if len(votes) == 0 {
			continue
		}
		open := f.v.Where(func(n *view.Node) bool { return n.Up && (n.Term < term || n.Vote == 0) })
		knowsVoters := isRunningVoter(c) && c.Applied >= c.Commit
		if !knowsVoters || c.Config.Majority(func(id view.NodeID) bool { return slices.Contains(votes, id) || slices.Contains(open, id) }) {
			return Cause{}
		}
		shares = append(shares, say.New("%d for %v", len(votes), c.ID))
	}
	if len(shares) < 2 || f.v.HasRemote() {
		return Cause{}
	}
	return because(say.New("the votes of term %d are split: %s", term, say.Join(shares, ", ")))
}

func isRunningVoter(n *view.Node) bool {
	return n.Up && n.Config != nil && slices.Contains(nodefacts.AllVoters(n.Config), n.ID)
}

// firstHalt returns the cause for the first program that processes no further Ready.
func (f Finder) firstHalt() Cause {
	for _, n := range f.v.Nodes {
		if c := halt(n); c.Text != nil {
			return c
		}
	}
	return Cause{}
}
