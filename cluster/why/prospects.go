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
	if a.State != Leaderless {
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
	case len(a.Candidates) == 0 && a.State == Leaderless:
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
	switch {
	case a.State == Available:
		q.Linef("%v leads, and entries can be committed", a.Node)
	case a.State == Unknown:
		q.Linef("the voters run in other processes, and their state is not known here")
	case a.State == Waiting && a.Cause != nil:
		q.Linef("new entries can be committed later, without a repair")
	case a.State == Waiting:
		q.Linef("no node leads, and a leader can be elected only after the stall of %s", names(stalled(q.v), say.Word(" and ")))
	case a.NeedsLastCommit():
		q.Linef("a new leader can be elected if the others learn of the last commit before the leader stops")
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
		if !n.Up || len(n.Config.Voters) == 0 || sameVoters(n.Config, then.Config) {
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

// chances says for each node whether it would win if it asked for votes now, and who would refuse.
// It leaves out the nodes that are already asking.
func (q *question) chances() {
	var sure []view.NodeID
	for _, n := range q.v.Nodes {
		if !n.Up || n.Role == view.Candidate || n.Role == view.PreCandidate {
			continue
		}
		if why := q.cannotCampaign(n); why != nil {
			q.Linef("%s", why)
			continue
		}
		won, reasons := q.wouldWin(n)
		switch {
		case len(reasons) == 0:
			sure = append(sure, n.ID)
		case won:
			q.Linef("%v would win if it asked for votes now, although %s", n.ID, say.Join(reasons, "; "))
		default:
			q.Linef("%v would lose if it asked for votes now: %s", n.ID, say.Join(reasons, "; "))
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

// wouldWin reports whether a node would win if it asked for votes now. reasons says why some voters
// would not vote for it.
func (q *question) wouldWin(n *view.Node) (won bool, reasons []*say.Text) {
	r := requestOf(n, timing(q.v))
	if why := withoutOwnVote(n); why != nil {
		reasons = append(reasons, why)
	}
	granted := map[view.NodeID]bool{n.ID: len(reasons) == 0}
	hasMajority := func() bool { return n.Config.Majority(func(id view.NodeID) bool { return granted[id] }) }
	if hasMajority() {
		return true, nil // it asks nobody
	}
	deposed := false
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
			deposed = deposed || why != nil && rejectionDeposes(voter, r, hasMajority())
		}
		if granted[id] = why == nil; why != nil {
			reasons = append(reasons, why)
		}
	}
	return hasMajority() && !deposed, reasons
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

// nextTimeout says which node's election timeout ends first.
func (q *question) nextTimeout() {
	o := q.later()
	timers := slices.DeleteFunc(slices.Clone(q.v.Nodes), func(n *view.Node) bool {
		return !n.Up || n.Role == view.Leader || !o.mayCampaign(o.Node(n.ID))
	})
	slices.SortStableFunc(timers, func(a, b *view.Node) int { return timeoutIn(a) - timeoutIn(b) })
	if len(timers) == 0 || !o.timesOut(timers[0].ID) || slices.ContainsFunc(q.v.Nodes, (*view.Node).Starting) {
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
