package availability

import (
	"raftviz/cluster/internal/model/nodefacts"
	"raftviz/cluster/view"
)

// This file predicts whether a leader steps down before a follower has caught up.

// leadEndsIn returns the ticks until a leader steps down, or Forever. With CheckQuorum, a leader without a quorum steps down.
// If CheckQuorum and PreVote are both off, a voter that gets no heartbeats starts an election, and its higher term makes the
// leader step down.
func (o *outlook) leadEndsIn(id view.NodeID) int {
	v, l := o.now, o.now.Node(id)
	switch {
	case o.within != nodefacts.Forever:
		return nodefacts.Forever
	case o.Timing.CheckQuorum && nodefacts.CandidateQuorum(v, l).Lost():
		return nodefacts.StepDownIn(v, l)
	case o.Timing.PreVote || o.Timing.CheckQuorum:
		return nodefacts.Forever
	}
	first := nodefacts.Forever
	for _, n := range v.Nodes {
		isUnheard := n.Up && n.Role != view.Leader && nodefacts.HeardLeader(v, n) == nil
		if isUnheard && o.timesOut(n.ID) && o.disturbs(n.ID, id) {
			delay, _ := v.Delays(n.ID, id)
			first = min(first, nodefacts.TimeoutIn(n)+delay)
		}
	}
	return first
}

// answersAfterLead reports whether a follower lacks entries, and its next answer arrives after the leader has stepped down.
// The leader resends entries only after an answer, so the follower does not get them.
func (o *outlook) answersAfterLead(l, n *view.Node) bool {
	v, leader, member := o.now, o.now.Node(l.ID), o.now.Node(n.ID)
	p := leader.ProgressOf(n.ID)
	hasFullWindow := p.State == view.StateReplicate && p.Paused
	sendsEntries := nodefacts.HasReadyAhead(leader) && !p.Paused || nodefacts.IsAboutToSend(leader, n.ID) && !hasFullWindow
	isAboutToAnswer := nodefacts.HasReadyAhead(member) || !threadsRest(member)
	if sendsEntries || isAboutToAnswer || isPrefix(leader.Log, n.Log) {
		return false
	}
	there, _ := v.Delays(l.ID, n.ID)
	back, _ := v.Delays(n.ID, l.ID)
	nextAnswer := max(nodefacts.NextSendIn(v, leader, n.ID)+there, int(member.StalledTicks)) + back
	return min(nextAnswer, nodefacts.AnswerUnderWay(v, leader, n.ID, 0)) >= o.leadEndsIn(l.ID)
}

// getsOnlyProbes reports whether a follower stays in StateProbe until the leader steps down, because the follower or its
// append thread is stalled. Such a follower gets only the entries of one MsgApp.
func (o *outlook) getsOnlyProbes(l, n *view.Node) bool {
	now, p := o.now.Node(n.ID), l.ProgressOf(n.ID)
	stall := nodefacts.CanPromiseIn(now)
	if stall == 0 || p.State != view.StateProbe {
		return false
	}
	acceptsProbe := p.Next == now.Log.Last()+1 && p.Next >= l.Log.First() && isPrefix(now.Log, l.Log)
	return acceptsProbe && o.leadEndsIn(l.ID) < stall
}
