package nodefacts

import (
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/view"
)

// This file computes when CheckQuorum makes a leader step down.

// QuorumCheckIn returns when a leader's own election timer ends. Then raft checks the quorum and ends a transfer
// (tickHeartbeat in raft.go).
func QuorumCheckIn(v *view.View, l *view.Node) int {
	return int(l.StalledTicks) + TimingOf(v).Election - int(l.ElectionElapsed)
}

// StepDownIn returns when CheckQuorum makes a leader step down that reaches no quorum. A check counts the voters that
// have answered since the check before it, so the next one can still pass.
func StepDownIn(v *view.View, l *view.Node) int {
	next := QuorumCheckIn(v, l)
	if passesQuorumCheck(v, l) {
		return next + TimingOf(v).Election
	}
	return next
}

// passesQuorumCheck reports whether a quorum has answered a leader by its next check.
func passesQuorumCheck(v *view.View, l *view.Node) bool {
	check := QuorumCheckIn(v, l)
	return l.Config.Majority(func(id view.NodeID) bool {
		answersInTime := !v.Exchange(l.ID, id).Exists() && heartbeatIn(v, l)+v.RoundTrip(l.ID, id) < check
		return id == l.ID || l.ProgressOf(id).RecentActive || answersInTime || AnswerUnderWay(v, l, id, 0) < check
	})
}

// FailedCheckIn returns when CheckQuorum makes a leader step down although it reaches a quorum, because the answers come
// too late. It returns Forever otherwise.
func FailedCheckIn(v *view.View, l *view.Node) int {
	switch {
	case !TimingOf(v).CheckQuorum || !l.Up || l.Role != view.Leader:
		return Forever
	case hearsTooLate(v, l):
		return QuorumCheckIn(v, l)
	}
	return UnansweredCheckIn(v, l)
}

// hearsTooLate reports whether a leader reaches a quorum again, but gets no answers before its next check of the quorum.
func hearsTooLate(v *view.View, l *view.Node) bool {
	if passesQuorumCheck(v, l) || LeaderQuorum(v, l).Lost() {
		return false
	}
	check := QuorumCheckIn(v, l)
	return !l.Config.Majority(func(id view.NodeID) bool {
		p, n := l.ProgressOf(id), v.Node(id)
		if id == l.ID || p.RecentActive || v.Exchange(l.ID, id).Exists() {
			return id == l.ID || p.RecentActive
		}
		between := func(f view.InFlight) bool { return f.From == l.ID && f.To == id || f.From == id && f.To == l.ID }
		if HasReadyAhead(n) || slices.ContainsFunc(v.Messages, between) {
			return true
		}
		next := 0 // a new entry goes to the voter at once
		if p.Paused {
			next = NextSendIn(v, l, id)
		}
		return next+v.RoundTrip(l.ID, id) < check
	})
}

// UnansweredCheckIn returns when CheckQuorum makes a leader step down because of stalls or slow links, or else Forever. This need
// not be the next check: answers to the messages in flight can satisfy the first ones.
func UnansweredCheckIn(v *view.View, l *view.Node) int {
	if !TimingOf(v).CheckQuorum || l.Role != view.Leader || CandidateQuorum(v, l).Lost() {
		return Forever
	}
	for check := StepDownIn(v, l); ; check += TimingOf(v).Election {
		quorumAnswers := func(from int) bool {
			return l.Config.Majority(func(id view.NodeID) bool { return id == l.ID || NextAnswerIn(v, l, id, from) < check })
		}
		if quorumAnswers(Forever) { // the answers to its next messages come in time
			return Forever
		}
		if checkBefore := check - TimingOf(v).Election; !quorumAnswers(checkBefore) { // each check resets RecentActive
			return check
		}
	}
}

// NextAnswerIn returns the earliest time, from a time on, at which a leader can get an answer of a member.
func NextAnswerIn(v *view.View, l *view.Node, id view.NodeID, from int) int {
	next := AnswerUnderWay(v, l, id, from)
	if v.Exchange(l.ID, id).Lasting() {
		return next
	}
	n := v.Node(id)
	there, _ := v.Delays(l.ID, id)
	back, _ := v.Delays(id, l.ID)
	answerTo := func(request int) int { return max(request, int(n.StalledTicks)) + back }
	next = min(next, answerTo(int(l.StalledTicks)+there)) // from then on, each heartbeat gets one
	if HasReadyAhead(n) && answerTo(0) >= from {
		next = min(next, answerTo(0))
	}
	return next
}

// AnswerUnderWay returns when a leader next gets an answer of a member, at the time `from` or later. It considers only the
// answers and the requests in flight. These arrive even if their link has been cut since.
func AnswerUnderWay(v *view.View, l *view.Node, id view.NodeID, from int) int {
	first := Forever
	for _, f := range v.Messages {
		arrival := Forever
		switch {
		case f.Term != l.Term:
		case f.From == id && f.To == l.ID && IsAnswerToLeader(f.Message):
			arrival = DueIn(v, f)
		case f.From == l.ID && f.To == id && IsFromLeader(f.Message):
			arrival = answerArrivesIn(v, f)
		}
		if arrival = max(arrival, int(l.StalledTicks)); arrival >= from {
			first = min(first, arrival)
		}
	}
	return first
}

// answerArrivesIn returns when a leader gets the answer to a message in flight, or Forever if it gets none in its term.
func answerArrivesIn(v *view.View, f view.InFlight) int {
	n := v.Node(f.To)
	if v.Obstacle(f.To, f.From).Lasting() || n.Term > f.Term {
		return Forever
	}
	stall := CanPromiseIn(n)
	if f.Type == raftpb.MsgHeartbeat {
		stall = int(n.StalledTicks)
	}
	back, _ := v.Delays(f.To, f.From)
	return max(DueIn(v, f), stall) + back
}
