package why

import (
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/explain/whycause"
	"raftviz/cluster/nodefacts"
	"raftviz/cluster/raftlog"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// nobodyLeads says why no node leads, whose log is new enough, and when the next election starts.
func (q *question) nobodyLeads(a *Standing) {
	until, e := q.h.Last(q.at, func(step int, e *view.Event) bool { return Matters(*e) && q.h.Step(step-1).View.Leader() != 0 })
	switch {
	case e != nil:
		q.Linef("no node has led since %s; the last leader was %v", q.moment(until), q.h.Step(until-1).View.Leader())
	case q.v.HasRemote(): // the steps lack the elections of other processes
		q.Linef("no node is known to lead")
	case q.h.Oldest() > 0:
		q.Linef("no node has led in the steps that are kept")
	case slices.ContainsFunc(q.h.Step(0).View.Nodes, hasPast):
		q.Linef("no node leads at this step")
	default:
		q.Linef("no node has led yet")
	}
	q.sayRanked(whycause.Blocking, q.finder().SlowVotes())
	q.refusedCampaigns()
	q.sayCause(q.mainCause(a))
	q.sayOutdatedConfigs(q.v.Where(nodefacts.NeedsQuorum)...)
	q.sayCause(q.finder().Refusals(0)...)
	q.inabilities()
	if slices.ContainsFunc(q.v.Nodes, hasPast) && !a.QuorumLost { // before the first election, no link matters
		lossy, slow := q.finder().UnreliableLinks()
		q.sayRanked(whycause.Blocking, lossy, slow)
	}
	switch {
	case a.Unknown:
		q.sayReason(say.New("the voters run in other processes, and their state is not known here"))
	case a.QuorumLost:
		q.quorumLost()
	default:
		for _, id := range Candidates(q.v) {
			q.tallyVotes(q.v.Node(id))
		}
		q.candidacies()
	}
	q.conditionsOfElection()
	if !a.QuorumLost && !a.Unknown {
		q.nextElection()
	}
	q.oldConfigurations(q.v.Where(nodefacts.NeedsQuorum))
}

// refusedCampaigns names the voters for which raft cannot start an election, if it has tried, or if a thread is stalled.
func (q *question) refusedCampaigns() {
	for _, n := range q.v.Nodes {
		if q.isRefusedCampaign(n) {
			q.sayCause(q.inability(n))
		}
	}
}

func (q *question) isRefusedCampaign(n *view.Node) bool {
	if !n.Up {
		return false
	}
	denial := n.DeniesCampaign()
	mustApply := denial == view.DeniedByChange || denial == view.DeniedBySnapshot
	return mustApply && (n.StalledLane() > view.RaftLane || q.hasTimedOutInVain(n.ID))
}

// hasTimedOutInVain reports whether raft has refused a campaign in a tick of a node, since its last Advance or start.
func (q *question) hasTimedOutInVain(id view.NodeID) bool {
	_, e := q.h.Last(q.at, func(step int, e *view.Event) bool {
		isRefusal := e.Kind == view.Refused && q.h.Step(step).Kind == view.KindTick
		return e.Node == id && (isRefusal || e.Kind == view.Advanced || e.Kind == view.Started)
	})
	return e != nil && e.Kind == view.Refused
}

// nextElection says that an election is running, or else whose timer is nearest to its end.
func (q *question) nextElection() {
	candidates := Candidates(q.v)
	if len(candidates) == 0 {
		q.inCauses(q.nextTimeout)
		return
	}
	if lost := q.finder().LostVote(); lost.Text != nil { // only a new election asks again
		q.inCauses(q.nextTimeout)
		q.sayCause(lost)
		return
	}
	q.sayReason(say.New("an election is running, started by %s", names(candidates, say.Word(" and "))))
	q.nextTimeout()
}

// hasPast reports whether a node has more than a bootstrap gives it: term 1, and a ConfChange for each member.
func hasPast(n *view.Node) bool {
	last := n.Log.Entry(n.Log.Last())
	return n.Term > 1 || last != nil && last.Type == raftpb.EntryNormal
}

// quorumLost says what a cluster without a leader and without a quorum needs.
func (q *question) quorumLost() {
	q.Linef("%s", q.sayLoss())
	if id, quorum := nodefacts.BestQuorum(q.v); id != 0 {
		q.Linef("%v is connected to %s", id, quorum.SayReached())
		q.absentees(quorum.Missing())
		return
	}
	q.candidacies()
	q.absentees(q.v.Where(func(n *view.Node) bool { return n.Down() && !n.Removed }))
}

// oldConfigurations names those of some nodes that count votes in an old configuration: their log has a change of the
// voters, but they do not know that it is committed.
func (q *question) oldConfigurations(ids []view.NodeID) {
	var order []raftlog.Position
	holders := map[raftlog.Position][]view.NodeID{}
	for _, id := range ids {
		n := q.v.Node(id)
		if e := pendingChange(n); e != nil {
			at := raftlog.At(e.Term, e.Index)
			if holders[at] == nil {
				order = append(order, at)
			}
			holders[at] = append(holders[at], id)
		}
	}
	for _, at := range order {
		n := q.v.Node(holders[at][0])
		q.Linef("%s is in the log of %s; a candidate that has not applied it still needs %s",
			nodefacts.SayEntryAt(n, at.Index), names(holders[at], say.Word(" and ")), nodefacts.SayMajority(n.Config))
	}
}

// sayOutdatedConfigs names those of some nodes that act on an outdated configuration.
func (q *question) sayOutdatedConfigs(ids ...view.NodeID) {
	q.sayRanked(whycause.Root, q.finder().OutdatedConfigs(ids...)...)
}

// pendingChange returns the change of the voters that a node has in its log, and cannot apply because it does not know
// that the change is committed. It returns nil for none.
func pendingChange(n *view.Node) *raftpb.Entry {
	index := nodefacts.NextChange(n, n.Log.Last())
	if !n.Up || index <= n.Commit || len(n.Config.Voters) == 0 || sameVoters(n.Config, nodefacts.ConfigAfterEntry(n.Config, n.Log.Entry(index))) {
		return nil
	}
	return n.Log.Entry(index)
}

// absentees names those of some voters that do not run, and says if one has never started. A quorum needs these voters.
func (q *question) absentees(ids []view.NodeID) {
	unstarted := false
	for _, id := range ids {
		switch n := q.v.Node(id); {
		case n == nil || n.Silent:
			unstarted = true
		case n.Down() && n.Failure != nil:
			q.sayRanked(whycause.Root, q.failureOf(n))
		case n.Down():
			q.sayRanked(whycause.Root, q.finder().Wipe(n))
			q.sayCause(q.obstacle(id, id))
		}
	}
	if unstarted {
		q.Linef("start the missing members; you cannot remove them, because that needs the same quorum")
	}
}

// nextTimeout names the voter that is nearest to its election timeout, unless a stalled thread hinders its election then.
func (q *question) nextTimeout() {
	left := func(id view.NodeID) int { return nodefacts.TimeoutIn(q.v.Node(id)) }
	if voters := q.v.Where(nodefacts.NeedsQuorum); len(voters) > 0 && !q.v.HasOwnSpeeds() {
		first := slices.MinFunc(voters, func(a, b view.NodeID) int { return left(a) - left(b) })
		n := q.v.Node(first)
		stall := n.StalledIn(view.AppendLane)
		if n.DeniesCampaign() != view.NoDenial {
			stall = max(stall, n.StalledIn(view.ApplyLane))
		}
		if int(stall) < left(first) {
			q.Linef("%v is nearest to its election timeout, which ends in %d ticks", first, left(first))
		}
	}
}

// sameVoters reports whether two configurations need the same quorum.
func sameVoters(a, b *view.Config) bool {
	return slices.Equal(a.Voters, b.Voters) && slices.Equal(a.Outgoing, b.Outgoing)
}
