package ready

import (
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
)

// The field Snapshot has only a snapshot that the node has received. This file writes beside the empty field what the
// node does with snapshots of its own.

// ownSnapshot returns the note for the empty field in at most width columns, "" for none.
func (v fieldMaker) ownSnapshot(width int) string {
	if v.node.Unknown != 0 || !v.node.Up {
		return ""
	}
	if e := v.takenSnapshot(); e != nil {
		return grid.Fit(width, v.F("%v wrote its own snapshot at %d to a file", e.Node, e.Index), v.F("own snapshot at %d", e.Index))
	}
	for i := 0; v.rd != nil && i < len(v.rd.Messages); i++ {
		if m := v.rd.Messages[i]; m.Snapshot != nil {
			return v.sentSnapshot(m, width)
		}
	}
	if e := eventOf(v.Step(v.At), view.Started); e != nil && e.Node == v.node.ID && v.node.Log.Compacted > 0 {
		return grid.ClipWords(v.F("started from the snapshot at %d", v.node.Log.Compacted), width)
	}
	return ""
}

// sentSnapshot is ownSnapshot for a MsgSnap.
func (v fieldMaker) sentSnapshot(m *view.Message, width int) string {
	text, short := v.F("the MsgSnap for %v has a snapshot at %d", m.To, m.Snapshot.Index), "MsgSnap → "+v.Node(m.To)
	if saved := v.node.Disk.Snapshot; 0 < saved && saved < m.Snapshot.Index {
		return grid.Fit(width, v.F("%s, newer than the saved one at %d", text, saved), v.F("%s, made anew", text), text, short)
	}
	return grid.Fit(width, text, short)
}

// takenSnapshot returns the event of the last snapshot that the node has taken since the beginning of the shown Ready, or
// in the shown step. It is nil for none.
func (v *readyView) takenSnapshot() *view.Event {
	first := v.At
	if v.rd != nil && len(v.Ready) > 0 {
		first = v.Ready[0].Step
	}
	last := v.At
	if v.IsReadyOfTick { // a later Ready can have taken one
		last = v.Ready[len(v.Ready)-1].Step
	}
	for i, left := last, frame.LookBack; i >= first && left > 0 && v.node.Disk.Snapshot > 0; i, left = i-1, left-1 {
		if v.KeepsReady {
			for _, idle := range v.Summary.IdleIn(i, i) {
				i = idle.First
			}
		}
		if e := eventOf(v.Step(i), view.TriggeredSnapshot); e != nil && e.Node == v.node.ID {
			return e
		}
	}
	return nil
}

// isInSnapshot reports whether a restart would find the CommittedEntries in a snapshot file.
func (v tracker) isInSnapshot() bool {
	es := v.rd.CommittedEntries
	return len(es) > 0 && v.node.Remains(false).Snapshot >= es[len(es)-1].Index
}
