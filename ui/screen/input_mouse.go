package screen

import (
	"slices"

	tea "github.com/charmbracelet/bubbletea"

	"raftviz/ui/config"
	"raftviz/ui/frame"
)

// pointer handles the mouse.
type pointer struct {
	// dragged has the parts of the timeline as they were when a drag began on it. In the header, its place depends on the step.
	dragged []frame.HitArea
}

// wheelRows is the number of rows for one notch of the wheel.
const wheelRows = 3

func (pt *pointer) handle(m *Model, e tea.MouseMsg) {
	if m.Width == 0 || m.Viewer.Len() == 0 || m.Layout().TooSmall {
		return
	}
	switch {
	case e.Button == tea.MouseButtonWheelUp:
		pt.wheel(m, e, -wheelRows)
	case e.Button == tea.MouseButtonWheelDown:
		pt.wheel(m, e, wheelRows)
	case e.Button == tea.MouseButtonLeft && e.Action == tea.MouseActionPress && m.Overlay != nil:
		clickOverlay(m, e.X, e.Y)
	case e.Button == tea.MouseButtonLeft && e.Action == tea.MouseActionPress:
		pt.click(m, e.X, e.Y)
	case e.Button == tea.MouseButtonLeft && e.Action == tea.MouseActionMotion && m.Overlay == nil:
		pt.drag(m, e.X)
		m.tools.point(m, ByDrag, nil, e.X, e.Y)
	case e.Action == tea.MouseActionRelease:
		m.tools.point(m, ByRelease, nil, e.X, e.Y)
		pt.dragged = nil
	}
}

// wheel scrolls the overlay. On the main screen it moves the cursor of the pane below the
// pointer, or scrolls the text of the lesson.
func (pt *pointer) wheel(m *Model, e tea.MouseMsg, by int) {
	if m.Overlay != nil {
		m.Overlay.Scroll(m, by)
		return
	}
	l := m.Layout()
	switch p := l.At(e.X, e.Y); p {
	case frame.NoPane, frame.TimelinePane:
		if l.Lesson.Contains(e.X, e.Y) {
			m.mode.Scroll(m, by)
		}
	case frame.EventsPane:
		scrollEvents(m, by)
	default:
		m.moveCursor(p, by)
	}
}

// scrollEvents scrolls the list of events. The list scrolls only with its cursor, so scrollEvents
// puts the cursor at the edge of the pane and moves it from there.
func scrollEvents(m *Model, by int) {
	if m.Viewer.IsTable(frame.EventsPane) {
		moveInTable(m, by)
		return
	}
	f := m.Drawn()
	var edge frame.Item
	for _, s := range f.HitAreas {
		if s.Pane == frame.EventsPane && !s.Rect.Empty() && (by > 0 || edge.Kind == frame.Nothing) {
			edge = s.Item
		}
	}
	if edge.Kind == frame.Event {
		keepTops(&m.Viewer, f.Tops)
		m.Viewer.Select(frame.EventsPane, edge)
		m.moveCursor(frame.EventsPane, by)
	}
}

// clickOverlay chooses the option of the overlay below the pointer, or presses the key. A click beside the
// overlay closes it.
func clickOverlay(m *Model, x, y int) {
	s := m.Drawn().HitAt(x, y)
	switch {
	case s != nil && s.Item.Kind == frame.Press:
		pressInOverlay(m, s.Item.Name)
	case s == nil || s.Item.Kind != frame.Option && s.Item.Kind != frame.Above:
		m.Overlay = nil
	case s.Item.Kind == frame.Option:
		m.Overlay.Choose(m, int(s.Item.Number))
	}
}

// pressInOverlay gives the key of an action to the overlay.
func pressInOverlay(m *Model, action string) {
	if b := m.Keys.Named(action); b != nil && len(b.keys) > 0 {
		m.Overlay.Press(m, config.Press(b.keys[0]))
	}
}

// click selects the item below the pointer. If it is selected already, the inspector opens, or its actions if the mode
// awaits a move. A tap opens them at once. A click beside the items of a pane moves the focus to the pane.
func (pt *pointer) click(m *Model, x, y int) {
	f := m.Drawn()
	s := f.HitAt(x, y)
	switch {
	case m.appearance.touch && m.tools.point(m, ByTap, s, x, y):
	case s == nil && m.Layout().Curl.Contains(x, y): // a drag would not select it, because the screen gets the mouse
		m.CopyText(f.Curl)
	case s == nil:
		l := m.Layout()
		if p := l.At(x, y); p != frame.NoPane && p != frame.TimelinePane {
			m.Viewer.Focus(p)
		}
	case s.Item.Kind == frame.Tab:
		m.chooseView(frame.Page(s.Item.Number))
	case s.Item.Kind == frame.Press:
		if b := m.Keys.Named(s.Item.Name); b != nil {
			b.Perform(m)
		}
	case f.Walk != nil && s.ClickOnly:
		m.tools.inspect(m, s.Item)
	case s.Pane == frame.TimelinePane && m.running != nil:
		m.Status.ShowError(WhyBusy(&m.State))
	case s.Pane == frame.TimelinePane:
		pt.dragged = slices.DeleteFunc(slices.Clone(f.HitAreas), func(a frame.HitArea) bool { return a.Pane != frame.TimelinePane || a.Rect.Empty() })
		pt.drag(m, x)
	case s.ClickOnly && s.Item.Kind == frame.Moment && f.Page == frame.ClusterPage:
		clickTickBox(m, s.Item)
	default:
		clickItem(m, f, s, x, y)
	}
}

// clickItem selects an item of a pane, or opens it if it is selected already.
func clickItem(m *Model, f *frame.Frame, s *frame.HitArea, x, y int) {
	again := m.Viewer.Pane() == s.Pane && m.Viewer.Cursor(s.Pane) == s.Item
	m.Editor.HoldRows(m, f, s.Item)
	if isOfReady := s.Pane == frame.FieldsPane && s.Item.Kind != frame.Node; isOfReady && !m.Viewer.HasExact() {
		m.Viewer.ShowTicks(false)
	}
	m.Viewer.Focus(s.Pane)
	m.choose(s.Pane, s.Item)
	if !m.tools.point(m, ByPress, s, x, y) && again && (!m.mode.AwaitsMove(&m.State) || !m.tools.point(m, ByTap, s, x, y)) {
		openSelected(m)
	}
}

// drag goes to the step at a column of the timeline, unless a command runs.
func (pt *pointer) drag(m *Model, x int) {
	if len(pt.dragged) == 0 || m.running != nil {
		return
	}
	step := pt.dragged[0].Item.Step
	for _, a := range pt.dragged {
		if a.Rect.X <= x {
			step = a.Item.Step
		}
	}
	if step = min(max(step, m.Drawn().Oldest), m.Viewer.Newest()); step != m.Viewer.At() {
		m.LookAt(step)
	}
}
