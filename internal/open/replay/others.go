package replay

import (
	"time"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/internal/open/evidence"
	"raftviz/internal/open/facts"
)

// measured has the events for the lines that have a duration.
var measured = map[evidence.Kind]view.EventKind{
	evidence.SlowDisk:      view.SlowDisk,
	evidence.SlowApply:     view.SlowApply,
	evidence.SlowHeartbeat: view.LateHeartbeat,
	evidence.ClockDiffers:  view.ClockDiffers,
}

// otherLine emits the event for a line that does not change the state of raft.
func (p *player) otherLine(m *member, l *evidence.Line) {
	if p.connectionLine(m, l) {
		return
	}
	if kind, ok := measured[l.Kind]; ok {
		p.emit(view.Event{Kind: kind, Node: l.Member, Peer: l.Peer, Count: int32(time.Duration(l.Took).Milliseconds())})
	} else if l.Detail == evidence.RejectedEntries {
		p.emit(view.Event{Kind: view.Logged, Node: l.Member, Reason: say.New("%v rejected the entries after index %d", l.Peer, l.Index)})
	} else if kind, text := describeHandover(l); text != nil {
		p.emit(view.Event{Kind: kind, Node: l.Member, Reason: text})
	} else if kind, text := describe(l); text != nil {
		p.emit(view.Event{Kind: kind, Node: l.Member, Reason: text})
	}
}

// describeHandover is describe for the lines about a snapshot or a leadership that goes to another member.
func describeHandover(l *evidence.Line) (view.EventKind, *say.Text) {
	switch l.What() {
	case evidence.SnapshotSent:
		return view.Logged, say.New("sent the snapshot at index %d to %v", l.Index, l.Peer)
	case evidence.SnapshotNotSent:
		return view.Warned, say.New("could not send the snapshot at index %d to %v", l.Index, l.Peer)
	case evidence.SnapshotArrives:
		return view.Logged, say.New("begins to receive the snapshot at index %d from %v", l.Index, l.Peer)
	case evidence.SnapshotArrived:
		return view.Logged, say.New("has saved the snapshot at index %d from %v", l.Index, l.Peer)
	case evidence.TransferEnded:
		return view.Logged, say.New("has handed the leadership over to %v", l.Peer)
	}
	return 0, nil
}

// connectionLine handles a line about a connection, and returns false for other lines. A connection has several
// streams, which all log the same. So there is an event only if the connection was in the other state before.
func (p *player) connectionLine(m *member, l *evidence.Line) bool {
	var lost bool
	switch l.Kind {
	case evidence.PeerActive, evidence.StreamEstablished:
	case evidence.PeerInactive, evidence.StreamLost, evidence.PeerUnreachable:
		lost = true
		p.checkEnd(m, l)
	default:
		return false
	}
	if known, ok := m.lost[l.Peer]; ok && known == lost {
		return true
	}
	m.lost[l.Peer] = lost
	e := view.Event{Kind: view.ConnectionBack, Node: l.Member, Peer: l.Peer}
	if lost {
		e.Kind = view.ConnectionLost
		if l.Text != nil && l.Text.Reason != "" {
			e.Reason = say.New("%s", facts.Mask(l.Text.Reason))
		}
	}
	p.emit(e)
	p.setSilent(l.Peer)
	return true
}

// setSilent updates Silent for a member without evidence. The member is silent if all running members have lost
// their connections to it.
func (p *player) setSilent(id view.NodeID) {
	other := p.members[id]
	if other == nil || !other.now.Unobserved() {
		return
	}
	silent := false
	for _, m := range p.members {
		if m.now.Up && m != other {
			silent = m.lost[id]
			if !silent {
				break
			}
		}
	}
	if other.now.Silent != silent {
		other.now.Silent = silent
		p.setChanged(other)
	}
}

// describe returns the kind and the text of the event for a line. The text is nil if the line has no event.
func describe(l *evidence.Line) (view.EventKind, *say.Text) {
	reason := ""
	if l.Text != nil {
		reason = facts.Mask(l.Text.Reason)
	}
	switch l.What() {
	case evidence.UnknownError, evidence.Blocked:
		return view.Warned, say.New("%s", reason)
	case evidence.DroppedProposal:
		return view.Warned, say.New("dropped a proposal, because there is no leader")
	case evidence.ReplacedEntries:
		return view.Warned, say.New("replaced its entries from index %d on by those of the leader", l.Index)
	case evidence.CannotCampaign:
		return view.Warned, say.New("cannot start an election")
	case evidence.MissedTick:
		return view.Warned, say.New("missed a tick, because raft was blocked for too long")
	case evidence.WrongCluster:
		return view.Warned, say.New("%v belongs to another cluster", l.Peer)
	case evidence.UnknownPeer:
		return view.Warned, say.New("refused a connection of %v, which it does not know", l.Peer)
	case evidence.RemovedPeer:
		return view.Warned, say.New("refused a connection or a message of %v, which was removed from the cluster", l.Peer)
	case evidence.DroppedMessage:
		return view.Warned, say.New("dropped messages between it and %v, because a buffer was full", l.Peer)
	case evidence.RejectedConnection:
		return view.Warned, say.New("refused a connection: %s", reason)
	case evidence.NotPublished:
		return view.Warned, say.New("could not announce itself to the cluster: %s", reason)
	case evidence.NoSpace:
		return view.Warned, say.New("the database is full")
	case evidence.AlarmRaised, evidence.AlarmActive, evidence.AlarmReported:
		return view.Warned, say.New("alarm %s", reason)
	case evidence.SelfRemoved:
		return view.Warned, say.New("found that it was removed from the cluster")
	case evidence.Stopping:
		return view.Logged, say.New("begins to stop")
	case evidence.UpdatedMember:
		return view.Logged, say.New("changed the peer URL of %v", l.Peer)
	case evidence.Signal:
		return view.Logged, say.New("received the signal %s", reason)
	case evidence.SavedSnapshot:
		return view.Logged, say.New("saved a snapshot at index %d", l.Index)
	}
	return 0, nil
}
