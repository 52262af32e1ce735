package view

import "go.etcd.io/etcd/raft/v3/raftpb"

// Replay describes the committed entries that raft hands out after a restart, although the node knew them before. It is
// immutable.
type Replay struct {
	// Applied is the highest index that the node had applied before the restart. It is 0 if another process ran the node.
	Applied uint64
	// Commit is the commit index that the node has read from its disk.
	Commit uint64
	// ConfigApplied is raft's Config.Applied. It is 0 unless KeepsStore is set.
	ConfigApplied uint64
	// KeepsStore is set if the store has survived the restart. Applied is then its index, and the node skips the entries up
	// to there.
	KeepsStore bool
}

// Replay returns the replay of a node that is up. It is nil once raft counts all those entries as applied, and if the source
// does not know it.
func (n *Node) Replay() *Replay {
	if n.Backlog == nil {
		return nil
	}
	return n.Backlog.Replay
}

// Repeated returns the first ones of some committed entries, which the node had applied before its restart. r can be nil.
func (r *Replay) Repeated(entries []raftpb.Entry) []raftpb.Entry {
	if r == nil || len(entries) == 0 || r.Applied < entries[0].Index {
		return nil
	}
	return entries[:min(uint64(len(entries)), r.Applied+1-entries[0].Index)]
}

// Skipped returns those of Repeated that the node skips, because its store has them. r can be nil.
func (r *Replay) Skipped(entries []raftpb.Entry) []raftpb.Entry {
	if r == nil || !r.KeepsStore {
		return nil
	}
	return r.Repeated(entries)
}
