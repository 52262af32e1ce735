package live

import (
	"context"
	"fmt"

	"go.etcd.io/etcd/raft/v3"
	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/network"
	"raftviz/cluster/view"
)

// peer implements rafthttp.Raft. A transport calls it to give messages and reports to its node. Each
// start of the node creates a new peer.
type peer struct {
	*port
	inbox chan<- raftpb.Message
	gone  <-chan struct{}
}

// Process implements rafthttp.Raft. It receives a message of another member.
func (p *peer) Process(_ context.Context, m raftpb.Message) error {
	if m.To != uint64(p.id) {
		return fmt.Errorf("a message for %x came to %v", m.To, p.id)
	}
	p.cluster.members.notePromise(&m)
	if m.Type == raftpb.MsgSnap {
		return p.cluster.receive(m) // its sender waits for the result
	}
	select {
	case p.inbox <- m:
	case <-p.gone:
	}
	return nil
}

// IsIDRemoved implements rafthttp.Raft.
func (p *peer) IsIDRemoved(id uint64) bool { return p.cluster.members.get(view.NodeID(id)).refused }

// ReportUnreachable implements rafthttp.Raft.
func (p *peer) ReportUnreachable(id uint64) {
	p.report(network.Report{From: p.id, Peer: view.NodeID(id)})
}

// ReportSnapshot implements rafthttp.Raft.
func (p *peer) ReportSnapshot(id uint64, status raft.SnapshotStatus) {
	p.report(network.Report{From: p.id, Peer: view.NodeID(id), Snapshot: true, Status: status})
}
