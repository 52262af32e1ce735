package node

import (
	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/say"
)

// currentSnapshot returns a snapshot of the applied state, for a MsgSnap.
//
// raft puts the last saved snapshot into the message. A node that joined later is
// not in the configuration of that snapshot, and would ignore it. To avoid that,
// raftexample replaces only the configuration in the message. The receiver
// then applies the configuration changes after the snapshot a second time. So this
// node sends its current state, like etcd's server.
func (n *Node) currentSnapshot() (raftpb.Snapshot, error) {
	data, err := n.store.Snapshot()
	return raftpb.Snapshot{Data: data, Metadata: n.appliedMetadata()}, err
}

func (n *Node) appliedMetadata() raftpb.SnapshotMetadata {
	return raftpb.SnapshotMetadata{Index: n.applied, Term: n.seen.log.Term(n.applied), ConfState: n.confState}
}

// Snapshot takes a snapshot of the store and compacts the log. If nothing was
// applied since the last snapshot, or if the current Ready has a newer one,
// Snapshot only emits a Refused event.
func (n *Node) Snapshot() error { return n.snapshotAt(n.applied) }

// CanSnapshot reports whether Snapshot would take a snapshot.
func (n *Node) CanSnapshot() bool { return n.snapshotRefusal(n.applied) == nil }

// snapshotRefusal says why the node cannot take a snapshot at index, nil if it can.
func (n *Node) snapshotRefusal(index uint64) *say.Text {
	switch {
	case n.readyView != nil && n.readyView.Snapshot != nil && n.readyView.Snapshot.Index > n.snapshotted:
		return say.New("a snapshot: the current Ready has a newer one")
	case n.threads != nil && n.threads.pendingSnapshot() > n.snapshotted:
		return say.New("a snapshot: a newer one from the leader waits for the append thread")
	case index <= n.snapshotted:
		return say.New("a snapshot: nothing was applied since the last one")
	}
	return nil
}

// SnapshotsToCompact reports whether Compact would take a snapshot.
func (n *Node) SnapshotsToCompact(index uint64) bool {
	return n.snapshotted < index && index <= n.raw.BasicStatus().Applied && n.CanSnapshot()
}

// Compact removes the log up to index, which must be applied. It takes a snapshot
// first if the last one is older, because a restart needs the entries after the
// snapshot.
func (n *Node) Compact(index uint64) (err error) {
	defer n.observe(&err)
	if first, applied := n.seen.log.First(), n.raw.BasicStatus().Applied; index < first || index > applied {
		n.refuse("a compaction up to %d: the log begins at %d, and is applied up to %d", index, first, applied)
		return nil
	}
	if n.snapshotted < index {
		if err := n.Snapshot(); err != nil || n.snapshotted < index {
			return err
		}
	}
	return n.compact(index)
}
