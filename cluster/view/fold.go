package view

import (
	"cmp"
	"iter"
	"slices"
	"sort"
	"strconv"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/say"
)

// This file finds runs of empty entries, so that the command "fill" takes one row. An entry does not say where it comes
// from, and the entries of a given log are empty too. So only a cluster that has had a fill folds its runs.

// HasFill reports whether the command "fill" has run up to this step.
func (v *View) HasFill() bool { return v.Timing != nil && v.Timing.Filled }

func isEmpty(e *raftpb.Entry) bool { return e.Type == raftpb.EntryNormal && len(e.Data) == 0 }

// Folded divides entries into rows. A row has one entry, or a run of empty entries of one term. Without folds, each entry
// has a row.
func Folded(es []raftpb.Entry, folds bool) iter.Seq[[]raftpb.Entry] {
	return func(yield func([]raftpb.Entry) bool) {
		for left := es; len(left) > 0; {
			count := 1
			if folds && isEmpty(&left[0]) {
				for count < len(left) && isEmpty(&left[count]) && left[count].Term == left[0].Term {
					count++
				}
			}
			if !yield(left[:count]) {
				return
			}
			left = left[count:]
		}
	}
}

// SayRow returns the position and the content of a row of Folded: "2/5 put x=1", "2/6…2/105 (100 empty entries)".
func SayRow(row []raftpb.Entry) *say.Text {
	first, last := &row[0], &row[len(row)-1]
	switch {
	case len(row) == 1:
		return SayEntry(first)
	case first.Index == 0: // the entries of a proposal have no positions yet
		return EmptyEntries(len(row))
	}
	return Span{first.Index, last.Index}.SayEmpty(first.Term)
}

// SayRowData returns only the content of a row of Folded: "put x=1", "100 empty entries".
func SayRowData(row []raftpb.Entry) say.Sayer {
	if len(row) == 1 {
		return SayData(&row[0])
	}
	return EmptyEntries(len(row))
}

// EmptyEntries returns the count with its noun: "100 empty entries", or "100 no-op entries" on the screen.
func EmptyEntries(count int) *say.Text {
	if count == 1 {
		return say.New("%s", screenText{say.Word("1 empty entry"), say.Word("1 no-op entry")})
	}
	return say.New("%s", screenText{say.New("%d empty entries", count), say.New("%d no-op entries", count)})
}

// Span is the positions First..Last in a log, or in another list.
type Span struct{ First, Last uint64 }

// Len returns the number of positions.
func (s Span) Len() int { return int(s.Last-s.First) + 1 }

// Has reports whether a position is in the span.
func (s Span) Has(at uint64) bool { return s.First <= at && at <= s.Last }

// String returns "5" or "6…105".
func (s Span) String() string {
	first := strconv.FormatUint(s.First, 10)
	if s.Len() == 1 {
		return first
	}
	return first + "…" + strconv.FormatUint(s.Last, 10)
}

// SayEmpty describes the span as a run of empty entries of a term.
func (s Span) SayEmpty(term uint64) *say.Text {
	return say.New("%d/%d…%d/%d (%s)", term, s.First, term, s.Last, EmptyEntries(s.Len()))
}

// Folds has the spans of a list that take one row each, in their order. Each other position has a row of its own. Rows
// are numbered like the positions, so they are the same before the first fold.
type Folds []Span

// Row returns the row that has a position.
func (f Folds) Row(at uint64) uint64 {
	row := at
	for _, s := range f {
		if s.First < at {
			row -= min(s.Last, at) - s.First
		}
	}
	return row
}

// In returns the positions in a row.
func (f Folds) In(row uint64) Span {
	at := row
	for _, s := range f {
		if s.First < at {
			at += s.Last - s.First
		}
	}
	return f.Around(at)
}

// Around returns the positions that are in one row with a position.
func (f Folds) Around(at uint64) Span {
	if i := sort.Search(len(f), func(i int) bool { return f[i].Last >= at }); i < len(f) && f[i].Has(at) {
		return f[i]
	}
	return Span{at, at}
}

// FoldLogs returns the indexes that share a row if the logs of some nodes stand side by side. In such a row, each log has
// empty entries of one term, or has compacted them all, or lacks them all. A row ends at each commit index, and at each of
// ends. So whatever holds for the last index of a row holds for the whole row.
func (v *View) FoldLogs(nodes []*Node, ends ...uint64) (folds Folds) {
	if !v.HasFill() {
		return nil
	}
	ends = slices.Clone(ends)
	for _, n := range nodes {
		ends = append(ends, n.Log.First()-1, n.Log.Last(), n.Commit)
		for _, run := range n.Log.emptyRuns() {
			ends = append(ends, run.First-1, run.Last)
		}
	}
	start := slices.MinFunc(nodes, func(a, b *Node) int { return cmp.Compare(a.Log.First(), b.Log.First()) }).Log.First()
	slices.Sort(ends)
	for i, last := range ends[1:] {
		s := Span{ends[i] + 1, last}
		hasOtherEntry := func(n *Node) bool { return n.Log.Entry(last) != nil && !n.Log.isInRun(last) }
		if start <= s.First && s.First < s.Last && !slices.ContainsFunc(nodes, hasOtherEntry) {
			folds = append(folds, s)
		}
	}
	return folds
}

// emptyRun is an element of a list that logs share. It is immutable.
type emptyRun struct {
	Span
	// older is the run before, nil for none.
	older *emptyRun
}

// emptyRuns returns the runs of the log, the newest first. They can begin before the log.
func (l *Log) emptyRuns() (runs []Span) {
	if l == nil {
		return nil
	}
	for r := l.runs; r != nil && r.Last > l.Compacted; r = r.older {
		runs = append(runs, r.Span)
	}
	return runs
}

func (l *Log) isInRun(index uint64) bool { return l.runAround(index) != Span{} }

// runAround returns the run that has an index, the zero Span for none.
func (l *Log) runAround(index uint64) Span {
	r := l.runs
	for r != nil && r.First > index {
		r = r.older
	}
	if r == nil || !r.Has(index) {
		return Span{}
	}
	return r.Span
}

// findRuns updates the runs after the log has changed from an index on. Nobody else may have the log yet. The first entry
// of a term is the leader's own, so it belongs to no run.
func (l *Log) findRuns(from uint64) {
	for l.runs != nil && l.runs.First >= from {
		l.runs = l.runs.older
	}
	if r := l.runs; r != nil && r.Last >= from {
		l.runs = &emptyRun{Span{r.First, from - 1}, r.older}
	}
	for i := from; i <= l.last; i++ {
		if e := l.Entry(i); !isEmpty(e) || e.Term != l.Term(i-1) {
			continue
		}
		switch r := l.runs; {
		case r == nil || r.Last != i-1:
			l.runs = &emptyRun{Span{i, i}, r}
		case i == from: // older logs have this run too
			l.runs = &emptyRun{Span{r.First, i}, r.older}
		default:
			r.Last = i
		}
	}
}
