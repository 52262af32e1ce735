package screen

import (
	"slices"

	"raftviz/ui/frame"
	"raftviz/ui/screen/viewer"
)

// This file has what the key esc does.

// back does the first of these that is possible: it stops the running command, closes the exact Ready or the walk, deselects the name or the entry, closes the call, clears a
// visible filter in the past, shows the newest step, stops playing, ends the zoom, deselects the event or the call, clears the filter, or moves
// the focus to the main pane. It never quits. It never hides the loop of a task. In a recording it does not change the step,
// and ends at the report.
func back(m *Model) {
	p := m.Viewer.Pane()
	switch {
	case m.running != nil:
		m.Stop()
	case m.Viewer.IsInExact():
		m.Viewer.CloseExact()
	case m.tools.leave(m):
	case m.Finding.ShowsHarm(&m.State):
		returnToLoop(m)
	case SelectsIn(&m.Viewer, frame.InsidePane, frame.LogsPane):
		m.Viewer.Deselect(p)
	case m.Viewer.OpensCall() && m.Viewer.Page() == frame.ReadyPage:
		closeCall(m)
	case m.Away() && m.showsFilter():
		m.ClearFilter()
	case m.Away():
		m.mode.WayBack(&m.State)(m)
	case m.Player.On():
		TogglePlay(m)
	case solvesLoopTask(m) && !m.Viewer.Past():
		m.Status.Clear()
		MakeRoomForLoop(m)
	case m.Viewer.Zoomed():
		m.Viewer.Zoom(false)
	case SelectsIn(&m.Viewer, frame.EventsPane, frame.SpaceTimePane, frame.SourcePane):
		m.Viewer.Deselect(p)
	case m.Viewer.Found() != nil:
		m.ClearFilter()
	case m.Viewer.HasFirstFocus() && whyNoReport(&m.State) == "":
		showReport(m)
	default:
		m.mode.Escape(m)
	}
}

// SelectsIn reports whether one of some panes has the focus, and a selected item.
func SelectsIn(v *viewer.Viewer, panes ...frame.Pane) bool {
	return slices.Contains(panes, v.Pane()) && v.Item(v.Pane()) != (frame.Item{})
}

// showsFilter reports whether the screen has a list that is filtered.
func (m *Model) showsFilter() bool {
	return m.Viewer.Found() != nil && !m.Layout().Panes[frame.EventsPane].Empty()
}

func (labMode) Escape(m *Model) {
	if !m.Viewer.Recorded() && m.Viewer.HasFirstFocus() {
		m.Viewer.SetPage(frame.ClusterPage)
		m.Status.Clear()
		m.Tell(m.Viewer.At())
		return
	}
	focusMainPane(m)
}

// LeaveOrRefocus returns to the screen below this one. On the first screen, it moves the focus to the main pane instead, and
// reports false.
func (m *Model) LeaveOrRefocus() (left bool) {
	if m.Below != nil {
		Quit(m)
		return true
	}
	focusMainPane(m)
	return false
}

func focusMainPane(m *Model) {
	m.Viewer.Focus(frame.NoPane)
	m.Status.Clear()
	m.Tell(m.Viewer.At())
}
