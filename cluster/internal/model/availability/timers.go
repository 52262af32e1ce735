package availability

import (
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/internal/model/nodefacts"
	"raftviz/cluster/view"
)

// All times in this file are ticks from now.

// afterRound returns a view whose timers have the ticks that the nodes still get in an unfinished round.
func afterRound(v *view.View) *view.View {
	ticked := nodefacts.TimingOf(v).Ticked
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
		n.HeartbeatElapsed = (n.HeartbeatElapsed + 1) % int32(nodefacts.TimingOf(v).Heartbeat)
		if n.HeartbeatElapsed == 0 && n.Ready == nil {
			n.ReadyWaiting, n.Waiting = true, withHeartbeats(&n)
		}
	}
	return &n
}

// withHeartbeats returns a copy of l.Waiting that also has a MsgHeartbeat for each other voter. It returns nil if l.Waiting is nil.
func withHeartbeats(l *view.Node) *view.Waiting {
	if l.Waiting == nil {
		return nil
	}
	w := *l.Waiting
	w.Messages = slices.Clone(w.Messages)
	for _, id := range nodefacts.AllVoters(l.Config) {
		if id != l.ID {
			w.Messages = w.Messages.Add(raftpb.MsgHeartbeat, id)
		}
	}
	return &w
}

// hasRandomDelay reports whether the messages on a link can change their order.
func hasRandomDelay(v *view.View, from, to view.NodeID) bool {
	shortest, longest := v.Delays(from, to)
	return shortest < longest
}

// hasUnequalDelays reports whether a message can overtake another one.
func hasUnequalDelays(v *view.View) bool {
	differs := func(r view.LinkRule) bool {
		return r.MinDelay != r.MaxDelay || r.MaxDelay != nodefacts.TimingOf(v).Delay
	}
	return v.Links != nil && slices.ContainsFunc(v.Links.Rules, differs)
}

// isReplacedInStall reports whether a leader is stalled for so long that a pre-vote succeeds, if one can. A failed pre-vote
// changes nothing, so there must be time for several tries.
func isReplacedInStall(v *view.View, l *view.Node) bool {
	const tries = 3
	return nodefacts.TimingOf(v).PreVote && int(l.StalledTicks) > tries*(longestTimeout(v)+1)
}

// earlyTimeout returns when the election timeout of a node ends, if that is before a leader's message arrives because
// of a stall or a slow link. It returns Forever otherwise.
func earlyTimeout(v *view.View, n *view.Node) int {
	if !n.Up || n.Role == view.Leader {
		return nodefacts.Forever
	}
	timeout, isOverdue := timeoutAfterMessages(v, n)
	if l := nodefacts.HeardLeader(v, n); l != nil {
		delay, _ := v.Delays(l.ID, n.ID)
		isDelayed := l.StalledTicks > 0 || delay > nodefacts.TimingOf(v).Delay
		isOverdue = isDelayed && timeout <= nodefacts.NextSendIn(v, l, n.ID)+delay
	}
	if !isOverdue {
		return nodefacts.Forever
	}
	return timeout
}

// timeoutAfterMessages returns when a node's election timeout ends, if only the messages in flight reset its timer. missed
// is set if one of them arrives too late.
func timeoutAfterMessages(v *view.View, n *view.Node) (timeout int, missed bool) {
	if n.Starting() { // it has no timer yet
		return nodefacts.TimingOf(v).Election, false
	}
	timeout = nodefacts.TimeoutIn(n)
	for _, arrival := range timerResets(v, n) {
		if arrival >= timeout {
			return timeout, true
		}
		timeout = arrival + timeoutAsFollower(v, n)
	}
	return timeout, false
}

// timerResets returns the times at which messages in flight reset a node's election timer, in ascending order.
func timerResets(v *view.View, n *view.Node) (times []int) {
	for _, f := range v.Messages {
		if f.To == n.ID && f.Term >= n.Term && nodefacts.IsFromLeader(f.Message) {
			times = append(times, max(nodefacts.DueIn(v, f), int(n.StalledTicks)))
		}
	}
	slices.Sort(times)
	return times
}

// leaseEndsIn returns when the leader's lease ends on a follower. Until then, the follower ignores requests for votes. Only
// the messages in flight renew the lease.
func leaseEndsIn(v *view.View, n *view.Node) int {
	if !nodefacts.TimingOf(v).CheckQuorum {
		return 0
	}
	end := int(n.StalledTicks) + nodefacts.LeaseLeft(nodefacts.TimingOf(v), n)
	for _, reset := range timerResets(v, n) {
		end = max(end, reset+nodefacts.TimingOf(v).Election)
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
func longestTimeout(v *view.View) int { return 2*nodefacts.TimingOf(v).Election - 1 }

// heardInTime reports whether the next message that leader l sends reaches a node before it starts an election.
func heardInTime(v *view.View, l, n *view.Node) bool {
	if staysNonVoter(v, n) {
		return true
	}
	delay, _ := v.Delays(l.ID, n.ID)
	next := nodefacts.NextSendIn(v, l, n.ID) + delay
	timeout, _ := timeoutAfterMessages(v, n)
	if nodefacts.TimingOf(v).PreVote { // the message can also end the pre-vote
		return next <= timeout+2*nodefacts.TimingOf(v).Delay
	}
	return next < timeout
}

// staysNonVoter reports whether a node is not a voter, and cannot become one before the leader sends it another message.
func staysNonVoter(v *view.View, n *view.Node) bool {
	if !n.Up || n.Config == nil || n.Config.IsVoter(n.ID) {
		return false
	}
	return nodefacts.NextChange(n, n.Commit) == 0 && !nodefacts.HasReadyAhead(n) && threadsRest(n) && len(timerResets(v, n)) == 0
}
