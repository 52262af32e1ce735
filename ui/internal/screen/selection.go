package screen

import (
	"cmp"
	"math"
	"slices"

	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/internal/player"
)

// selection is the shown view, and the selected items of its panes.
type selection struct {
	page frame.Page
	// zoom is set while the pane in focus fills the view.
	zoom bool
	// focus has the pane of each view that gets the arrow keys, frame.NoPane for the main one.
	focus [frame.AllPages]frame.Pane
	// cursors are the selected items of the panes. tops are the first visible rows of their
	// lists.
	cursors [frame.Panes]frame.Item
	tops    [frame.Panes]int
	// selected is the node on which keys act, and whose log and disk are shown. If the user has selected it, pinned
	// is set. Otherwise it is the node that acted last in a command. It does not change while the cluster plays or
	// the user steps: see selectForPlaying and readyNode. Only selectShownNode makes an exception.
	selected view.NodeID
	pinned   bool
	// displaced is the node that was selected before a view of one node selected the node that it shows, 0 for none.
	displaced view.NodeID
	// opensCall is set while the code pane shows the function that the marked line calls.
	opensCall bool
	// unfolded is set while the space-time view has an arrow for every message.
	unfolded bool
	// skimmed is set if the user has come to the shown step by running many steps: see notePace.
	skimmed bool
}

// pane returns the pane in focus.
func (s *selection) pane() frame.Pane { return cmp.Or(s.focus[s.page], s.page.Main()) }

// showsOneNode reports whether the view is about one node: its Ready, its files or its inside.
func (s *selection) showsOneNode() bool {
	return s.page == frame.ReadyPage || s.page == frame.DiskPage || s.page == frame.InsidePage
}

// ShowPage shows a view, with the focus in its main pane. If zoom is set, that pane fills the view.
func (s *selection) ShowPage(p frame.Page, zoom bool) { s.page, s.zoom, s.focus[p] = p, zoom, p.Main() }

// PinNode selects a node as the user would. With 0, the selection follows the node that acts again.
func (s *selection) PinNode(id view.NodeID) {
	s.pinned, s.selected = id != 0, cmp.Or(id, s.selected)
}

// Subject returns what the view is about: the pinned node, and whether it shows stages.
func (s *selection) Subject() player.Subject {
	about := player.Subject{Stages: s.showsOneNode()}
	if s.pinned {
		about.Node = s.selected
	}
	return about
}

// RememberNode returns a function that selects the present node again, unless one is pinned by then.
func (s *selection) RememberNode() (restore func()) {
	selected, displaced := s.selected, s.displaced
	return func() {
		if !s.pinned {
			s.selected, s.displaced = selected, displaced
		}
	}
}

// selectShownNode selects the node that acts while a view of one node stands still. So these views show the same node
// at a step, and the keys act on that node. The other views get their selected node back.
func (v *viewer) selectShownNode() {
	switch {
	case v.trace.len == 0 || v.mode.Traits().CopiesSelection || v.recorded(): // the files of a recording belong to no step
	case v.pinned || v.playing():
		v.displaced = 0
	case v.showsOneNode():
		v.displaced = cmp.Or(v.displaced, v.selected)
		v.selected = v.readyNode()
	case v.displaced != 0:
		v.selected, v.displaced = v.displaced, 0
		v.adapt(v.view())
	}
}

// releaseNode ends the pin of a node that the user has chosen for an action, so that the Ready shows what follows. The views
// of a node's files and of its inside stay with the node, because they show the action's effect.
func (v *viewer) releaseNode() {
	if !v.pinned || v.page == frame.DiskPage || v.page == frame.InsidePage {
		return
	}
	v.pinned = false
	if v.clusterRuns() {
		v.selectForPlaying(v.view())
	}
}

// message returns the number of the selected message, 0 for none.
func (s *selection) message() int { return int(s.cursors[frame.MessagesPane].Number) }

// selectForPlaying selects the node that stays selected while the cluster plays: the leader, or else the
// node whose election timeout ends first. It does nothing if the user has selected a node.
func (s *selection) selectForPlaying(v *view.View) {
	if s.pinned {
		return
	}
	if leader := v.Leader(); leader != 0 {
		s.selected = leader
		return
	}
	least := int32(math.MaxInt32)
	for _, n := range v.Nodes {
		left := n.ElectionTimeout - n.ElectionElapsed
		if n.Role == view.Candidate || n.Role == view.PreCandidate {
			left = 0
		}
		if n.ElectionTimeout > 0 && !n.Learner && left < least { // the timeout is 0 if the node is down or its timers are unknown
			s.selected, least = n.ID, left
		}
	}
}

// adapt selects another node or message if the cluster does not have the selected one. It also
// selects another node if the selected one was removed, or runs in another process that sends no steps,
// unless the user has selected that node.
func (s *selection) adapt(v *view.View) {
	n := v.Node(s.selected)
	if n == nil && len(v.Nodes) > 0 {
		n = v.Nodes[0]
		s.selected = n.ID
	}
	if n != nil && (n.Unobserved() || n.Removed && n.Down()) && !s.pinned {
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
		case t.Step > newest, ofStep && t.Step < oldest:
			*t = frame.Item{}
		case t.Kind == frame.Message:
			t.Step = max(t.Step, oldest)
		}
	}
}
