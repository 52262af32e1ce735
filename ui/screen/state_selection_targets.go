package screen

import (
	"slices"

	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/internal/caption/subject"
	"raftviz/ui/screen/viewer"
)

// This file says what the selection means for a key: the step, node or message on which it acts.

// replays reports whether the keys that run steps only show recorded ones: in a recording, and at an older step.
func (m *State) replays() bool { return m.mode.Traits().ReadOnly || m.Viewer.Past() }

// selectedMessage returns the number of the selected message, 0 for none.
func selectedMessage(v *viewer.Viewer) int { return int(v.Item(frame.MessagesPane).Number) }

// targetOfRestart is NodeToRestart for the key itself. No advice names a removed node, but a user can select one if no member is down.
func targetOfRestart(v *viewer.Viewer) (id view.NodeID, isClear bool) {
	down := v.View().Where(func(n *view.Node) bool { return n.Down() && !n.Starting() && !n.Remote })
	if id, isClear = NodeToRestart(v); id != 0 || len(down) == 0 {
		return id, isClear
	}
	if slices.Contains(down, v.Selected()) {
		return v.Selected(), true
	}
	return down[0], false
}

// NodeToRestart is subject.ToRestart for the shown step.
func NodeToRestart(v *viewer.Viewer) (id view.NodeID, isClear bool) {
	return subject.ToRestart(v.View(), v.Selected())
}

// IsInTable reports whether the table of Readies has the focus.
func IsInTable(m *State) bool { return m.Viewer.IsTable(m.Viewer.Pane()) }

// violation returns the last violation on this branch, nil for none.
func violation(v *viewer.Viewer) *view.Violation {
	all := v.Step(v.Newest()).Violations
	if len(all) == 0 {
		return nil
	}
	return all[len(all)-1]
}
