package screen

import (
	"fmt"
	"slices"
	"strconv"

	"raftviz/cluster/record"
	"raftviz/cluster/view"
)

// This file has the menu of the values that a watch can follow.

// openWatches opens the menu of the selected node's numbers.
func openWatches(m *Model) {
	m.OpenMenu(Menu{Title: m.T("pause when a value changes"), Items: watchItems, aboutNode: true})
}

// watchItems returns the numbers of the selected node, and those that the leader has for it. The first ones have digits as
// keys, because a letter begins a typed expression.
func watchItems(m *Model) []Item {
	v, n := m.Viewer.View(), m.Viewer.Node()
	var items []Item
	if n != nil {
		items = append([]Item{{Does: m.Node(n.ID), IsHeading: true}}, ownNumberItems(v, n)...)
		leader := n
		if n.Role != view.Leader {
			leader = v.Node(v.Leader())
		}
		if leader != nil && record.Knows(leader, "progress") {
			items = append(items, Item{Does: m.F("progress on the leader %v", leader.ID), IsHeading: true})
			items = append(items, progressItems(m, leader, n)...)
		}
	}
	items = append(items, variableWatchItems(m.T("variables of the program"), m.variablesAtRest())...)
	key := 1
	for i := range items {
		if !items[i].IsHeading && key <= 9 {
			items[i].Key = fmt.Sprint(key)
			key++
		}
	}
	return append(items, Item{Does: m.T("other values"), IsHeading: true}, typedItem(m, "watch "))
}

func ownNumberItems(v *view.View, n *view.Node) (items []Item) {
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
			items = append(items, Item{Does: fmt.Sprintf("%s = %d", number.field, number.value), Line: line})
		}
	}
	return items
}

// progressItems returns the numbers that a leader has for a follower. If n is the leader, they are those of all its peers.
func progressItems(m *Model, leader, n *view.Node) []Item {
	v := m.Viewer.View()
	var next, match, inflight, state []Item
	for _, p := range leader.Progress {
		if p.ID == leader.ID || n != leader && p.ID != n.ID {
			continue
		}
		item := func(field string, value any) Item {
			line := fmt.Sprintf("watch node(%d).progress[%d].%s", v.Number(leader.ID), v.Number(p.ID), field)
			return Item{Does: fmt.Sprintf("%s = %v", m.F("%s of %v", field, p.ID), value), Line: line}
		}
		next, match, inflight = append(next, item("next", p.Next)), append(match, item("match", p.Match)), append(inflight, item("inflight", p.Inflight))
		state = append(state, item("state", strconv.Quote(p.State.String())))
	}
	return slices.Concat(next, match, inflight, state)
}
