package notation

import (
	"slices"
	"sync"
	"weak"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/view"
)

// list is some entries in their order. It reads them from a slice, or else from a log without a copy.
type list struct {
	entries []raftpb.Entry
	log     *view.Log
	span    view.Span
}

func (l list) len() int {
	if l.log != nil {
		return l.span.Len()
	}
	return len(l.entries)
}

func (l list) at(i int) *raftpb.Entry {
	if l.log != nil {
		return l.log.Entry(l.span.First + uint64(i))
	}
	return &l.entries[i]
}

// maxNamed is the most entries with data that a form names. No pane has room for more.
const maxNamed = 32

// census says which kinds of entries a list has. It is immutable.
type census struct {
	// changes has the places of the membership changes in the list, in their order. newest has those of the last maxNamed
	// entries with other data, the newest first.
	changes, newest []int
	// data counts all entries with other data.
	data, noOps int
}

func (l list) count() (c census) {
	for i := range l.len() {
		if isChange(l.at(i)) {
			c.changes = append(c.changes, i)
		}
	}
	for i := l.len() - 1; i >= 0; i-- {
		switch e := l.at(i); {
		case isChange(e):
		case isNoOp(e):
			c.noOps++
		default:
			c.data++
			if len(c.newest) < maxNamed {
				c.newest = append(c.newest, i)
			}
		}
	}
	return c
}

const (
	// minCachedEntries is the length from which on a lookup is faster than counting.
	minCachedEntries = 64
	// maxCachedLists is more than the long lists of one screen.
	maxCachedLists = 1024
)

// ends identifies a list, because entries are immutable. The pointers are weak, so the cache keeps no entries in memory.
type ends [2]weak.Pointer[raftpb.Entry]

// cache has the censuses of long lists, so that a frame does not read 100,000 entries again.
var cache = struct {
	sync.Mutex
	byEnds map[ends]census
}{byEnds: map[ends]census{}}

// takeCensus counts the kinds of entries. It reads a long list only once.
func (l list) takeCensus() census {
	if l.len() < minCachedEntries {
		return l.count()
	}
	key := ends{weak.Make(l.at(0)), weak.Make(l.at(l.len() - 1))}
	cache.Lock()
	defer cache.Unlock()
	c, isKnown := cache.byEnds[key]
	if !isKnown {
		if len(cache.byEnds) >= maxCachedLists {
			clear(cache.byEnds)
		}
		c = l.count()
		cache.byEnds[key] = c
	}
	return c
}

// HasChange reports whether some entries have a membership change.
func HasChange(entries []raftpb.Entry) bool {
	if len(entries) < minCachedEntries { // a Ready can have thousands of messages with one entry each
		return slices.ContainsFunc(entries, func(e raftpb.Entry) bool { return isChange(&e) })
	}
	return len(list{entries: entries}.takeCensus().changes) > 0
}

// Survey counts the entries with data for the store. It also returns the index of the last membership change, 0 for none.
func (Writer) Survey(entries []raftpb.Entry) (data int, lastChange uint64) {
	return list{entries: entries}.survey()
}

// SurveyLog counts the entries with data in a part of a log, and returns the index of its last membership change.
func (Writer) SurveyLog(log *view.Log, s view.Span) (data int, lastChange uint64) {
	return list{log: log, span: s}.survey()
}

func (l list) survey() (data int, lastChange uint64) {
	c := l.takeCensus()
	if len(c.changes) == 0 {
		return c.data, 0
	}
	return c.data, l.at(c.changes[len(c.changes)-1]).Index
}
