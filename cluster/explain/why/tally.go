package why

import (
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/explain/whycause"
	"raftviz/cluster/nodefacts"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// tally says which voters have acknowledged the entry to the leader, and what delays the others. A
// leader counts acknowledgements only for entries of its own term (Raft §5.4.2). It commits an older
// entry together with the first entry of its term. So for an older entry, the target of the count is
// that first entry.
func (q *question) tally() {
	l := q.leader
	target := q.index
	for l.Commit < target && target < l.Log.Last() && l.Log.Term(target) < l.Term {
		target++
	}
	if term := l.Log.Term(q.index); l.Commit < q.index && term < l.Term {
		q.sayReason(say.New("it is from term %d, but %v leads term %d. raft counts nodes only for entries of the leader's own term "+
			"(Raft 5.4.2, figure 8), so the leader's commit index passes this entry together with %s",
			term, l.ID, l.Term, nodefacts.SayEntryAt(l, target)))
	}
	var missing int
	if l.Config.Joint() {
		incoming := q.tallyHalf(say.New(" of the incoming configuration"), l.Config.Voters, target)
		outgoing := q.tallyHalf(say.New(" of the outgoing configuration"), l.Config.Outgoing, target)
		missing = incoming + outgoing - min(incoming, outgoing, q.lackInBoth(target))
	} else {
		missing = q.tallyHalf(nil, l.Config.Voters, target)
	}
	if q.rows != nil && l.Commit < q.index {
		q.awaitedVoters(target, missing)
	}
	for _, id := range l.Config.Learners {
		q.Linef("  %v  is a learner, so it does not count", id)
	}
	switch {
	case l.Commit >= q.index:
	case missing > 0:
		q.Linef("voters still needed: %d", missing)
	default:
		q.Linef("a quorum has it; the leader commits it when it counts the acknowledgements again")
	}
}

// awaitedVoters names the voters that can still acknowledge the target, and says where one of them is with it. The conditions
// of the leader have the others. missing is the number of acknowledgements that a quorum lacks.
func (q *question) awaitedVoters(target uint64, missing int) {
	l := q.leader
	ids := slices.DeleteFunc(nodefacts.AllVoters(l.Config), func(id view.NodeID) bool {
		return l.ProgressOf(id).Match >= target || q.faultOf(id).Text != nil && !q.isUnderWay(id, target)
	})
	if len(ids) == 0 {
		return
	}
	nearest := ids[0]
	if i := slices.IndexFunc(ids, func(id view.NodeID) bool { return q.isUnderWay(id, target) }); i >= 0 {
		nearest = ids[i]
	} else if nearest == l.ID && len(ids) > 1 { // its own copy is seldom the last one
		nearest = ids[1]
	}
	waits := q.sayAwaited(ids, target, missing)
	if q.isUnsent(nearest, target) {
		q.sayReason(say.New("%v has not sent %d/%d yet: %s", l.ID, l.Log.Term(target), target, q.unfinishedReady(l)))
		q.sayReason(waits)
		return
	}
	q.sayReason(waits)
	q.sayCause(whycause.Between(whycause.Message, l.ID, nearest, say.New("for %v, %s", nearest, q.whyNoAcknowledgement(nearest, target))))
}

// sayAwaited names the voters whose acknowledgements can come, and says if the leader needs only some of them.
func (q *question) sayAwaited(ids []view.NodeID, target uint64, missing int) *say.Text {
	l := q.leader
	waits := say.New("%v waits for %s to acknowledge %d/%d", l.ID, names(ids, say.Word(" and ")), l.Log.Term(target), target)
	switch {
	case l.Config.Joint() || missing == 0 || missing >= len(ids):
		return waits
	case missing == 1:
		return say.New("%s; one answer is enough", waits)
	}
	return say.New("%s; %d answers are enough", waits, missing)
}

// isUnsent reports whether the leader has sent an entry to nobody, and has a MsgApp for a member in its Ready.
func (q *question) isUnsent(id view.NodeID, index uint64) bool {
	l := q.leader
	carries := func(m *view.Message) bool { return nodefacts.Carries(m, l, index) }
	isInReady := slices.Contains(l.StagesLeft(), view.Send) && slices.ContainsFunc(l.Ready.Messages, carries)
	if !isInReady && inWaitingReady(l, id, raftpb.MsgApp) == nil {
		return false
	}
	_, e := q.h.Last(q.at, func(_ int, e *view.Event) bool {
		sends := e.Kind == view.Sent && e.Node == l.ID && slices.ContainsFunc(e.Ready().Messages, carries)
		return sends || became(e, l.ID, view.Leader)
	})
	return e != nil && e.Kind != view.Sent
}

// isUnderWay reports whether the leader's entry at an index is on its way to a member whose answers arrive, or on its way back.
func (q *question) isUnderWay(id view.NodeID, index uint64) bool {
	l, n := q.leader, q.v.Node(id)
	if id == l.ID || q.v.Obstacle(id, l.ID).Exists() || n.Term > l.Term || n.StalledLane() != view.NoLane {
		return false
	}
	moves := func(m view.InFlight) bool {
		return m.To == id && nodefacts.Carries(m.Message, l, index) || nodefacts.Acknowledges(m.Message, id, l.ID, index)
	}
	return slices.ContainsFunc(q.v.Messages, moves) || q.hasOfLeader(n, index) && (n.Ready != nil || n.ReadyWaiting)
}

// tallyHalf says for each voter of a half whether it has the entry, and if not, what delays it.
// The text `which` names the half, and is nil if there is only one. tallyHalf returns how many more
// voters must acknowledge the target for a majority.
func (q *question) tallyHalf(which *say.Text, voters []view.NodeID, target uint64) (missing int) {
	l := q.leader
	missing = view.Quorum(len(voters))
	q.Linef("leader %v, term %d; it needs %d of %d voters%s:", l.ID, l.Term, missing, len(voters), which)
	for _, id := range voters {
		p, n := l.ProgressOf(id), q.v.Node(id)
		if p.Match >= target {
			missing--
		}
		if nodefacts.IsEndedProcess(n) {
			q.Linef("  %v  is down, so its log is unknown (match %d)", id, p.Match)
			continue
		}
		if p.Match < target {
			r := q.whyNoAcknowledgement(id, target)
			q.Linef("  %v  %s (match %d, %s): %s", id, q.lacks(n, p, target), p.Match, state(p), r)
			continue
		}
		if n != nil && !n.Remote && !q.hasOfLeader(n, q.index) {
			q.Linef("  %v  has acknowledged it, and has lost it since (match %d)", id, p.Match)
		} else {
			q.Linef("  %v  has it (match %d)", id, p.Match)
		}
	}
	return max(missing, 0)
}

// lackInBoth returns how many voters of both halves have not acknowledged the target. Each of them
// would count in both halves.
func (q *question) lackInBoth(target uint64) (count int) {
	for _, id := range q.leader.Config.Voters {
		if slices.Contains(q.leader.Config.Outgoing, id) && q.leader.ProgressOf(id).Match < target {
			count++
		}
	}
	return count
}

// lacks describes a voter that has not acknowledged the target: it lacks the entry, has the entry but
// not the target, or has both. A new leader does not know which entries the others have.
func (q *question) lacks(n *view.Node, p view.Progress, target uint64) *say.Text {
	switch {
	case q.hasOfLeader(n, target):
		return say.New("has it, unacknowledged")
	case q.hasOfLeader(n, q.index) && p.Match >= q.index:
		return say.New("has it, but lacks %d/%d", q.leaderTerm(target), target)
	case q.hasOfLeader(n, q.index):
		return say.New("has it, but has not acknowledged it in this term")
	}
	return say.New("lacks it")
}

// state returns the state of a member's progress in raft's words.
func state(p view.Progress) *say.Text {
	if p.Paused && p.State != view.StateSnapshot {
		return say.New("%s, paused", p.State)
	}
	return say.New("%s", p.State)
}
