package screen

import (
	"slices"

	"raftviz/cluster/command"
	"raftviz/cluster/condition"
	"raftviz/cluster/explain/exact"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/internal/inspect"
	"raftviz/ui/internal/views/ready"
	"raftviz/ui/internal/views/readytable"
	"raftviz/ui/screen/keyaction"
)

// This file has the keys of the exact Ready. While it is open, it is FieldsPane, so the keys of any list work in it.

// exactWord is the word of the prompt that does the same as the key.
const exactWord = "exact"

// exactKeysWidth is the width from which the bottom line has room for the keys of the pane.
const exactKeysWidth = 120

// exactPane is the state of the exact Ready. Only closeExact closes it.
type exactPane struct {
	isOpen bool
	// unfolded is frame.Exact.Unfolded.
	unfolded string
	// focusBefore gets the focus back when the pane closes.
	focusBefore frame.Pane
}

func toggleExact(m *Model) {
	switch {
	case m.Refuse(whyNoReadies(m)):
	case m.exact.isOpen:
		m.closeExact()
	default:
		m.openExact("")
	}
}

// openExact opens the pane, and gives it the focus. path is the row to select, "" for none.
func (s *selection) openExact(path string) {
	if !s.isInExact() {
		s.exact.focusBefore = s.focus[s.page]
	}
	s.exact.isOpen, s.exact.unfolded = true, ""
	s.focus[s.page], s.zoom = frame.FieldsPane, false
	if s.cursors[frame.FieldsPane] = (frame.Item{}); path != "" {
		s.cursors[frame.FieldsPane] = frame.Item{Kind: frame.ReadyField, Name: path}
	}
}

func (s *selection) closeExact() {
	if !s.exact.isOpen {
		return
	}
	hadFocus := s.isInExact()
	for page, focus := range s.focus {
		if focus == frame.FieldsPane {
			s.focus[page] = frame.NoPane
		}
	}
	if hadFocus {
		s.focus[s.page], s.zoom = s.exact.focusBefore, false
	}
	s.exact.isOpen, s.exact.unfolded, s.cursors[frame.FieldsPane] = false, "", frame.Item{}
}

func (s *selection) isInExact() bool { return s.exact.isOpen && s.focus[s.page] == frame.FieldsPane }

func (s *selection) selectsExactRow() bool {
	return s.isInExact() && s.cursors[frame.FieldsPane].Kind == frame.ReadyField
}

// carryExact takes the pane from the shown view to another one. It closes the pane if that would hide the other view, or if
// the user asks again for a view that it hides.
func (m *Model) carryExact(to frame.Page) {
	m.zoom = false
	there := m.selection
	there.page = to
	panes := m.layoutWith(there).Panes
	switch isVisible := !panes[frame.NodesPane].Empty() || !panes[frame.EventsPane].Empty(); {
	case !isVisible:
		m.closeExact()
	case m.isInExact():
		m.focus[to], m.exact.focusBefore = frame.FieldsPane, frame.NoPane
	}
}

// openExactIfFree opens the pane without the focus, if the screen keeps all its other panes.
func (m *Model) openExactIfFree() {
	opened := m.selection
	opened.exact.isOpen = true
	closed, open := m.Layout(), m.layoutWith(opened)
	keepsPicture := open.Panes[frame.NodesPane] == closed.Panes[frame.NodesPane] && open.Panes[frame.EventsPane] == closed.Panes[frame.EventsPane]
	keepsSide := open.Panes[frame.SourcePane] == closed.Panes[frame.SourcePane] && open.Aside.Empty() == closed.Aside.Empty()
	m.exact.isOpen = keepsPicture && keepsSide
}

// showExact adds the state of the pane to a frame. While the user goes by ticks, the pane has a Ready of the shown tick or none.
func (v *viewer) showExact(f *frame.Frame) {
	f.Exact = frame.Exact{IsOpen: v.exact.isOpen, Unfolded: v.exact.unfolded}
	tick := v.shownTick()
	if f.Exact.ByTicks = tick != nil; tick == nil || !v.exact.isOpen {
		return
	}
	isOfTick := func() bool { // after a further command, the summary begins behind the Readies of the tick
		last := len(f.Ready) - 1
		return last >= 0 && (f.Ready[last].Step > tick.Before.Step || f.Ready[last].Tick == v.view().Tick)
	}
	if f.KeepsReady && !isOfTick() {
		f.Ready, f.KeepsReady = frame.ReadySteps(f.Step, f.ReadyNode(), f.Oldest, f.At), false
	}
	switch {
	case f.InProgress():
	case isOfTick():
		f.IsReadyOfTick = true
	default:
		f.Ready, f.IsReadyOfTick = nil, false
	}
}

// readyItem returns the item on which the keys "inspect" and "copy" act, if that is a Ready or one of its fields.
func (m *Model) readyItem(f *frame.Frame) (item frame.Item, isReady bool) {
	item = m.inspectedItem(f)
	isKept := item.Step >= f.Oldest && item.Step <= f.Newest
	if item.Kind == frame.Event && isKept {
		step := f.Step(item.Step)
		item.Node = step.Node
		return item, item.Number < uint64(len(step.Events)) && step.Events[item.Number].Kind == view.Took
	}
	return item, item.Kind == frame.ReadyField
}

// inspectReady opens the pane for a Ready or a field of its summary. In the pane, it unfolds or explains the selected row. It
// reports false for other items.
func (m *Model) inspectReady() bool {
	f := m.drawn()
	item, isReady := m.readyItem(f)
	switch {
	case !isReady:
		return false
	case item.Kind == frame.Event:
		if isShown := m.isTable(frame.EventsPane) && item == readytable.Shown(f) && !ready.ShowsWaiting(f); !isShown {
			goToRow(m, item)
		}
		m.openExact("")
	case !f.HasExact():
		m.openExact(item.Name)
	case ready.IsFolded(f, item.Name, m.Layout().Panes[frame.FieldsPane]):
		m.exact.unfolded = item.Name
	default:
		m.showDescription(inspect.Describe(f, item))
	}
	return true
}

// exactToCopy returns the Ready that the key "copy" means, nil for another item.
func (m *Model) exactToCopy() *exact.Ready {
	f := m.drawn()
	switch item, isReady := m.readyItem(f); {
	case m.isInExact(), isReady && item.Kind == frame.ReadyField:
		return ready.Exact(f)
	case !isReady:
		return nil
	default:
		step := f.Step(item.Step)
		return f.ExactReadies.Taken(item.Step, step.View.Node(item.Node), step.Events[item.Number].Subject.(*view.Ready))
	}
}

// addExactKeys adds the keys of the pane to those at the end of the bottom line, if that has room.
func (m *Model) addExactKeys(f *frame.Frame) {
	f.Exact.IsOffered = !m.hasLesson() && !m.exact.isOpen && len(m.row(keyaction.ExactReady).keys) > 0
	f.Exact.NamesKeys = m.exact.isOpen && m.width < exactKeysWidth
	if m.exact.isOpen && !f.Exact.NamesKeys && m.overlay == nil {
		f.Last = slices.Concat(ready.ExactKeys(f), f.Last)
	}
}

// wayToExact names the key after a "print" of a Ready that waits, of which expressions know nothing.
func (m *Model) wayToExact(out Outcome) string {
	if out.Spec != command.Find("print") {
		return ""
	}
	c, _ := command.Parse(out.Line) // the line has run
	expression, ok := c.Args["EXPR"].(*condition.Expression)
	if !ok { // it is a variable of a program
		return ""
	}
	waiting := slices.DeleteFunc(expression.ReadyArguments(m.view()), func(id view.NodeID) bool { return !m.view().Node(id).ReadyWaiting })
	if len(waiting) == 0 {
		return ""
	}
	key := m.KeyOf(keyaction.ExactReady)
	if waiting[0] != m.situation().Node() {
		return m.F("the Ready of %v still waits; select that node, and %s shows it", waiting[0], key)
	}
	return m.F("the Ready of %v still waits; %s shows it", waiting[0], key)
}
