package view

import (
	"fmt"
	"math/rand/v2"
	"testing"

	"go.etcd.io/etcd/raft/v3/raftpb"
	"pgregory.net/rapid"
)

// content returns the positions and entries of a log as text.
func content(l *Log) string {
	if l == nil {
		return "nil"
	}
	s := fmt.Sprint(l.Compacted, l.CompactedTerm, l.First(), l.Last())
	for i := l.First(); i <= l.Last(); i++ {
		e := l.Entry(i)
		s += fmt.Sprintf(" %d/%d", e.Term, e.Index)
	}
	return s
}

// TestLogsAreImmutable appends, overwrites and compacts entries, and checks that the old logs stay as they were.
// UpTo must return the old log from a log that only extends it.
func TestLogsAreImmutable(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		l := NewLog(rapid.Uint64Range(0, 3).Draw(t, "index"), 1)
		logs, contents := []*Log{l}, []string{content(l)}
		for term := range rapid.Uint64Range(1, 20).Draw(t, "rounds") {
			if rapid.Bool().Draw(t, "compact") {
				index := rapid.Uint64Range(l.Compacted, l.Last()).Draw(t, "to")
				l = l.Compact(index, l.Term(index))
			} else {
				at := rapid.Uint64Range(l.First(), l.Last()+1).Draw(t, "at")
				before := l
				for i := range rapid.Uint64Range(1, 2*chunkLen).Draw(t, "count") {
					l = l.Append(raftpb.Entry{Term: term, Index: at + i})
				}
				if at == before.Last()+1 && content(l.UpTo(before.Last())) != content(before) {
					t.Fatalf("up to %d the log is\n%s\nand was\n%s", before.Last(), content(l.UpTo(before.Last())), content(before))
				}
			}
			logs, contents = append(logs, l), append(contents, content(l))
		}
		for i, old := range logs {
			if got := content(old); got != contents[i] {
				t.Fatalf("log %d was\n%s\nand is\n%s", i, contents[i], got)
			}
			for _, later := range logs[i:] {
				checkDiffersAt(t, later, old)
			}
		}
	})
}

// checkDiffersAt checks DiffersAt with the terms of the entries. This is enough, because each round of the test has
// its own term.
func checkDiffersAt(t *rapid.T, l, old *Log) {
	want := l.First()
	for want >= old.First() && want <= min(l.Last(), old.Last()) && l.Term(want) == old.Term(want) {
		want++
	}
	if got := l.DiffersAt(old); got != want {
		t.Fatalf("DiffersAt is %d, want %d; the old log is\n%s\nand the new one is\n%s", got, want, content(old), content(l))
	}
}

func TestDiffersAtOfLogsThatShareNoEntries(t *testing.T) {
	log := func(compacted uint64, data ...string) *Log {
		l := NewLog(compacted, 1)
		for i, d := range data {
			l = l.Append(raftpb.Entry{Term: 1, Index: compacted + uint64(i) + 1, Data: []byte(d)})
		}
		return l
	}
	for _, c := range []struct {
		l, old *Log
		want   uint64
	}{
		{nil, nil, 1},
		{log(0, "a"), nil, 1},
		{log(0, "a", "b"), log(0, "a", "b"), 1}, // read again from a disk
		{log(7), log(0, "a"), 8},                // a snapshot
		{log(0, "a"), log(7), 1},                // the snapshot was lost
		{log(0), log(0, "a"), 1},
	} {
		if got := c.l.DiffersAt(c.old); got != c.want {
			t.Errorf("log %s differs from log %s at %d, want %d", content(c.l), content(c.old), got, c.want)
		}
	}
}

func TestSliceCrossesChunks(t *testing.T) {
	l := NewLog(0, 0)
	for i := range uint64(3 * chunkLen) {
		l = l.Append(raftpb.Entry{Term: 1, Index: i + 1})
	}
	for _, s := range [][2]int{{1, 3}, {chunkLen - 1, 4}, {chunkLen, 2 * chunkLen}, {3 * chunkLen, 1}} {
		got := l.Slice(uint64(s[0]), s[1])
		if len(got) != s[1] || got[0].Index != uint64(s[0]) || got[s[1]-1].Index != uint64(s[0]+s[1]-1) {
			t.Errorf("Slice(%d, %d) returns %d entries from index %d on", s[0], s[1], len(got), got[0].Index)
		}
	}
	if l.Entry(0) != nil || l.Entry(3*chunkLen+1) != nil {
		t.Error("the log returns entries outside of its range")
	}
}

func TestTheSummariesOfChunksAgreeWithTheEntries(t *testing.T) {
	random, l := rand.New(rand.NewPCG(1, 1)), NewLog(0, 0)
	for round := range uint64(200) {
		var entries []raftpb.Entry
		first := max(l.Last()+1-min(random.Uint64N(300), l.Last()), l.First())
		for i := range random.Uint64N(500) {
			e := raftpb.Entry{Term: round + 1, Index: first + i, Data: make([]byte, random.IntN(3)*5000)}
			if random.IntN(400) == 0 {
				e.Type = raftpb.EntryConfChange
			}
			entries = append(entries, e)
		}
		if l = l.AppendAll(entries); round%9 == 8 && l.Last() > l.Compacted {
			index := l.First() + random.Uint64N(l.Last()-l.Compacted)
			l = l.Compact(index, l.Term(index))
		}
		from := l.First() + random.Uint64N(l.Last()+2-l.First())
		var change, bytes uint64
		for i := l.Last(); i >= from; i-- {
			if bytes += uint64(len(l.Entry(i).Data)); l.Entry(i).Type != raftpb.EntryNormal {
				change = i
			}
		}
		if l.NextConfChange(from) != change || l.MaxDataBytes(from) < bytes || l.MaxDataBytes(from) > bytes+chunkLen*10_000 {
			t.Fatalf("round %d, from %d: the change is %d, want %d; at most %d bytes, want %d", round, from, l.NextConfChange(from), change, l.MaxDataBytes(from), bytes)
		}
	}
}
