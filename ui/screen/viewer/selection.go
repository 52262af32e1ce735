package viewer

import (
	"cmp"
	"slices"

	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/internal/pane/ringlayout"
	"raftviz/ui/internal/views/events"
	"raftviz/ui/internal/views/readytable"
)

// selection is the shown view, and the selected items of its panes.
type selection struct {
	page frame.Page
	// ring is set if the cluster view has the ring, and not the row.
	ring bool
	// hidesNumbers is the level of the ring. A step of a lesson chooses its level, unless the reader sets lessonHasNumbers.
	hidesNumbers, lessonHasNumbers bool
	// zoom is set while the pane in focus fills the view.
	zoom bool
	// focus has the pane of each view that gets the arrow keys, frame.NoPane for the main one.
	focus [frame.AllPages]frame.Pane
	// cursors are the selected items of the panes. tops are the first visible rows of their
	// lists.
	cursors [frame.Panes]frame.Item
	tops    [frame.Panes]int
	// selected is the node with the heavy frame, on which keys act. pinned is set if steps do not move the frame. Package
	// subject has the rules.
	selected view.NodeID
	pinned   bool
	// chosen is set if the user has chosen that node, and has not stepped since.
	chosen bool
	// tickRow and pastRowsAt are Row and PastRowsAt of subject.Choice.
	tickRow, pastRowsAt int
	// asked is subject.Choice.Asked.
	asked view.NodeID
	// opensCall is set while the code pane shows the function that the marked line calls.
	opensCall bool
	// unfolded is set while the space-time view has an arrow for every message.
	unfolded bool
	// skimmed is set if the user has come to the shown step by running many steps: see NotePace.
	skimmed bool
	// seenUpTo is Frame.SeenUpTo.
	seenUpTo int
	// byTicks is set while the user goes by whole ticks.
	byTicks bool
	// resumesTicks is set while the Ready that waits has replaced the timers, until the next step.
	resumesTicks bool
	// showsCode is set if view 2 gives the room of the table of Readies to the code.
	showsCode bool
	exact     exactPane
}

// Selection is the shown view with its selected items. Values can be compared.
type Selection struct {
	saved   selection
	raftLog bool
}

// Selection returns what the user has selected.
func (v *Viewer) Selection() Selection { return Selection{v.selection, v.raftLog} }

// Restore returns to an earlier selection. The list of events keeps its kind.
func (v *Viewer) Restore(s Selection) { v.selection = s.saved }

// Shared returns the selection without the scrolling, which depends on the size of the terminal.
func (s Selection) Shared() Selection {
	s.saved.tops = [frame.Panes]int{}
	return s
}

// Mirror takes the selection of another screen, and keeps its own scrolling.
func (v *Viewer) Mirror(s Selection) {
	s.saved.tops = v.tops
	v.selection, v.raftLog = s.saved, s.raftLog
}

// Mirrors reports whether the view and its items are those of a shared selection.
func (v *Viewer) Mirrors(s Selection) bool { return v.Selection().Shared().saved == s.saved }

// Page returns the shown view.
func (s *selection) Page() frame.Page { return s.page }

// SetPage shows a view with the focus that it has had last. The zoom stays.
func (s *selection) SetPage(p frame.Page) { s.page = p }

// ShowPage shows a view, with the focus in its main pane. If zoom is set, that pane fills the view.
func (s *selection) ShowPage(p frame.Page, zoom bool) {
	s.CloseExact()
	s.page, s.zoom, s.focus[p] = p, zoom, p.Main()
	if p == frame.ReadyPage && !zoom { // see Viewer.Pane
		s.focus[p] = frame.NoPane
	}
}

// SetView chooses the view with a name, and reports whether there is one. The name of the cluster view chooses the row.
func (s *selection) SetView(name string) bool {
	p, ok := frame.ParsePage(name)
	if ok {
		s.page = p
	}
	if ok && p == frame.ClusterPage {
		s.ring = name == ringlayout.ViewName
	}
	return ok
}

// ViewName returns the name by which SetView chooses the shown view.
func (s *selection) ViewName() string {
	if s.showsRing() {
		return ringlayout.ViewName
	}
	return s.page.String()
}

// showsRing reports whether the user has asked for the ring. A small screen can still have the row.
func (s *selection) showsRing() bool { return s.ring && s.page == frame.ClusterPage }

// SetRing chooses between the ring and the row, also while another view is shown.
func (s *selection) SetRing(on bool) { s.ring = on }

// BeginRing sets the level with which the ring begins.
func (s *selection) BeginRing(numbers bool) {
	s.hidesNumbers = !numbers
}

// ToggleNumbers switches the level of the ring. In another view, it chooses the numbers.
func (v *Viewer) ToggleNumbers() {
	wantsNumbers := v.level() != ringlayout.WithNumbers
	if v.hasLesson() {
		v.lessonHasNumbers = wantsNumbers
	} else {
		v.hidesNumbers = !wantsNumbers
	}
}

// ToggleFolds unfolds or folds heartbeats and messages, and reports whether they are unfolded.
func (s *selection) ToggleFolds() bool {
	s.unfolded = !s.unfolded
	return s.unfolded
}

// Pane returns the pane in focus. In view 2, that is at first the table, unless the code has its place.
func (v *Viewer) Pane() frame.Pane {
	hasCodeFirst := v.showsCode || v.opensCall || v.hasLesson()
	if v.page == frame.ReadyPage && !hasCodeFirst && v.IsTable(frame.EventsPane) && v.shownStack() == nil {
		return cmp.Or(v.focus[v.page], frame.EventsPane)
	}
	return cmp.Or(v.focus[v.page], v.page.Main())
}

// Focus gives the arrow keys to a pane of the shown view, or to its main one for frame.NoPane.
func (s *selection) Focus(p frame.Pane) { s.focus[s.page] = p }

// HasFirstFocus reports whether the user has given the focus to no pane of the shown view.
func (s *selection) HasFirstFocus() bool { return s.focus[s.page] == frame.NoPane }

// Zoom lets the pane in focus fill the view, or shows all panes.
func (s *selection) Zoom(on bool) { s.zoom = on }

// Zoomed reports whether the pane in focus fills the view.
func (s *selection) Zoomed() bool { return s.zoom }

// Item returns the item of a pane as the user has selected it, zero for none. Cursor returns the one that is highlighted.
func (s *selection) Item(p frame.Pane) frame.Item { return s.cursors[p] }

// Select selects an item of a pane.
func (s *selection) Select(p frame.Pane, item frame.Item) { s.cursors[p] = item }

// Deselect ends the selection in a pane.
func (s *selection) Deselect(p frame.Pane) { s.cursors[p] = frame.Item{} }

// Scroll sets the first visible row of a pane's list.
func (s *selection) Scroll(p frame.Pane, top int) { s.tops[p] = top }

// NoteSeen keeps the rows of the table of Readies up to the shown step, before the user goes back.
func (v *Viewer) NoteSeen() { v.seenUpTo = max(v.seenUpTo, v.at) }

// Cursor returns the selected item of a pane. If no event is selected, it returns the newest event.
// If the user has selected a log entry, a key or a part of raftexample and then another node, it returns
// the entry with the same index, or the same key or part, on that other node.
func (v *Viewer) Cursor(p frame.Pane) frame.Item {
	t := v.cursors[p]
	switch {
	case p == frame.NodesPane, p == frame.FieldsPane && v.ShowsTickBox() && !v.exact.isOpen:
		return frame.Item{Kind: frame.Node, Node: v.selected}
	case v.IsTable(p):
		return readytable.Shown(v.Content())
	case p == frame.EventsPane && t.Kind == frame.Nothing:
		return events.Newest(v.Content())
	case p == frame.ReportPane:
		return v.report.Selected(t)
	case p == frame.SourcePane && v.SelectsCode(): // each change of the loop is a step, and the line stays selected
		t.Step = v.at
	case p == frame.FieldsPane && t.Kind != frame.Nothing:
		t.Node = v.Situation().Node()
	case t.Kind == frame.Entry || t.Kind == frame.Key || t.Kind == frame.Identifier:
		t.Node = v.selected
	}
	return t
}

// HasSelected reports whether the user has selected an item in the pane in focus. It returns false
// for the messages and the table of Readies, which select an item by themselves. The exact Ready names its own keys.
func (v *Viewer) HasSelected() bool {
	if v.IsInExact() {
		return false
	}
	if v.Pane() == frame.ReportPane {
		return len(v.report.Steps) > 0
	}
	return v.Pane() != frame.MessagesPane && !v.IsTable(v.Pane()) && v.cursors[v.Pane()] != (frame.Item{})
}

// IsTable reports whether a pane has the table of Readies.
func (v *Viewer) IsTable(p frame.Pane) bool {
	var unknown view.Facts
	if v.Recorded() {
		unknown = v.report.Unknown
	}
	return p == frame.EventsPane && v.trace.len > 0 && readytable.ReplacesEvents(v.page, unknown, v.trace.lab.Copied())
}

// Adapt selects another node or message if the cluster does not have the selected one.
func (v *Viewer) Adapt() {
	s, now := &v.selection, v.View()
	if now.Node(s.selected) == nil && len(now.Nodes) > 0 {
		s.selected = cmp.Or(now.ClientNode(), now.Nodes[0].ID)
	}
	cursor := &s.cursors[frame.MessagesPane]
	if len(now.Messages) == 0 {
		*cursor = frame.Item{}
		return
	}
	i, _ := slices.BinarySearchFunc(now.Messages, int(cursor.Number), func(f view.InFlight, id int) int { return cmp.Compare(f.ID, id) })
	id := now.Messages[min(i, len(now.Messages)-1)].ID
	*cursor = frame.Item{Kind: frame.Message, Number: uint64(id), Step: now.Step}
}

// forget deselects the items of steps outside oldest..newest. Messages, log entries and keys of
// steps before oldest stay selected, because they can still exist.
func (s *selection) forget(oldest, newest int) {
	for p := range s.cursors {
		t := &s.cursors[p]
		ofStep := t.Kind == frame.Event || t.Kind == frame.Moment || t.Kind == frame.Operation
		switch {
		case t.Kind == frame.Code: // the call of a loop stays selected after an undo
		case t.Step > newest, ofStep && t.Step < oldest:
			*t = frame.Item{}
		case t.Kind == frame.Message:
			t.Step = max(t.Step, oldest)
		}
	}
}

// ShowTicks lets the box of the tick replace the Ready, or brings the Ready back.
func (s *selection) ShowTicks(on bool) {
	s.byTicks, s.resumesTicks = on, false
	if on && s.page == frame.ClusterPage && s.hasFocusOnCode() {
		s.focus[s.page], s.zoom = frame.NoPane, false
	}
}

// SuspendTicks brings the Ready back, but the user's size of step stays a tick.
func (s *selection) SuspendTicks() { s.byTicks, s.resumesTicks = false, true }

// ByTicks reports whether the user goes by whole ticks, and SuspendTicks has not interrupted that.
func (s *selection) ByTicks() bool { return s.byTicks }

// GoesByTicks reports whether the user's size of step is a tick, also while a waiting Ready covers the timers.
func (s *selection) GoesByTicks() bool { return s.byTicks || s.resumesTicks }

func (s *selection) hasFocusOnCode() bool {
	return s.focus[s.page] == frame.SourcePane || s.focus[s.page] == frame.StagesPane
}

// ShowsTickBox reports whether the box of the tick stands in the place of the Ready.
func (s *selection) ShowsTickBox() bool {
	return s.byTicks && s.page == frame.ClusterPage && !s.hasFocusOnCode()
}

// Ring reports what SetRing has chosen.
func (s *selection) Ring() bool { return s.ring }
