package why

import (
	"cmp"
	"fmt"
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/internal/trouble"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// reason says why something has not happened yet. The zero value means that there is no reason.
type reason struct {
	why *say.Text
	// help is a command that would help, "" for none.
	help string
}

// sayCause adds a cause to the answer, if there is one. sayReason does not repeat it.
func (q *question) sayCause(c trouble.Cause) {
	if c.Text == nil {
		return
	}
	help := cmp.Or(c.Try, q.remedy(c.Obstacle))
	if c.Retry != "" && q.takesChange() {
		help = c.Retry
	}
	q.sayReason(reason{c.Text, help})
	q.said = append(q.said, c.Text.String(), c.Obstacle.Text().String())
}

// sayReason adds a reason to the answer.
func (q *question) sayReason(r reason) {
	if slices.Contains(q.said, r.why.String()) {
		return
	}
	if r.help == "" {
		q.Linef("%s", r.why)
		return
	}
	q.offered = append(q.offered, r.help)
	q.Linef("%s; try: %s", r.why, r.help)
}

// recall adds the last matching event since a step to the answer, if there is one.
func (q *question) recall(since int, matches func(e *view.Event) bool) {
	step, e := q.h.Last(q.at, func(step int, e *view.Event) bool { return step < since || matches(e) })
	if e != nil && step >= since {
		q.Linef("in %s: %s", q.moment(step), e)
	}
}

// blocked returns an obstacle as a reason. It is zero for the zero Obstacle.
func (q *question) blocked(o view.Obstacle) reason { return reason{o.Text(), q.remedy(o)} }

// absent is like blocked for a lasting obstacle in a list, where the text follows the name of the node.
func (q *question) absent(o view.Obstacle) reason {
	r, n := q.blocked(o), q.v.Node(o.Node)
	switch {
	case o.Kind == view.NodeNeverStarted:
		r.why = say.New("was never started")
	case o.Kind == view.NodeSilent:
		r.why = say.New("does not answer")
	case o.Kind != view.NodeDown:
	case n.Starting():
		r.why = say.New("is still starting")
	case n.Removed:
		r.why = say.New("was removed, and has stopped")
	case n.Failure != nil:
		r.why = say.New("is down: %s", n.FailureText())
	default:
		r.why = say.New("is down")
	}
	return r
}

// whyNoAcknowledgement returns the reason why node id has not acknowledged the leader's entry at
// index.
func (q *question) whyNoAcknowledgement(id view.NodeID, index uint64) reason {
	l, n := q.leader, q.v.Node(id)
	p := l.ProgressOf(id)
	switch {
	case n == nil:
		return q.blocked(q.v.Obstacle(l.ID, id))
	case n.Removed && !n.Up:
		return reason{why: say.New("%v was removed and has stopped", id)}
	case p.ID == 0:
		return reason{why: say.New("%v is not in the configuration of leader %v, which sends it nothing", id, l.ID)}
	case lostAcknowledged(l, n):
		return q.replacement(n)
	case n.Down() && n.Remote:
		return reason{why: say.New("%v is down; it belongs to another process", id)}
	case n.Down() || n.StalledTicks > 0:
		return q.blocked(q.v.Obstacle(id, id))
	case n.Unobserved():
		return reason{why: say.New("%v runs in another process; leader %v knows that it has the entries up to index %d", id, l.ID, p.Match)}
	case n == l:
		return q.whyNotItself()
	case n.Term > l.Term:
		return reason{why: say.New("%v is at term %d, and ignores messages of term %d", id, n.Term, l.Term)}
	case q.hasOfLeader(n, index):
		return q.whyNoResponse(n, index)
	}
	return q.whyNoEntry(n, p, index)
}

// whyNotItself returns the reason why the leader has not acknowledged an entry of its own log.
func (q *question) whyNotItself() reason {
	if q.leader.Threads != nil {
		return q.untilSaved(q.leader, say.New("raft counts the leader's own copy when the append thread has saved it"))
	}
	return q.untilAdvance(q.leader, say.New("raft 3.7 counts the leader's own copy in Advance, after the save"))
}

// untilAdvance returns `why` as a reason, and adds how far a node is from its next Advance.
func (q *question) untilAdvance(n *view.Node, why *say.Text) reason {
	next := q.unfinishedReady(n)
	if next.why == nil || !advances(n) {
		return reason{why: why}
	}
	return reason{say.New("%s; %s", why, next.why), next.help}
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

// replacement says how to replace a member that has lost acknowledged entries. The new member needs
// another ID, because the old one may also have lost a vote.
func (q *question) replacement(n *view.Node) reason {
	l := q.leader
	help := ""
	if q.takesChange() {
		help = q.tryReplacement(n)
	}
	return reason{say.New("%v has lost entries that it had acknowledged: its log ends with index %d, but leader %v has its "+
		"acknowledgement up to index %d. So raft panics on the node whenever %v sends it a heartbeat (tocommit is "+
		"out of range). Remove the node, and add a new member with an unused ID and an empty directory",
		n.ID, n.Log.Last(), l.ID, l.ProgressOf(n.ID).Match, l.ID), help}
}

// whyNoResponse returns the reason for a member that has the entry, so that only its MsgAppResp is
// missing.
func (q *question) whyNoResponse(n *view.Node, index uint64) reason {
	isAnswer := func(m *view.Message) bool {
		return acknowledges(m, n.ID, q.leader.ID, index) && m.Term == q.leader.Term
	}
	// asksAgain matches a MsgApp or a MsgSnap whose response acknowledges the entry.
	asksAgain := func(m *view.Message) bool {
		return m.From == q.leader.ID && m.Term == q.leader.Term && m.To == n.ID && indexOfAnswer(n, m) >= index
	}
	appendAsksAgain := func(m *view.Message) bool { return m.Type == raftpb.MsgApp && asksAgain(m) }
	return cmp.Or(
		q.inFlight(isAnswer, say.New(" with its acknowledgement")),
		q.unsent(n, say.New("its acknowledgement"), isAnswer),
		q.cutOff(n.ID, q.leader.ID),
		q.readyWithAnswer(n, q.leader.ID),
		q.inFlight(asksAgain, nil),
		q.cutOff(q.leader.ID, n.ID),
		q.unsent(q.leader, say.New("a MsgApp that asks again"), appendAsksAgain),
		q.untilHeartbeat(n, say.New("no acknowledgement is on its way")),
	)
}

// indexOfAnswer returns the index that a follower acknowledges if it accepts a leader's message, 0 for none. It answers
// an outdated message with its commit index (handleAppendEntries and handleSnapshot in raft.go).
func indexOfAnswer(n *view.Node, m *view.Message) uint64 {
	switch {
	case m.Type == raftpb.MsgSnap:
		return max(m.Snapshot.Index, n.Commit)
	case m.Type != raftpb.MsgApp:
		return 0
	case m.Index < n.Commit:
		return n.Commit
	}
	return m.Index + uint64(len(m.Entries))
}

// acknowledges reports whether a message from a member to a leader acknowledges an index.
func acknowledges(m *view.Message, member, leader view.NodeID, index uint64) bool {
	return m.From == member && m.To == leader && m.Type == raftpb.MsgAppResp && !m.Reject && m.Index >= index
}

// whyNoEntry returns the reason for a member that lacks the entry. p is its progress.
func (q *question) whyNoEntry(n *view.Node, p view.Progress, index uint64) reason {
	l := q.leader
	carries := func(m *view.Message) bool {
		return m.From == l.ID && m.To == n.ID && m.Term == l.Term && (m.Type == raftpb.MsgSnap && m.Snapshot.Index >= index ||
			m.Type == raftpb.MsgApp && m.Index < index && m.Index+uint64(len(m.Entries)) >= index)
	}
	between := func(m *view.Message) bool {
		return m.From == l.ID && m.To == n.ID || m.From == n.ID && m.To == l.ID
	}
	// withWindow adds that the window is full. raft sends no MsgApp then.
	withWindow := func(r reason) reason {
		if r.why != nil && p.State == view.StateReplicate && p.Paused {
			r.why = say.New("%s, and %s", q.fullWindow(p), r.why)
		}
		return r
	}
	r := cmp.Or(
		q.inFlight(carries, say.New(" with the entry")),
		withWindow(q.inFlight(between, nil)),
		q.cutOff(l.ID, n.ID),
		q.cutOff(n.ID, l.ID),
		q.unsent(l, say.New("the MsgApp"), carries),
		withWindow(cmp.Or(q.unsentResponse(n, say.New("an earlier answer"), between), q.readyWithAnswer(n, l.ID), q.unfinishedReady(l))),
	)
	switch {
	case r.why != nil:
		return r
	case p.State == view.StateSnapshot:
		return q.waitsForReport()
	case p.State == view.StateProbe && p.Paused:
		return q.untilHeartbeat(n, say.New("the leader has paused its probe"))
	case p.Paused:
		return q.untilHeartbeat(n, q.fullWindow(p))
	}
	return q.untilHeartbeat(n, say.New("no message is in flight"))
}

// fullWindow says which limit keeps the leader from sending more entries to a member in the state replicate.
func (q *question) fullWindow(p view.Progress) *say.Text {
	if q.isFullOfBytes(p) {
		return say.New("the window of %d bytes is full", timing(q.v).InflightBytes)
	}
	return say.New("the window of %d messages is full", p.Inflight)
}

// isFullOfBytes reports whether it is MaxInflightBytes that has paused a member in the state replicate.
func (q *question) isFullOfBytes(p view.Progress) bool {
	return timing(q.v).InflightBytes > 0 && int(p.Inflight) < timing(q.v).Inflight
}

// untilHeartbeat returns `why` as a reason, and adds when the leader sends again: after the member
// has answered a heartbeat.
func (q *question) untilHeartbeat(n *view.Node, why *say.Text) reason {
	if q.leader.ProgressOf(n.ID).State == view.StateSnapshot {
		return q.waitsForReport()
	}
	l := q.leader
	if index := pendingRemoval(l, n.ID); index != 0 {
		return reason{say.New("%s; %v sends again when %v answers a heartbeat, unless it has applied %s by then", why, l.ID, n.ID, entryOf(l, index)), q.tryHeartbeat(l)}
	}
	return reason{say.New("%s; %v sends again when %v answers a heartbeat", why, l.ID, n.ID), q.tryHeartbeat(l)}
}

// waitsForReport is the reason for a member whose progress is in the state snapshot.
func (q *question) waitsForReport() reason {
	return reason{why: say.New("%v waits for a report about its snapshot, and sends no entries until then", q.leader.ID)}
}

// inFlight returns a reason if a matching message is in flight to a node that runs, else the zero reason. The reason
// names the oldest such message. content says what the message contains, such as " with the entry",
// or is nil.
func (q *question) inFlight(matches func(*view.Message) bool, content *say.Text) reason {
	i := slices.IndexFunc(q.v.Messages, func(f view.InFlight) bool {
		to := q.v.Node(f.To)
		return matches(f.Message) && to != nil && !to.Down()
	})
	if i < 0 {
		return reason{}
	}
	m := q.v.Messages[i]
	if to := q.v.Node(m.To); to.StalledTicks > 0 {
		return reason{
			say.New("#%d %v->%v %v%s waits: %v is stalled for %d more ticks", m.ID, m.From, m.To, m.Type, content, m.To, to.StalledTicks),
			q.try("run", to),
		}
	}
	return reason{say.New("#%d %v->%v %v%s is in flight", m.ID, m.From, m.To, m.Type, content), fmt.Sprintf("deliver #%d", m.ID)}
}

// cutOff returns a reason if no message gets from one node to the other, else the zero reason.
func (q *question) cutOff(from, to view.NodeID) reason {
	if o := q.v.Obstacle(from, to); o.Lasting() {
		return q.blocked(o)
	}
	return reason{}
}

// unsent returns a reason if a node has a matching message in a Ready and has not sent it
// yet, else the zero reason. name is the message's name in the sentence.
func (q *question) unsent(n *view.Node, name *say.Text, matches func(*view.Message) bool) reason {
	if !slices.Contains(n.StagesLeft(), view.Send) || !slices.ContainsFunc(n.Ready.Messages, matches) {
		return q.unsentResponse(n, name, matches)
	}
	return reason{say.New("%s is in %v's Ready #%d; the next stage is %v", name, n.ID, n.Ready.Number, n.NextStage()), q.try("ready", n)}
}

// unfinishedReady returns a reason if a node has a Ready to process, else the zero reason. The
// missing message can be in this Ready or in a later one.
func (q *question) unfinishedReady(n *view.Node) reason {
	switch {
	case n.Ready != nil:
		return reason{say.New("%v has not finished Ready #%d; the next stage is %v", n.ID, n.Ready.Number, n.NextStage()), q.try("ready", n)}
	case n.ReadyWaiting:
		return reason{say.New("a Ready of %v waits to be taken", n.ID), q.try("ready", n)}
	}
	return reason{}
}

// readyWithAnswer is unfinishedReady for an answer from n to another node. It is zero if the steps show that n has
// nothing to send to that node, as in its first Ready after a restart.
func (q *question) readyWithAnswer(n *view.Node, to view.NodeID) reason {
	if !q.mayHaveMessage(n, to) {
		return reason{}
	}
	return q.unfinishedReady(n)
}

// mayHaveMessage reports whether the current or the next Ready of n can have an unsent message for a node.
func (q *question) mayHaveMessage(n *view.Node, to view.NodeID) bool {
	switch {
	case n.Waiting != nil:
		isFor := func(c view.MessageCount) bool { return c.To == to }
		return slices.ContainsFunc(slices.Concat(n.Waiting.Messages, n.Waiting.Responses), isFor)
	case n.Ready == nil:
		return n.ReadyWaiting
	}
	isFor := func(m *view.Message) bool { return m.To == to }
	sendsIt := slices.Contains(n.StagesLeft(), view.Send) && slices.ContainsFunc(n.Ready.Messages, isFor)
	queuesIt := slices.ContainsFunc(n.Ready.PeerResponses(), isFor)
	_, last := q.h.Last(q.at, func(_ int, e *view.Event) bool {
		return e.Node == n.ID && (e.Kind == view.Took || e.Kind == view.Delivered)
	})
	mayHaveReceivedMore := last == nil || last.Kind == view.Delivered
	return sendsIt || queuesIt || mayHaveReceivedMore
}
