package why

import (
	"cmp"
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/explain/whycause"
	"raftviz/cluster/nodefacts"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// This file says why something has not happened yet. A reason is a present fact, or nil for none.

// recall adds the last matching event since a step to the answer, if there is one.
func (q *question) recall(since int, matches func(e *view.Event) bool) {
	step, e := q.h.Last(q.at, func(step int, e *view.Event) bool { return step < since || matches(e) })
	if e != nil && step >= since {
		q.Linef("in %s: %s", q.moment(step), e)
	}
}

// absent returns a lasting obstacle for a list, where the text follows the name of the node.
func (q *question) absent(o view.Obstacle) *say.Text {
	switch n := q.v.Node(o.Node); {
	case o.Kind == view.NodeNeverStarted:
		return say.New("was never started")
	case o.Kind == view.NodeSilent:
		return say.New("does not answer")
	case o.Kind != view.NodeDown:
		return o.Text()
	case n.Starting():
		return say.New("is still starting")
	case n.Removed:
		return say.New("was removed, and has stopped")
	case n.Failure != nil:
		return say.New("is down: %s", n.FailureText())
	}
	return say.New("is down")
}

// whyNoAcknowledgement returns the reason why node id has not acknowledged the leader's entry at
// index.
func (q *question) whyNoAcknowledgement(id view.NodeID, index uint64) *say.Text {
	l, n := q.leader, q.v.Node(id)
	p := l.ProgressOf(id)
	switch {
	case n == nil:
		return q.v.Obstacle(l.ID, id).Text()
	case n.Removed && !n.Up:
		return say.New("%v was removed and has stopped", id)
	case p.ID == 0:
		return say.New("%v is not in the configuration of leader %v, which sends it nothing", id, l.ID)
	case nodefacts.LostAcknowledged(l, n):
		return q.sayLostEntries(n)
	case n.Down() && n.Remote:
		return say.New("%v is down; it belongs to another process", id)
	case n.Down() || n.StalledTicks > 0:
		return q.v.Obstacle(id, id).Text()
	case n.Unobserved():
		return say.New("%v runs in another process; leader %v knows that it has the entries up to index %d", id, l.ID, p.Match)
	case nodefacts.Halt(n) != nil:
		return nodefacts.Halt(n)
	case n == l:
		return q.whyNotItself()
	case n.Term > l.Term:
		return say.New("%v is at term %d, and ignores messages of term %d", id, n.Term, l.Term)
	case q.hasOfLeader(n, index):
		return q.whyNoResponse(n, index)
	}
	return q.whyNoEntry(n, p, index)
}

// whyNotItself returns the reason why the leader has not acknowledged an entry of its own log.
func (q *question) whyNotItself() *say.Text {
	if q.leader.Threads != nil {
		return q.untilSaved(q.leader, say.New("raft counts the leader's own copy when the append thread has saved it"))
	}
	if q.leader.Kind == view.SteppedProgram {
		return q.untilAdvance(q.leader, say.New("raft counts the leader's own copy in Advance"))
	}
	return q.untilAdvance(q.leader, say.New("raft 3.7 counts the leader's own copy in Advance, after the save"))
}

// untilAdvance returns `why` as a reason, and adds how far a node is from its next Advance.
func (q *question) untilAdvance(n *view.Node, why *say.Text) *say.Text {
	next := q.unfinishedReady(n)
	if next == nil || !nodefacts.Advances(n) {
		return why
	}
	return say.New("%s; %s", why, next)
}

// hasOfLeader reports whether a node has the leader's entry at an index, or a snapshot with it. n can be nil.
func (q *question) hasOfLeader(n *view.Node, index uint64) bool {
	return n != nil && (index <= n.Log.Compacted || index <= n.Log.Last() && n.Log.Term(index) == q.leaderTerm(index))
}

// leaderTerm returns the term of the leader's entry at an index, also if it has compacted the entry. It is 0 for none.
func (q *question) leaderTerm(index uint64) uint64 {
	if index < q.leader.Log.Compacted {
		return q.v.CommittedTerm(index)
	}
	return q.leader.Log.Term(index)
}

// sayLostEntries says that a member has lost acknowledged entries.
func (q *question) sayLostEntries(n *view.Node) *say.Text {
	l := q.leader
	return say.New("%v has lost entries: its log ends with index %d, but it has acknowledged index %d, so raft panics on it at each "+
		"heartbeat of %v", n.ID, n.Log.Last(), l.ProgressOf(n.ID).Match, l.ID)
}

// lostEntries says that a member has lost acknowledged entries, and whether a new member can replace it. That one needs
// another ID, because the old one may also have lost a vote.
func (q *question) lostEntries(n *view.Node) {
	l := q.leader
	remedy := say.New("only a new member with an unused ID can replace %v", n.ID)
	if !l.Config.Majority(func(id view.NodeID) bool { return q.v.Node(id) == nil || !nodefacts.LostAcknowledged(l, q.v.Node(id)) }) {
		remedy = say.New("the quorum of %v is gone, so it cannot add a member", l.ID)
	}
	lost := whycause.Of(whycause.LostEntries, n.ID, say.New("%s; %s", q.sayLostEntries(n), remedy))
	if q.rows != nil && q.finder().EarlierWipe(n).Text != nil { // the wipe says it in fewer words
		q.sayCause(q.finder().EarlierWipe(n), whycause.Of(whycause.LostEntries, n.ID, remedy))
		q.sayReason(q.sayLostEntries(n))
		return
	}
	q.sayCause(lost, q.rulesInEffect(n))
}

// faultOf returns the fault that keeps a member from acknowledging the leader's entries.
func (q *question) faultOf(id view.NodeID) whycause.Cause {
	switch n := q.v.Node(id); {
	case n != nil && nodefacts.LostAcknowledged(q.leader, n):
		return whycause.Of(whycause.LostEntries, id, q.sayLostEntries(n))
	case n != nil && nodefacts.Halt(n) != nil:
		return whycause.Of(whycause.Loop, id, nodefacts.Halt(n))
	}
	return whycause.OfObstacle(q.v, q.v.Promise(q.leader.ID, id))
}

// unacknowledged is whyNoAcknowledgement as a cause. A fault comes before the place of a message.
func (q *question) unacknowledged(id view.NodeID, index uint64) whycause.Cause {
	isLocalMember := q.leader.Config.Has(id) && (q.v.Node(id) == nil || !q.v.Node(id).Remote)
	if fault := q.faultOf(id); fault.Text != nil && isLocalMember {
		return fault
	}
	return whycause.Between(whycause.Message, q.leader.ID, id, q.whyNoAcknowledgement(id, index))
}

// whyNoResponse returns the reason for a member that has the entry, so that only its MsgAppResp is
// missing.
func (q *question) whyNoResponse(n *view.Node, index uint64) *say.Text {
	isAnswer := func(m *view.Message) bool {
		return nodefacts.Acknowledges(m, n.ID, q.leader.ID, index) && m.Term == q.leader.Term
	}
	return cmp.Or(
		q.inFlight(isAnswer, say.New(" with its acknowledgement")),
		q.unsent(n, say.New("its acknowledgement"), isAnswer),
		q.cutOff(n.ID, q.leader.ID),
		inWaitingReady(n, q.leader.ID, raftpb.MsgAppResp),
		q.cutOff(q.leader.ID, n.ID),
		q.waitsForReport(n.ID),
		say.New("no acknowledgement of it is in flight"),
	)
}

// whyNoEntry returns the reason for a member that lacks the entry. p is its progress.
func (q *question) whyNoEntry(n *view.Node, p view.Progress, index uint64) *say.Text {
	l := q.leader
	carries := func(m *view.Message) bool { return m.To == n.ID && nodefacts.Carries(m, l, index) }
	rejects := func(m *view.Message) bool {
		isToLeader := m.From == n.ID && m.To == l.ID && m.Term == l.Term
		return isToLeader && m.Type == raftpb.MsgAppResp && m.Reject
	}
	return cmp.Or(
		q.inFlight(carries, say.New(" with the entry")),
		q.cutOff(l.ID, n.ID),
		q.cutOff(n.ID, l.ID),
		q.unsent(l, say.New("the MsgApp"), carries),
		inWaitingReady(l, n.ID, raftpb.MsgApp),
		q.waitsForReport(n.ID),
		q.inFlight(rejects, say.New(" with its rejection of a MsgApp")),
		q.unsent(n, say.New("its rejection of a MsgApp"), rejects),
		q.pause(p),
		q.unsentLeave(p),
		q.unfinishedReady(l),
		say.New("no message with the entry is in flight"),
	)
}

// pause says which limit keeps the leader from sending more entries to a member, nil for none.
func (q *question) pause(p view.Progress) *say.Text {
	switch {
	case !p.Paused:
		return nil
	case p.State == view.StateProbe:
		return say.New("the leader has paused its probe")
	case q.isFullOfBytes(p):
		return say.New("the window of %d bytes is full", nodefacts.TimingOf(q.v).InflightBytes)
	}
	return say.New("the window of %d messages is full", p.Inflight)
}

// unsentLeave returns a reason if the next entry for a member is the one with which raft 3.5 leaves a joint configuration by
// itself, else nil. Only that entry has no data (raft.advance).
func (q *question) unsentLeave(p view.Progress) *say.Text {
	l := q.leader
	e := l.Log.Entry(p.Next)
	isAutoLeave := e != nil && e.Type == raftpb.EntryConfChangeV2 && len(e.Data) == 0 && e.Term == l.Term
	if !isAutoLeave || l.Raft != view.Raft35 || p.ID == l.ID || p.Match+1 != p.Next {
		return nil
	}
	return say.New("raft 3.5 appends %s in Advance, and does not broadcast it", view.SayEntry(e))
}

// isFullOfBytes reports whether it is MaxInflightBytes that has paused a member in the state replicate.
func (q *question) isFullOfBytes(p view.Progress) bool {
	return nodefacts.TimingOf(q.v).InflightBytes > 0 && int(p.Inflight) < nodefacts.TimingOf(q.v).Inflight
}

// waitsForReport returns a reason if the progress of a member is in the state snapshot, else nil.
func (q *question) waitsForReport(id view.NodeID) *say.Text {
	if q.leader.ProgressOf(id).State != view.StateSnapshot {
		return nil
	}
	return say.New("%v waits for a report about its snapshot, and sends no entries until then", q.leader.ID)
}

// inFlight returns a reason if a matching message is in flight to a node that runs, else nil. The reason
// names the oldest such message. content says what the message contains, such as " with the entry",
// or is nil.
func (q *question) inFlight(matches func(*view.Message) bool, content *say.Text) *say.Text {
	i := slices.IndexFunc(q.v.Messages, func(f view.InFlight) bool {
		to := q.v.Node(f.To)
		return matches(f.Message) && to != nil && !to.Down()
	})
	if i < 0 {
		return nil
	}
	m := q.v.Messages[i]
	if to := q.v.Node(m.To); to.StalledTicks > 0 {
		return say.New("#%d %v->%v %v%s waits: %v is stalled for %d more ticks", m.ID, m.From, m.To, m.Type, content, m.To, to.StalledTicks)
	}
	return say.New("#%d %v->%v %v%s is in flight", m.ID, m.From, m.To, m.Type, content)
}

// cutOff returns a reason if no message gets from one node to the other, else nil.
func (q *question) cutOff(from, to view.NodeID) *say.Text {
	if o := q.v.Obstacle(from, to); o.Lasting() {
		return o.Text()
	}
	return nil
}

// unsent returns a reason if a node has a matching message in a Ready and has not sent it
// yet, else nil. name is the message's name in the sentence.
func (q *question) unsent(n *view.Node, name *say.Text, matches func(*view.Message) bool) *say.Text {
	if !slices.Contains(n.StagesLeft(), view.Send) || !slices.ContainsFunc(n.Ready.Messages, matches) {
		return q.unsentResponse(n, name, matches)
	}
	return say.New("%s is in %v's Ready #%d; the next stage is %v", name, n.ID, n.Ready.Number, n.NextStage())
}

// unfinishedReady returns a reason if a node has a Ready to process, else nil.
func (q *question) unfinishedReady(n *view.Node) *say.Text {
	switch {
	case n.Ready != nil && n.Kind == view.SteppedProgram:
		return sayNextLine(n)
	case n.Ready != nil:
		return say.New("%v has not finished Ready #%d; the next stage is %v", n.ID, n.Ready.Number, n.NextStage())
	case n.ReadyWaiting:
		return say.New("a Ready of %v waits to be taken", n.ID)
	}
	return nil
}

// inWaitingReady returns a reason if the Ready that waits on n has a message of a type for a node, else nil.
func inWaitingReady(n *view.Node, to view.NodeID, t raftpb.MessageType) *say.Text {
	matches := func(c view.MessageCount) bool { return c.To == to && c.Type == t }
	if n.Waiting == nil || !n.ReadyWaiting || !slices.ContainsFunc(slices.Concat(n.Waiting.Messages, n.Waiting.Responses), matches) {
		return nil
	}
	return say.New("the Ready that waits on %v has a %v for %v", n.ID, t, to)
}
