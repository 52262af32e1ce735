package screen

import (
	"fmt"
	"slices"
	"strings"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/internal/inspect"
	"raftviz/ui/internal/pane/offer"
	"raftviz/ui/internal/pane/ringlayout"
	"raftviz/ui/screen/keyaction"
)

// This file has the menus that a tap opens. They need no keyboard.

// tapMenu is a menu that lists rows of the table of keys.
type tapMenu uint8

const (
	ofCluster tapMenu = iota // the button "actions"
	ofView
	ofNode
	ofMessage
)

// taps has the position of an action in each menu, from 1. It is 0 for a menu that does not list the action.
type taps [ofMessage + 1]int

// rowsOf returns the actions of a menu in their order.
func (km *Keymap) rowsOf(menu tapMenu) (rows []*binding) {
	for i := range km.keys {
		if km.keys[i].taps[menu] > 0 {
			rows = append(rows, &km.keys[i])
		}
	}
	slices.SortStableFunc(rows, func(a, b *binding) int { return a.taps[menu] - b.taps[menu] })
	return rows
}

// tapLabel returns the words for the action of a key in these menus.
func (km *Keymap) tapLabel(id keyaction.ID) string {
	return strings.TrimRight(km.keyText(km.row(id).does), " …")
}

// offerActions opens the menu of the node or the message in flight at a cell. s is the area there, nil for none. It reports
// false if nothing there has actions.
func offerActions(m *Model, s *frame.HitArea, x, y int) bool {
	if s == nil {
		s = &frame.HitArea{}
	}
	messages := m.Viewer.View().Messages
	i := slices.IndexFunc(messages, func(f view.InFlight) bool { return s.Item.Kind == frame.Message && uint64(f.ID) == s.Item.Number })
	switch {
	case whyNoChange(m) != "":
		return false
	case s.Item.Kind == frame.Node:
		nodeMenu(m, s.Item.Node).Act(m)
	case i >= 0:
		messageMenu(m, messages[i]).Act(m)
	case len(messages) > 0 && m.Layout().Panes[frame.MessagesPane].Contains(x, y):
		messagesMenu(m).Act(m)
	default:
		return false
	}
	return true
}

// submenu returns an item that opens a menu with those of the items that can be chosen. If there are none, it is disabled
// itself. The menu pauses the lab, because its items are about the shown step.
func submenu(m *Model, title string, items ...Item) Item {
	items = slices.DeleteFunc(items, func(it Item) bool { return it.disabled != "" || m.mode.WhyForbidden(m, it.Line) != "" })
	return Item{Does: title + " …", disabled: Unless(len(items) > 0, m.T("nothing can be done here now")), Act: func(m *Model) {
		target := m.Viewer.Selected() // of the items
		m.pauseLab()
		m.Viewer.SelectNode(target)
		m.OpenMenu(Menu{Title: title, Items: func(*Model) []Item { return items }})
	}}
}

// keyItems returns an item for the key of each action.
func keyItems(m *Model, rows []*binding) (items []Item) {
	for _, b := range rows {
		if !b.actsOnMain() || !b.offered(m) {
			continue
		}
		it := Item{Does: m.Keys.tapLabel(b.id), About: m.Keys.keyText(b.texts(m).more), Act: b.perform}
		if b.do == nil {
			it.Line = b.line
		}
		items = append(items, it)
	}
	return items
}

func viewMenu(m *Model) Item {
	var items []Item
	for _, p := range frame.PagesOf(m.Viewer.Recorded()) {
		about := strings.ReplaceAll(m.Say(p.About()), "%v", m.Node(m.Viewer.Selected()))
		items = append(items, Item{Does: m.T(p.String()), About: about, Act: func(m *Model) { m.showNamedView(p.String()) }})
		if p == frame.ClusterPage {
			items = append(items, Item{Does: m.T("ring"), About: m.Say(aboutRing), Act: func(m *Model) { m.showNamedView(ringlayout.ViewName) }})
		}
	}
	return submenu(m, m.Within("button", "view"), append(items, keyItems(m, m.Keys.rowsOf(ofView))...)...)
}

// actionsMenu has the actions of the whole cluster. It also leads to the nodes and the messages, which not every view has.
func actionsMenu(m *Model) Item {
	v, title, rows := m.Viewer.View(), m.Within("button", "actions"), m.Keys.rowsOf(ofCluster)
	if whyNoChange(m) != "" {
		return submenu(m, title, keyItems(m, rows)...)
	}
	put := slices.Index(rows, m.Keys.row(keyaction.Put)) // all submenus stand at its position
	items := append(keyItems(m, rows[:put]),
		withEndings(m, Item{Does: m.T("let time pass"), Line: "run ", endings: tickCounts}),
		groupMenu(m, m.T("settle only some nodes"), settleLine, nil),
		putMenu(m, ""), messagesMenu(m))
	for _, n := range v.Nodes {
		items = append(items, nodeMenu(m, n.ID))
	}
	isOnNode := func(it Item) bool { return it.onNode }
	return submenu(m, title, slices.Concat(items, []Item{
		submenu(m, m.Keys.tapLabel(keyaction.Faults), byTaps(m, slices.DeleteFunc(faultsOf(m, m.Viewer.Selected()), isOnNode))...),
		submenu(m, m.Keys.tapLabel(keyaction.Members), byTaps(m, slices.DeleteFunc(changesOf(m, m.Viewer.Selected()), isOnNode))...),
	}, keyItems(m, rows[put+1:]))...)
}

func nodeMenu(m *Model, id view.NodeID) Item {
	it := submenu(m, m.Node(id), say.Each(m.Keys.rowsOf(ofNode), func(b *binding) Item { return nodeItem(m, b, id) })...)
	open := it.Act
	it.Act = func(m *Model) {
		m.Viewer.SelectByHand(id)
		open(m)
	}
	return it
}

// nodeItem returns the item for an action in the menu of a node. Most actions need a node that is up.
func nodeItem(m *Model, b *binding, id view.NodeID) Item {
	v := m.Viewer.View()
	word, stopped := v.Word(id), whyStopped(m, id)
	it := Item{Does: m.Keys.tapLabel(b.id), Line: strings.Replace(b.line, nodeTarget, " "+word, 1), Act: b.do}
	switch b.id {
	case keyaction.Crash:
		return it.disabledBy(stopped)
	case keyaction.Restart:
		return it.disabledBy(Unless(stopped != "", m.T("it is up")))
	case keyaction.Campaign:
		return m.unlessObstacle(offer.Campaign(v, id), it.disabledBy(stopped))
	case keyaction.Stage, keyaction.Ready:
		return it.disabledBy(whyNoReadyOn(m, id))
	case keyaction.Faults:
		return submenu(m, it.Does, byTaps(m, faultsOf(m, id))...)
	case keyaction.Members:
		return submenu(m, it.Does, byTaps(m, changesOf(m, id))...)
	case keyaction.Inspect:
		return inspectItem(m, frame.Item{Kind: frame.Node, Node: id})
	case keyaction.Settle:
		it.Line += " " + word
	case keyaction.Tick:
		it = withEndings(m, Item{Does: it.Does, Line: it.Line + " ", endings: tickCounts})
	case keyaction.Put:
		it = putMenu(m, " via "+word)
	case keyaction.Get:
		it = readMenu(m, id)
	case keyaction.Snapshot:
		it = m.unlessObstacle(m.snapshotObstacle(id), it)
	}
	return it.disabledBy(Unless(v.Node(id).Up, m.T("nothing can be done here now")))
}

// messagesMenu lists the messages in flight. An arrow has only one row, which a finger can miss.
func messagesMenu(m *Model) Item {
	var items []Item
	for _, f := range m.Viewer.View().Messages {
		items = append(items, messageMenu(m, f))
	}
	if len(items) > 1 {
		items = append(items, submenu(m, m.T("all messages"), messageItems(m, "all")...))
	}
	return submenu(m, m.T("messages"), items...)
}

func messageMenu(m *Model, f view.InFlight) Item {
	id := fmt.Sprint("#", f.ID)
	title := fmt.Sprintf("%s %s→%s %v", id, m.Node(f.From), m.Node(f.To), f.Type)
	return submenu(m, title, append(messageItems(m, id), inspectItem(m, frame.Item{Kind: frame.Message, Number: uint64(f.ID), Step: m.Viewer.At()}))...)
}

// messageItems returns the actions for the messages that a word of a command names.
func messageItems(m *Model, which string) (items []Item) {
	for _, b := range m.Keys.rowsOf(ofMessage) {
		items = append(items, Item{Does: m.Keys.tapLabel(b.id), Line: strings.Replace(b.line, messageTarget, " "+which, 1)})
	}
	return append(items, withEndings(m, Item{Does: m.T("delay by some ticks"), Line: "delay " + which + " ", endings: tickCounts}))
}

func inspectItem(m *Model, what frame.Item) Item {
	return Item{Does: m.Keys.tapLabel(keyaction.Inspect), Act: func(m *Model) { m.showDescription(inspect.Describe(m.drawn(), what)) }}
}
