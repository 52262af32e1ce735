package why

import (
	"cmp"
	"fmt"
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// reason says why something has not happened yet. The zero value means that there is no reason.
type reason struct {
	why *say.Text
	// help is a command that would help, "" for none.
	help string
}

// sayReason adds a reason to the answer.
func (q *question) sayReason(r reason) {
	if r.help == "" {
		q.Linef("%s", r.why)
		return
	}
	q.Linef("%s; try: %s", r.why, r.help)
}

// whyNoAcknowledgement returns the reason why node id has not acknowledged the leader's entry at
// index.
func (q *question) whyNoAcknowledgement(id view.NodeID, index uint64) reason {
	l, n, p := q.leader, q.v.Node(id), q.progress(id)
	switch {
	case n == nil:
		return reason{say.New("%v was never started", id), "restart " + q.v.Word(id)}
	case n.Removed && !n.Up:
		return reason{why: say.New("%v was removed and has stopped", id)}
	case p.ID == 0:
		return reason{why: say.New("%v is not in the configuration of leader %v, which sends it nothing", id, l.ID)}
	case q.lostAcknowledged(n):
		return q.replacement(n)
	case n.Down() && n.Remote:
		return reason{why: say.New("%v is down; it belongs to another process", id)}
	case n.Starting():
		return reason{say.New("%v is still starting", id), q.try("ready", n)}
	case n.Down():
		return reason{say.New("%v is down", id), "restart " + q.v.Word(id)}
	case n.StalledTicks > 0:
		return reason{say.New("%v is stalled for %d more ticks", id, n.StalledTicks), fmt.Sprintf("run %d", n.StalledTicks)}
	case n.Unobserved():
		return reason{why: say.New("%v runs in another process; leader %v knows that it has the entries up to index %d", id, l.ID, p.Match)}
	case n.Term > l.Term:
		return reason{why: say.New("%v is at term %d, and ignores messages of term %d", id, n.Term, l.Term)}
	case n.Log.Compacted >= index || n.Log.Term(index) == l.Log.Term(index):
		return q.whyNoResponse(n, index)
	}
	return q.whyNoEntry(n, p, index)
}

// lostAcknowledged reports whether a member has lost committed entries that it had acknowledged to
// the leader. Then the leader sends it a commit index after the end of its log, and raft panics:
// "tocommit is out of range" (commitTo in log.go). The log of a member in another process arrives
// late, so lostAcknowledged is true for it only if the member has stopped with an error.
func (q *question) lostAcknowledged(n *view.Node) bool {
	if n.Unobserved() || n.Remote && n.Failure == nil {
		return false
	}
	return min(q.progress(n.ID).Match, q.leader.Commit) > n.Log.Last()
}

// replacement says how to replace a member that has lost acknowledged entries. The new member needs
// another ID, because the old one may also have lost a vote.
func (q *question) replacement(n *view.Node) reason {
	l := q.leader
	help := "remove " + q.v.Word(n.ID)
	for _, id := range q.v.Unused() {
		if !l.Config.Has(id) {
			help = fmt.Sprintf("%s, add %d", help, id)
			break
		}
	}
	return reason{say.New("%v has lost entries that it had acknowledged: its log ends with index %d, but leader %v has its "+
		"acknowledgement up to index %d. So raft panics on the node whenever %v sends it a message (tocommit is "+
		"out of range). Remove the node, and add a new member with an unused ID and an empty directory",
		n.ID, n.Log.Last(), l.ID, q.progress(n.ID).Match, l.ID), help}
}

// whyNoResponse returns the reason for a member that has the entry, so that only its MsgAppResp is
// missing.
func (q *question) whyNoResponse(n *view.Node, index uint64) reason {
	acknowledges := func(m *view.Message) bool {
		return m.From == n.ID && m.To == q.leader.ID && m.Type == raftpb.MsgAppResp && !m.Reject && m.Index >= index
	}
	return cmp.Or(
		q.inFlight(acknowledges, say.New(" with its acknowledgement")),
		q.unsent(n, say.New("its acknowledgement"), acknowledges),
		q.cutOff(n.ID, q.leader.ID),
		q.unfinishedReady(n),
		q.cutOff(q.leader.ID, n.ID),
		q.untilHeartbeat(n, say.New("its acknowledgement was lost")),
	)
}

// whyNoEntry returns the reason for a member that lacks the entry. p is its progress.
func (q *question) whyNoEntry(n *view.Node, p view.Progress, index uint64) reason {
	l := q.leader
	carries := func(m *view.Message) bool {
		return m.From == l.ID && m.To == n.ID && (m.Type == raftpb.MsgSnap && m.Snapshot.Index >= index ||
			m.Type == raftpb.MsgApp && m.Index < index && m.Index+uint64(len(m.Entries)) >= index)
	}
	between := func(m *view.Message) bool {
		return m.From == l.ID && m.To == n.ID || m.From == n.ID && m.To == l.ID
	}
	// withWindow adds that the window is full. raft sends no MsgApp then.
	withWindow := func(r reason) reason {
		if r.why != nil && p.State == view.StateReplicate && p.Paused {
			r.why = say.New("the window of %d messages is full, and %s", p.Inflight, r.why)
		}
		return r
	}
	r := cmp.Or(
		q.inFlight(carries, say.New(" with the entry")),
		withWindow(q.inFlight(between, nil)),
		q.cutOff(l.ID, n.ID),
		q.cutOff(n.ID, l.ID),
		q.unsent(l, say.New("the MsgApp"), carries),
		withWindow(cmp.Or(q.unfinishedReady(n), q.unfinishedReady(l))),
	)
	switch {
	case r.why != nil:
		return r
	case p.State == view.StateSnapshot:
		return reason{why: say.New("%v waits for a report about its snapshot at %d, and no message is in flight", l.ID, p.PendingSnapshot)}
	case p.State == view.StateProbe && p.Paused:
		return q.untilHeartbeat(n, say.New("it has not answered the probe"))
	case p.Paused:
		return q.untilHeartbeat(n, say.New("the window of %d messages is full", p.Inflight))
	}
	return q.untilHeartbeat(n, say.New("no message is in flight"))
}

// untilHeartbeat returns `why` as a reason, and adds when the leader sends again: after the member
// has answered a heartbeat.
func (q *question) untilHeartbeat(n *view.Node, why *say.Text) reason {
	return reason{say.New("%s; %v sends again when %v answers a heartbeat", why, q.leader.ID, n.ID), q.try("tick", q.leader)}
}

// inFlight returns a reason if a matching message is in flight, else the zero reason. The reason
// names the oldest such message. content says what the message contains, such as " with the entry",
// or is nil.
func (q *question) inFlight(matches func(*view.Message) bool, content *say.Text) reason {
	i := slices.IndexFunc(q.v.Messages, func(f view.InFlight) bool { return matches(f.Message) })
	if i < 0 {
		return reason{}
	}
	m := q.v.Messages[i]
	if to := q.v.Node(m.To); to != nil && to.StalledTicks > 0 {
		return reason{
			say.New("#%d %v->%v %v%s waits: %v is stalled for %d more ticks", m.ID, m.From, m.To, m.Type, content, m.To, to.StalledTicks),
			fmt.Sprintf("run %d", to.StalledTicks),
		}
	}
	return reason{say.New("#%d %v->%v %v%s is in flight", m.ID, m.From, m.To, m.Type, content), fmt.Sprintf("deliver #%d", m.ID)}
}

// cutOff returns a reason if the link from one node to the other loses all messages, else the zero
// reason.
func (q *question) cutOff(from, to view.NodeID) reason {
	between := q.v.Links.Between(from, to)
	switch {
	case between == nil:
		return reason{}
	case q.v.Links.Severed(from, to):
		return reason{between, "mend " + q.v.Word(from) + "->" + q.v.Word(to)}
	}
	return reason{between, "heal"}
}

// try returns the command for a node, such as "tick 1". If the node is stalled, it returns the command that ends
// this.
func (q *question) try(command string, n *view.Node) string {
	if n.StalledTicks > 0 {
		return fmt.Sprintf("run %d", n.StalledTicks)
	}
	return command + " " + q.v.Word(n.ID)
}

// unsent returns a reason if a node has a matching message in its current Ready and has not sent it
// yet, else the zero reason. name is the message's name in the sentence.
func (q *question) unsent(n *view.Node, name *say.Text, matches func(*view.Message) bool) reason {
	if !slices.Contains(n.StagesLeft(), view.Send) || !slices.ContainsFunc(n.Ready.Messages, matches) {
		return reason{}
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
