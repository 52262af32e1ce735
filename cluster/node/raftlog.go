package node

import (
	"math"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/view"
)

// This file reads raft's log after raft has dropped data: see HasDropped. Until then, that log is observed.log.

// logSource has the values that decide raft's log.
type logSource struct {
	observed *view.Log
	stored   *view.Stored
	// offset and unstable are the first index and the number of raft's unstable entries.
	storageLast, offset, unstable uint64
	hasSnapshot                   bool
}

// RaftLog returns the log that raft reads from MemoryStorage and from its unstable entries. It returns nil if that is the
// log of View, which keeps what raft has dropped.
func (n *Node) RaftLog() *view.Log {
	if !n.hasDropped {
		return nil
	}
	s := &n.seen
	snapshot, _ := n.raw.UnstableSnapshot()
	unstable, _, _ := n.raw.Unfinished()
	source := logSource{s.log, s.stored, s.storageLast, *n.raft.UnstableOffset, unstable, snapshot != 0}
	if source != s.raftLogSource {
		s.raftLog, s.raftLogSource = n.readRaftLog(source), source
	}
	if isSameLog(s.raftLog, s.log) {
		s.raftLog = s.log
		return nil
	}
	return s.raftLog
}

// readRaftLog follows raftLog.lastIndex and raftLog.slice. If raft has dropped entries before its unstable ones, its log has
// a gap. A view.Log cannot have one, so these entries stay in the result until the unstable ones are dropped too.
func (n *Node) readRaftLog(from logSource) *view.Log {
	lastStable, last := from.storageLast, from.storageLast
	if from.unstable > 0 {
		lastStable, last = from.offset-1, from.offset-1+from.unstable
	}
	hasUnstable := from.unstable == 0 || from.observed.Entry(from.offset) != nil && from.observed.Entry(last) != nil
	switch {
	case from.hasSnapshot || !hasUnstable || lastStable < from.stored.Compacted:
		return from.observed
	case lastStable > from.storageLast:
		return from.observed.UpTo(last)
	}
	compacted := from.stored.Compacted
	term, _ := n.storage.Term(compacted) // MemoryStorage has these indexes
	var stable []raftpb.Entry
	if lastStable > compacted {
		stable, _ = n.storage.Entries(compacted+1, lastStable+1, math.MaxUint64)
	}
	log := n.seen.raftLog
	if log == nil {
		log = from.observed
	}
	if log.Compacted != compacted || log.CompactedTerm != term {
		log = view.NewLog(compacted, term)
	}
	log = withEntries(log, stable)
	if from.unstable > 0 {
		log = withEntries(log, from.observed.Slice(from.offset, int(from.unstable)))
	}
	if log.Last() > last {
		return log.UpTo(last)
	}
	return log
}

// withEntries returns a log that holds the entries. It shares as much as possible with log.
func withEntries(log *view.Log, entries []raftpb.Entry) *view.Log {
	for i := range entries {
		if !log.Holds(&entries[i]) {
			return log.AppendAll(entries[i:])
		}
	}
	return log
}

func isSameLog(a, b *view.Log) bool {
	return a == b || a.Compacted == b.Compacted && a.Last() == b.Last() && a.DiffersAt(b) > a.Last()
}
