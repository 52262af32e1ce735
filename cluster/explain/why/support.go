package why

import (
	"slices"

	"raftviz/cluster/explain/whycause"
	"raftviz/cluster/nodefacts"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// This file says whom each node reaches, and whether its log is new enough for their votes (Raft 5.4.1).

// support divides the voters of a node.
type support struct {
	// voters and newer have those that it reaches, without and with a newer log.
	voters, newer []view.NodeID
	// obstacles says why it does not reach the others.
	obstacles []*say.Text
}

func supportOf(v *view.View, n *view.Node) (s support) {
	for _, id := range nodefacts.AllVoters(n.Config) {
		switch o, stall := v.Exchange(n.ID, id), v.Promise(id, id); {
		case id != n.ID && o.Lasting():
			s.obstacles = append(s.obstacles, o.Text())
		case stall.Exists():
			s.obstacles = append(s.obstacles, stall.Text())
		case v.Node(id).Log.NewerThan(n.Log):
			s.newer = append(s.newer, id)
		default:
			s.voters = append(s.voters, id)
		}
	}
	return s
}

// isQuorum reports whether the supporting voters are a quorum.
func (s support) isQuorum(c *view.Config) bool {
	return c.Majority(func(id view.NodeID) bool { return slices.Contains(s.voters, id) })
}

// sayOthers says why the other voters give no vote. refusal says it of those with a newer log.
func (s support) sayOthers(refusal *say.Text) say.Sayer {
	if len(s.newer) == 0 {
		return say.Join(s.obstacles, "; ")
	}
	return say.Join(append(s.obstacles, refusal), "; ")
}

func (q *question) knowsAllLogs() bool {
	return !slices.ContainsFunc(q.v.Nodes, (*view.Node).Unobserved)
}

// candidacies describes the support of each follower.
func (q *question) candidacies() {
	var unopposed []view.NodeID
	for _, n := range q.v.Nodes {
		if !n.Up || n.Role != view.Follower || q.leader == nil && q.isRefusedCampaign(n) {
			continue
		}
		s := supportOf(q.v, n)
		newer := names(s.newer, say.Word(" and "))
		switch unable := q.cannotCampaign(n); {
		case unable != nil:
			q.Linef("%s", unable)
		case !q.knowsAllLogs():
		case len(s.voters) == len(nodefacts.AllVoters(n.Config)):
			unopposed = append(unopposed, n.ID)
		case s.isQuorum(n.Config):
			others := slices.DeleteFunc(s.voters, func(id view.NodeID) bool { return id == n.ID })
			q.Linef("by the logs, %s would vote for %v, which makes a quorum; %s", names(others, say.Word(" and ")), n.ID,
				s.sayOthers(say.New("%s would refuse", newer)))
		default:
			q.Linef("%v cannot get enough votes now: %s", n.ID, s.sayOthers(say.New("its log is older than that of %s", newer)))
		}
	}
	if len(unopposed) > 0 {
		q.Linef("by the logs, all voters would vote for %s", names(unopposed, say.Word(" or ")))
	}
}

// successors names the voters that have the support of a quorum without the leader.
func (q *question) successors() {
	if !q.knowsAllLogs() {
		return
	}
	able := q.v.Where(func(n *view.Node) bool {
		if n == q.leader || !n.Up || n.StalledTicks > 0 || !n.Config.IsVoter(n.ID) {
			return false
		}
		s := supportOf(q.v, n)
		s.voters = slices.DeleteFunc(s.voters, func(id view.NodeID) bool { return id == q.leader.ID })
		return s.isQuorum(n.Config)
	})
	if len(able) == 0 {
		q.Linef("without %v, no other voter can get enough votes now", q.leader.ID)
		return
	}
	q.Linef("%s can reach a quorum without %v, and has a log that is new enough", names(able, say.Word(" or ")), q.leader.ID)
}

// cannotCampaign says why a node cannot ask for votes now or count its own, nil if it can.
func (q *question) cannotCampaign(n *view.Node) *say.Text {
	switch denial := n.DeniesCampaign(); {
	case n.StalledTicks > 0:
		return q.v.Obstacle(n.ID, n.ID).Text()
	case len(n.Config.Voters) == 0:
		return say.New("%v does not know the members yet, so it cannot ask for votes", n.ID)
	case !n.Config.IsVoter(n.ID):
		return say.New("%v is not a voter in the configuration that it has applied, so it cannot ask for votes", n.ID)
	case denial == view.DeniedBySnapshot:
		return say.New("%v cannot ask for votes, because it has not finished applying a snapshot", n.ID)
	case denial == view.DeniedByChange:
		return say.New("%v cannot ask for votes, because it has not finished a Ready with a committed configuration change", n.ID)
	case !nodefacts.CountsItself(n):
		return say.New("%v does not call Advance, so raft 3.7 does not count it in its own quorum", n.ID)
	}
	return nil
}

// inability is cannotCampaign as a cause. It also says why a node knows no members.
func (q *question) inability(n *view.Node) whycause.Cause {
	unknown := whycause.First(whycause.WithoutMembers(n)...)
	return whycause.First(whycause.OfStall(n, view.RaftLane), unknown, whycause.Of(whycause.NoCampaign, n.ID, q.cannotCampaign(n)))
}

// rankOfInability says how much it matters that a node cannot campaign. It decides if no node can.
func (q *question) rankOfInability() whycause.Rank {
	mayCampaign := func(n *view.Node) bool {
		isUndecided := n.Unobserved() || n.Starting() || n.Up && n.Applied < n.Commit
		return isUndecided || n.Up && q.cannotCampaign(n) == nil
	}
	switch {
	case q.leader != nil:
		return whycause.Aside
	case slices.ContainsFunc(q.v.Nodes, mayCampaign):
		return whycause.Background
	case slices.ContainsFunc(q.v.Nodes, (*view.Node).Down):
		return whycause.Blocking
	}
	return whycause.Root
}

// inabilities says why the running nodes cannot campaign, if none can.
func (q *question) inabilities() {
	rank := q.rankOfInability()
	q.sayRanked(rank, whycause.WithoutMembers(q.v.Nodes...)...)
	running := q.v.Where(func(n *view.Node) bool { return n.Up })
	if rank == whycause.Background || len(running) == 0 {
		return
	}
	for _, id := range running {
		q.sayRanked(rank, q.inability(q.v.Node(id)))
	}
	q.sayRanked(rank, whycause.First(say.Each(q.v.Nodes, q.rulesInEffect)...))
}
