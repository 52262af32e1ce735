package why

import (
	"math"
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/view"
)

// All times in this file are ticks from now.

// never is later than any other time.
const never = math.MaxInt32

// timing returns the settings of raft. They are zero in a recording.
func timing(v *view.View) view.Timing {
	if v.Timing == nil {
		return view.Timing{}
	}
	return *v.Timing
}

// afterRound returns a view whose timers have the ticks that the nodes still get in an unfinished round.
func afterRound(v *view.View) *view.View {
	ticked := timing(v).Ticked
	if ticked == 0 {
		return v
	}
	after := *v
	after.Nodes, after.Timing = slices.Clone(v.Nodes), new(*v.Timing)
	after.Timing.Ticked = 0
	for i, n := range v.Nodes {
		if n.Up && n.ID > ticked {
			after.Nodes[i] = afterTick(v, *n)
		}
	}
	return &after
}

// afterTick returns a node whose timers have got a tick. An election timer that ends stays at its end.
func afterTick(v *view.View, n view.Node) *view.Node {
	n.Threads = withThreadStalls(n.Threads, func(ticks int32) int32 { return max(ticks-1, 0) })
	if n.StalledTicks > 0 {
		n.StalledTicks--
		return &n
	}
	n.ElectionElapsed++
	if n.Role == view.Leader {
		n.HeartbeatElapsed = (n.HeartbeatElapsed + 1) % int32(timing(v).Heartbeat)
		if n.HeartbeatElapsed == 0 && n.Ready == nil {
			n.ReadyWaiting, n.Waiting = true, withHeartbeats(&n)
		}
	}
	return &n
}

// withHeartbeats returns the waiting Ready of a leader with a heartbeat for each other voter.
func withHeartbeats(l *view.Node) *view.Waiting {
	var w view.Waiting
	if l.Waiting != nil {
		w = *l.Waiting
		w.Messages = slices.Clone(w.Messages)
	}
	for _, id := range members(l.Config) {
		if id != l.ID {
			w.Messages = w.Messages.Add(raftpb.MsgHeartbeat, id)
		}
	}
	return &w
}

// delays returns the shortest and the longest time that a message needs on a link.
func delays(v *view.View, from, to view.NodeID) (shortest, longest int) {
	if from == to {
		return 0, 0
	}
	if rule := v.Links.Rule(view.Link{From: from, To: to}); rule != nil {
		return rule.MinDelay, rule.MaxDelay
	}
	return timing(v).Delay, timing(v).Delay
}

// hasRandomDelay reports whether the messages on a link can change their order.
func hasRandomDelay(v *view.View, from, to view.NodeID) bool {
	shortest, longest := delays(v, from, to)
	return shortest < longest
}

// roundTrip returns the shortest time for a request and its answer.
func roundTrip(v *view.View, from, to view.NodeID) int {
	there, _ := delays(v, from, to)
	back, _ := delays(v, to, from)
	return there + back
}

// dueIn returns when a message in flight arrives.
func dueIn(v *view.View, f view.InFlight) int {
	if f.Due == view.OnWire {
		return 0
	}
	return max(int(f.Due)-v.Tick, 0)
}

// timeoutIn returns when a node's election timeout ends, if no message resets the timer. The timer of a node that could
// not campaign can be beyond its timeout.
func timeoutIn(n *view.Node) int {
	return int(n.StalledTicks + max(n.ElectionTimeout-n.ElectionElapsed, 1))
}

// heartbeatIn returns when a leader sends its next heartbeats.
func heartbeatIn(v *view.View, l *view.Node) int {
	return int(l.StalledTicks) + max(timing(v).Heartbeat-int(l.HeartbeatElapsed), 1)
}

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
		answersInTime := !v.Exchange(l.ID, id).Exists() && heartbeatIn(v, l)+roundTrip(v, l.ID, id) < check
		return id == l.ID || progressOf(l, id).RecentActive || answersInTime || answerUnderWay(v, l, id, 0) < check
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
		p, n := progressOf(l, id), v.Node(id)
		if id == l.ID || p.RecentActive || v.Exchange(l.ID, id).Exists() {
			return id == l.ID || p.RecentActive
		}
		between := func(f view.InFlight) bool { return f.From == l.ID && f.To == id || f.From == id && f.To == l.ID }
		if hasReadyAhead(n) || slices.ContainsFunc(v.Messages, between) {
			return true
		}
		next := heartbeatIn(v, l)
		if !p.Paused || isAboutToSend(l, id) { // a new entry, or a Ready, can go to the voter at once
			next = 0
		}
		return next+roundTrip(v, l.ID, id) < check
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
// voters that it reaches do not answer by the check after the next one. New members can give it one check more.
func answersTooSlowly(v *view.View, l *view.Node, c *view.Config) bool {
	reaches := func(id view.NodeID) bool { return !v.Exchange(l.ID, id).Lasting() }
	deadline := max(quorumCheckIn(v, l), checkPassedByNewMembers(v, l, c)) + timing(v).Election
	inTime := func(id view.NodeID) bool { return id == l.ID || nextAnswerIn(v, l, id, 0) < deadline }
	return timing(v).CheckQuorum && c.Majority(reaches) && !c.Majority(inTime)
}

// checkPassedByNewMembers returns the time of a leader's first check of the quorum in a new configuration, if it passes that
// check, or else 0. raft counts a new member as active until then (initProgress in confchange).
func checkPassedByNewMembers(v *view.View, l *view.Node, c *view.Config) int {
	check, isNew := quorumCheckIn(v, l), func(id view.NodeID) bool { return !l.Config.Has(id) }
	for check <= max(threadStall(l, view.AppendLane), threadStall(l, view.ApplyLane)) {
		check += timing(v).Election
	}
	isActive := func(id view.NodeID) bool {
		return id == l.ID || isNew(id) || nextAnswerIn(v, l, id, check-timing(v).Election) < check
	}
	if slices.ContainsFunc(c.Voters, isNew) && c.Majority(isActive) {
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
	there, _ := delays(v, l.ID, id)
	back, _ := delays(v, id, l.ID)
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
	back, _ := delays(v, f.To, f.From)
	return max(dueIn(v, f), stall) + back
}

// isReplacedInStall reports whether a leader is stalled for so long that a pre-vote succeeds, if one can. A failed pre-vote
// changes nothing, so there must be time for several tries.
func isReplacedInStall(v *view.View, l *view.Node) bool {
	const tries = 3
	return timing(v).PreVote && int(l.StalledTicks) > tries*(longestTimeout(v)+1)
}

// earlyTimeout returns when the election timeout of a node ends, if that is before a leader's message arrives because
// of a stall or a slow link. It returns never otherwise.
func earlyTimeout(v *view.View, n *view.Node) int {
	if !n.Up || n.Role == view.Leader {
		return never
	}
	timeout, isOverdue := timeoutAfterMessages(v, n)
	if l := heardLeader(v, n); l != nil {
		delay, _ := delays(v, l.ID, n.ID)
		isDelayed := l.StalledTicks > 0 || delay > timing(v).Delay
		isOverdue = isDelayed && timeout < int(l.StalledTicks)+delay // a leader can send as soon as it runs
	}
	if !isOverdue {
		return never
	}
	return timeout
}

// timeoutAfterMessages returns when a node's election timeout ends, if only the messages in flight reset its timer. missed
// is set if one of them arrives too late.
func timeoutAfterMessages(v *view.View, n *view.Node) (timeout int, missed bool) {
	if n.Starting() { // it has no timer yet
		return timing(v).Election, false
	}
	timeout = timeoutIn(n)
	for _, arrival := range timerResets(v, n) {
		if arrival >= timeout {
			return timeout, true
		}
		timeout = arrival + timeoutAsFollower(v, n)
	}
	return timeout, false
}

// timerResets returns when a node gets the leaders' messages that are in flight, in ascending order.
func timerResets(v *view.View, n *view.Node) (times []int) {
	for _, f := range v.Messages {
		if f.To == n.ID && f.Term >= n.Term && isFromLeader(f.Message) {
			times = append(times, max(dueIn(v, f), int(n.StalledTicks)))
		}
	}
	slices.Sort(times)
	return times
}

// leaseEndsIn returns from when a follower answers requests for votes, if only the messages in flight renew its lease.
func leaseEndsIn(v *view.View, n *view.Node) int {
	if !timing(v).CheckQuorum {
		return 0
	}
	end := int(n.StalledTicks) + leaseLeft(timing(v), n)
	for _, reset := range timerResets(v, n) {
		end = max(end, reset+timing(v).Election)
	}
	return end
}

// timeoutAsFollower returns the election timeout of a node after a leader's message. A candidate draws a new one then, so
// only the longest one is known.
func timeoutAsFollower(v *view.View, n *view.Node) int {
	if n.Role == view.Follower {
		return int(n.ElectionTimeout)
	}
	return longestTimeout(v)
}

// longestTimeout returns the longest election timeout that raft draws.
func longestTimeout(v *view.View) int { return 2*timing(v).Election - 1 }

// hearsHeartbeats reports whether a node gets the heartbeats of leader l and accepts them.
func hearsHeartbeats(v *view.View, l, n *view.Node) bool {
	o := v.Obstacle(l.ID, n.ID)
	return l.ID != n.ID && l.Config.Has(n.ID) && !o.Lasting() && o.Kind != view.TermTooLow
}

// heardLeader returns a leader whose heartbeats a node gets and accepts, nil for none.
func heardLeader(v *view.View, n *view.Node) *view.Node {
	for _, l := range v.Nodes {
		if l.Up && l.Role == view.Leader && hearsHeartbeats(v, l, n) {
			return l
		}
	}
	return nil
}

// heardInTime reports whether the next message that leader l sends reaches a node before it starts an election.
func heardInTime(v *view.View, l, n *view.Node) bool {
	delay, _ := delays(v, l.ID, n.ID)
	next := heartbeatIn(v, l) + delay
	if l.Ready != nil || l.ReadyWaiting && l.HeartbeatElapsed == 0 {
		next = int(l.StalledTicks) + delay
	}
	timeout, _ := timeoutAfterMessages(v, n)
	if timing(v).PreVote { // the message can also end the pre-vote
		return next <= timeout+2*timing(v).Delay
	}
	return next < timeout
}

// isFromLeader reports whether only a leader sends such a message. It resets the election timer of a node that accepts it.
func isFromLeader(m *view.Message) bool {
	return m.Type == raftpb.MsgApp || m.Type == raftpb.MsgHeartbeat || m.Type == raftpb.MsgSnap
}

// isAnswerToLeader reports whether a message answers one for which isFromLeader holds.
func isAnswerToLeader(m *view.Message) bool {
	return m.Type == raftpb.MsgAppResp || m.Type == raftpb.MsgHeartbeatResp
}
