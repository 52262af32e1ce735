package node

import (
	"cmp"
	"slices"

	"go.etcd.io/etcd/raft/v3"
	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// concernsReads reports whether a message can make a leader postpone, queue or confirm a linearizable read.
func (n *Node) concernsReads(m *raftpb.Message) bool {
	switch m.Type {
	case raftpb.MsgReadIndex:
	case raftpb.MsgHeartbeatResp:
		if len(m.Context) == 0 {
			return false
		}
	case raftpb.MsgAppResp:
		if !n.postponesReads {
			return false
		}
	default:
		return false
	}
	return n.seen.role == view.Leader
}

// stepRead gives raft a message that concerns reads, and emits events for what raft has done with them.
func (n *Node) stepRead(m raftpb.Message) error {
	before := n.raw.readCounts()
	var round func() quorumOfRead
	if m.Type == raftpb.MsgHeartbeatResp {
		round = n.raw.round(m.Context)
	}
	err := n.raw.Step(m)
	n.observeReads(before, &m, round)
	return err
}

// observeReads emits events for what raft has done with reads when it received m. raft logs nothing about reads, so
// observeReads compares its queues with those before the message. round is nil unless m is a MsgHeartbeatResp.
func (n *Node) observeReads(before readCounts, m *raftpb.Message, round func() quorumOfRead) {
	now := n.raw.readCounts()
	n.postponesReads = now.postponed > 0
	if now.postponed > before.postponed {
		n.emitRead(view.Event{Kind: view.ReadPostponed}, read{from: m.From, context: string(m.Entries[0].Data)})
	}
	for i := before.queued; i < now.queued; i++ {
		n.emitRead(view.Event{Kind: view.ReadIndexed}, n.raw.queuedRead(i))
	}
	for _, r := range n.raw.confirmedReads(before) {
		n.emitRead(view.Event{Kind: view.ReadConfirmed, Reason: n.confirmation(m.Type, round)}, r)
	}
}

// observeReleased emits the events for the postponed reads that Advance has released. From raft 3.6 on, the leader gets its
// own MsgAppResp there, which can commit its first entry.
func (n *Node) observeReleased(before readCounts) {
	n.observeReads(before, &raftpb.Message{Type: raftpb.MsgAppResp}, nil)
}

// emitRead emits an event about a read.
func (n *Node) emitRead(e view.Event, r read) {
	e.Peer, e.Term, e.Index = cmp.Or(view.NodeID(r.from), n.cfg.ID), n.seen.term, r.index
	e.Subject, e.Count = say.New("%s", r.context), int32(r.number)
	n.emit(e)
}

// confirmation says why the leader has confirmed a read when it received a message of type t.
func (n *Node) confirmation(t raftpb.MessageType, round func() quorumOfRead) *say.Text {
	c := n.seen.config
	oneVoter := t == raftpb.MsgReadIndex && len(c.Voters) == 1 && !c.Joint()
	switch {
	case round != nil:
		q := round()
		voters := slices.DeleteFunc(q.acks, func(id view.NodeID) bool {
			return !slices.Contains(c.Voters, id) && !slices.Contains(c.Outgoing, id)
		})
		slices.Sort(voters)
		return say.New("the voters %s are a quorum, and have acknowledged read request %s", say.Join(voters, ", "), q.context)
	case oneVoter && n.isVoter():
		return say.New("it is the only voter, so it asks no other node")
	case oneVoter && n.cfg.Raft.ReadOnlyOption == raft.ReadOnlySafe:
		return say.New("there is only one voter, so it asks no other node, although it is not this voter")
	}
	return say.New("it trusts its lease (ReadOnlyLeaseBased), so it asks no other node")
}
