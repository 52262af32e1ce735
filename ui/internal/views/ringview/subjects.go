package ringview

import (
	"cmp"
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/view"
	"raftviz/ui/internal/pane/logconflict"
	"raftviz/ui/internal/pane/traffic"
)

// This file finds the entries that the logs must not fold.

// findSubjects returns the indexes that must not be folded, the most important first.
func (r *ruler) findSubjects() (indexes []uint64) {
	indexes = append(r.markedIndexes(), r.indexesOfQuestion()...)
	if !r.isForBeginner {
		// A node that replays its log would unfold the founders, which all logs share.
		ofCaption := slices.DeleteFunc(r.indexesOfCaption(), func(index uint64) bool { return !r.isWorthAColumn(index) })
		indexes = slices.Concat(indexes, []uint64{r.findChange(), r.firstConflict()}, ofCaption)
	}
	if r.isWorthAColumn(r.last) {
		indexes = append(indexes, r.last)
	}
	if missing := r.firstMissing(); missing <= r.last && r.anyEntry(missing) == nil && r.isWorthAColumn(missing-1) {
		indexes = append(indexes, missing-1) // then the gap between a log and a compaction has its own column
	}
	return r.dropMissing(indexes)
}

// dropMissing removes the indexes that no log has.
func (r *ruler) dropMissing(indexes []uint64) []uint64 {
	return slices.DeleteFunc(indexes, func(index uint64) bool { return r.anyEntry(index) == nil })
}

// indexesOfQuestion returns the entries whose terms can decide a question about the selected node's Ready: those that the
// messages to it name, and its last one.
func (r *ruler) indexesOfQuestion() (indexes []uint64) {
	n := r.View().Node(r.Selected)
	if n == nil || r.askedAt < 0 {
		return nil
	}
	for _, m := range r.Step(r.askedAt).View.Messages {
		if m.To == n.ID {
			indexes = append(indexes, m.Index)
		}
		if entries := m.LogEntries(); m.To == n.ID && len(entries) > 0 {
			indexes = append(indexes, entries[0].Index)
		}
	}
	return append(indexes, n.Log.Last())
}

// findChange returns the index of the newest membership change that a running node has yet to apply, or that the shown Ready
// applies. It is 0 for none.
func (r *ruler) findChange() (index uint64) {
	for _, n := range r.logs {
		if first := max(n.Applied+1, n.Log.First()); n.Up && first <= n.Log.Last() && !n.Unknown.Has(view.FactApplied) {
			_, last := r.notation.SurveyLog(n.Log, view.Span{First: first, Last: n.Log.Last()})
			index = max(index, last)
		}
	}
	if r.ReadyOwner() != nil && r.ShownReady() != nil && traffic.IsReadyCurrent(r.Frame) {
		_, last := r.notation.Survey(r.ShownReady().CommittedEntries)
		index = max(index, last)
	}
	if !r.isWorthAColumn(index) {
		return 0
	}
	return index
}

// indexesOfCaption returns the entries that the shown step is about. The result can have 0 for none.
func (r *ruler) indexesOfCaption() (indexes []uint64) {
	n := r.ReadyOwner()
	if n == nil || r.Tick != nil || r.isStill {
		return nil
	}
	addLast := func(entries []raftpb.Entry) {
		if len(entries) > 0 {
			indexes = append(indexes, entries[len(entries)-1].Index)
		}
	}
	if m := r.Step(r.At).Message; m != nil && m.Type == raftpb.MsgAppResp && !m.Reject {
		indexes = append(indexes, m.Index)
	} else if m != nil {
		addLast(m.LogEntries())
	}
	if n.ReadyWaiting && !r.InProgress() {
		if n.Commit > n.Applied {
			indexes = append(indexes, n.Commit)
		}
	} else if rd := r.ShownReady(); rd != nil && traffic.IsReadyCurrent(r.Frame) {
		addLast(rd.Entries)
		addLast(rd.CommittedEntries)
	}
	return indexes
}

// firstConflict returns the first index at which a log has a conflict, or at which two logs differ. It is 0 for none.
func (r *ruler) firstConflict() uint64 {
	first, _, _ := logconflict.FirstDifference(r.logs)
	for _, index := range r.conflicts {
		first = min(cmp.Or(first, index), index)
	}
	return first
}

// findConflicts notes the logs that have a conflict. An open question may ask for them.
func (r *ruler) findConflicts() {
	r.conflicts = map[view.NodeID]uint64{}
	for _, n := range r.logs {
		if index := logconflict.First(r.View(), n, r.leader()); index != 0 && !r.HasOpenQuestion && !r.isForBeginner {
			r.conflicts[n.ID] = index
		}
	}
}

// findBorders returns the first index that some log lacks. While a node lags, it adds where the logs are compacted, and the
// leader's next and match for that node.
func (r *ruler) findBorders() []uint64 {
	missing := r.firstMissing()
	indexes := append(make([]uint64, 0, 1+3*len(r.logs)), missing)
	for _, n := range r.logs {
		if n.Log.Compacted > 0 && missing <= r.last {
			indexes = append(indexes, n.Log.First())
		}
	}
	cells := cellWriter{r.source}
	if lead := cells.progressOwner(); lead != nil && cells.has(matchField) {
		for _, pr := range lead.Progress {
			if pr.Match < lead.Log.Last() {
				indexes = append(indexes, pr.Next, pr.Match)
			}
		}
	}
	return slices.DeleteFunc(indexes, func(index uint64) bool { return !r.isWorthAColumn(index) })
}
