package node

import (
	"cmp"
	"slices"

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
		if len(*n.raft.postponedReads) == 0 {
			return false
		}
	default:
		return false
	}
	return n.seen.role == view.Leader
}

// stepRead gives raft a message that concerns reads, and emits events for what raft has done with them. raft logs
// nothing about reads, so stepRead compares its queues before and after the message.
func (n *Node) stepRead(m raftpb.Message) error {
	in := &n.raft
	postponed, queued, messages, states := len(*in.postponedReads), in.queuedReads(), len(*in.messages), len(*in.readStates)
	round := in.queuedRead(string(m.Context)) // raft removes it when it is confirmed
	err := n.raw.Step(m)

	if len(*in.postponedReads) > postponed {
		n.emitRead(view.Event{Kind: view.ReadPostponed}, m.From, string(m.Entries[0].Data))
	}
	for i := queued; i < in.queuedReads(); i++ {
		context := in.queuedContext(i)
		r := in.queuedRead(context)
		n.emitRead(view.Event{Kind: view.ReadIndexed, Index: r.index()}, r.from(), context)
	}
	confirmed := func(index, reader uint64, context []byte) {
		n.emitRead(view.Event{Kind: view.ReadConfirmed, Index: index, Reason: n.confirmation(&m, round)}, reader, string(context))
	}
	for _, state := range (*in.readStates)[states:] {
		confirmed(state.Index, 0, state.RequestCtx)
	}
	for _, answer := range (*in.messages)[messages:] {
		if answer.Type == raftpb.MsgReadIndexResp {
			confirmed(answer.Index, answer.To, answer.Entries[0].Data)
		}
	}
	return err
}

// emitRead emits an event about the read with a context. reader is the node that the client has asked, 0 for this one.
func (n *Node) emitRead(e view.Event, reader uint64, context string) {
	e.Peer, e.Term, e.Subject = cmp.Or(view.NodeID(reader), n.cfg.ID), n.seen.term, say.New("%s", context)
	n.emit(e)
}

// confirmation says why the leader has confirmed a read when it received m. round is the read to which m answers, if m
// is a MsgHeartbeatResp.
func (n *Node) confirmation(m *raftpb.Message, round queuedRead) *say.Text {
	switch {
	case m.Type == raftpb.MsgHeartbeatResp:
		voters := n.raft.progress.Voters.IDs()
		quorum := slices.DeleteFunc(round.acks(), func(id view.NodeID) bool {
			_, votes := voters[uint64(id)]
			return !votes
		})
		return say.New("the voters %s are a quorum, and have acknowledged read request %s", say.Join(quorum, ", "), string(m.Context))
	case m.Type == raftpb.MsgReadIndex && n.isVoter() && n.raft.progress.IsSingleton():
		return say.New("it is the only voter, so it asks no other node")
	}
	return say.New("it trusts its lease (ReadOnlyLeaseBased), so it asks no other node")
}
