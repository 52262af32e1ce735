package ticksummary

import (
	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/explain/notation"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// This file has the words for one node.

// Change is something that has happened to a node, in a few words.
type Change struct {
	Text *say.Text
	// IsRoutine is set for what happens in most ticks, such as a timer that rises.
	IsRoutine bool
	// withoutName replaces a Text that has raft's name of a message, at the level with plain words. It is nil for other texts.
	withoutName *say.Text
}

// Words returns the text for a screen that has raft's names of the messages, or plain words.
func (c Change) Words(hasPlainNames bool) *say.Text {
	if hasPlainNames && c.withoutName != nil {
		return c.withoutName
	}
	return c.Text
}

// Changes returns what has happened to the node of a row, the most important first.
func (s *Summary) Changes(r *Row) (all []Change) {
	was, n := r.Was, r.Now
	if n.Down() && r.Roles != nil {
		return []Change{{Text: r.roles()}}
	}
	if !hasTimers(n) {
		return nil
	}
	add := func(text *say.Text, isRoutine bool) {
		if text != nil {
			all = append(all, Change{Text: text, IsRoutine: isRoutine})
		}
	}
	add(r.roles(), false)
	add(r.refusal(s.After.Timing.Election), false)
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
	add(r.replication(len(all) == 0), false)
	return s.withTimers(r, all)
}

// maxRowData is the number of columns for the content of an entry in a row.
const maxRowData = 9

// replication tells of a new last entry that is not committed yet. If the row has no other news, it also tells of a
// rejection or an acknowledgement. It returns nil for nothing.
func (r *Row) replication(isAlone bool) *say.Text {
	was, n := r.Was, r.Now
	if was.Unknown.Has(view.FactLog) || r.way != nil { // the no-op entry belongs to the election
		return nil
	}
	e := n.Log.Entry(n.Log.Last())
	switch isNew := e != nil && e.Index > n.Commit && e.Term != was.Log.Term(e.Index); {
	case isNew:
		w := notation.Writer{}
		return say.New("appended %s (%s)", w.Position(e.Term, e.Index), say.Cut(w.SayContent(e), maxRowData))
	case !isAlone:
	case r.hasRejected:
		return say.New("rejected a MsgApp")
	case r.acknowledgers() != nil:
		return say.New("acknowledged by %s", list(r.acknowledgers()))
	}
	return nil
}

// acknowledgers returns the followers whose match has risen on a leader.
func (r *Row) acknowledgers() (ids []view.NodeID) {
	for _, p := range r.Now.Progress {
		if p.ID != r.Now.ID && p.Match > r.Was.ProgressOf(p.ID).Match {
			ids = append(ids, p.ID)
		}
	}
	return ids
}

// GaveWayTo reports whether a message of a peer has made the node step down. r can be nil.
func (r *Row) GaveWayTo(peer view.NodeID) bool {
	return r != nil && r.SteppedDown != nil && r.SteppedDown.Peer == peer
}

// HasTimers reports whether the node is up, and its timers are known.
func (r *Row) HasTimers() bool { return hasTimers(r.Now) }

// Timers returns the state of a node's timers, and what has stopped or reset them.
func (s *Summary) Timers(r *Row) []Change {
	if !hasTimers(r.Now) {
		return nil
	}
	return s.withTimers(r, nil)
}

// withTimers adds the state of a node's timers to its other changes.
func (s *Summary) withTimers(r *Row, all []Change) []Change {
	add := func(text *say.Text) {
		if text != nil {
			all = append(all, Change{Text: text, IsRoutine: true})
		}
	}
	if r.hasEndedStall() {
		all = append(all, Change{Text: say.New("stall ended")})
	}
	if left := r.Now.DiskWaitTicks(); left > 0 && r.Now.StalledTicks == 0 {
		all = append(all, Change{Text: say.New("fsync: %d left", left)})
	}
	if r.Now.ClockSkew != 0 {
		add(say.New("clock %d%%", r.Now.ClockPercent()))
	}
	switch n := r.Now; {
	case n.StalledTicks > 0:
		all = append(all, Change{Text: say.New("stalled")})
	case n.FsyncLeft > 0: // its timers stand still
	case leads(n) && r.Roles == nil:
		add(s.heartbeatTimer(r))
		add(s.leaderTimer(r))
	case leads(n):
	case WhyNoCampaign(n) != nil:
		add(WhyNoCampaign(n))
	default:
		if n.Role != view.Follower && r.Roles == nil { // the chart marks only the beginning of a campaign
			add(say.New("still %v", n.Role))
		}
		all = append(all, Change{Text: r.electionTimer(len(all) == 0), IsRoutine: true, withoutName: r.electionTimer(false)})
		if m := r.ignoredHeartbeat(); m != nil {
			add(say.New("ignored a heartbeat of term %d", m.Term))
		}
	}
	return all
}

// WhyNoCampaign says in a few words why raft ignores the election timer of a node that is up: see promotable in raft.go.
// It returns nil if raft does not, or if that is unknown.
func WhyNoCampaign(n *view.Node) *say.Text {
	switch {
	case n.Role == view.Leader || n.Unknown.Has(view.FactConfig):
		return nil
	case n.Learner:
		return say.New("no campaign: learner")
	case !n.Config.IsVoter(n.ID):
		return say.New("no campaign: not in its own configuration")
	case n.AwaitsSnapshot():
		return say.New("no campaign: snapshot pending")
	}
	return nil
}

// refusal tells of a request that the node has ignored or replaced, nil for none.
func (r *Row) refusal(leaseTicks int) *say.Text {
	switch e := r.ignoredVote; {
	case r.replacedChange != nil:
		return say.New("refused a change")
	case e == nil:
		return nil
	case e.LeaseTicks() == 0:
		return say.New("ignored %v as the leader", e.Peer)
	default:
		return say.New("ignored %v: lease at %d of %d", e.Peer, leaseTicks-e.LeaseTicks(), leaseTicks)
	}
}

// maxRoles is the number of roles in an election with a pre-vote.
const maxRoles = 3

// roles returns the way from the old role to the new one, nil if nothing has happened.
func (r *Row) roles() *say.Text {
	way := r.way
	switch {
	case r.Refusal != nil && way == nil:
		return say.New("campaign refused")
	case way == nil:
		return nil
	case len(way) > 1+maxRoles:
		way = append([]any{"…"}, way[len(way)-maxRoles:]...)
	}
	return say.New("%s", say.Join(way, "→"))
}

// LastReset returns the message that has reset the election timer in the tick, if that timer is still at 0. Else it returns nil.
func (r *Row) LastReset() *view.Message {
	if r.Now.ElectionElapsed > 0 || r.RanOut || r.Now.Role == view.Leader {
		return nil
	}
	return r.ResetBy
}

// electionTimer tells of the timer of a node that does not lead. isAlone is set if the row has room for the cause of a reset.
func (r *Row) electionTimer(isAlone bool) *say.Text {
	was, n := r.Was, r.Now
	isReset := r.LastReset() != nil
	switch {
	case isReset && !isAlone:
		return say.New("timer %d→0", r.ResetAt)
	case isReset && r.ResetBy.Type == raftpb.MsgHeartbeat:
		return say.New("timer %d→0 of %d: a heartbeat has reset it", r.ResetAt, n.ElectionTimeout)
	case isReset:
		return say.New("timer %d→0 of %d: a %v has reset it", r.ResetAt, n.ElectionTimeout, r.ResetBy.Type)
	case r.RanOut || r.hasJoined || r.way != nil || n.ElectionElapsed == was.ElectionElapsed:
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
		return say.New("quorum check %d of %d", n.ElectionElapsed, timing.Election)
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
	if why := WhyNoCampaign(n); why != nil {
		return []*say.Text{say.New("promotable() is false, so raft compares no timer (%s)", why)}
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
