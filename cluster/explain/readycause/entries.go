package readycause

import (
	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/internal/raftcalls"
	"raftviz/cluster/view"
)

// Entries are consecutive entries of a Ready. Those of a Ready that waits stay in the log, because a copy of 100,000 entries
// takes longer than a frame. The zero value has none.
type Entries struct {
	indexes raftcalls.Range
	read    func(index uint64) *raftpb.Entry
}

func entriesOf(list []raftpb.Entry) Entries {
	if len(list) == 0 {
		return Entries{}
	}
	first := list[0].Index
	return Entries{raftcalls.Range{First: first, Count: uint64(len(list))}, func(index uint64) *raftpb.Entry { return &list[index-first] }}
}

func entriesInLog(log *view.Log, s view.Span) Entries {
	return Entries{raftcalls.Range{First: s.First, Count: uint64(s.Len())}, log.Entry}
}

// Len returns the number of the entries.
func (es Entries) Len() int { return int(es.indexes.Count) }

// At returns entry number i, from 0.
func (es Entries) At(i int) *raftpb.Entry { return es.read(es.indexes.First + uint64(i)) }

func (es Entries) has(index uint64) bool { return es.indexes.Has(index) }

// cutSuffix cuts the last entries off, as far as they are in a range.
func (es Entries) cutSuffix(r raftcalls.Range) (rest, suffix Entries) {
	first, count := es.indexes.First, es.indexes.Count
	if count == 0 || !r.Has(first+count-1) {
		return es, Entries{}
	}
	kept := r.First - min(r.First, first)
	return Entries{raftcalls.Range{First: first, Count: kept}, es.read}, Entries{raftcalls.Range{First: first + kept, Count: count - kept}, es.read}
}
