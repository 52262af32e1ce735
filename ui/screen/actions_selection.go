package screen

import (
	"cmp"
	"slices"

	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/internal/caption/subject"
	"raftviz/ui/internal/views/events"
	"raftviz/ui/internal/views/logs"
	"raftviz/ui/screen/keyaction"
	"raftviz/ui/screen/viewer"
)

// This file has the keys that select an item or a node.

// move returns an action that moves the cursor of the pane in focus by this number of items, up if
// by is negative.
func move(by int) Action {
	return func(m *Model) {
		if moveInTick(m, by) {
			return
		}
		if m.Viewer.Pane() == frame.NodesPane && showsTable(m) { // the nodes have their own keys
			m.Viewer.Focus(frame.EventsPane)
		}
		if m.Viewer.HasExact() && m.Layout().Panes[m.Viewer.Pane()].Empty() {
			m.Viewer.Focus(frame.FieldsPane)
		}
		m.moveCursor(m.Viewer.Pane(), by)
		m.checkSelected()
	}
}

// checkSelected shows an error if the pane in focus has nothing to select.
func (m *Model) checkSelected() {
	if p := m.Viewer.Pane(); m.Viewer.Cursor(p) == (frame.Item{}) && !m.Viewer.IsTable(p) {
		m.Status.ShowError(m.F("%s: there is nothing to select", m.T(p.String())))
	}
}

// moveCursor moves the cursor of a pane by this number of items, up if by is negative. It draws the
// screen again for each item, because a drawn frame has only the visible items, the one above and
// the one below them.
func (m *Model) moveCursor(p frame.Pane, by int) {
	if m.Viewer.IsTable(p) {
		moveInTable(m, by)
		return
	}
	step := 1
	if by < 0 {
		step, by = -1, -by
	}
	for range by {
		f := m.Drawn()
		keepTops(&m.Viewer, f.Tops)
		here := cmp.Or(m.Viewer.Cursor(p), f.WalkItem())
		next := f.Next(p, here, step)
		if next == here {
			return
		}
		m.choose(p, next)
	}
}

// jump returns an action that selects the first item (end is 0) or the last item (end is 1) of the
// pane in focus. The nodes are no list, and the exact Ready is none until a row is selected: there it goes to the first or the
// newest step.
func jump(end int) Action {
	return func(m *Model) {
		if m.Viewer.Pane() == frame.NodesPane || m.Viewer.IsInExact() && !selectsExactRow(&m.Viewer) {
			m.Perform([...]keyaction.ID{keyaction.FirstStep, keyaction.Newest}[end])
			return
		}
		if end == 0 && m.Viewer.Pane() == frame.EventsPane && m.Viewer.Found() != nil && m.Viewer.Found().Done(m.Viewer.Len()) < 100 {
			m.filterWait.await(m, jump(end)) // the first match is not known yet
			return
		}
		if IsInTable(&m.State) {
			jumpInTable(m, end)
			return
		}
		m.choose(m.Viewer.Pane(), m.Drawn().Ends[m.Viewer.Pane()][end])
		m.checkSelected()
	}
}

// jumpInLog returns an action that selects the next notable entry in the selected node's raft log,
// for example the commit index, or the previous one if by is -1.
func jumpInLog(by int) Action {
	return func(m *Model) {
		place, what := logs.NextPlace(m.Frame(), by)
		if place == (frame.Item{}) {
			m.Status.ShowError(m.F("the log of %v has no more notable entries", m.Viewer.Selected()))
			return
		}
		m.choose(frame.LogsPane, place)
		m.Status.ShowNote(what)
	}
}

// choose selects an item of a pane, and the node that it belongs to.
func (m *Model) choose(p frame.Pane, t frame.Item) {
	switch t.Kind {
	case frame.Nothing:
		return
	case frame.Node:
		m.chooseNode(t.Node)
		return
	case frame.Entry, frame.Configuration, frame.Key, frame.Identifier:
		m.Viewer.SelectByHand(t.Node)
	}
	if m.Viewer.IsTable(p) {
		GoToRow(m, t)
		return
	}
	if p == frame.EventsPane && t == events.Newest(m.Frame()) {
		t = frame.Item{} // the list shows new events as they come
	}
	m.Viewer.Select(p, t)
	if t.Kind == frame.Incident && t.Step != m.Viewer.At() {
		m.LookAt(t.Step) // so that all views show the incident
		m.Status.Clear()
	}
	if isCall := t.Kind == frame.Code || t.Kind == frame.Stage; isCall && !m.Status.Current().Explains && !m.Status.Current().Busy {
		m.Status.Clear() // an old result would hide the caption of the call
	}
	keepTops(&m.Viewer, m.Drawn().Tops)
}

func (m *Model) chooseNode(id view.NodeID) {
	if m.Viewer.View().Node(id) == nil {
		m.Status.ShowError(m.F("there is no %v", id))
		return
	}
	m.Viewer.SelectByHand(id)
	m.announceNode()
}

// announceNode says in the status row which node is selected.
func (m *Model) announceNode() {
	id := m.Viewer.Selected()
	if m.Viewer.Page() == frame.ClusterPage && IsInTable(&m.State) { // so that enter inspects the node
		m.Viewer.Focus(frame.NoPane)
	}
	if m.Viewer.IsInExact() { // likewise
		m.Viewer.Deselect(frame.FieldsPane)
	}
	if m.Viewer.ShowsTickBox() && m.Status.Current().Explains && m.Status.Caption().Topic == subject.Tick { // the caption of a tick is about all nodes
		caption := m.Status.Caption()
		caption.Node = id
		m.Status.SetCaption(caption)
		return
	}
	m.Status.ShowNote(m.F("%v selected; %s inspects it, %s pins it", id, m.Keys.Of(keyaction.Inspect), m.Keys.Of(keyaction.FollowNode)))
}

// moveNode returns an action that selects the next node, or the previous one if by is -1. After the last node
// comes the first one.
func moveNode(by int) Action {
	return func(m *Model) {
		m.chooseNode(neighbour(&m.Viewer, by))
	}
}

// neighbour returns the node after the selected one, or before it if by is -1.
func neighbour(v *viewer.Viewer, by int) view.NodeID {
	nodes := v.Content().Nodes()
	if len(nodes) == 0 {
		return v.Selected()
	}
	i := by + slices.IndexFunc(nodes, func(n *view.Node) bool { return n.ID == v.Selected() })
	return nodes[(i+len(nodes))%len(nodes)].ID
}

// togglePin pins the selected node, or ends its pin. Then the frame goes to the node that acts, unless the cluster plays.
func togglePin(m *Model) {
	if m.Viewer.TogglePin() {
		m.Status.ShowNote(m.F("%v is pinned; %s follows the node that acts again", m.Viewer.Selected(), m.Keys.Of(keyaction.FollowNode)))
		return
	}
	if !m.Viewer.Playing() {
		m.Viewer.SelectActingNode()
	}
	if m.Status.Current().Explains && m.Status.Command().GoesByReady() {
		m.Tell(m.Viewer.At())
		return
	}
	m.Status.ShowNote(m.T("following the node that acts"))
}

// pauseAtStep stops the player because of the shown step, such as a crash, and selects the node of that step.
func (m *Model) pauseAtStep() {
	m.Pause()
	if !m.choosesNode() {
		m.Viewer.MoveFrame(m.Viewer.Situation().AfterLook())
	}
}

// keepTops lets the lists stay as drawing has scrolled them.
func keepTops(v *viewer.Viewer, tops [frame.Panes]int) {
	for p, top := range tops {
		v.Scroll(frame.Pane(p), top)
	}
}

// openSelected shows more about the selected item.
func openSelected(m *Model) {
	if !m.tools.inspect(m, m.Viewer.Cursor(m.Viewer.Pane())) {
		needsTool(m)
	}
}
