package story

import (
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// This file says when a cluster with a leader has come to rest, and what it does then.

// atRest reports whether the last answer has arrived: the leader and its followers have no entries to send, acknowledge
// or apply. Heartbeats do not count, because they never end.
func (t *teller) atRest() bool {
	inFlight := slices.ContainsFunc(t.Messages, func(m view.InFlight) bool {
		return replicates(m.Message) && !t.Obstacle(m.From, m.To).Exists()
	})
	return !inFlight && t.all(func(n *view.Node) bool {
		lags := t.follows(n) && (!t.acknowledged(n, t.lead.Log.Last()) || !t.caughtUp(n, t.at))
		return !lags && (t.Exchange(t.lead.ID, n.ID).Exists() || !t.hasWork(n))
	})
}

// replicates reports whether a message carries a part of the leader's log, or answers such a message.
func replicates(m *view.Message) bool {
	return m.Type == raftpb.MsgApp || m.Type == raftpb.MsgAppResp || m.Type == raftpb.MsgSnap
}

// acknowledged reports whether the leader knows that a node has its entries up to an index.
func (t *teller) acknowledged(n *view.Node, index uint64) bool {
	return t.lead.ProgressOf(n.ID).Match >= index
}

// hasWork reports whether a node has a Ready with more than heartbeats, taken or not. A Ready that waits has the answers
// to the messages that the node has received meanwhile.
func (t *teller) hasWork(n *view.Node) bool {
	if n.Threads != nil && (n.BusyLane() > view.RaftLane || n.HasResponses()) {
		return true
	}
	if rd := n.Ready; rd != nil && (len(rd.Entries)+len(rd.CommittedEntries) > 0 || slices.ContainsFunc(rd.Messages, replicates)) {
		return true
	}
	for at := t.at; at > max(t.at-lookBack, 0); at-- {
		s := t.step(at)
		if then := s.View.Node(n.ID); then == nil || !then.ReadyWaiting {
			break
		}
		if s.Kind == view.KindDeliver && s.Node == n.ID && replicates(s.Message) {
			return true
		}
	}
	return false
}

// heartbeats tells about the leader's heartbeats if they are all that has happened since a line ended. Otherwise it
// returns nil.
func (t *teller) heartbeats(l Line) *say.Text {
	if t.lead == nil || !l.Ended || t.first(func(n *view.Node) bool { return n != t.lead && t.reached(n) }) == nil {
		return nil
	}
	round := t.lastRound()
	if round <= l.began {
		return nil
	}
	brief := say.Printer{Brief: true}
	if then := newTeller(t.step, t.past, round-1).line(); !then.Ended || then.Text.In(brief) != l.Text.In(brief) {
		return nil
	}
	switch silent := t.Where(func(n *view.Node) bool { return t.lead.Config.Has(n.ID) && !t.reached(n) }); {
	case len(silent) == 1:
		return say.New("%v has sent heartbeats to show that it still leads. It gets no answer from %v: %s.", t.lead.ID, silent[0], t.Exchange(t.lead.ID, silent[0]).Text())
	case len(silent) > 1:
		return say.New("%v has sent heartbeats to show that it still leads. It gets no answer from %s.", t.lead.ID, list(silent))
	}
	return say.New("%v has sent heartbeats to show that it still leads. Each one restarts the receiver's election timeout.", t.lead.ID)
}

// lastRound returns the step of the last tick whose heartbeats the leader has sent, 0 if it finds none.
func (t *teller) lastRound() int {
	hasSent := false
	sendsHeartbeat := func(e view.Event) bool {
		return slices.ContainsFunc(e.SentMessages(), func(m *view.Message) bool {
			return m.Type == raftpb.MsgHeartbeat && m.From == t.lead.ID && m.Term == t.lead.Term
		})
	}
	for at := t.at; at > max(t.at-lookBack, 0); at-- {
		s := t.step(at)
		n := s.View.Node(t.lead.ID)
		if n == nil || n.Role != view.Leader {
			break
		}
		hasSent = hasSent || slices.ContainsFunc(s.Events, sendsHeartbeat)
		if hasSent && s.Kind == view.KindTick && s.Node == n.ID && n.HeartbeatElapsed == 0 && n.ReadyWaiting {
			return at
		}
	}
	return 0
}
