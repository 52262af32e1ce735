package node

import (
	"cmp"
	"slices"

	"go.etcd.io/etcd/raft/v3"
	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/node/internal/raw"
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
	before := n.raw.ReadCounts()
	var round func() raw.QuorumOfRead
	if m.Type == raftpb.MsgHeartbeatResp {
		round = n.raw.Round(m.Context)
	}
	err := n.raw.Step(m)
	n.observeReads(before, &m, round)
	return err
}

// observeReads emits events for what raft has done with reads when it received m. raft logs nothing about reads, so
// observeReads compares its queues with those before the message. round is nil unless m is a MsgHeartbeatResp.
func (n *Node) observeReads(before raw.ReadCounts, m *raftpb.Message, round func() raw.QuorumOfRead) {
	now := n.raw.ReadCounts()
	n.postponesReads = now.Postponed > 0
	n.observeWaitingReads(now)
	if now.Postponed > before.Postponed {
		n.emitRead(view.Event{Kind: view.ReadPostponed}, raw.Read{From: m.From, Context: string(m.Entries[0].Data)})
	}
	for i := before.Queued; i < now.Queued; i++ {
		n.emitRead(view.Event{Kind: view.ReadIndexed}, n.raw.QueuedRead(i))
	}
	for _, r := range n.raw.ConfirmedReads(before) {
		n.emitRead(view.Event{Kind: view.ReadConfirmed, Reason: n.confirmation(m.Type, round)}, r)
	}
}

// observeReleased emits the events for the postponed reads that Advance has released. From raft 3.6 on, the leader gets its
// own MsgAppResp there, which can commit its first entry.
func (n *Node) observeReleased(before raw.ReadCounts) {
	n.observeReads(before, &raftpb.Message{Type: raftpb.MsgAppResp}, nil)
}

// emitRead emits an event about a read.
func (n *Node) emitRead(e view.Event, r raw.Read) {
	e.Peer, e.Term, e.Index = cmp.Or(view.NodeID(r.From), n.cfg.ID), n.seen.term, r.Index
	e.Count = int32(r.Number)
	e.SetReadContext(r.Context)
	n.emit(e)
}

// confirmation says why the leader has confirmed a read when it received a message of type t.
func (n *Node) confirmation(t raftpb.MessageType, round func() raw.QuorumOfRead) *say.Text {
	c := n.seen.config
	oneVoter := t == raftpb.MsgReadIndex && len(c.Voters) == 1 && !c.Joint()
	switch {
	case round != nil:
		q := round()
		voters := slices.DeleteFunc(q.Acks, func(id view.NodeID) bool {
			return !c.IsVoter(id)
		})
		slices.Sort(voters)
		return say.New("the voters %s are a quorum, and have acknowledged read request %s", say.Join(voters, ", "), q.Context)
	case oneVoter && n.isVoter():
		return say.New("it is the only voter, so it asks no other node")
	case oneVoter && n.cfg.Raft.ReadOnlyOption == raft.ReadOnlySafe:
		return say.New("there is only one voter, so it asks no other node, although it is not this voter")
	}
	return say.New("it trusts its lease (ReadOnlyLeaseBased), so it asks no other node")
}
