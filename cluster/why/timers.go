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
		return id == l.ID || progressOf(l, id).RecentActive || answersInTime
	})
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
		if n.Ready != nil || n.ReadyWaiting || slices.ContainsFunc(v.Messages, between) {
			return true
		}
		next := heartbeatIn(v, l)
		if !p.Paused || l.Ready != nil || l.ReadyWaiting { // a new entry, or a Ready, can go to the voter at once
			next = 0
		}
		return next+roundTrip(v, l.ID, id) < check
	})
}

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

// heardInTime reports whether the next message of leader l reaches a node before its election timeout ends.
func heardInTime(v *view.View, l, n *view.Node) bool {
	delay, _ := delays(v, l.ID, n.ID)
	next := heartbeatIn(v, l) + delay
	if l.Ready != nil || l.ReadyWaiting && l.HeartbeatElapsed == 0 {
		next = int(l.StalledTicks) + delay
	}
	for _, f := range v.Messages {
		if f.From == l.ID && f.To == n.ID && isFromLeader(f.Message) {
			next = min(next, dueIn(v, f))
		}
	}
	return next < timeoutIn(n)
}

// isFromLeader reports whether only a leader sends such a message. It resets the election timer of a node that accepts it.
func isFromLeader(m *view.Message) bool {
	return m.Type == raftpb.MsgApp || m.Type == raftpb.MsgHeartbeat || m.Type == raftpb.MsgSnap
}
