package node

import (
	"sync"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/rule"
)

// logSize has what Config.LogBytes needs to know.
type logSize struct {
	// appliedBytes is the size of the data in the entries that were applied since the last snapshot.
	appliedBytes int
	// snapshotBytes is the size of that snapshot.
	snapshotBytes int
}

func dataBytes(entries []raftpb.Entry) (bytes int) {
	for i := range entries {
		bytes += len(entries[i].Data)
	}
	return bytes
}

// logTooLarge reports whether the node needs a snapshot after this Ready because of Config.LogBytes. A log that is
// smaller than the last snapshot needs none. Otherwise a large store would be written again after every few puts.
func (n *Node) logTooLarge() bool {
	if n.cfg.LogBytes == 0 || len(n.toApply) == 0 {
		return false
	}
	return n.size.appliedBytes+dataBytes(n.toApply) > max(n.cfg.LogBytes, n.size.snapshotBytes)
}

// compactionIndex returns the last index that the log does not need after a snapshot at index, 0 for none. The entries
// after it stay for slow followers.
func (n *Node) compactionIndex(index uint64) uint64 {
	byCount := index - min(index, n.cfg.CatchUpEntries)
	if n.cfg.LogBytes == 0 {
		return byCount
	}
	bytes := 0
	for i := min(index, n.seen.log.Last()); i > max(byCount, n.seen.log.Compacted); i-- {
		if bytes += len(n.seen.log.Entry(i).Data); bytes > n.cfg.LogBytes {
			return i
		}
	}
	return byCount
}

// largeSnapshots lets the nodes of a process take their large snapshots one after another. etcd copies a snapshot twice
// while it saves it, and all nodes take theirs at about the same index.
var largeSnapshots sync.Mutex

// writeSnapshot is write for a function that takes a snapshot.
func (n *Node) writeSnapshot(take func() error) error {
	canBeLarge := n.cfg.LogBytes > 0 && n.size.snapshotBytes+n.size.appliedBytes > n.cfg.LogBytes
	return n.write(func() error {
		if canBeLarge {
			largeSnapshots.Lock()
			defer largeSnapshots.Unlock()
		}
		return take()
	})
}

// keptData returns the data of a snapshot that raft's Storage keeps: none of a large one. Only a node that breaks a rule
// sends this data: see currentSnapshot.
func (n *Node) keptData(data []byte) []byte {
	if n.cfg.LogBytes > 0 && len(data) > n.cfg.LogBytes && !n.breaks(rule.SkipSnapshotConfState) {
		return nil
	}
	return data
}
