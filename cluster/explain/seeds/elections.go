package seeds

import (
	"raftviz/cluster/explain/why"
	"raftviz/cluster/view"
)

// election has the votes of one term. A vote counts when it is given, even if its candidate has left the term.
type election struct {
	// votes has the choice of each voter, and configs the configuration of each candidate.
	votes   map[view.NodeID]view.NodeID
	configs map[view.NodeID]*view.Config
	isWon   bool
	// wasWinnable is set if a candidate reached a quorum at the time of a vote. Otherwise its rivals are not to blame.
	wasWinnable bool
}

func (c *Counter) addRole(v *view.View, n *view.Node) {
	if n.Role != view.Leader && n.Role != view.Candidate {
		return
	}
	e := c.elections[n.Term]
	if e == nil {
		e = &election{votes: map[view.NodeID]view.NodeID{}, configs: map[view.NodeID]*view.Config{}}
		c.elections[n.Term] = e
	}
	if n.Role == view.Leader {
		e.isWon, c.hasHadLeader = true, true
		return
	}
	e.configs[n.ID] = n.Config
	c.addVote(v, n.Term, n.ID, n.ID)
}

func (c *Counter) addVote(v *view.View, term uint64, voter, candidate view.NodeID) {
	e := c.elections[term]
	if e == nil || v.IsRecorded() || v.HasRemote() { // the steps can lack votes
		return
	}
	e.votes[voter] = candidate
	for id := range e.configs {
		e.wasWinnable = e.wasWinnable || ReachesQuorum(v, v.Node(id))
	}
}

func (c *Counter) countSplitVotes() (count int) {
	for term, e := range c.elections {
		isOpen := term == c.previous.Term() && why.SplitRivals(c.previous) == nil
		if e.isSplit() && !isOpen {
			count++
		}
	}
	return count
}

// isSplit reports whether a majority has voted, but not for the same candidate.
func (e *election) isSplit() bool {
	if e.isWon || !e.wasWinnable || len(e.configs) < 2 {
		return false
	}
	for candidate, config := range e.configs {
		hasVoted := func(id view.NodeID) bool { return e.votes[id] != 0 }
		supports := func(id view.NodeID) bool { return e.votes[id] == candidate }
		if !config.Majority(hasVoted) || config.Majority(supports) {
			return false
		}
	}
	return true
}
