package node

import (
	"go.etcd.io/etcd/raft/v3"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// transferee returns the node to which this one transfers its leadership, 0 for none.
func (n *Node) transferee() view.NodeID { return view.NodeID(*n.raft.Transferee) }

// aborted reports whether the last call into raft has aborted a transfer, and the node still leads. before is the
// transferee before the call.
func (n *Node) aborted(before view.NodeID) bool {
	return before != 0 && n.transferee() != before && n.leads()
}

// leads reports whether the node leads after the last call into raft, which observe may not have seen yet.
func (n *Node) leads() bool { return n.raw.BasicStatus().RaftState == raft.StateLeader }

// emitAborted emits the event for an aborted transfer to a node.
func (n *Node) emitAborted(to view.NodeID, why *say.Text) {
	n.emit(view.Event{Kind: view.TransferAborted, Term: n.seen.term, Peer: to, Reason: why})
}

// transferTimedOut returns the reason for a transfer that has not ended within ElectionTick ticks. A leader sends
// MsgTimeoutNow only when the transferee has its whole log.
func (n *Node) transferTimedOut(to view.NodeID) *say.Text {
	ticks, last := n.cfg.Raft.ElectionTick, n.seen.log.Last()
	if n.seen.config.Has(to) {
		if match := n.raw.Progress(to).Match; match < last {
			return say.New("after %d ticks, %v has acknowledged the log only up to index %d of %d", ticks, to, match, last)
		}
	}
	return say.New("no vote request of %v has ended the term within %d ticks", to, ticks)
}

// transferReplaced emits an event if the request for a transfer to a node has aborted the transfer to before.
func (n *Node) transferReplaced(before, to view.NodeID) {
	if n.aborted(before) {
		n.emitAborted(before, say.New("a request for a transfer to %v has replaced it", to))
	}
}
