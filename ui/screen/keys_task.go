package screen

import (
	"slices"
	"strings"

	"raftviz/cluster/command"
	"raftviz/ui/frame"
	"raftviz/ui/screen/keyaction"
)

// This file finds the keys with which a user gives the commands of a task's solution.

// ActionsFor returns the actions with which the user gives a command: its key or its menu, and the key that selects its node
// or message. It returns the action of the prompt for a command that has neither.
func (m *Model) ActionsFor(c command.Command) []keyaction.ID {
	hasItem := func(items []Item) bool {
		return slices.ContainsFunc(items, func(it Item) bool { return it.command().Spec == c.Spec })
	}
	switch b := m.keyFor(c); {
	case hasItem(memberItems(m)):
		return []keyaction.ID{keyaction.Members}
	case b != nil && strings.HasSuffix(b.line, messageTarget):
		return []keyaction.ID{b.id, keyaction.NextPane}
	case b != nil && (strings.HasSuffix(b.line, nodeTarget) || b.id == keyaction.Get):
		return []keyaction.ID{b.id, keyaction.NextNode}
	case b != nil:
		return []keyaction.ID{b.id}
	case hasItem(faultItems(m)):
		return []keyaction.ID{keyaction.Faults, keyaction.NextNode}
	}
	return []keyaction.ID{keyaction.Command}
}

// keyFor returns the key that gives a command without a menu or the prompt, nil for none.
func (m *Model) keyFor(c command.Command) *binding {
	words := strings.Fields(c.String())
	return m.Keys.binding(func(b *binding) bool {
		if b.place != onMain || b.id == keyaction.Faults || b.id == keyaction.Until || b.command.Spec != c.Spec {
			return false
		}
		takesArguments := b.do != nil && b.id != keyaction.TickAll // it repeats, or has a form
		if takesArguments || b.line == c.String() {
			return true
		}
		hasSameLength := len(strings.Fields(b.line)) == len(words)
		isForAll := slices.Contains(words, "all")
		actsOnSelection := b.target(m) != ""
		return hasSameLength && actsOnSelection && !isForAll
	})
}

// MessageHints returns the hints for choosing a message in flight: first the key for their pane, and there the key that
// selects the next one.
func (m *Model) MessageHints() []frame.Hint {
	id, does := keyaction.NextPane, m.Within("key", "messages")
	if m.Viewer.Pane() == frame.MessagesPane {
		id, does = keyaction.Down, m.Within("key", "next message")
	}
	if len(m.Viewer.View().Messages) == 0 || m.Viewer.Page() != frame.ClusterPage {
		return nil
	}
	return []frame.Hint{m.hintFor(id, does)}
}
