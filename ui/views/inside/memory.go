package inside

import (
	"cmp"
	"iter"

	"raftviz/cluster/view"
	"raftviz/ui/frame"
)

// This file finds two values of the program that a view does not have. It reads them from the last steps of the node.

// eventsBack returns the events of a node up to the shown step, newest first, each with the node after its step. It
// searches at most frame.LookBack steps.
func eventsBack(f *frame.Frame, id view.NodeID) iter.Seq2[*view.Event, *view.Node] {
	return func(yield func(*view.Event, *view.Node) bool) {
		for i := f.At; i >= max(f.Oldest, f.At-frame.LookBack); i-- {
			s := f.Step(i)
			for k := len(s.Events) - 1; k >= 0; k-- {
				if e := &s.Events[k]; e.Node == id && !yield(e, s.View.Node(id)) {
					return
				}
			}
		}
	}
}

// snapshotIndex returns raftexample's variable of that name: the index of the last snapshot that the node has made,
// applied or started from. The files can have a newer snapshot, which the node has only saved.
func snapshotIndex(f *frame.Frame, n *view.Node) uint64 {
	saved := n.Disk.Snapshot
	for e, then := range eventsBack(f, n.ID) {
		if e.Kind == view.TriggeredSnapshot || e.Kind == view.AppliedSnapshot {
			return e.Index
		}
		if saved = then.Disk.Snapshot; e.Kind == view.Started {
			break
		}
	}
	return saved
}

// storedRange returns the indexes of the first and the last entry in MemoryStorage. raft's log differs from it from the
// moment when raft gets entries or a snapshot, until the stages append-storage and apply-snapshot have run.
func storedRange(f *frame.Frame, n *view.Node) (first, last uint64) {
	var compacted, appended uint64 // the indexes of the newest of these events, 0 for none
	first, last = n.Log.First(), n.Disk.Last
search:
	for e, then := range eventsBack(f, n.ID) {
		caughtUp := then.Ready == nil && !then.ReadyWaiting && then.Loop != view.EmptyLoop
		switch {
		case caughtUp:
			first, last = then.Log.First(), then.Log.Last()
			break search
		case e.Kind == view.Started:
			first, last = then.Log.First(), then.Disk.Last
			break search
		case e.Kind == view.AppliedSnapshot:
			first, last = e.Index+1, e.Index
			break search
		case e.Kind == view.AppendedStorage:
			appended = cmp.Or(appended, e.Index)
		case e.Kind == view.Compacted:
			compacted = cmp.Or(compacted, e.Index)
		}
	}
	return max(first, compacted+1), cmp.Or(appended, last)
}
