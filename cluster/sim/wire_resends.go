package sim

import (
	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// A leader of raft 3.7 can answer a MsgAppResp with the message that has caused it, for example with a snapshot that the
// follower ignores. On a real network each round takes time. In the lab it takes none, so the clock would never move
// again. The schedule therefore holds such a message until the next tick.

// maxResends is the number of times that a message can be sent again before the schedule holds it.
const maxResends = 3

// resends counts how often a leader has sent a node the same message in answer to its MsgAppResp.
type resends struct {
	// last is the last MsgApp or MsgSnap to the node, nil after an answer to a heartbeat.
	last *view.Message
	// answered is set if the sender has received a MsgAppResp from the node since then.
	answered bool
	count    int
}

// sent notes a message to the node.
func (r *resends) sent(m *view.Message) {
	if m.Type != raftpb.MsgApp && m.Type != raftpb.MsgSnap {
		return
	}
	count := 0
	if r.answered && r.last != nil && sameReplication(r.last, m) {
		count = r.count + 1
	}
	*r = resends{last: m, count: count}
}

// received notes the delivery of a message from the node.
func (r *resends) received(m *view.Message) {
	switch m.Type {
	case raftpb.MsgAppResp:
		r.answered = true
	case raftpb.MsgHeartbeatResp: // time has passed, and every leader tries again then
		*r = resends{}
	}
}

// sameReplication reports whether two messages of leaders offer the same snapshot or the same entries.
func sameReplication(a, b *view.Message) bool {
	if a.Type != b.Type || a.Term != b.Term {
		return false
	}
	if a.Snapshot != nil && b.Snapshot != nil {
		return a.Snapshot.Index == b.Snapshot.Index
	}
	return a.Index == b.Index && a.Commit == b.Commit && len(a.Entries) == len(b.Entries)
}

// isResent reports whether the schedule holds a message instead of delivering it. It never holds one of raft 3.5, whose
// scripts must replay as released: a node that skips Advance repeats its messages too.
func (w *Wire) isResent(m *view.Message) bool {
	to := w.members.GetUp(m.To)
	repeats := to != nil && to.resends.last == m && to.resends.count >= maxResends
	return repeats && w.members.Version(m.From) != view.Raft35
}

// deliverDue makes the step of the schedule for the i-th message in flight.
func (w *Wire) deliverDue(i int) error {
	m := w.Net.InFlight()[i].Message
	if !w.isResent(m) {
		return w.Mode.Deliver(i)
	}
	to := w.members.Get(m.To)
	to.resends = resends{}
	why := say.New("the answer of %v does not change the leader's progress", m.To)
	if ignored := to.Node.Ignores(m); ignored != nil {
		why = say.New("%v ignores it: %s", m.To, ignored)
	}
	w.Net.Postpone(i, w.log.Tick+1)
	w.log.Emit(view.Event{Kind: view.Held, Node: m.From, Peer: m.To, Reason: why}.About(m))
	return w.log.Record(view.Step{Kind: view.KindNetwork, Message: m})
}
