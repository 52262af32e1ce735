package why

import (
	"cmp"
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/nodefacts"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// decision returns whether a voter has granted the request that it received in a step, and any known reason if not. voter
// is the node before the step.
func (q *question) decision(step int, voter *view.Node, r *view.Message) (granted bool, refusal *say.Text) {
	for _, e := range q.h.Step(step).Events {
		switch {
		case e.Node != voter.ID:
		case e.Kind == view.Rejected:
			return false, e.Rejection().Reason()
		case e.Kind == view.Ignored:
			return false, say.New("the request was ignored, because %s", e.Reason)
		case e.Kind == view.VoteIgnored && voter.Lead == voter.ID:
			return false, say.New("%v leads and ignores other candidates, because CheckQuorum is on", voter.ID)
		case e.Kind == view.VoteIgnored && voter.ClockSkew != 0:
			return false, say.New("%v has heard from leader %v, and measures its lease with a clock at %d%%", voter.ID, voter.Lead, voter.ClockPercent())
		case e.Kind == view.VoteIgnored:
			return false, say.New("%v has heard from leader %v, whose lease ends in %d ticks", voter.ID, voter.Lead, e.LeaseTicks())
		}
	}
	if rejection := voter.RejectionOf(r); rejection != nil { // recordings do not have the event
		return false, rejection.Reason()
	}
	return nodefacts.WouldGrant(voter, r, nodefacts.TimingOf(q.v)), nil
}

// round is one request of a candidate for votes or for pre-votes, and what has become of it at each voter.
type round struct {
	request *view.Message
	ballots map[view.NodeID]*ballot
	// ownCounted is set once raft 3.7 has counted the candidate's own vote.
	ownCounted bool
}

// ballot is what has become of a request at one voter.
type ballot struct {
	// decided is set once the voter has received the request. Then it has granted it, or refusal says why not. refusal is
	// nil for a voter in another process.
	decided, granted bool
	refusal          *say.Text
	// ignored is set if the voter has dropped the request without an answer.
	ignored bool
	// received is the step that the refusal describes.
	received int
	// forced is set if the voter was inside a lease, which the request of a transfer has overridden.
	forced bool
	// counted is set once the candidate has received the answer.
	counted bool
	// wentDown is set if the voter went down after it had decided, with no answer in flight.
	wentDown bool
	// lostRequest and lostAnswer say why a message did not arrive, nil if none was lost.
	lostRequest, lostAnswer *say.Text
}

// roundOf reads the steps from one to another, and returns what has become of the request r in them.
func (q *question) roundOf(r *view.Message, from, to int) *round {
	rd := &round{request: r, ballots: map[view.NodeID]*ballot{}}
	q.h.Walk(from, func(step int, events []view.Event) bool {
		for i := range events {
			e := &events[i]
			switch m := e.Message(); {
			case e.Node == r.From && e.CountsOwnVote():
				rd.ownCounted = step > from // in the first step, it is the pre-vote
			case e.Kind == view.Crashed || e.Kind == view.Stopped:
				rd.voterWentDown(&q.h.Step(step).View, e.Node)
			case m == nil:
			case rd.asks(m):
				rd.ballot(m.To).request(q, step, e)
			case rd.answers(m):
				rd.ballot(m.From).answer(e)
			}
		}
		return step < min(to, from+maxElectionSteps)
	})
	return rd
}

func (rd *round) ballot(id view.NodeID) *ballot {
	if rd.ballots[id] == nil {
		rd.ballots[id] = &ballot{}
	}
	return rd.ballots[id]
}

// voterWentDown records that a node is down in v. Recordings and other processes do not show each message in flight.
func (rd *round) voterWentDown(v *view.View, id view.NodeID) {
	isAnswer := func(m view.InFlight) bool { return m.From == id && rd.answers(m.Message) }
	if b := rd.ballot(id); b.decided && !recorded(v) && !v.HasRemote() {
		b.wentDown = !slices.ContainsFunc(v.Messages, isAnswer)
	}
}

// asks reports whether a message is the request.
func (rd *round) asks(m *view.Message) bool {
	return m.From == rd.request.From && m.Type == rd.request.Type && m.Term == rd.request.Term
}

func (rd *round) isPreVote() bool { return rd.request.Type == raftpb.MsgPreVote }

func (rd *round) answerType() raftpb.MessageType {
	if rd.isPreVote() {
		return raftpb.MsgPreVoteResp
	}
	return raftpb.MsgVoteResp
}

// answers reports whether a message is an answer to the request. The rejection of a pre-vote has the voter's own term.
func (rd *round) answers(m *view.Message) bool {
	r := rd.request
	if r.Type == raftpb.MsgPreVote {
		return m.To == r.From && m.Type == raftpb.MsgPreVoteResp && (m.Term == r.Term || m.Reject && m.Term >= r.Term-1)
	}
	return m.To == r.From && m.Type == raftpb.MsgVoteResp && m.Term == r.Term
}

// request records an event of the request.
func (b *ballot) request(q *question, step int, e *view.Event) {
	m := e.Message()
	decidesAnew := !b.granted || b.diedWithAnswer()
	switch voter := q.h.Step(step - 1).View.Node(m.To); {
	case e.Kind == view.Lost || e.Kind == view.Dropped:
		b.lostRequest = whyLost(e)
	case e.Kind == view.Delivered && voter != nil && voter.Up && decidesAnew:
		b.decided, b.received, b.wentDown = true, step, false
		b.granted, b.refusal = q.decision(step, voter, m)
		b.ignored = ignores(q.h.Step(step), voter.ID)
		b.forced = b.granted && m.Context == nodefacts.CampaignTransfer && nodefacts.InLease(voter, m, nodefacts.TimingOf(q.v))
	}
}

// ignores reports whether a voter has dropped the request that it has received in a step.
func ignores(step *view.Step, voter view.NodeID) bool {
	return slices.ContainsFunc(step.Events, func(e view.Event) bool {
		return e.Node == voter && (e.Kind == view.Ignored || e.Kind == view.VoteIgnored)
	})
}

// isDeclined reports whether the voter has refused or ignored the request.
func (b *ballot) isDeclined() bool { return b.miss() == missRefused }

func (b *ballot) isRefused() bool { return b.isDeclined() && !b.ignored }

// diedWithAnswer reports whether the voter went down before it sent its answer.
func (b *ballot) diedWithAnswer() bool { return b.wentDown && !b.counted && b.lostAnswer == nil }

// answer records an event of the voter's answer.
func (b *ballot) answer(e *view.Event) {
	switch {
	case e.Kind == view.Lost || e.Kind == view.Dropped:
		b.lostAnswer = whyLost(e)
	case e.Kind == view.Delivered && !b.counted:
		granted := !e.Message().Reject
		if granted != b.granted {
			b.refusal = nil // the answer is that to an earlier request
		}
		b.decided, b.granted, b.counted = true, granted, true
	}
}

// whyLost returns the reason of a Lost or Dropped event.
func whyLost(e *view.Event) *say.Text {
	return cmp.Or(view.Past(e.Reason), say.New("it was dropped"))
}

// outcome says what a voter has done with the request, nil if it has neither received nor missed it.
func (rd *round) outcome(id view.NodeID) *say.Text {
	b := rd.ballot(id)
	var text *say.Text
	switch {
	case !b.decided && b.lostRequest != nil:
		return say.New("did not get the request: %s", b.lostRequest)
	case !b.decided:
		return nil
	case b.refusal != nil && b.ignored:
		return say.New("gave no answer in step %d: %s", b.received, b.refusal)
	case b.refusal != nil && rd.isPreVote():
		return say.New("refused its pre-vote in step %d: %s", b.received, b.refusal)
	case b.refusal != nil:
		return say.New("refused its vote in step %d: %s", b.received, b.refusal)
	case !b.granted && rd.isPreVote():
		return say.New("did not grant its pre-vote")
	case !b.granted:
		return say.New("did not vote for it")
	case rd.isPreVote():
		text = say.New("granted its pre-vote")
	default:
		text = say.New("voted for it")
	}
	switch {
	case b.diedWithAnswer():
		return say.New("%s, but went down before it sent its answer", text)
	case b.lostAnswer != nil && !b.counted:
		return say.New("%s, but its answer was lost: %s", text, b.lostAnswer)
	}
	return text
}

// isUncounted reports whether a voter has granted its vote, but the candidate's raft has not counted it.
func (rd *round) isUncounted(candidate *view.Node, id view.NodeID) bool {
	if id == candidate.ID {
		return !rd.ownCounted && candidate.Raft != view.Raft35
	}
	b := rd.ballot(id)
	return b.granted && !b.counted
}

// tallyVotes says for each voter whether it has voted for candidate n.
func (q *question) tallyVotes(n *view.Node) {
	r := nodefacts.RequestOf(n, nodefacts.TimingOf(q.v))
	if r.Type == raftpb.MsgPreVote {
		q.Linef("%v asks whether it could win term %d (PreVote); it needs %s", n.ID, r.Term, nodefacts.SayMajority(n.Config))
	} else {
		q.Linef("%v asks for votes at term %d; it needs %s", n.ID, r.Term, nodefacts.SayMajority(n.Config))
	}
	rd := q.roundOf(r, q.roundBegan(n), q.at)
	for _, id := range nodefacts.AllVoters(n.Config) {
		q.Linef("  %v  %s", id, q.vote(n, id, rd))
	}
	if n.HasOwnSpeed() {
		return
	}
	if rd.isPreVote() {
		q.Linef("this pre-vote times out in %d ticks", nodefacts.TimeoutIn(n))
	} else {
		q.Linef("this election times out in %d ticks", nodefacts.TimeoutIn(n))
	}
}

// roundBegan returns the step in which a candidate or pre-candidate made its current request.
func (q *question) roundBegan(n *view.Node) int {
	step, _ := q.h.Last(q.at, func(step int, e *view.Event) bool {
		if e.Node != n.ID {
			return false
		}
		started, _ := q.campaign(step)
		return e.Kind == view.RoleChanged || started != nil && started.ID == n.ID
	})
	return step
}

// vote says how a voter has reacted to the request of candidate n, or why it has not.
func (q *question) vote(n *view.Node, id view.NodeID, rd *round) *say.Text {
	if id == n.ID {
		return q.ownVote(n, rd)
	}
	b, voter := rd.ballot(id), q.v.Node(id)
	asks := func(m *view.Message) bool { return m.To == id && rd.asks(m) }
	answers := func(m *view.Message) bool { return m.From == id && rd.answers(m) }
	var next *say.Text
	switch {
	case b.counted:
	case b.decided && b.granted && b.lostAnswer == nil && !b.wentDown:
		next = cmp.Or(q.inFlight(answers, nil), q.unsent(voter, say.New("its answer"), answers), inWaitingReady(voter, n.ID, rd.answerType()))
	case b.decided:
		next = q.inFlight(answers, nil)
	default:
		next = cmp.Or(q.inFlight(answers, nil), q.inFlight(asks, nil), q.unreachable(n.ID, id), q.unsent(n, say.New("the request"), asks),
			inWaitingReady(n, id, rd.request.Type))
	}
	switch outcome := rd.outcome(id); {
	case b.decided && next != nil:
		return say.New("%s; %s", outcome, next)
	case next != nil:
		return next
	case outcome != nil:
		return outcome
	case voter.Unobserved():
		return say.New("runs in another process, so its vote is not known here")
	}
	return say.New("has not received the request")
}

// ownVote says whether raft has counted a candidate's own vote.
func (q *question) ownVote(n *view.Node, rd *round) *say.Text {
	isCounted := rd.ownCounted || n.Raft == view.Raft35
	switch {
	case isCounted && rd.isPreVote():
		return say.New("grants itself a pre-vote")
	case isCounted:
		return say.New("votes for itself")
	case rd.isPreVote() && n.Threads != nil:
		return q.untilSaved(n, say.New("grants itself a pre-vote, but raft counts it only when the append thread has responded"))
	case rd.isPreVote():
		return q.untilAdvance(n, say.New("grants itself a pre-vote, but raft counts it only in Advance"))
	}
	if n.Threads != nil {
		return q.untilSaved(n, say.New("votes for itself, but raft counts this vote only when the append thread has saved it"))
	}
	if n.Kind == view.SteppedProgram {
		return q.untilAdvance(n, say.New("votes for itself, but raft counts this vote only in Advance"))
	}
	return q.untilAdvance(n, say.New("votes for itself, but raft 3.7 counts this vote only in Advance, after the save"))
}

// unreachable returns the reason why node id cannot answer a request for its vote. It is nil if the node can.
func (q *question) unreachable(from, id view.NodeID) *say.Text {
	if o := q.v.Exchange(from, id); o.Lasting() {
		return q.absent(o)
	}
	return nil
}
