package nodefacts

import (
	"raftviz/cluster/view"
	"raftviz/kv"
)

// This file has the facts about MaxUncommittedEntriesSize.

var smallestPut = len(kv.Put{Key: "k", Val: "v", ID: 1}.Encode())

// UncommittedIsFull reports whether a leader's uncommitted entries leave no room for a put.
func UncommittedIsFull(v *view.View, l *view.Node) bool { return HasNoRoomAfter(v, l, l.Commit) }

// HasNoRoomAfter reports whether the entries that a leader has appended after an index leave no room for a put.
func HasNoRoomAfter(v *view.View, l *view.Node, index uint64) bool {
	limit := TimingOf(v).UncommittedBytes
	if limit == 0 || v.Timing.Fits(l.Log.MaxDataBytes(index+1), smallestPut) {
		return false
	}
	var counted uint64
	for i := max(index+1, l.Log.First()); i <= l.Log.Last() && counted <= limit; i++ {
		if e := l.Log.Entry(i); e.Term == l.Term {
			counted += uint64(len(e.Data))
		}
	}
	return !v.Timing.Fits(counted, smallestPut)
}

// RefusesPutsInStall returns the stalled thread for which a leader has no room for another put, NoLane for none. raft counts
// an entry towards MaxUncommittedEntriesSize until it knows that the entry is applied.
func RefusesPutsInStall(v *view.View, l *view.Node) view.Lane {
	switch {
	case ThreadStall(l, view.ApplyLane) > 0 && HasNoRoomAfter(v, l, l.RaftApplied()):
		return view.ApplyLane
	case ThreadStall(l, view.AppendLane) > 0 && HasNoRoomAfter(v, l, max(LastStable(l), l.RaftApplied())):
		return view.AppendLane
	}
	return view.NoLane
}
