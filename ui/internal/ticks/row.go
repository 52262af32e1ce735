package ticks

import (
	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// This file has the words for one node.

// Change is something that has happened to a node, in a few words.
type Change struct {
	Text *say.Text
	// IsRoutine is set for what happens in most ticks, such as a timer that rises.
	IsRoutine bool
}

// Changes returns what has happened to the node of a row, the most important first.
func (s *Summary) Changes(r *Row) (all []Change) {
	was, n := r.Was, r.Now
	if !hasTimers(n) {
		return nil
	}
	add := func(text *say.Text, isRoutine bool) {
		if text != nil {
			all = append(all, Change{text, isRoutine})
		}
	}
	add(r.roles(), false)
	if r.hasNewVote() && n.Vote != n.ID {
		add(say.New("voted for %v", n.Vote), false)
	}
	if n.Term != was.Term && !was.HidesTerm() {
		add(say.New("term %d→%d", was.Term, n.Term), false)
	}
	if n.Commit != was.Commit && !was.Unknown.Has(view.FactCommit) {
		add(say.New("commit %d→%d", was.Commit, n.Commit), false)
	}
	if r.isOutvoted() {
		add(say.New("outvoted"), false)
	} else if r.hasNewVote() && n.Vote == n.ID && !leads(n) {
		add(say.New("voted for itself"), false)
	}
	switch {
	case n.StalledTicks > 0:
		add(say.New("stalled"), false)
	case !leads(n):
		add(r.electionTimer(len(all) == 0), true)
	case r.Roles == nil:
		add(s.heartbeatTimer(r), true)
		add(s.leaderTimer(r), true)
	}
	return all
}

// maxRoles is the number of roles in an election with a pre-vote.
const maxRoles = 3

// roles returns the way from the old role to the new one, nil if nothing has happened.
func (r *Row) roles() *say.Text {
	var way []any
	switch {
	case r.Refusal != nil && r.Roles == nil:
		return say.New("campaign refused")
	case r.Roles == nil:
		return nil
	case len(r.Roles) > maxRoles:
		way = append(way, "…")
	case r.timedOut():
		way = append(way, say.Word("timeout"))
	default:
		way = append(way, r.Was.Role)
	}
	for _, role := range r.Roles[max(len(r.Roles)-maxRoles, 0):] {
		way = append(way, role)
	}
	return say.New("%s", say.Join(way, "→"))
}

// electionTimer tells of the timer of a node that does not lead. isAlone is set if the row has room for the cause of a reset.
func (r *Row) electionTimer(isAlone bool) *say.Text {
	was, n := r.Was, r.Now
	isReset := r.ResetBy != nil && n.ElectionElapsed == 0 && !r.RanOut
	switch {
	case isReset && !isAlone:
		return say.New("timer %d→0", r.ResetAt)
	case isReset && r.ResetBy.Type == raftpb.MsgHeartbeat:
		return say.New("timer %d→0 of %d: a heartbeat has reset it", r.ResetAt, n.ElectionTimeout)
	case isReset:
		return say.New("timer %d→0 of %d: a %v has reset it", r.ResetAt, n.ElectionTimeout, r.ResetBy.Type)
	case r.RanOut || r.Roles != nil || n.ElectionElapsed == was.ElectionElapsed:
		return say.New("timer %d of %d", n.ElectionElapsed, n.ElectionTimeout)
	}
	return say.New("timer %d→%d of %d", was.ElectionElapsed, n.ElectionElapsed, n.ElectionTimeout)
}

func (s *Summary) heartbeatTimer(r *Row) *say.Text {
	switch n := r.Now; {
	case hasUnsent(n, raftpb.MsgHeartbeat):
		return say.New("heartbeats wait")
	case r.SentHeartbeats:
		return say.New("sent heartbeats")
	default:
		return say.New("heartbeat timer %d of %d", n.HeartbeatElapsed, s.After.Timing.Heartbeat)
	}
}

// leaderTimer tells of a leader's electionElapsed, nil if nothing depends on it.
func (s *Summary) leaderTimer(r *Row) *say.Text {
	switch n, timing := r.Now, s.After.Timing; {
	case r.AbortedTransfer != nil && n.Transferee == 0:
		return say.New("gave up its transfer")
	case n.Transferee != 0:
		return say.New("transfer timer %d of %d", n.ElectionElapsed, timing.Election)
	case timing.CheckQuorum && r.RanOut:
		return say.New("passed its quorum check")
	case timing.CheckQuorum:
		return say.New("quorum timer %d of %d", n.ElectionElapsed, timing.Election)
	}
	return nil
}

// Comparisons returns what raft has compared in the tick of a row, with the names of its source. It returns nil if
// the node has not ticked.
func (s *Summary) Comparisons(r *Row) []*say.Text {
	n := r.Ticked
	if n == nil {
		return nil
	}
	compare := func(counter string, value int32, limit string, end int32) *say.Text {
		if value < end {
			return say.New("%s %d < %s %d", counter, value, limit, end)
		}
		return say.New("%s %d ≥ %s %d", counter, value, limit, end)
	}
	if n.Role != view.Leader {
		return []*say.Text{compare("electionElapsed", n.ElectionElapsed+1, "randomizedElectionTimeout", n.ElectionTimeout)}
	}
	all := []*say.Text{compare("electionElapsed", n.ElectionElapsed+1, "electionTimeout", limitOf(s.After, n))}
	if r.RanOut && lostQuorum(r) != nil { // tickHeartbeat returns early
		return all
	}
	return append(all, compare("heartbeatElapsed", n.HeartbeatElapsed+1, "heartbeatTimeout", int32(s.After.Timing.Heartbeat)))
}
