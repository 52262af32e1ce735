package node

import (
	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/disk"
	"raftviz/cluster/rule"
	"raftviz/cluster/view"
)

// This file keeps the names of release d5b0543 working.

// Deprecated: Use Config.Raft.MaxInflightMsgs.
const MaxInflightMsgs = 256

// Deprecated: Use [Node.Behave].
func (n *Node) Break(set rule.Set) { n.Behave(n.cfg.Loop, n.cfg.Program, set) }

// Deprecated: Use [Start].
func Bootstrap(cfg Config, files *disk.Files, peers []view.NodeID) (*Node, error) {
	return Start(cfg, files, disk.Recovered{}, peers)
}

// Deprecated: Use [Start].
func Restart(cfg Config, files *disk.Files, r disk.Recovered) (*Node, error) {
	return Start(cfg, files, r, nil)
}

// Deprecated: Use the snapshots in a view.
func FromSnapshot(s *raftpb.Snapshot) *view.Snapshot { return fromSnapshot(s) }

// Deprecated: Use [SourceOf].
var Sources = sources
