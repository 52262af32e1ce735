package can

import (
	"slices"

	"raftviz/cluster/explore/internal/engine"
	"raftviz/cluster/view"
)

// This file has the moves in which several messages fill one Ready.

// gather lets the other nodes work on a few requests, while a node receives their messages, but takes no Ready.
func (t *try) gather(id view.NodeID) {
	t.needLeader(t.otherThan(id))
	if t.chance.OneIn(2) { // the answer to its own read needs a Ready before
		t.command("read %s via %d", usualKey, id)
		t.command("ready %d", id)
	}
	for range t.chance.Between(1, 3) {
		t.receive(id)
		switch leader := t.leaderOr(id); t.chance.Below(4) {
		case 0:
			t.timeOut(t.otherThan(id))
		case 1:
			t.command("tick %d %d", leader, t.Lab.Settings().Heartbeat)
		default:
			t.putVia(leader)
		}
	}
	t.receive(id)
	t.command("ready %d", id)
}

// overtakeBySnapshot makes a follower miss compacted entries. It then gets the leader's snapshot, and in the same Ready the
// messages that the snapshot has overtaken.
func (t *try) overtakeBySnapshot(id view.NodeID) {
	leader := t.needLeader(t.otherThan(id))
	if leader == id {
		id = t.otherThan(leader)
	}
	t.putVia(leader)
	t.command("ready %d", leader)
	t.command("drop ->%d", id)
	t.command("settle %s", engine.ListOf(t.Lab.View().Where(func(n *view.Node) bool { return n.ID != id })))
	t.compact(leader)
	t.putVia(leader)
	t.command("ready %d", leader)
	t.deliverOldest(id) // the follower rejects it
	t.command("ready %d", id)
	t.command("deliver %d->%d", id, leader)
	t.command("ready %d", leader)
	t.command("deliver %d->%d MsgSnap", leader, id)
	t.command("deliver ->%d", id)
	t.command("ready %d", id)
}

// deliverOldest delivers the oldest message to a node.
func (t *try) deliverOldest(id view.NodeID) {
	t.repeat([]engine.Action{{Renew: func(v *view.View) engine.Line {
		if i := slices.IndexFunc(v.Messages, func(m view.InFlight) bool { return m.To == id }); i >= 0 {
			return engine.Parsef("deliver #%d", v.Messages[i].ID)
		}
		return engine.Parsef("deliver ->%d", id)
	}}})
}

// otherThan returns a random node that is not id, or id if there is none.
func (t *try) otherThan(id view.NodeID) view.NodeID {
	if others := t.Lab.View().Where(func(n *view.Node) bool { return n.ID != id }); len(others) > 0 {
		return oneOf(t, others)
	}
	return id
}
