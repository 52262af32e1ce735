package screen

import (
	"slices"
	"strings"

	"raftviz/cluster/command"
	"raftviz/ui/frame"
	"raftviz/ui/internal/act"
)

// This file finds the keys with which a user gives the commands of a task's solution.

// ActionsFor returns the actions with which the user gives a command: its key or its menu, and the key that selects its node
// or message. It returns the action of the prompt for a command that has neither.
func (m *Model) ActionsFor(c command.Command) []act.ID {
	isCommand := func(line string) bool { return command.SpecOf(line) == c.Spec }
	hasItem := func(items []Item) bool {
		return slices.ContainsFunc(items, func(it Item) bool { return isCommand(it.Line) })
	}
	switch b := m.keyFor(c); {
	case hasItem(memberItems(m)):
		return []act.ID{act.Members}
	case b != nil && strings.HasSuffix(b.line, messageTarget):
		return []act.ID{b.id, act.NextPane}
	case b != nil && (strings.HasSuffix(b.line, nodeTarget) || b.id == act.Get):
		return []act.ID{b.id, act.NextNode}
	case b != nil:
		return []act.ID{b.id}
	case hasItem(faultItems(m)):
		return []act.ID{act.Faults, act.NextNode}
	}
	return []act.ID{act.Command}
}

// keyFor returns the key that gives a command without a menu or the prompt, nil for none.
func (m *Model) keyFor(c command.Command) *binding {
	words := strings.Fields(c.String())
	return m.binding(func(b *binding) bool {
		if b.place != onMain || b.id == act.Faults || b.id == act.Until || command.SpecOf(b.line) != c.Spec {
			return false
		}
		takesArguments := b.do != nil && b.id != act.TickAll // it repeats, or has a form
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
	id, does := act.NextPane, m.Within("key", "messages")
	if m.pane() == frame.MessagesPane {
		id, does = act.Down, m.Within("key", "next message")
	}
	if len(m.view().Messages) == 0 || m.page != frame.ClusterPage {
		return nil
	}
	return []frame.Hint{{Key: m.KeyOf(id), Does: does, Action: id.Name()}}
}
