package frame

import (
	"cmp"
	"slices"

	"raftviz/cluster/view"
	"raftviz/walkthrough"
)

// This file finds the facts about an item by which a mark chooses it.

// LastGet returns the step of the last get of a key up to the shown step, -1 for none.
func (f *Frame) LastGet(key string) int {
	for _, o := range slices.Backward(f.Summary.OperationsUpTo(f.At)) {
		if o.ID == 0 && o.Key == key {
			return o.Asked
		}
	}
	return -1
}

// namesEntry is names for an entry. An item without a node is an index above all logs.
func (f *Frame) namesEntry(m walkthrough.Mark, item Item) bool {
	if item.Node != 0 {
		return m.NamesEntry(item.Node, f.termOf(item), item.Number)
	}
	return slices.ContainsFunc(f.View().Nodes, func(n *view.Node) bool {
		return m.NamesEntry(n.ID, f.termOf(Item{Node: n.ID, Number: item.Number}), item.Number)
	})
}

// termOf returns the term of an entry, 0 if its node does not have it. An item with a step is the entry at that step.
func (f *Frame) termOf(entry Item) uint64 {
	v := f.View()
	if entry.Step != 0 {
		v = &f.Step(entry.Step).View
	}
	if n := v.Node(entry.Node); n != nil && n.Log.Entry(entry.Number) != nil {
		return n.Log.Term(entry.Number)
	}
	return 0
}

// namesMessage is names for a message. An item with a name stands for the messages of a tick, and the name is its mark.
func (f *Frame) namesMessage(m walkthrough.Mark, item Item) bool {
	if item.Name != "" {
		return item.Name == m.String()
	}
	message, fate := f.findMessage(item), ""
	if message == nil || message.Type.String() != m.Name {
		return false
	}
	if m.HasFilter("is") {
		fate = f.fateOf(item)
	}
	return m.NamesMessage(message, fate)
}

// findMessage returns the message of an item, nil if it is not known.
func (f *Frame) findMessage(item Item) *view.Message {
	var candidates []*view.Message
	for _, at := range []int{item.Step, f.At} {
		s := f.Step(min(max(at, f.Oldest), f.Newest))
		candidates = append(candidates, s.Message)
		for _, m := range s.Messages {
			candidates = append(candidates, m.Message)
		}
		for i := range s.Events {
			m := s.Events[i].Message()
			candidates = append(candidates, m)
		}
	}
	if rd := f.ShownReady(); rd != nil { // its messages may have arrived already
		candidates = append(candidates, rd.Messages...)
	}
	for _, m := range candidates {
		if m != nil && uint64(m.ID) == item.Number {
			return m
		}
	}
	return nil
}

// fates has the events that end a message.
var fates = map[view.EventKind]string{view.Delivered: "arrived", view.Dropped: "lost", view.Lost: "lost"}

// fateOf returns the fate of a message for walkthrough.Mark.NamesMessage.
func (f *Frame) fateOf(item Item) string {
	if slices.ContainsFunc(f.View().Messages, func(m view.InFlight) bool { return uint64(m.ID) == item.Number }) {
		return "flying"
	}
	for at := max(item.Step, f.Oldest); at <= f.At; at++ {
		for _, e := range f.Step(at).Events {
			if m := e.Message(); m != nil && uint64(m.ID) == item.Number && fates[e.Kind] != "" {
				return fates[e.Kind]
			}
		}
	}
	return ""
}

// outcomeOf returns what matters most about a message, as a value of the filter "is".
func (f *Frame) outcomeOf(item Item) string {
	if f.findMessage(item).Reject {
		return "refused"
	}
	return cmp.Or(f.fateOf(item), "accepted")
}
