package menus

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"raftviz/cluster/command"
	"raftviz/cluster/debuggee/linelog"
	"raftviz/cluster/record"
	"raftviz/cluster/say"
	"raftviz/cluster/session"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/inspect"
	"raftviz/ui/internal/views/ready"
	"raftviz/ui/screen"
)

// This file has the menu of the breakpoints. A "stop" is an argument of the command "breakpoint", such as "send".

// openBreakpoints opens the menu. Its offers stay the same while a cluster runs behind it.
func openBreakpoints(m *screen.Model) {
	offers := offerStops(m)
	offers = append(offers, offerWatches(m, max(len(offers), 1))...)
	items := func(m *screen.Model) []screen.Item {
		return slices.Concat(setBreakpointItems(m), offers, generalStopItems(m))
	}
	menu := screen.Menu{Title: m.T("breakpoints"), Items: items, At: len(setBreakpointItems(m))}
	menu.Move(items(m), 1) // past the heading
	m.OpenMenu(menu)
}

// setBreakpointItems lists the breakpoints that are set, with the values of the watches.
func setBreakpointItems(m *screen.Model) (items []screen.Item) {
	const maxColumns = 52
	for _, b := range m.Viewer.State().Breakpoints {
		text := say.OneLine(m.Say(b.At(m.Viewer.Step(m.Viewer.At()))))
		it := screen.Item{Does: frame.BreakSign + " " + frame.BreakLabel(m.Viewer.Content(), b, maxColumns), Line: fmt.Sprint("clear ", b.Number)}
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

func runToStopItems(m *screen.Model) []screen.Item {
	return []screen.Item{
		{Key: "f", Does: m.T("go forward to the next breakpoint"), Line: screen.RunForward},
		{Key: "r", Does: m.T("go back to the previous breakpoint"), Line: screen.RunBack},
	}
}

// offerStops returns a heading and the items for the selected item, or else for the shown Ready. It can return none.
func offerStops(m *screen.Model) []screen.Item {
	f := m.Frame()
	stop, id := selectedStop(m, f)
	if m.Viewer.Cursor(m.Viewer.Pane()).Kind == frame.Variable { // it has a watch instead
		return nil
	}
	if stop == "" {
		return offerStopsOfReady(m, f, 1)
	}
	items := append([]screen.Item{{Does: m.F("pause at %s", stop), IsHeading: true}}, nodeChoices(m, stop, id)...)
	if stop == string(view.PartMessages) { // its row also has the first message
		items = append(items, offerStopsOfReady(m, f, len(items))...)
	}
	return items
}

// offerStopsOfReady is offerStops for the shown Ready. The keys are digits from firstKey on.
func offerStopsOfReady(m *screen.Model, f *frame.Frame, firstKey int) []screen.Item {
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
	var items []screen.Item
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
	return append([]screen.Item{{Does: heading, IsHeading: true}}, items...)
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
func selectedStop(m *screen.Model, f *frame.Frame) (stop string, id view.NodeID) {
	item := cmp.Or(m.Viewer.Cursor(m.Viewer.Pane()), f.WalkItem())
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

func nodeChoices(m *screen.Model, stop string, id view.NodeID) []screen.Item {
	return []screen.Item{
		{Key: "1", Does: m.T("on any node"), Line: "breakpoint " + stop},
		{Key: "2", Does: m.F("only on %v", id), Line: "breakpoint " + stop + " on " + m.Viewer.View().Word(id)},
	}
}

// chooseNodeItem returns the item that asks for the node of a stop.
func chooseNodeItem(m *screen.Model, stop string, id view.NodeID) screen.Item {
	return submenu(m, m.F("pause at %s", stop), nodeChoices(m, stop, id)...)
}

// generalStopItems returns the items that do not depend on the shown step.
func generalStopItems(m *screen.Model) []screen.Item {
	items := []screen.Item{
		{Does: m.T("in the whole cluster"), IsHeading: true},
		{Key: "e", Does: m.T("pause when a leader is elected"), Line: "breakpoint " + command.Election},
		{Key: "c", Does: m.T("pause when the leader commits"), Line: "breakpoint " + command.Commit},
		{Key: "a", Does: m.T("pause when a client is answered"), Line: "breakpoint " + command.Acknowledgement},
		{Key: "n", Does: m.T("pause when a node refuses a MsgApp"), Line: "breakpoint " + screen.RefusedAppend},
		{Key: "m", Does: m.T("pause at a message, field or stage") + " …", Act: openNamedStops},
		{Key: "o", Does: m.T("type a condition, as leader != 0"), Line: "breakpoint ", Complete: true},
		{Key: "w", Does: m.T("pause when a value changes"), Line: "watch ", Complete: true, Act: openWatches},
	}
	if len(m.Viewer.State().Breakpoints) == 0 {
		items = append(items, runToStopItems(m)...)
	}
	return append(items,
		screen.Item{Key: "l", Does: m.T("list the breakpoints"), Line: "breakpoints"},
		screen.Item{Key: "x", Does: m.T("remove all breakpoints"), Line: "clear"})
}

// openNamedStops opens the menu of all messages, fields and stages at which the cluster can stop.
func openNamedStops(m *screen.Model) {
	refusals := say.Each(command.Complete("breakpoint refused ", nil), func(request string) string { return "refused " + request })
	var items []screen.Item
	for _, stop := range append(refusals, command.Complete("breakpoint ", nil)...) {
		if session.NearestStop(m.Viewer.Lab(), m.Viewer.At(), stop) == stop {
			items = append(items, chooseNodeItem(m, stop, m.Viewer.Selected()))
		}
	}
	m.OpenMenu(screen.Menu{Title: m.T("pause at a message, field or stage"), Items: func(*screen.Model) []screen.Item { return items }})
}

// openWatches opens the menu of the selected node's numbers.
func openWatches(m *screen.Model) {
	m.OpenMenu(screen.Menu{Title: m.T("pause when a value changes"), Items: watchItems, AboutNode: true})
}

// watchItems returns the numbers of the selected node, and those that the leader has for it. The first ones have digits as
// keys, because a letter begins a typed expression.
func watchItems(m *screen.Model) []screen.Item {
	v, n := m.Viewer.View(), m.Viewer.Node()
	var items []screen.Item
	if n != nil {
		items = append([]screen.Item{{Does: m.Node(n.ID), IsHeading: true}}, ownNumberItems(v, n)...)
		leader := n
		if n.Role != view.Leader {
			leader = v.Node(v.Leader())
		}
		if leader != nil && record.Knows(leader, "progress") {
			items = append(items, screen.Item{Does: m.F("progress on the leader %v", leader.ID), IsHeading: true})
			items = append(items, progressItems(m, leader, n)...)
		}
	}
	items = append(items, variableWatchItems(m.T("variables of the program"), variablesAtRest(m))...)
	key := 1
	for i := range items {
		if !items[i].IsHeading && key <= 9 {
			items[i].Key = fmt.Sprint(key)
			key++
		}
	}
	return append(items, screen.Item{Does: m.T("other values"), IsHeading: true}, typedItem(m, "watch "))
}

func ownNumberItems(v *view.View, n *view.Node) (items []screen.Item) {
	numbers := []struct {
		field string
		value any
	}{
		{"term", n.Term}, {"commit", n.Commit}, {"applied", n.Applied}, {"last", n.Log.Last()}, {"electionElapsed", n.ElectionElapsed},
		{"electionTimeout", n.ElectionTimeout},
	}
	for _, number := range numbers {
		if record.Knows(n, number.field) {
			line := fmt.Sprintf("watch node(%d).%s", v.Number(n.ID), number.field)
			items = append(items, screen.Item{Does: fmt.Sprintf("%s = %d", number.field, number.value), Line: line})
		}
	}
	return items
}

// progressItems returns the numbers that a leader has for a follower. If n is the leader, they are those of all its peers.
func progressItems(m *screen.Model, leader, n *view.Node) []screen.Item {
	v := m.Viewer.View()
	var next, match, inflight, state []screen.Item
	for _, p := range leader.Progress {
		if p.ID == leader.ID || n != leader && p.ID != n.ID {
			continue
		}
		item := func(field string, value any) screen.Item {
			line := fmt.Sprintf("watch node(%d).progress[%d].%s", v.Number(leader.ID), v.Number(p.ID), field)
			return screen.Item{Does: fmt.Sprintf("%s = %v", m.F("%s of %v", field, p.ID), value), Line: line}
		}
		next, match, inflight = append(next, item("next", p.Next)), append(match, item("match", p.Match)), append(inflight, item("inflight", p.Inflight))
		state = append(state, item("state", strconv.Quote(p.State.String())))
	}
	return slices.Concat(next, match, inflight, state)
}

// offerWatches returns a heading and the items that watch the variables which the walk's line uses, or the selected one. The keys are
// digits from firstKey on.
func offerWatches(m *screen.Model, firstKey int) []screen.Item {
	var variables []linelog.Variable
	if item := m.Viewer.Cursor(m.Viewer.Pane()); item.Kind == frame.Variable {
		variables = slices.DeleteFunc(variablesAtRest(m), func(v linelog.Variable) bool { return v.Name != item.Name })
	} else if p := m.Frame().Walk; p != nil {
		variables = slices.DeleteFunc(slices.Clone(p.Line().Variables()), func(v linelog.Variable) bool { return !v.IsUsed && !v.IsChanged })
	}
	items := variableWatchItems(m.T("pause when a variable changes"), variables)
	for i := 1; i < len(items) && firstKey+i-1 <= 9; i++ {
		items[i].Key = strconv.Itoa(firstKey + i - 1)
	}
	return items
}

// variablesAtRest returns a copy of the selected node's variables after the shown step.
func variablesAtRest(m *screen.Model) []linelog.Variable {
	if !m.Viewer.RecordsLines() || m.Viewer.Lab().Processes().Lines(m.Viewer.Selected()).After(m.Viewer.At()) == nil {
		return nil
	}
	return slices.Clone(m.Viewer.Lab().Processes().Lines(m.Viewer.Selected()).Variables(m.Viewer.At()))
}

// variableWatchItems returns a heading and an item for each variable that can be watched, nil if none can.
func variableWatchItems(heading string, variables []linelog.Variable) []screen.Item {
	items := []screen.Item{{Does: heading, IsHeading: true}}
	for _, v := range variables {
		name, _, _ := strings.Cut(v.Name, "[") // of the map or the slice
		it := screen.Item{Does: name, Line: "watch var " + name}
		_, err := it.Command().Command()
		isListed := slices.ContainsFunc(items, func(other screen.Item) bool { return other.Line == it.Line })
		if err == nil && !isListed && !v.IsConstant {
			items = append(items, it)
		}
	}
	return screen.DropEmptyGroups(items)
}
