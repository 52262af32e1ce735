package screen

import (
	"cmp"
	"fmt"
	"slices"

	"raftviz/cluster/command"
	"raftviz/cluster/say"
	"raftviz/cluster/session"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/inspect"
	"raftviz/ui/internal/views/ready"
	"raftviz/ui/screen/keyaction"
)

// This file has the menu of the breakpoints. A "stop" is an argument of the command "breakpoint", such as "send".

// refusedAppend is the stop at a follower that refuses entries.
const refusedAppend = "refused MsgApp"

// These lines run to the next breakpoint, and to the previous one.
const (
	runForward = "continue"
	runBack    = "rewind"
)

// openBreakpoints opens the menu. Its offers stay the same while a cluster runs behind it.
func openBreakpoints(m *Model) {
	offers := offerStops(m)
	offers = append(offers, offerWatches(m, max(len(offers), 1))...)
	items := func(m *Model) []Item { return slices.Concat(setBreakpointItems(m), offers, generalStopItems(m)) }
	menu := Menu{Title: m.T("breakpoints"), Items: items, At: len(setBreakpointItems(m))}
	menu.move(items(m), 1) // past the heading
	m.OpenMenu(menu)
}

// setBreakpointItems lists the breakpoints that are set, with the values of the watches.
func setBreakpointItems(m *Model) (items []Item) {
	const maxColumns = 52
	for _, b := range m.Viewer.State().Breakpoints {
		text := say.OneLine(m.Say(b.At(m.Viewer.Step(m.Viewer.At()))))
		it := Item{Does: frame.BreakSign + " " + frame.BreakLabel(m.content(&m.Viewer), b, maxColumns), Line: fmt.Sprint("clear ", b.Number)}
		if grid.Width(text) > maxColumns {
			it.About = text
		}
		items = append(items, it)
	}
	if items == nil {
		return nil
	}
	return append(items, runToStopItems(m)...)
}

func runToStopItems(m *Model) []Item {
	return []Item{
		{Key: "f", Does: m.T("go forward to the next breakpoint"), Line: runForward},
		{Key: "r", Does: m.T("go back to the previous breakpoint"), Line: runBack},
	}
}

// offerStops returns a heading and the items for the selected item, or else for the shown Ready. It can return none.
func offerStops(m *Model) []Item {
	f := m.Frame()
	stop, id := selectedStop(m, f)
	if m.Viewer.Cursor(m.Viewer.Pane()).Kind == frame.Variable { // it has a watch instead
		return nil
	}
	if stop == "" {
		return offerStopsOfReady(m, f, 1)
	}
	items := append([]Item{{Does: m.F("pause at %s", stop), IsHeading: true}}, nodeChoices(m, stop, id)...)
	if stop == string(view.PartMessages) { // its row also has the first message
		items = append(items, offerStopsOfReady(m, f, len(items))...)
	}
	return items
}

// offerStopsOfReady is offerStops for the shown Ready. The keys are digits from firstKey on.
func offerStopsOfReady(m *Model, f *frame.Frame, firstKey int) []Item {
	rd, id := f.ShownReady(), f.ReadyNode()
	waits := ready.ShowsWaiting(f)
	if waits {
		rd = outlineWithMessages(f.ReadyOwner())
	}
	if rd == nil || rd.IsStart() {
		return nil
	}
	heading := m.F("in Ready #%d of %v", rd.Number, id)
	if waits {
		heading = m.F("in the Ready that waits on %v", id)
	}
	var items []Item
	for i, stop := range session.StopsOfReady(rd) {
		it := chooseNodeItem(m, stop, id)
		if key := firstKey + i; key <= 9 {
			it.Key = fmt.Sprint(key)
		}
		items = append(items, it)
	}
	if items == nil {
		return nil
	}
	return append([]Item{{Does: heading, IsHeading: true}}, items...)
}

// outlineWithMessages is Node.Outline, with the types of the messages.
func outlineWithMessages(n *view.Node) *view.Ready {
	rd := n.Outline()
	if rd != nil {
		rd.Messages = say.Each(n.Waiting.Messages, func(c view.MessageCount) *view.Message { return &view.Message{Type: c.Type} })
	}
	return rd
}

// selectedStop returns the stop for the selected item, "" for none, and its node.
func selectedStop(m *Model, f *frame.Frame) (stop string, id view.NodeID) {
	item := cmp.Or(m.Viewer.Cursor(m.Viewer.Pane()), m.itemOfWalk())
	id = cmp.Or(item.Node, f.ReadyNode())
	switch item.Kind {
	case frame.ReadyField:
		stop = item.Name
	case frame.Stage:
		stop = view.Stage(item.Number).String()
	case frame.Entry:
		stop = fmt.Sprint("entry ", item.Number)
	case frame.Code:
		stop = fmt.Sprintf("%s:%d", item.Name, item.Number)
	case frame.Message:
		message := inspect.MessageOf(f, item)
		if message == nil {
			return "", 0
		}
		stop, id = message.Type.String(), message.From
		if message.Reject {
			stop = "refused " + stop
		}
	}
	return session.NearestStop(m.Viewer.Lab(), m.Viewer.At(), stop), id
}

func nodeChoices(m *Model, stop string, id view.NodeID) []Item {
	return []Item{
		{Key: "1", Does: m.T("on any node"), Line: "breakpoint " + stop},
		{Key: "2", Does: m.F("only on %v", id), Line: "breakpoint " + stop + " on " + m.Viewer.View().Word(id)},
	}
}

// chooseNodeItem returns the item that asks for the node of a stop.
func chooseNodeItem(m *Model, stop string, id view.NodeID) Item {
	return submenu(m, m.F("pause at %s", stop), nodeChoices(m, stop, id)...)
}

// generalStopItems returns the items that do not depend on the shown step.
func generalStopItems(m *Model) []Item {
	items := []Item{
		{Does: m.T("in the whole cluster"), IsHeading: true},
		{Key: "e", Does: m.T("pause when a leader is elected"), Line: "breakpoint " + command.Election},
		{Key: "c", Does: m.T("pause when entries are committed"), Line: "breakpoint " + command.Commit},
		{Key: "a", Does: m.T("pause when a client is answered"), Line: "breakpoint " + command.Acknowledgement},
		{Key: "n", Does: m.T("pause when a node refuses a MsgApp"), Line: "breakpoint " + refusedAppend},
		{Key: "m", Does: m.T("pause at a message, field or stage") + " …", Act: openNamedStops},
		{Key: "o", Does: m.T("type a condition, as leader != 0"), Line: "breakpoint ", Complete: true},
		{Key: "w", Does: m.T("pause when a value changes"), Line: "watch ", Complete: true, Act: openWatches},
	}
	if len(m.Viewer.State().Breakpoints) == 0 {
		items = append(items, runToStopItems(m)...)
	}
	return append(items,
		Item{Key: "l", Does: m.T("list the breakpoints"), Line: "breakpoints"},
		Item{Key: "x", Does: m.T("remove all breakpoints"), Line: "clear"})
}

// openNamedStops opens the menu of all messages, fields and stages at which the cluster can stop.
func openNamedStops(m *Model) {
	refusals := say.Each(command.Complete("breakpoint refused ", nil), func(request string) string { return "refused " + request })
	var items []Item
	for _, stop := range append(refusals, command.Complete("breakpoint ", nil)...) {
		if session.NearestStop(m.Viewer.Lab(), m.Viewer.At(), stop) == stop {
			items = append(items, chooseNodeItem(m, stop, m.Viewer.Selected()))
		}
	}
	m.OpenMenu(Menu{Title: m.T("pause at a message, field or stage"), Items: func(*Model) []Item { return items }})
}

// wayToBreakpoint names the keys that run to the breakpoint that a command has set, or that set the one that it has lacked.
// It returns "" after other commands.
func (m *Model) wayToBreakpoint(out Outcome) string {
	if runsToStop := out.Text == runForward || out.Text == runBack; runsToStop && len(m.Viewer.State().Breakpoints) == 0 && !m.Viewer.Playing() {
		return m.F("%s e pauses at the next election", m.Keys.Of(keyaction.Breakpoint))
	}
	if !out.addedBreakpoint || out.addedBranch || m.Viewer.Playing() || m.appearance.touch {
		return ""
	}
	switch p := m.Viewer.State().Breakpoints[len(m.Viewer.State().Breakpoints)-1].Point; {
	case p == nil:
	case p.Node() != 0 && m.Viewer.View().Node(p.Node()) == nil:
		return m.F("there is no %v", p.Node())
	case p.String() == refusedAppend && m.Keys.row(keyaction.Members).isInBottomLine(m) && m.Allows(keyaction.Members.Name()):
		return m.F("%s f runs to it; to cause one, first add a member with %s", m.Keys.Of(keyaction.Breakpoint), m.Keys.Of(keyaction.Members))
	}
	return m.F("%s f runs to it", m.Keys.Of(keyaction.Breakpoint))
}

// offersBreak reports whether the bottom line names the key of the menu.
func offersBreak(m *Model) bool {
	return m.Viewer.Page() == frame.ReadyPage && paused(m) && !m.hasLesson() && whyNoReadies(m) == ""
}
