package disk

import (
	"slices"

	"raftviz/cluster/view"
)

// Folds returns the positions in Records that share a row. These are runs of empty entries that have the same term and
// state. It returns nil unless the cluster has had a fill.
func (l *Listing) Folds(hasFill bool) view.Folds {
	if !hasFill {
		return nil
	}
	return l.folds
}

// RecordIn returns the record in a row of Folds. That of a run has the text and the size of the whole run, and no Data.
func (l *Listing) RecordIn(row view.Span) *Record {
	if row.Len() == 1 {
		return &l.Records[row.First]
	}
	return &l.runs[slices.Index(l.folds, row)]
}

func (l *Listing) findRuns() {
	for first := 0; first < len(l.Records); {
		run, last := l.Records[first], first
		for last+1 < len(l.Records) && l.Records[last+1].continues(&l.Records[last]) {
			last++
			run.Bytes += l.Records[last].Bytes
		}
		if last > first {
			run.Text, run.Data = view.Span{First: run.Index, Last: l.Records[last].Index}.SayEmpty(run.Term), nil
			l.folds, l.runs = append(l.folds, view.Span{First: uint64(first), Last: uint64(last)}), append(l.runs, run)
		}
		first = last + 1
	}
}

// continues reports whether a record is in one run with the record before it.
func (r *Record) continues(before *Record) bool {
	isNext := r.Term == before.Term && r.Index == before.Index+1
	hasSameState := r.Where == before.Where && r.Used == before.Used
	return r.isEmpty && before.isEmpty && isNext && hasSameState
}
