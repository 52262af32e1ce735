package why

import (
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// nobodyLeads says why no node leads, who could win an election, and when the next one starts.
func (q *question) nobodyLeads(a *Availability) {
	until, e := q.h.Last(q.at, func(step int, e *view.Event) bool { return Matters(*e) && q.h.Step(step-1).View.Leader() != 0 })
	switch {
	case e != nil:
		q.Linef("no node has led since %s; the last leader was %v", q.moment(until), q.h.Step(until-1).View.Leader())
	case q.h.Oldest() > 0:
		q.Linef("no node has led in the steps that are kept")
	default:
		q.Linef("no node has led yet")
	}
	justNeedsElection := a.State == Leaderless && a.race() == nil
	if !justNeedsElection {
		q.prospects(a)
	}
	if a.State == QuorumLost && a.Node != 0 {
		q.Linef("this began in %s", q.moment(since(q.h, q.at)))
	}
	if a.State == Unknown || a.State == QuorumLost {
		return
	}
	if a.State == Leaderless {
		q.changesUnderWay(a.outlook)
	}
	for _, id := range a.Candidates {
		q.tallyVotes(q.v.Node(id))
	}
	switch busy := q.v.Where(q.hasWork); {
	case len(busy) == 0:
		q.chances()
		if a.State == Leaderless {
			q.nextTimeout()
		}
	case len(a.Candidates) == 0 && justNeedsElection:
		q.Linef("a leader can be elected; first there are Readies or messages for %s; try: settle", names(busy, say.Word(" and ")))
		q.nextTimeout()
	}
	q.stalledThreads(false)
	q.plannedFaults()
	q.unreliableLinks()
}

// hasWork reports whether a node has a stage to run or a message to receive, before the next tick.
func (q *question) hasWork(n *view.Node) bool {
	if n.BusyLane() != view.NoLane || n.HasResponses() {
		return true
	}
	if !runs(n) || n.StalledTicks > 0 {
		return false
	}
	isDue := func(f view.InFlight) bool { return f.To == n.ID && dueIn(q.v, f) == 0 }
	hasNewReady := n.ReadyWaiting && (n.Waiting == nil || !n.Waiting.Repeats)
	return hasNewReady && n.Loop.Has(view.Advance) || slices.ContainsFunc(q.v.Messages, isDue)
}

// prospects says whether a cluster in which no leader can commit gets over that by itself, and if not, what it needs.
func (q *question) prospects(a *Availability) {
	switch proviso := a.proviso(); {
	case a.State == Available:
		q.Linef("%v leads, and entries can be committed", a.Node)
	case a.State == Unknown:
		q.Linef("the voters run in other processes, and their state is not known here")
	case a.State == Waiting && a.Cause != nil:
		q.Linef("new entries can be committed later, without a repair")
	case a.State == Waiting:
		q.Linef("no node leads, and a leader can be elected only after the stall of %s", names(stalled(q.v), say.Word(" and ")))
	case proviso != nil:
		q.Linef("%s", proviso)
	case a.State == Leaderless:
		q.changesUnderWay(a.outlook)
		q.Linef("a new leader can be elected")
	case a.held:
		q.Linef("the leader's heartbeats still arrive, so no node that could win asks for votes")
	case a.State == Deadlocked:
		q.deadlocked()
	default:
		q.quorumLost(a)
	}
}

// changesUnderWay names the voters that lack a quorum only until they have applied a change that is under way.
func (q *question) changesUnderWay(o *outlook) {
	for _, n := range q.v.Nodes {
		then := o.Node(n.ID)
		if !n.Up || len(n.Config.Voters) == 0 || sameVoters(n.Config, then.Config) || o.electionOvertakesMessages(n.ID) {
			continue
		}
		if e := then.Log.Entry(then.Applied); e != nil && candidateQuorum(&o.View, n).lost() && o.canWin(then, anyNode) {
			q.Linef("when %v has applied %s, it needs only %s", n.ID, entryOf(then, e.Index), sayMajority(then.Config))
		}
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
	q.Linef("no node can win an election: those that reach a quorum have too old a log, get their answers too late, or cannot ask for votes%v", h.try())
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

// nextTimeout says which node's election timeout ends first.
func (q *question) nextTimeout() {
	o := q.later()
	timesOut := func(n *view.Node) bool { // a removed node still campaigns if it learns of its removal too late
		return o.timesOut(n.ID) || outlookOf(q.v, timeoutIn(n)-1).timesOut(n.ID)
	}
	timers := slices.DeleteFunc(slices.Clone(q.v.Nodes), func(n *view.Node) bool {
		return !n.Up || n.Role == view.Leader || !o.mayCampaign(o.Node(n.ID)) && !timesOut(n)
	})
	slices.SortStableFunc(timers, func(a, b *view.Node) int { return timeoutIn(a) - timeoutIn(b) })
	if len(timers) == 0 || !timesOut(timers[0]) || slices.ContainsFunc(q.v.Nodes, (*view.Node).Starting) {
		return
	}
	first := timers[0]
	isTied := len(timers) > 1 && timeoutIn(timers[1]) == timeoutIn(first)
	switch {
	case isTied || len(pendingMessages(q.v, timeoutIn(first))) > 0 || len(stalled(q.v)) > 0:
		q.Linef("the election timeout of %v ends first, in %d ticks, unless a message resets its timer; try: run %d", first.ID, timeoutIn(first), timeoutIn(first))
	default:
		q.Linef("the election timeout of %v ends first, in %d ticks; try: run %d", first.ID, timeoutIn(first), timeoutIn(first))
	}
}
