package why

import (
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster"
	"raftviz/cluster/history"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// maxElectionSteps limits how many steps of an election are read.
const maxElectionSteps = 20_000

// Election describes the last election that began up to step `at`: which node started it and why,
// who voted for the node and who refused, and who won. A request for pre-votes starts an election
// too.
func Election(h *history.Kept, at int, s cluster.Settings) say.Sayer {
	q := &election{question: newQuestion(h, at, s), answers: map[view.NodeID]*say.Text{}}
	if !q.find() {
		q.Linef("no node has asked for votes in the steps that are kept")
		if h.Oldest() == 0 && !recorded(q.v) {
			q.nextTimeout()
		}
		return &q.Lines
	}
	q.tellStart()
	q.follow()
	q.tellVotes()
	q.tellEnd()
	return &q.Lines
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
	// asked is the message with which the leader transferred its leadership: RoleChanged.
	asked *view.Message
	// answers says for each voter how it has reacted to the request, nil for not yet.
	answers map[view.NodeID]*say.Text
	// preWon is the step in which the node had won the pre-vote, 0 for none.
	preWon int
	// role is the node's role at the end of the election, and end the step in which it got this
	// role. While the election runs, role is Candidate or PreCandidate.
	end  int
	role view.Role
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
		if n, cause := q.campaign(step, events); n != nil && (winner == 0 || n.ID == winner) {
			q.node, q.step, q.cause = n, step, cause
			return true
		}
	}
	return false
}

// campaign returns the node that started an election in a step, and the cause. The node is nil for none.
func (q *election) campaign(step int, events []view.Event) (*view.Node, view.EventKind) {
	m := q.h.Step(step).Message
	if q.h.Step(step).Kind == view.KindTake {
		return q.campaignInReady(step, events)
	}
	for _, e := range events {
		switch {
		case e.Kind == view.Campaigned:
		case e.Kind == view.Ticked && e.Count == 0 && e.Subject == view.ElectionTimer:
		case e.Kind == view.RoleChanged && e.Subject == view.Candidate && m != nil && m.Type == raftpb.MsgTimeoutNow:
		default:
			continue
		}
		q.asked = m
		n := q.h.Step(step).View.Node(e.Node)
		began := slices.ContainsFunc(events, func(r view.Event) bool {
			return (r.Kind == view.RoleChanged || r.Kind == view.TermChanged) && r.Node == e.Node
		})
		// A pre-candidate that asks again changes neither its role nor its term.
		if n != nil && (n.Role == view.PreCandidate || began && n.Role != view.Follower) {
			return n, e.Kind
		}
	}
	return nil, 0
}

// campaignInReady does the same for a step in which a program took a Ready. The recording of a program shows a new role
// only there, and what has caused it in an earlier step.
func (q *election) campaignInReady(step int, events []view.Event) (*view.Node, view.EventKind) {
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
		if m, ok := e.Subject.(*view.Message); ok && e.Kind == view.Delivered {
			return m.To == n.ID && m.Type == raftpb.MsgTimeoutNow
		}
		return e.Node == n.ID && (e.Kind == view.Campaigned || e.Kind == view.Took)
	})
	switch {
	case e != nil && e.Kind == view.Delivered:
		q.asked = e.Subject.(*view.Message)
		return n, view.RoleChanged
	case e != nil && e.Kind == view.Campaigned:
		return n, view.Campaigned
	}
	return n, view.Ticked
}

// became reports whether an event says that node id got a role.
func became(e *view.Event, id view.NodeID, role view.Role) bool {
	return e.Kind == view.RoleChanged && e.Node == id && e.Subject == role
}

// electedIn returns the last step in which a node became leader, or the oldest step if that is no
// longer kept.
func (q *question) electedIn(id view.NodeID) int {
	step, _ := q.h.Last(q.at, func(_ int, e *view.Event) bool { return became(e, id, view.Leader) })
	return step
}

// tellStart says which node started the election, and why.
func (q *election) tellStart() {
	n, before := q.node, q.h.Step(max(q.step-1, q.h.Oldest())).View.Node(q.node.ID)
	r := requestOf(n, q.s)
	if n.Role == view.Leader {
		r.Term = n.Term
	}
	q.Linef("%v started the last election in %s, to lead term %d", n.ID, q.moment(q.step), r.Term)
	switch {
	case q.cause == view.Campaigned && recorded(q.v):
		q.Linef("the program had told it to campaign")
		return
	case q.cause == view.Campaigned:
		q.Linef(`the command "campaign %d" started it`, n.ID)
		return
	case q.cause == view.RoleChanged:
		q.Linef("leader %v had asked it to campaign, to transfer its leadership", q.asked.From)
		return
	case before == nil:
		return
	}
	lead, ticks := before.Lead, before.ElectionElapsed+1
	if lead == 0 {
		if _, e := q.h.Last(q.step-1, func(_ int, e *view.Event) bool { return became(e, e.Node, view.Leader) }); e != nil {
			lead = e.Node
		}
	}
	switch {
	case recorded(q.v):
		q.tellRecorded(lead)
		return
	case lead == 0:
		q.Linef("its election timeout had ended after %d ticks, and no node had led before", ticks)
		return
	case before.Lead != 0:
		q.Linef("its election timeout had ended: it had heard nothing from leader %v for %d ticks", lead, ticks)
	default:
		q.Linef("its election timeout had ended after %d ticks without a leader; the last leader was %v", ticks, lead)
	}
	q.tellSilence(lead)
}

// tellSilence says why the node got no message from a leader before it asked for votes.
func (q *election) tellSilence(lead view.NodeID) {
	v, id := &q.h.Step(q.step).View, q.node.ID
	l, why := v.Node(lead), v.Links.Between(lead, id)
	switch {
	case l != nil && l.Unobserved():
		q.Linef("%v runs in another process, so it is not known here whether it was down or cut off", lead)
	case l == nil || !l.Up:
		q.Linef("%v has been down since %s", lead, q.timeOfLast(func(_ int, e *view.Event) bool {
			return (e.Kind == view.Crashed || e.Kind == view.Stopped || e.Kind == view.Ended) && e.Node == lead
		}))
	case l.Role != view.Leader:
		q.tellStepDown(lead)
	case why != nil:
		q.Linef("%s, since %s", why, q.timeOfLast(func(step int, e *view.Event) bool {
			return e.Kind == view.LinksChanged && q.h.Step(step-1).View.Links.Between(lead, id) == nil
		}))
	default:
		q.tellNoHeartbeat(v, l)
	}
}

// tellNoHeartbeat says why no heartbeat of a running leader came to the node while its
// election timer ran.
func (q *election) tellNoHeartbeat(v *view.View, l *view.Node) {
	lost, ticks := 0, 0
	var why *say.Text
	for step, began := q.step-1, false; step >= q.h.Oldest() && !began; step-- {
		for _, e := range q.h.Step(step).Events {
			switch {
			case e.Kind == view.Lost || e.Kind == view.Dropped:
				if m := e.Subject.(*view.Message); m.From == l.ID && m.To == q.node.ID {
					lost++
					why = e.Reason
				}
			case e.Kind == view.Ticked && e.Node == l.ID:
				ticks++
			case e.Kind == view.Ticked && e.Node == q.node.ID && e.Count <= 1:
				began = true
			}
		}
	}
	inFlight := slices.IndexFunc(v.Messages, func(f view.InFlight) bool { return f.From == l.ID && f.To == q.node.ID })
	switch {
	case lost > 0 && why != nil:
		q.Linef("%d messages from %v were lost: %s", lost, l.ID, why)
	case lost > 0:
		q.Linef("%d messages from %v were dropped", lost, l.ID)
	case ticks < q.s.Heartbeat:
		q.Linef("%v had not ticked often enough in this time to send a heartbeat", l.ID)
	case inFlight >= 0:
		q.Linef("#%d, a %v from %v, was still in flight", v.Messages[inFlight].ID, v.Messages[inFlight].Type, l.ID)
	case l.Ready != nil || l.ReadyWaiting:
		q.Linef("%v had heartbeats to send, but had not finished its Ready", l.ID)
	default:
		q.Linef("%v sent heartbeats, but none arrived in time", l.ID)
	}
}

// tellStepDown says why a running leader stopped leading.
func (q *election) tellStepDown(lead view.NodeID) {
	step, e := q.h.Last(q.step, func(_ int, e *view.Event) bool { return became(e, lead, view.Follower) })
	switch {
	case e == nil:
	case q.h.Step(step).Events[0].Kind == view.Ticked:
		q.Linef("%v had stepped down in %s, because it had not heard from a quorum (CheckQuorum)", lead, q.moment(step))
	default:
		q.Linef("%v had stepped down in %s, because it had learned of term %d", lead, q.moment(step), e.Term)
	}
}

// timeOfLast returns the time of the last matching event up to the election, or of the oldest step if
// the event is no longer kept.
func (q *election) timeOfLast(matches func(step int, e *view.Event) bool) *say.Text {
	step, _ := q.h.Last(q.step, matches)
	return q.moment(step)
}

// follow reads the steps of the election up to its end.
func (q *election) follow() {
	q.role, q.end = q.node.Role, q.step
	if q.node.Role == view.Leader {
		return
	}
	q.h.Walk(q.step, func(step int, events []view.Event) bool {
		if step > q.at || step > q.step+maxElectionSteps {
			return false
		}
		for i := range events {
			e := &events[i]
			switch e.Kind {
			case view.Delivered:
				q.delivered(step, e.Subject.(*view.Message))
			case view.Lost, view.Dropped:
				q.lost(e)
			case view.RoleChanged:
				if e.Node == q.node.ID && step > q.step {
					q.changedRole(step, e.Subject.(view.Role))
				}
			}
		}
		return q.role == view.Candidate || q.role == view.PreCandidate
	})
}

// changedRole records a new role of the node.
func (q *election) changedRole(step int, role view.Role) {
	if role != view.PreCandidate {
		q.role, q.end = role, step
	}
	if q.role == view.Candidate {
		q.preWon = step
		clear(q.answers) // from now on they are about the vote itself
	}
}

// isRequest reports whether a message asks for a vote or a pre-vote for the node.
func (q *election) isRequest(m *view.Message) bool {
	return m.From == q.node.ID && (m.Type == raftpb.MsgVote || m.Type == raftpb.MsgPreVote)
}

// delivered records how a voter reacts to the request. For a voter in another process, it records
// the answer when that is delivered.
func (q *election) delivered(step int, m *view.Message) {
	switch {
	case q.isRequest(m):
		voter := q.h.Step(step - 1).View.Node(m.To)
		if voter == nil || !voter.Up {
			return
		}
		q.answers[m.To] = say.New("voted for it")
		if why := refusal(voter, m, q.s); why != nil {
			q.answers[m.To] = say.New("did not vote for it: %s", why)
		}
	case m.To == q.node.ID && (m.Type == raftpb.MsgVoteResp || m.Type == raftpb.MsgPreVoteResp) && q.answers[m.From] == nil:
		q.answers[m.From] = say.New("voted for it")
		if m.Reject {
			q.answers[m.From] = say.New("did not vote for it")
		}
	}
}

// lost records that a voter did not get the request.
func (q *election) lost(e *view.Event) {
	m := e.Subject.(*view.Message)
	if !q.isRequest(m) {
		return
	}
	q.answers[m.To] = say.New("did not get the request: it was dropped")
	if e.Reason != nil {
		q.answers[m.To] = say.New("did not get the request: %s", e.Reason)
	}
}

// tellVotes says how each voter has reacted to the request.
func (q *election) tellVotes() {
	if q.preWon > 0 {
		q.Linef("a quorum granted its pre-vote by %s; then it asked for votes", q.moment(q.preWon))
	}
	for _, id := range members(q.node.Config) {
		switch answer := q.answers[id]; {
		case id == q.node.ID:
		case answer != nil:
			q.Linef("  %v  %s", id, answer)
		case q.role == view.Leader:
			q.Linef("  %v  had not answered when it won", id)
		default:
			q.Linef("  %v  has not answered", id)
		}
	}
}

// tellEnd says how the election ended, and who leads now.
func (q *election) tellEnd() {
	id := q.node.ID
	switch q.role {
	case view.Leader:
		q.Linef("%v won in %s", id, q.moment(q.end))
	case view.Follower:
		q.Linef("%v did not win: it became a follower again in %s", id, q.moment(q.end))
	default:
		q.Linef("%v has not won yet; it needs %s", id, majorities(halves(q.v, q.node)))
	}
	if l := q.leader; l != nil && (q.role != view.Leader || l.ID != id) {
		step := q.electedIn(l.ID)
		q.Linef("%v has led term %d since %s; try: goto %d, why election", l.ID, l.Term, q.moment(step), step)
	}
}
