package why

import (
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/explain/whycause"
	"raftviz/cluster/history"
	"raftviz/cluster/nodefacts"
	"raftviz/cluster/say"
	"raftviz/cluster/setting"
	"raftviz/cluster/view"
)

// maxElectionSteps limits how many steps of an election are read.
const maxElectionSteps = 20_000

// leadingRefusals is the number of refused votes that come before the other causes. They leave a line for the start.
const leadingRefusals = 2

// Election describes the last election that began up to step `at`: which node started it and why,
// who voted for the node and who refused, and who won. A request for pre-votes starts an election
// too. It also says why the elections since the previous win have failed.
func Election(h *history.Kept, at int, s setting.Settings) say.Sayer {
	q := &election{question: newQuestion(h, at, s)}
	if !nodefacts.IsExplainable(q.v) {
		return q.onlyObserved(q.observedElection)
	}
	if !q.find() {
		q.Linef("no node has asked for votes in the steps that are kept")
		if h.Oldest() == 0 && !recorded(q.v) {
			q.nextTimeout()
		}
		return &q.Lines
	}
	q.useRows()
	failed := q.failedBefore()
	q.follow()
	if q.rows == nil {
		q.tellInOrder()
	} else {
		q.tellInRows(failed)
	}
	q.tellSuccessor()
	q.tellFailures(failed)
	return q.result()
}

// tellInOrder tells the election of a recording line by line.
func (q *election) tellInOrder() {
	q.tellCause()
	q.sayStart()
	q.tellTimeout()
	q.tellPreVote()
	q.tellVotes()
	q.tellEnd()
}

// tellInRows tells the result first, and then its causes. failed has the earlier elections.
func (q *election) tellInRows(failed []*election) {
	q.sayStart()
	q.inFirstLine(q.tellEnd)
	q.inCauses(func() {
		q.tellSpeeds(failed)
		q.tellSlowLinks(failed)
		q.tellSplit(failed)
		q.tellCause()
		if q.role == view.Leader {
			q.tellTimeout()
			q.tellTurnout()
		} else { // the voters decide why it has not won
			q.tellTurnout()
			q.tellTimeout()
		}
		q.tellForced()
	})
	q.tellPreVote()
	q.tellVotes()
}

// election is the question how the last election began, went on and ended.
type election struct {
	*question
	// node is the node that started it, as it was after that step.
	node *view.Node
	step int
	// cause is Ticked if its election timeout ended, Campaigned if a user ran the command
	// "campaign", and RoleChanged if the leader transferred its leadership.
	cause view.EventKind
	// preWon is the step in which the node had won the pre-vote, 0 for none.
	preWon int
	// role is the node's role at the end of the election, and end the step in which it got this
	// role. While the election runs, role is Candidate or PreCandidate. down is set if the node went down in step end.
	end  int
	role view.Role
	down bool
	// repeated is set if the node started its next election in step end.
	repeated bool
}

// find finds the last election, and reports whether there is one. If several nodes asked for votes
// at the same time, it takes the node that won.
func (q *election) find() bool {
	winner := view.NodeID(0)
	for step := q.at; step >= q.h.Oldest(); step-- {
		events := q.h.Step(step).Events
		for i := range events {
			if e := &events[i]; winner == 0 && became(e, e.Node, view.Leader) {
				winner = e.Node
			}
		}
		if n, cause := q.campaign(step); n != nil && (winner == 0 || n.ID == winner) {
			q.node, q.step, q.cause = n, step, cause
			return true
		}
	}
	return false
}

// campaign returns the node that started an election in a step, and the cause. The node is nil for none.
func (q *question) campaign(step int) (*view.Node, view.EventKind) {
	s := q.h.Step(step)
	if s.Kind == view.KindTake {
		return q.campaignInReady(step, s.Events)
	}
	has := func(id view.NodeID, kinds ...view.EventKind) bool {
		return slices.ContainsFunc(s.Events, func(e view.Event) bool { return e.Node == id && slices.Contains(kinds, e.Kind) })
	}
	for i := range s.Events {
		e := &s.Events[i]
		n := s.View.Node(e.Node)
		if n == nil || !canStartElection(s, e) || has(n.ID, view.Refused) {
			continue
		}
		// A pre-candidate that asks again changes neither its role nor its term.
		if n.Role == view.PreCandidate || n.Role != view.Follower && has(n.ID, view.RoleChanged, view.TermChanged) {
			return n, e.Kind
		}
	}
	return nil, 0
}

// canStartElection reports whether an event is a command to campaign, the end of a timer, or the effect of a MsgTimeoutNow.
// An only voter leads at once, so its tick has the heartbeat timer.
func canStartElection(s *view.Step, e *view.Event) bool {
	switch e.Kind {
	case view.Campaigned:
		return true
	case view.Ticked:
		return e.EndsTimeout()
	case view.RoleChanged:
		return !e.Became(view.Follower) && s.Message != nil && s.Message.Type == raftpb.MsgTimeoutNow
	}
	return false
}

// campaignInReady does the same for a step in which a program took a Ready. The recording of a program shows a new role
// only there, and what has caused it in an earlier step.
func (q *question) campaignInReady(step int, events []view.Event) (*view.Node, view.EventKind) {
	n := q.h.Step(step).View.Node(q.h.Step(step).Node)
	changed := slices.ContainsFunc(events, func(e view.Event) bool { return e.Kind == view.RoleChanged || e.Kind == view.TermChanged })
	if n == nil || !changed || n.Role == view.Follower || step == q.h.Oldest() {
		return nil, 0
	}
	before := q.h.Step(step - 1).View.Node(n.ID)
	if before == nil || before.Role == view.PreCandidate || before.Role == view.Candidate && n.Role == view.Leader {
		return nil, 0 // the election had begun before
	}
	_, e := q.h.Last(step-1, func(_ int, e *view.Event) bool {
		if m := e.Message(); m != nil && e.Kind == view.Delivered {
			return m.To == n.ID && m.Type == raftpb.MsgTimeoutNow
		}
		return e.Node == n.ID && (e.Kind == view.Campaigned || e.Kind == view.Took)
	})
	switch {
	case e != nil && e.Kind == view.Delivered:
		return n, view.RoleChanged
	case e != nil && e.Kind == view.Campaigned:
		return n, view.Campaigned
	}
	return n, view.Ticked
}

// became reports whether an event says that node id got a role.
func became(e *view.Event, id view.NodeID, role view.Role) bool {
	return e.Kind == view.RoleChanged && e.Node == id && e.Became(role)
}

// electedIn returns the last step in which a node became leader, and that event. The event is nil if it is no longer kept.
func (q *question) electedIn(id view.NodeID) (int, *view.Event) {
	return q.h.Last(q.at, func(_ int, e *view.Event) bool { return became(e, id, view.Leader) })
}

// tellCause names the command, the transfer or the fault that has led to the election.
func (q *election) tellCause() {
	switch lead := q.formerLeader(); {
	case q.cause == view.RoleChanged:
		q.tellTransfer()
		if nodefacts.TimingOf(q.v).PreVote {
			q.Linef("PreVote is on, but a campaign for a transfer never begins with a pre-vote")
		}
	case q.cause == view.Campaigned && recorded(q.v):
		q.Linef("the program had told %v to campaign", q.node.ID)
	case recorded(q.v): // the faults are unknown
	case q.cause == view.Campaigned:
		q.Linef(`the command "campaign %d" was the cause`, q.node.ID)
	case lead != 0:
		q.tellSilence(lead)
	}
}

// formerLeader returns the leader that the node knew before the election, or else the last one. It is 0 for none.
func (q *election) formerLeader() view.NodeID {
	if before := q.h.Step(max(q.step-1, q.h.Oldest())).View.Node(q.node.ID); before != nil && before.Lead != 0 {
		return before.Lead
	}
	if _, e := q.h.Last(q.step-1, func(_ int, e *view.Event) bool { return became(e, e.Node, view.Leader) }); e != nil {
		return e.Node
	}
	return 0
}

// isPreVote reports whether the node has only asked for pre-votes. Call it after follow.
func (q *election) isPreVote() bool {
	return q.node.Role == view.PreCandidate && q.preWon == 0 && q.role != view.Leader
}

// sayStart says which node started the election.
func (q *election) sayStart() {
	n := q.node
	r := nodefacts.RequestOf(n, nodefacts.TimingOf(q.v))
	if n.Role == view.Leader {
		r.Term = n.Term
	}
	if q.isPreVote() {
		q.Linef("%v started the last pre-vote in %s, to lead term %d", n.ID, q.moment(q.step), r.Term)
		return
	}
	q.Linef("%v started the last election in %s, to lead term %d", n.ID, q.moment(q.step), r.Term)
}

// tellTimeout says after which timeout the election began, if it did.
func (q *election) tellTimeout() {
	before := q.h.Step(max(q.step-1, q.h.Oldest())).View.Node(q.node.ID)
	if q.cause != view.Ticked || before == nil {
		return
	}
	lead := q.formerLeader()
	if recorded(q.v) {
		q.tellRecorded(lead)
		return
	}
	ticks, stalled := q.ticksOfSilence(before)
	var text *say.Text
	switch {
	case lead == 0 && (q.h.Oldest() > 0 || slices.ContainsFunc(q.h.Step(0).Nodes, hasPast)):
		text = say.New("the election timeout of %v had ended after %d ticks, and it knew no leader", q.node.ID, ticks)
	case lead == 0:
		text = say.New("the election timeout of %v had ended after %d ticks, and no node had led before", q.node.ID, ticks)
	case before.Lead != 0:
		text = say.New("the election timeout of %v had ended: it had heard nothing from leader %v for %d ticks", q.node.ID, lead, ticks)
	default:
		text = say.New("the election timeout of %v had ended after %d ticks, and it knew no leader; the last leader was %v", q.node.ID, ticks, lead)
	}
	text = q.addClusterTime(text, before, ticks)
	if stalled > 0 {
		text = say.New("%s; its timer had not counted %d ticks in which it was stalled", text, stalled)
	}
	q.Linef("%s", text)
}

// tellTransfer names the leader whose MsgTimeoutNow has started the election.
func (q *election) tellTransfer() {
	_, e := q.h.Last(q.step, func(_ int, e *view.Event) bool {
		m := e.Message()
		return e.Kind == view.Delivered && m.To == q.node.ID && m.Type == raftpb.MsgTimeoutNow
	})
	if e == nil {
		return
	}
	m := e.Message()
	transfers := func(step int) bool {
		l := q.h.Step(step).View.Node(m.From)
		return l != nil && l.Up && l.Transferee == m.To
	}
	if transfers(q.step) {
		q.Linef("leader %v was transferring its leadership", m.From)
		return
	}
	ended, end := q.h.Last(q.step, func(step int, e *view.Event) bool {
		canEnd := e.Kind == view.TransferAborted || e.Kind == view.TransferStarted || e.Kind == view.RoleChanged || wentDown(e, m.From)
		return e.Node == m.From && canEnd && transfers(step-1)
	})
	if end == nil { // the steps do not show the transfer
		q.Linef("leader %v had begun to transfer its leadership", m.From)
		return
	}
	q.Linef("a late MsgTimeoutNow was the cause: #%d arrived after the transfer from %v had ended", m.ID, m.From)
	q.Linef("in %s: %s", q.moment(ended), end)
}

// follow reads the steps of the election up to its end.
func (q *election) follow() {
	q.role, q.end = q.node.Role, q.step
	for step := q.step + 1; step <= q.at && q.runs(); step++ {
		if n, _ := q.campaign(step); n != nil && n.ID == q.node.ID {
			q.repeated, q.end = true, step
			return
		}
		events := q.h.Step(step).Events
		for i := range events {
			switch e := &events[i]; {
			case wentDown(e, q.node.ID):
				q.down, q.end = true, step
			case e.Kind == view.RoleChanged && e.Node == q.node.ID && !e.Became(view.PreCandidate):
				if q.role == view.PreCandidate && e.Became(view.Candidate) {
					q.preWon = step
				}
				q.role, q.end = e.Role(), step
			}
		}
	}
	if q.runs() {
		q.end = q.at
	}
}

// runs reports whether follow has found no end of the election.
func (q *election) runs() bool {
	return !q.down && !q.repeated && (q.role == view.Candidate || q.role == view.PreCandidate)
}

// lastRound returns the step of the election's last request, the candidate after that step, and the fate of the request.
func (q *election) lastRound() (began int, candidate *view.Node, rd *round) {
	began, last := max(q.step, q.preWon), q.end
	if q.repeated {
		last-- // that step belongs to the next election
	}
	candidate = q.h.Step(began).View.Node(q.node.ID)
	return began, candidate, q.roundOf(nodefacts.RequestOf(candidate, nodefacts.TimingOf(q.v)), began, last)
}

func (q *election) tellPreVote() {
	if q.preWon > 0 {
		q.Linef("a quorum granted its pre-vote by %s; then it asked for votes", q.moment(q.preWon))
	}
}

// tellTurnout names the votes that the candidate has got. If it has not won, it also says what the other voters have done.
func (q *election) tellTurnout() {
	_, candidate, rd := q.lastRound()
	counted := rd.counted(candidate)
	if len(counted) > 0 && rd.request.Type == raftpb.MsgVote {
		rank := whycause.Effect
		if q.role != view.Leader && !q.runs() {
			rank = whycause.Aside
		}
		q.sayRanked(rank, whycause.Cause{Text: sayVotes(counted, candidate.ID, rd.request.Term)})
	}
	refusals := 0
	for _, id := range nodefacts.AllVoters(candidate.Config) {
		isTold := id == candidate.ID || rd.request.Type == raftpb.MsgVote && slices.Contains(counted, id)
		switch outcome := rd.outcome(id); {
		case q.role == view.Leader:
		case q.runs() && rd.isUncounted(candidate, id):
			q.Linef("%v %s", id, q.vote(q.v.Node(candidate.ID), id, rd))
		case outcome != nil && rd.ballot(id).miss() == missRefused && refusals < leadingRefusals:
			refusals++
			q.sayRanked(whycause.Root, whycause.Cause{Text: say.New("%v %s", id, outcome)})
		case outcome != nil && !isTold:
			q.Linef("%v %s", id, outcome)
		}
	}
}

// tellForced names the voters whose lease a transfer has overridden.
func (q *election) tellForced() {
	_, candidate, rd := q.lastRound()
	forced := slices.DeleteFunc(nodefacts.AllVoters(candidate.Config), func(id view.NodeID) bool { return !rd.ballot(id).forced })
	if len(forced) > 0 {
		q.Linef("the MsgVote of a transfer overrides a lease; %s would have ignored any other candidate", names(forced, say.Word(" and ")))
	}
}

// tellVotes says how each voter has reacted to the request.
func (q *election) tellVotes() {
	_, candidate, rd := q.lastRound()
	for _, id := range nodefacts.AllVoters(candidate.Config) {
		switch outcome := rd.outcome(id); {
		case q.runs() && rd.isUncounted(candidate, id) && !recorded(q.v):
			q.Linef("  %v  %s", id, q.vote(q.v.Node(candidate.ID), id, rd))
		case id == q.node.ID:
		case outcome != nil:
			q.Linef("  %v  %s", id, outcome)
		case q.role == view.Leader:
			q.Linef("  %v  had not answered when it won", id)
		case (q.role == view.Follower || q.down) && q.isPreVote():
			q.Linef("  %v  had not answered when the pre-vote ended", id)
		case q.role == view.Follower || q.down:
			q.Linef("  %v  had not answered when the election ended", id)
		default:
			q.Linef("  %v  has not answered", id)
		}
	}
}

// tellEnd says how the election ended.
func (q *election) tellEnd() {
	id := q.node.ID
	switch {
	case q.down:
		q.Linef("%v did not win: it went down in %s", id, q.moment(q.end))
	case q.role == view.Leader:
		q.Linef("%v won in %s", id, q.moment(q.end))
	case q.role == view.Follower:
		q.Linef("%v did not win: it became a follower again in %s", id, q.moment(q.end))
	case q.role == view.PreCandidate && q.isBlockedBy((*ballot).isDeclined):
		q.Linef("%v has lost its pre-vote, so it has not raised its term", id)
	case q.isBlockedBy((*ballot).isRefused):
		q.Linef("%v has lost, because too many voters have refused", id)
	case q.leader != nil && q.role == view.Candidate && q.leader.Term == q.v.Node(id).Term:
		q.Linef("%v has lost, because %v has won this term", id, q.leader.ID)
	case q.isPreVote():
		q.Linef("%v has not won its pre-vote yet; it needs %s", id, nodefacts.SayMajority(q.v.Node(id).Config))
	default:
		q.Linef("%v has not won yet; it needs %s", id, nodefacts.SayMajority(q.v.Node(id).Config))
	}
}

// isBlockedBy reports whether the voters of the last request are no quorum without those whose ballot matches.
func (q *election) isBlockedBy(matches func(*ballot) bool) bool {
	_, candidate, rd := q.lastRound()
	return !recorded(q.v) && !candidate.Config.Majority(func(id view.NodeID) bool { return !matches(rd.ballot(id)) })
}

// tellSuccessor says in which configuration a running election counts, and who leads now if that is not its winner.
func (q *election) tellSuccessor() {
	if q.runs() {
		q.oldConfigurations([]view.NodeID{q.node.ID})
	}
	if l := q.leader; l != nil && (q.role != view.Leader || l.ID != q.node.ID) {
		step, won := q.electedIn(l.ID)
		q.inCauses(func() {
			q.Linef("%v has led term %d since %s; try: why election %d", l.ID, l.Term, q.momentOf(step, won), step)
		})
	}
}
