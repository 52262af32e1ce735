package ready

import (
	"raftviz/cluster/view"
	"raftviz/ui/grid"
	"raftviz/ui/internal/views/ready/readystate"
)

// The field Snapshot has only a snapshot that the node has received. This file writes beside the empty field what the
// node does with snapshots of its own.

// ownSnapshot returns the note for the empty field in at most width columns, "" for none.
func (v fieldMaker) ownSnapshot(width int) string {
	if v.Owner.Unknown != 0 || !v.Owner.Up {
		return ""
	}
	if e := v.TakenSnapshot(); e != nil {
		return grid.Fit(width, v.F("%v wrote its own snapshot at %d to a file", e.Node, e.Index), v.F("own snapshot at %d", e.Index))
	}
	for i := 0; v.Value != nil && i < len(v.Value.Messages); i++ {
		if m := v.Value.Messages[i]; m.Snapshot != nil {
			return v.sentSnapshot(m, width)
		}
	}
	if e := readystate.EventOf(v.Step(v.At), view.Started); e != nil && e.Node == v.Owner.ID && v.Owner.Log.Compacted > 0 {
		return grid.ClipWords(v.F("started from the snapshot at %d", v.Owner.Log.Compacted), width)
	}
	return ""
}

// sentSnapshot is ownSnapshot for a MsgSnap.
func (v fieldMaker) sentSnapshot(m *view.Message, width int) string {
	text, short := v.F("the MsgSnap for %v has a snapshot at %d", m.To, m.Snapshot.Index), "MsgSnap → "+v.Node(m.To)
	if saved := v.Owner.Disk.Snapshot; 0 < saved && saved < m.Snapshot.Index {
		return grid.Fit(width, v.F("%s, newer than the saved one at %d", text, saved), v.F("%s, made anew", text), text, short)
	}
	return grid.Fit(width, text, short)
}

// isInSnapshot reports whether a restart would find the CommittedEntries in a snapshot file.
func (v tracker) isInSnapshot() bool {
	es := v.Value.CommittedEntries
	return len(es) > 0 && v.Owner.Remains(false).Snapshot >= es[len(es)-1].Index
}
