package view

import (
	"testing"

	"go.etcd.io/etcd/raft/v3/raftpb"
)

func TestALogDoesNotKeepLargeCompactedEntries(t *testing.T) {
	data := make([]byte, maxCompactedBytes)
	for _, last := range []uint64{5, 9, chunkLen, 2*chunkLen + 9} {
		old := NewLog(0, 0)
		for i := uint64(1); i <= last; i++ {
			old = old.Append(raftpb.Entry{Term: 1, Index: i, Data: data})
		}
		log := old.Compact(5, 1).Append(raftpb.Entry{Term: 2, Index: last + 1})
		if log.chunks[0].entries[4].Data != nil || len(old.Entry(5).Data) == 0 {
			t.Errorf("%d entries: want the data of entry 5 in the old log, and only there", last)
		}
		if got := log.DiffersAt(old); got != last+1 || log.Term(last+1) != 2 {
			t.Errorf("%d entries: the logs differ at %d, want %d", last, got, last+1)
		}
		for i := log.First(); i <= last; i++ {
			if !log.Holds(old.Entry(i)) {
				t.Errorf("%d entries: entry %d is missing", last, i)
			}
		}
	}
}
