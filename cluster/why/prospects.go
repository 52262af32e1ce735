package why

import (
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// nobodyLeads says why no node leads, whose log is new enough, and when the next one starts.
func (q *question) nobodyLeads(a *Availability) {
	until, e := q.h.Last(q.at, func(step int, e *view.Event) bool { return Matters(*e) && q.h.Step(step-1).View.Leader() != 0 })
	switch {
	case e != nil:
		q.Linef("no node has led since %s; the last leader was %v", q.moment(until), q.h.Step(until-1).View.Leader())
	case q.h.Oldest() > 0:
		q.Linef("no node has led in the steps that are kept")
	case slices.ContainsFunc(q.h.Step(0).View.Nodes, hasPast):
		q.Linef("no node leads at this step")
	default:
		q.Linef("no node has led yet")
	}
	q.prospects(a)
	if a.State == QuorumLost && a.Node != 0 {
		q.Linef("this began in %s", q.moment(since(q.h, q.at)))
	}
	if a.State == Unknown || a.State == QuorumLost {
		return
	}
	for _, id := range a.Candidates {
		q.tallyVotes(q.v.Node(id))
	}
	q.candidacies()
	if a.State == Leaderless {
		q.nextTimeout()
	}
	q.stalledThreads(false)
}

// hasPast reports whether a node has more than a bootstrap gives it: term 1, and a ConfChange for each member.
func hasPast(n *view.Node) bool {
	last := n.Log.Entry(n.Log.Last())
	return n.Term > 1 || last != nil && last.Type == raftpb.EntryNormal
}

// prospects says whether a cluster in which no leader can commit gets over that by itself, and if not, what it needs.
func (q *question) prospects(a *Availability) {
	switch {
	case a.State == Available:
		q.Linef("%v leads, and entries can be committed", a.Node)
	case a.State == Unknown:
		q.Linef("the voters run in other processes, and their state is not known here")
	case a.State == Waiting && a.Cause != nil:
		q.Linef("new entries can be committed later, without a repair")
	case a.State == Waiting:
		q.Linef("no node leads; stalled: %s", names(stalled(q.v), say.Word(" and ")))
	case a.State == Leaderless, a.AwaitsChange(): // only a forecast can say how it goes on
	case a.held:
		q.Linef("the leader's heartbeats still arrive, so no node that could win asks for votes")
	case a.State == Deadlocked:
		q.deadlocked()
	default:
		q.quorumLost(a)
	}
}

// deadlocked explains the state Deadlocked.
func (q *question) deadlocked() {
	healed := *q.v
	healed.Links = &view.Links{}
	var h hints
	if !AvailabilityOf(&healed).State.Lost() {
		h.add("heal")
	}
	q.Linef("no node can win an election%v", h.try())
	q.oldConfigurations(q.v.Where(runs))
}

// quorumLost explains the state QuorumLost. It does not repeat which voters a leader misses.
func (q *question) quorumLost(a *Availability) {
	o := a.outlook
	isOther := func(n *view.Node) bool { return o.mayCampaign(n) && n.Role != view.Leader }
	switch {
	case q.leader != nil && a.Node != 0:
		q.Linef("no other node reaches a quorum either")
		q.oldConfigurations(o.Where(isOther))
	case a.Node != 0:
		q.Linef("no leader can be elected: %v reaches %s", a.Node, a.quorum.sayReached())
		q.missing(&o.View, a.Node, a.Missing())
		q.oldConfigurations(o.Where(isOther))
	default:
		if slices.ContainsFunc(q.v.Nodes, runs) {
			q.Linef("no voter is left that can ask for votes")
		} else {
			q.Linef("no node is up")
		}
		down := q.v.Where(func(n *view.Node) bool { return n.Down() && !n.Starting() && !n.Removed })
		q.listMissing(down, func(id view.NodeID) reason { return q.absent(q.v.Obstacle(id, id)) })
	}
}

// oldConfigurations names those of some nodes that count votes in an old configuration: their log has a change of the
// voters, but they do not know that it is committed.
func (q *question) oldConfigurations(ids []view.NodeID) {
	type position struct{ term, index uint64 }
	var order []position
	holders := map[position][]view.NodeID{}
	for _, id := range ids {
		n := q.v.Node(id)
		if e := pendingChange(n); e != nil {
			at := position{e.Term, e.Index}
			if holders[at] == nil {
				order = append(order, at)
			}
			holders[at] = append(holders[at], id)
		}
	}
	for _, at := range order {
		n := q.v.Node(holders[at][0])
		q.Linef("%s is in the log of %s, but is not applied there; until then, an election there needs %s",
			entryOf(n, at.index), names(holders[at], say.Word(" and ")), sayMajority(n.Config))
	}
}

// pendingChange returns the change of the voters that a node has in its log, and cannot apply because it does not know
// that the change is committed. It returns nil for none.
func pendingChange(n *view.Node) *raftpb.Entry {
	index := nextChange(n, n.Log.Last())
	if !n.Up || index <= n.Commit || len(n.Config.Voters) == 0 || sameVoters(n.Config, changed(n.Config, n.Log.Entry(index))) {
		return nil
	}
	return n.Log.Entry(index)
}

// missing says why node `from` gets no answer from some nodes in the view v, and which commands would help.
func (q *question) missing(v *view.View, from view.NodeID, ids []view.NodeID) {
	q.listMissing(ids, func(id view.NodeID) reason { return q.absent(v.Exchange(from, id)) })
}

func (q *question) listMissing(ids []view.NodeID, why func(view.NodeID) reason) {
	var hints hints
	unstarted := false
	for _, id := range ids {
		r := why(id)
		hints.add(r.help)
		unstarted = unstarted || q.v.Node(id) == nil || q.v.Node(id).Silent
		q.Linef("  %v  %s", id, r.why)
	}
	if unstarted {
		q.Linef("start these members; you cannot remove them, because that needs the same quorum")
	}
	if len(hints) > 0 {
		q.Linef("try: %s", hints.String())
	}
}

// nextTimeout names the voter that is nearest to its election timeout.
func (q *question) nextTimeout() {
	left := func(id view.NodeID) int { return timeoutIn(q.v.Node(id)) }
	if voters := q.v.Where(needsQuorum); len(voters) > 0 {
		first := slices.MinFunc(voters, func(a, b view.NodeID) int { return left(a) - left(b) })
		q.Linef("%v is nearest to its election timeout; try: run %d", first, left(first))
	}
}
