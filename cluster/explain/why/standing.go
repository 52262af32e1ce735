package why

import (
	"slices"

	"raftviz/cluster/nodefacts"
	"raftviz/cluster/rule"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// Standing has the present facts about the leadership of a cluster. It predicts nothing. In the zero value, no node leads.
type Standing struct {
	// Leader is a leader that reaches a quorum, and that nothing hinders now. It is 0 for none.
	Leader view.NodeID
	// Obstacle says what hinders the leader of the highest term. It is nil if Leader is set, or if no node leads.
	Obstacle *say.Text
	// QuorumLost is set if no voter reaches a quorum, even in the configuration that it has committed, and no node is starting.
	QuorumLost bool
	// Unknown is set if the leadership depends on nodes in other processes, or on facts that a recording lacks.
	Unknown bool
}

// State is a Standing in one word.
type State uint8

const (
	// Available: a leader reaches a quorum, and nothing hinders it.
	Available State = iota
	// Leaderless: no node leads, but a voter reaches a quorum or may soon do so.
	Leaderless
	// QuorumLost: see Standing.QuorumLost.
	QuorumLost
	// Unknown: see Standing.Unknown.
	Unknown
	// Waiting: a leader has an obstacle.
	Waiting
)

// StandingOf returns the standing of the cluster in v.
func StandingOf(v *view.View) Standing {
	var s Standing
	for _, l := range v.Nodes {
		if l.Up && l.Role == view.Leader && nodefacts.Hindrance(v, l) == nil {
			return Standing{Leader: l.ID}
		}
	}
	if l := v.Node(v.Leader()); l != nil {
		s.Obstacle = nodefacts.Hindrance(v, l)
	}
	known := v.Node(v.KnownLeader())
	best, quorum := nodefacts.BestQuorum(v)
	switch {
	case known != nil && known.Unobserved() && isFollowed(v, known):
		return Standing{Leader: known.ID}
	case known != nil && known.Unobserved(), best == 0 && (v.HasRemote() || 2*len(v.Where(isUnclear)) > len(v.Nodes)):
		s.Unknown = true
	case best == 0 || quorum.Lost():
		s.QuorumLost = !slices.ContainsFunc(v.Nodes, func(n *view.Node) bool { return n.Starting() || hasCommittedQuorum(v, n) || needsNoCommit(n) })
	}
	return s
}

// hasCommittedQuorum reports whether a node reaches a quorum of a configuration that it has not applied, but that is
// committed, or that can still be committed. After a restart, a node knows no members until it has applied its log again.
func hasCommittedQuorum(v *view.View, n *view.Node) bool {
	if !n.Up || n.Unknown.Has(view.FactLog) || n.Unknown.Has(view.FactConfig) {
		return false
	}
	commit := n.Commit
	for _, m := range v.Messages {
		switch {
		case m.To != n.ID:
		case nodefacts.IsFromLeader(m.Message):
			commit = max(commit, min(m.Commit, n.Log.Last()))
		case n.Role == view.Leader && nodefacts.Acknowledges(m.Message, m.From, n.ID, commit+1):
			commit = min(m.Index, n.Log.Last())
		}
	}
	if change := nodefacts.NextChange(n, n.Log.Last()); change > commit && canCommit(v, n, change) {
		commit = change
	}
	if nodefacts.NextChange(n, commit) == 0 {
		return false
	}
	config := nodefacts.ConfigAfter(n, commit)
	return config.IsVoter(n.ID) && config.Majority(func(id view.NodeID) bool { return !v.Exchange(n.ID, id).Lasting() })
}

// canCommit reports whether a node leads, and a quorum has acknowledged an index, or can still do so.
func canCommit(v *view.View, n *view.Node, index uint64) bool {
	acknowledges := func(id view.NodeID) bool { return n.ProgressOf(id).Match >= index || !v.Exchange(n.ID, id).Lasting() }
	return n.Role == view.Leader && n.Config.Majority(acknowledges)
}

// needsNoCommit reports whether a node leads, and applies changes of the members without a quorum.
func needsNoCommit(n *view.Node) bool {
	hasChange := func() bool { return n.Config.AutoLeave || nodefacts.NextChange(n, n.Log.Last()) != 0 }
	return n.Up && n.Role == view.Leader && n.Broken.Has(rule.ApplyBeforeCommit) && hasChange()
}

// isFollowed reports whether a running node has heard from a leader within its election timeout.
func isFollowed(v *view.View, l *view.Node) bool {
	return slices.ContainsFunc(v.Nodes, func(n *view.Node) bool { return n.Up && n.Lead == l.ID && n.ElectionElapsed <= n.ElectionTimeout })
}

// isUnclear reports whether the files of a recording do not say whether a node runs, or in which configuration.
func isUnclear(n *view.Node) bool { return n.Unobserved() || n.Up && n.Unknown.Has(view.FactConfig) }

// Candidates returns the nodes that ask for votes or pre-votes.
func Candidates(v *view.View) []view.NodeID { return v.Where(nodefacts.AsksForVotes) }

// TimesOut reports whether a node is a voter that raft lets campaign, and that gets the heartbeats of no leader.
func TimesOut(v *view.View, n *view.Node) bool {
	isVoter := n.Up && !n.Removed && n.Config.IsVoter(n.ID)
	return isVoter && n.DeniesCampaign() == view.NoDenial && nodefacts.HeardLeader(v, n) == nil
}
