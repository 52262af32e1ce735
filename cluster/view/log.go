package view

import (
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"
)

// chunkLen is the number of entries in one array. With a larger one, overwriting an entry copies
// more. With a smaller one, each Log has a longer list of chunks.
const chunkLen = 256

// Log is raft's log of one node. It is immutable: its methods return new logs, which share
// entries with the old one. A nil Log is empty, but Append, UpTo and Compact do not accept it.
//
// Logs share the chunks of entries that they have in common. Append writes only after the
// last entry of a chunk. If it must overwrite an entry, it copies the chunk first.
type Log struct {
	// Compacted and CompactedTerm are the position of the last entry that was compacted or came
	// in a snapshot. The log begins after it.
	Compacted, CompactedTerm uint64
	last                     uint64
	// base is the index of chunks[0]'s first entry.
	base   uint64
	chunks []*chunk
	// runs is the newest run of empty entries, nil for none. With it, a frame does not read a whole log to fold it.
	runs *emptyRun
}

type chunk struct {
	entries [chunkLen]raftpb.Entry
	used    int
	// dataBytes and hasChange sum up the used entries. A log reads them only if it goes on after the chunk, because until then
	// another goroutine can append to it.
	dataBytes uint64
	hasChange bool
}

// add appends an entry.
func (c *chunk) add(e raftpb.Entry) {
	c.entries[c.used] = e
	c.used++
	c.dataBytes += uint64(len(e.Data))
	c.hasChange = c.hasChange || e.Type != raftpb.EntryNormal
}

// fullChunkAt returns the chunk of an index of the log, and its last index. It returns nil for the last chunk.
func (l *Log) fullChunkAt(index uint64) (c *chunk, last uint64) {
	n := (index - l.base) / chunkLen
	if last = l.base + (n+1)*chunkLen - 1; last >= l.last {
		return nil, 0
	}
	return l.chunks[n], last
}

// MaxDataBytes returns an upper limit for the size of the data in the entries from an index on. It reads few of them.
func (l *Log) MaxDataBytes(from uint64) (bytes uint64) {
	for i := max(from, l.First()); i <= l.Last(); i++ {
		if c, last := l.fullChunkAt(i); c != nil {
			bytes, i = bytes+c.dataBytes, last
		} else {
			bytes += uint64(len(l.Entry(i).Data))
		}
	}
	return bytes
}

// NewLog returns an empty log whose first entry will have index+1. term is the term of the entry at index.
// For a log from the beginning, both are 0.
func NewLog(index, term uint64) *Log {
	return &Log{Compacted: index, CompactedTerm: term, last: index, base: index + 1}
}

// First returns the index of the first entry. If the log has no entries, this is Last()+1.
func (l *Log) First() uint64 {
	if l == nil {
		return 1
	}
	return l.Compacted + 1
}

// Last returns the index of the last entry. If the log has no entries, this is the index of the last
// compacted entry, or 0.
func (l *Log) Last() uint64 {
	if l == nil {
		return 0
	}
	return l.last
}

// Entry returns the entry at index, nil if the log does not have it. The caller must not
// change the entry.
func (l *Log) Entry(index uint64) *raftpb.Entry {
	if l == nil || index < l.First() || index > l.last {
		return nil
	}
	i := index - l.base
	return &l.chunks[i/chunkLen].entries[i%chunkLen]
}

// Slice returns count entries, beginning with the one at index. The log must have all of them. The caller
// must not change them.
func (l *Log) Slice(index uint64, count int) []raftpb.Entry {
	i := index - l.base
	at := int(i % chunkLen)
	if at+count <= chunkLen {
		return l.chunks[i/chunkLen].entries[at : at+count : at+count]
	}
	entries := make([]raftpb.Entry, count)
	for k := range entries {
		entries[k] = *l.Entry(index + uint64(k))
	}
	return entries
}

// Has reports whether Holds is true for all entries.
func (l *Log) Has(entries []raftpb.Entry) bool {
	for i := range entries {
		if !l.Holds(&entries[i]) {
			return false
		}
	}
	return true
}

// Holds reports whether the log has the entry e. Not only index, term and type must be the same: Data must
// be the same slice in memory. If a node breaks rules, two different entries can have one term and index.
func (l *Log) Holds(e *raftpb.Entry) bool {
	have := l.Entry(e.Index)
	return have != nil && have.Term == e.Term && have.Type == e.Type && len(have.Data) == len(e.Data) &&
		(len(e.Data) == 0 || &have.Data[0] == &e.Data[0])
}

// Term returns the term of the entry at index. The log also knows the term of the last compacted entry. For
// all other entries that it does not have, Term returns 0.
func (l *Log) Term(index uint64) uint64 {
	if e := l.Entry(index); e != nil {
		return e.Term
	}
	if l != nil && index == l.Compacted {
		return l.CompactedTerm
	}
	return 0
}

// NextConfChange returns the index of the first configuration change at or after index, 0 if there is none.
func (l *Log) NextConfChange(index uint64) uint64 { return l.ConfChangeIn(index, l.Last()) }

// ConfChangeIn returns the index of the first configuration change at the indexes first..last, 0 if there is none.
func (l *Log) ConfChangeIn(first, last uint64) uint64 {
	for i := max(first, l.First()); i <= min(last, l.Last()); i++ {
		if c, end := l.fullChunkAt(i); c != nil && !c.hasChange {
			i = end
			continue
		}
		e := l.Entry(i)
		if e.Type != raftpb.EntryNormal {
			return i
		}
		if isEmpty(e) && l.Term(i-1) == e.Term {
			i = max(i, l.runAround(i).Last)
		}
	}
	return 0
}

// Append returns a log with e as its last entry. The new log has none of the old entries at e.Index and
// after it. e.Index must be in First()..Last()+1.
func (l *Log) Append(e raftpb.Entry) *Log {
	next := *l
	next.put(e)
	next.findRuns(e.Index)
	return &next
}

// AppendAll appends several entries with consecutive indexes. It is faster than Append.
func (l *Log) AppendAll(entries []raftpb.Entry) *Log {
	next := *l
	for _, e := range entries {
		next.put(e)
	}
	if len(entries) > 0 {
		next.findRuns(entries[0].Index)
	}
	return &next
}

// put appends an entry to a log that nobody else has yet.
func (l *Log) put(e raftpb.Entry) {
	l.last = e.Index
	i := e.Index - l.base
	n, at := int(i/chunkLen), int(i%chunkLen)
	switch {
	case n == len(l.chunks): // the last chunk is full, or there is none
		l.addChunk()
	case l.chunks[n].used > at: // the place has an entry, which other logs can share
		c := &chunk{}
		for _, kept := range l.chunks[n].entries[:at] {
			c.add(kept)
		}
		l.chunks = append(l.chunks[:n:n], c)
	}
	l.chunks[n].add(e)
}

// addChunk adds an empty chunk. Logs share the array of the list, as long as only one of them goes on in it.
func (l *Log) addChunk() {
	n := len(l.chunks)
	if n == cap(l.chunks) || l.chunks[:n+1][n] != nil {
		longer := make([]*chunk, n, 2*n+1)
		copy(longer, l.chunks)
		l.chunks = longer
	}
	l.chunks = append(l.chunks, &chunk{})
}

// DiffersAt returns the index of the log's first entry that old does not hold (see Holds), or Last()+1 if
// old holds all entries of the log. Entries that were read from a disk again count as different.
func (l *Log) DiffersAt(old *Log) uint64 {
	first, end := l.First(), min(l.Last(), old.Last())+1
	if first < old.First() {
		return first
	}
	// Logs that share a chunk also share the chunks before it. Find the last shared chunk.
	at := end
	for at > first && !l.shares(old, at-1) {
		at -= (at-1-l.base)%chunkLen + 1 // the index of the first entry in this chunk
	}
	at = max(at, first)
	for at < end && l.Holds(old.Entry(at)) {
		at++
	}
	return at
}

// shares reports whether both logs have the entry at index in the same chunk.
func (l *Log) shares(old *Log, index uint64) bool {
	i, k := index-l.base, index-old.base
	return i%chunkLen == k%chunkLen && l.chunks[i/chunkLen] == old.chunks[k/chunkLen]
}

// UpTo returns the log without the entries after the index last, which must be in Compacted..Last().
func (l *Log) UpTo(last uint64) *Log {
	if last == l.last {
		return l
	}
	old := *l
	old.last = last
	old.chunks = nil
	old.findRuns(last + 1)
	if last >= l.base {
		n := (last-l.base)/chunkLen + 1 // the number of chunks with entries up to last
		old.chunks = l.chunks[:n:n]
	}
	return &old
}

// Compact returns the log without the entry at index and all entries before it. index must be in
// Compacted..Last(), and term is the term of the entry at index.
func (l *Log) Compact(index, term uint64) *Log {
	next := *l
	next.Compacted, next.CompactedTerm = index, term
	if drop := (index + 1 - l.base) / chunkLen; drop > 0 {
		next.base += drop * chunkLen
		next.chunks = slices.Clone(l.chunks[drop:]) // the old array would keep the dropped chunks in memory
	}
	next.releaseCompacted()
	return &next
}

// maxCompactedBytes is the most data of compacted entries that a log keeps in its first chunk.
const maxCompactedBytes = 1 << 20

// releaseCompacted replaces the first chunk by a copy without the compacted entries, if their data is large. Nobody else
// may have the log yet.
func (l *Log) releaseCompacted() {
	from, bytes := int(l.First()-l.base), 0
	for i := range from {
		bytes += len(l.chunks[0].entries[i].Data)
	}
	if bytes <= maxCompactedBytes {
		return
	}
	c := &chunk{used: from}
	for _, kept := range l.chunks[0].entries[from:min(l.last+1-l.base, chunkLen)] {
		c.add(kept)
	}
	l.chunks = slices.Clone(l.chunks)
	l.chunks[0] = c
}

// NewerThan reports whether raft treats the log as newer than another one (Raft 5.4.1). It compares the terms of the last
// entries, and if they are equal the indices.
func (l *Log) NewerThan(other *Log) bool {
	term, otherTerm := l.Term(l.Last()), other.Term(other.Last())
	return term > otherTerm || term == otherTerm && l.Last() > other.Last()
}
