package ui

import (
	"fmt"
	"slices"
	"strings"

	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/inspect"
	"raftviz/ui/internal/offer"
)

// This file has the menus that a tap opens. They need no keyboard.

// These actions of keys are in the menus of the buttons, and in the menu of a node.
var (
	clusterActions = []string{"settle", "tick-all", "put", "undo", "lesson-replay", "command"}
	viewActions    = []string{"back", "forward", "back-10", "first-step", "newest", "conflict", "zoom", "source", "unfold", "raft-log", "follow-node"}
	nodeActions    = []string{"crash", "restart", "campaign", "tick", "stage", "ready", "get", "snapshot", "faults", "members", "inspect"}
)

// tapLabel returns the words for the action of a key in these menus.
func (km *keymap) tapLabel(action string) string {
	return strings.TrimRight(km.keyText(km.named(action).does), " …")
}

// offerActions opens the menu of the node or the message in flight at a cell. s is the area there, nil for none. It reports
// false if nothing there has actions.
func offerActions(m *Model, s *frame.HitArea, x, y int) bool {
	if s == nil {
		s = &frame.HitArea{}
	}
	messages := m.view().Messages
	i := slices.IndexFunc(messages, func(f view.InFlight) bool { return s.Item.Kind == frame.Message && uint64(f.ID) == s.Item.Number })
	switch {
	case whyNoChange(m) != "":
		return false
	case s.Item.Kind == frame.Node:
		nodeMenu(m, s.Item.Node).act(m)
	case i >= 0:
		messageMenu(m, messages[i]).act(m)
	case len(messages) > 0 && m.layout().Panes[frame.MessagesPane].Contains(x, y):
		messagesMenu(m).act(m)
	default:
		return false
	}
	return true
}

// submenu returns an item that opens a menu with those of the items that can be chosen. If there are none, it is disabled
// itself. The menu pauses the lab, because its items are about the shown step.
func submenu(m *Model, title string, items ...item) item {
	items = slices.DeleteFunc(items, func(it item) bool { return it.disabled != "" || m.mode.whyForbidden(m, it.line) != "" })
	return item{does: title + " …", disabled: unless(len(items) > 0, m.T("nothing can be done here now")), act: func(m *Model) {
		m.pauseLab()
		m.overlay = &menu{title: title, items: func(*Model) []item { return items }}
	}}
}

// keyItems returns an item for the key of each action.
func keyItems(m *Model, actions ...string) (items []item) {
	for _, action := range actions {
		b := m.named(action)
		if !b.actsOnMain() || !b.offered(m) {
			continue
		}
		it := item{does: m.tapLabel(action), about: m.keyText(b.texts(m).more), act: b.perform}
		if b.do == nil {
			it.line = b.line
		}
		items = append(items, it)
	}
	return items
}

func viewMenu(m *Model) item {
	var items []item
	for _, p := range frame.PagesOf(m.mode.traits().recorded, whyNoReport(m) == "") {
		about := strings.ReplaceAll(m.Say(p.About()), "%v", m.Node(m.readyNode()))
		items = append(items, item{does: m.T(p.String()), about: about, act: func(m *Model) { m.showView(p) }})
	}
	return submenu(m, m.Within("button", "view"), append(items, keyItems(m, viewActions...)...)...)
}

// actionsMenu has the actions of the whole cluster. It also leads to the nodes and the messages, which not every view has.
func actionsMenu(m *Model) item {
	v, title := m.view(), m.Within("button", "actions")
	if whyNoChange(m) != "" {
		return submenu(m, title, keyItems(m, clusterActions...)...)
	}
	items := append(keyItems(m, "settle", "tick-all"),
		withEndings(m, item{does: m.T("let time pass"), line: "run ", endings: tickCounts}),
		groupMenu(m, m.T("settle only some nodes"), settleLine, nil),
		putMenu(m, ""), messagesMenu(m))
	for _, n := range v.Nodes {
		items = append(items, nodeMenu(m, n.ID))
	}
	ofNode := func(it item) bool { return it.onNode }
	return submenu(m, title, slices.Concat(items, []item{
		submenu(m, m.tapLabel("faults"), byTaps(m, slices.DeleteFunc(faultsOf(m, m.selected), ofNode))...),
		submenu(m, m.tapLabel("members"), byTaps(m, slices.DeleteFunc(changesOf(m, m.selected), ofNode))...),
	}, keyItems(m, "undo", "lesson-replay", "lesson-checks", "command"))...)
}

func nodeMenu(m *Model, id view.NodeID) item {
	v := m.view()
	n, word, stopped := v.Node(id), v.Word(id), whyStopped(m, id)
	run := func(action, disabled string) item {
		return item{does: m.tapLabel(action), line: action + " " + word, disabled: disabled, onNode: true}
	}
	items := []item{
		run("crash", stopped), run("restart", unless(stopped != "", m.T("it is up"))),
		m.unlessObstacle(offer.Campaign(v, id), run("campaign", stopped)),
		run("stage", whyNoReadyOn(m, id)), run("ready", whyNoReadyOn(m, id)),
	}
	if n.Up {
		items = append(items,
			run("settle", ""),
			withEndings(m, item{does: m.tapLabel("tick"), line: "tick " + word + " ", endings: tickCounts}),
			putMenu(m, " via "+word), readMenu(m, " via "+word),
			m.unlessObstacle(offer.Snapshot(v, id), run("snapshot", "")))
	}
	it := submenu(m, m.Node(id), append(items,
		submenu(m, m.tapLabel("faults"), byTaps(m, faultsOf(m, id))...),
		submenu(m, m.tapLabel("members"), byTaps(m, changesOf(m, id))...),
		inspectItem(m, frame.Item{Kind: frame.Node, Node: id}))...)
	open := it.act
	it.act = func(m *Model) {
		m.selected, m.pinned = id, true
		open(m)
	}
	return it
}

// messagesMenu lists the messages in flight. An arrow has only one row, which a finger can miss.
func messagesMenu(m *Model) item {
	var items []item
	for _, f := range m.view().Messages {
		items = append(items, messageMenu(m, f))
	}
	if len(items) > 1 {
		items = append(items, submenu(m, m.T("all messages"), messageItems(m, "all")...))
	}
	return submenu(m, m.T("messages"), items...)
}

func messageMenu(m *Model, f view.InFlight) item {
	id := fmt.Sprint("#", f.ID)
	title := fmt.Sprintf("%s %s→%s %v", id, m.Node(f.From), m.Node(f.To), f.Type)
	return submenu(m, title, append(messageItems(m, id), inspectItem(m, frame.Item{Kind: frame.Message, Number: uint64(f.ID), Step: m.at}))...)
}

// messageItems returns the actions for the messages that a word of a command names.
func messageItems(m *Model, which string) (items []item) {
	for _, action := range []string{"deliver", "drop", "duplicate"} {
		items = append(items, item{does: m.tapLabel(action), line: action + " " + which})
	}
	return append(items, withEndings(m, item{does: m.T("delay by some ticks"), line: "delay " + which + " ", endings: tickCounts}))
}

func inspectItem(m *Model, what frame.Item) item {
	return item{does: m.tapLabel("inspect"), act: func(m *Model) { m.showDescription(inspect.Describe(m.drawn(), what)) }}
}
