package screen

import (
	"cmp"
	"slices"

	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/internal/caption/subject"
	"raftviz/ui/internal/pane/ringlayout"
	"raftviz/ui/screen/player"
)

// selection is the shown view, and the selected items of its panes.
type selection struct {
	page frame.Page
	// ring is set if the cluster view has the ring, and not the row.
	ring bool
	// hidesNumbers is the level of the ring. A step of a lesson chooses its level, unless the reader sets lessonHasNumbers.
	hidesNumbers, lessonHasNumbers bool
	// hasPlainLanes is Frame.PlainLanes.
	hasPlainLanes bool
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
	// asked is subject.Choice.Asked.
	asked view.NodeID
	// opensCall is set while the code pane shows the function that the marked line calls.
	opensCall bool
	// unfolded is set while the space-time view has an arrow for every message.
	unfolded bool
	// skimmed is set if the user has come to the shown step by running many steps: see notePace.
	skimmed bool
	// seenUpTo is Frame.SeenUpTo.
	seenUpTo int
	// byTicks is set while the user goes by whole ticks: see noteStepSize.
	byTicks bool
	// resumesTicks is set while the Ready that waits has replaced the timers, until the next step.
	resumesTicks bool
	// showsCode is set if view 2 gives the room of the table of Readies to the code.
	showsCode bool
	exact     exactPane
}

func (s *selection) showsOneNode() bool { return subject.ShowsOneNode(s.page) }

// ShowPage shows a view, with the focus in its main pane. If zoom is set, that pane fills the view.
func (s *selection) ShowPage(p frame.Page, zoom bool) {
	s.closeExact()
	s.page, s.zoom, s.focus[p] = p, zoom, p.Main()
	if p == frame.ReadyPage && !zoom { // see viewer.pane
		s.focus[p] = frame.NoPane
	}
}

// ShowNamed shows the view that has this name. It does nothing if the name is not in frame.ViewNames.
func (s *selection) ShowNamed(name string, zoom bool) {
	if s.setView(name) {
		s.ShowPage(s.page, zoom)
	}
}

// setView chooses the view with a name, and reports whether there is one. The name of the cluster view chooses the row.
func (s *selection) setView(name string) bool {
	p, ok := frame.ParsePage(name)
	if ok {
		s.page = p
	}
	if ok && p == frame.ClusterPage {
		s.ring = name == ringlayout.ViewName
	}
	return ok
}

// viewName returns the name by which setView chooses the shown view.
func (s *selection) viewName() string {
	if s.showsRing() {
		return ringlayout.ViewName
	}
	return s.page.String()
}

// showsRing reports whether the user has asked for the ring. A small screen can still have the row.
func (s *selection) showsRing() bool { return s.ring && s.page == frame.ClusterPage }

// Subject returns what the view is about: the pinned node, and whether it shows stages.
func (s *selection) Subject() player.Subject {
	about := player.Subject{Stages: s.showsOneNode()}
	if s.pinned {
		about.Node = s.selected
	}
	return about
}

// message returns the number of the selected message, 0 for none.
func (s *selection) message() int { return int(s.cursors[frame.MessagesPane].Number) }

// adapt selects another node or message if the cluster does not have the selected one.
func (s *selection) adapt(v *view.View) {
	if v.Node(s.selected) == nil && len(v.Nodes) > 0 {
		s.selected = cmp.Or(v.ClientNode(), v.Nodes[0].ID)
	}
	cursor := &s.cursors[frame.MessagesPane]
	if len(v.Messages) == 0 {
		*cursor = frame.Item{}
		return
	}
	i, _ := slices.BinarySearchFunc(v.Messages, s.message(), func(f view.InFlight, id int) int { return cmp.Compare(f.ID, id) })
	id := v.Messages[min(i, len(v.Messages)-1)].ID
	*cursor = frame.Item{Kind: frame.Message, Number: uint64(id), Step: v.Step}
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
