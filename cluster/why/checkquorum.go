package why

import (
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/view"
)

// This file predicts when CheckQuorum makes a leader step down. All times are ticks from now.

// quorumCheckIn returns when a leader's own election timer ends. Then raft checks the quorum and ends a transfer
// (tickHeartbeat in raft.go).
func quorumCheckIn(v *view.View, l *view.Node) int {
	return int(l.StalledTicks) + timing(v).Election - int(l.ElectionElapsed)
}

// stepDownIn returns when CheckQuorum makes a leader step down that reaches no quorum. A check counts the voters that
// have answered since the check before it, so the next one can still pass.
func stepDownIn(v *view.View, l *view.Node) int {
	next := quorumCheckIn(v, l)
	if passesQuorumCheck(v, l) {
		return next + timing(v).Election
	}
	return next
}

// passesQuorumCheck reports whether a quorum has answered a leader by its next check.
func passesQuorumCheck(v *view.View, l *view.Node) bool {
	check := quorumCheckIn(v, l)
	return l.Config.Majority(func(id view.NodeID) bool {
		answersInTime := !v.Exchange(l.ID, id).Exists() && heartbeatIn(v, l)+v.RoundTrip(l.ID, id) < check
		return id == l.ID || l.ProgressOf(id).RecentActive || answersInTime || answerUnderWay(v, l, id, 0) < check
	})
}

// failedCheckIn returns when CheckQuorum makes a leader step down although it reaches a quorum, because the answers come
// too late. It returns never otherwise.
func failedCheckIn(v *view.View, l *view.Node) int {
	switch {
	case !timing(v).CheckQuorum || !l.Up || l.Role != view.Leader:
		return never
	case hearsTooLate(v, l):
		return quorumCheckIn(v, l)
	}
	return unansweredCheckIn(v, l)
}

// hearsTooLate reports whether a leader reaches a quorum again, but gets no answers before its next check of the quorum.
func hearsTooLate(v *view.View, l *view.Node) bool {
	if passesQuorumCheck(v, l) || leaderQuorum(v, l).lost() {
		return false
	}
	check := quorumCheckIn(v, l)
	return !l.Config.Majority(func(id view.NodeID) bool {
		p, n := l.ProgressOf(id), v.Node(id)
		if id == l.ID || p.RecentActive || v.Exchange(l.ID, id).Exists() {
			return id == l.ID || p.RecentActive
		}
		between := func(f view.InFlight) bool { return f.From == l.ID && f.To == id || f.From == id && f.To == l.ID }
		if hasReadyAhead(n) || slices.ContainsFunc(v.Messages, between) {
			return true
		}
		next := 0 // a new entry goes to the voter at once
		if p.Paused {
			next = nextSendIn(v, l, id)
		}
		return next+v.RoundTrip(l.ID, id) < check
	})
}

// unansweredCheckIn returns when CheckQuorum makes a leader step down because of stalls or slow links, or else never. This need
// not be the next check: answers to the messages in flight can satisfy the first ones.
func unansweredCheckIn(v *view.View, l *view.Node) int {
	if !timing(v).CheckQuorum || l.Role != view.Leader || candidateQuorum(v, l).lost() {
		return never
	}
	for check := stepDownIn(v, l); ; check += timing(v).Election {
		quorumAnswers := func(from int) bool {
			return l.Config.Majority(func(id view.NodeID) bool { return id == l.ID || nextAnswerIn(v, l, id, from) < check })
		}
		if quorumAnswers(never) { // the answers to its next messages come in time
			return never
		}
		if checkBefore := check - timing(v).Election; !quorumAnswers(checkBefore) { // each check resets RecentActive
			return check
		}
	}
}

// answersTooSlowly reports whether CheckQuorum makes a leader step down after it has applied a configuration, because the
// voters that it reaches answer too late. The answers must arrive before the second quorum check from now. If the
// configuration adds voters, the deadline can be later: see checkPassedByNewMembers.
func answersTooSlowly(v *view.View, l *view.Node, c *view.Config) bool {
	reaches := func(id view.NodeID) bool { return !v.Exchange(l.ID, id).Lasting() }
	deadline := max(quorumCheckIn(v, l), checkPassedByNewMembers(v, l, c)) + timing(v).Election
	inTime := func(id view.NodeID) bool { return id == l.ID || nextAnswerIn(v, l, id, 0) < deadline }
	return timing(v).CheckQuorum && c.Majority(reaches) && !c.Majority(inTime)
}

// checkPassedByNewMembers returns when a leader first checks its quorum after it has added voters. It returns 0 if c adds
// none, or if that check fails. raft sets RecentActive for a new member (initProgress in confchange), so this check counts
// the member even if it has never answered.
func checkPassedByNewMembers(v *view.View, l *view.Node, c *view.Config) int {
	isNew := func(id view.NodeID) bool { return !l.Config.Has(id) }
	if !timing(v).CheckQuorum || !slices.ContainsFunc(c.Voters, isNew) {
		return 0
	}
	check := quorumCheckIn(v, l)
	for check <= max(threadStall(l, view.AppendLane), threadStall(l, view.ApplyLane)) {
		check += timing(v).Election
	}
	isActive := func(id view.NodeID) bool {
		return id == l.ID || isNew(id) || nextAnswerIn(v, l, id, check-timing(v).Election) < check
	}
	if c.Majority(isActive) {
		return check
	}
	return 0
}

// nextAnswerIn returns the earliest time, from a time on, at which a leader can get an answer of a member.
func nextAnswerIn(v *view.View, l *view.Node, id view.NodeID, from int) int {
	next := answerUnderWay(v, l, id, from)
	if v.Exchange(l.ID, id).Lasting() {
		return next
	}
	n := v.Node(id)
	there, _ := v.Delays(l.ID, id)
	back, _ := v.Delays(id, l.ID)
	answerTo := func(request int) int { return max(request, int(n.StalledTicks)) + back }
	next = min(next, answerTo(int(l.StalledTicks)+there)) // from then on, each heartbeat gets one
	if hasReadyAhead(n) && answerTo(0) >= from {
		next = min(next, answerTo(0))
	}
	return next
}

// answerUnderWay returns when a leader next gets an answer of a member, at the time `from` or later. It considers only the
// answers and the requests in flight. These arrive even if their link has been cut since.
func answerUnderWay(v *view.View, l *view.Node, id view.NodeID, from int) int {
	first := never
	for _, f := range v.Messages {
		arrival := never
		switch {
		case f.Term != l.Term:
		case f.From == id && f.To == l.ID && isAnswerToLeader(f.Message):
			arrival = dueIn(v, f)
		case f.From == l.ID && f.To == id && isFromLeader(f.Message):
			arrival = answerArrivesIn(v, f)
		}
		if arrival = max(arrival, int(l.StalledTicks)); arrival >= from {
			first = min(first, arrival)
		}
	}
	return first
}

// answerArrivesIn returns when a leader gets the answer to a message in flight, or never if it gets none in its term.
func answerArrivesIn(v *view.View, f view.InFlight) int {
	n := v.Node(f.To)
	if v.Obstacle(f.To, f.From).Lasting() || n.Term > f.Term {
		return never
	}
	stall := promisesIn(n)
	if f.Type == raftpb.MsgHeartbeat {
		stall = int(n.StalledTicks)
	}
	back, _ := v.Delays(f.To, f.From)
	return max(dueIn(v, f), stall) + back
}
