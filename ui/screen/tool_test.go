package screen

import (
	"slices"
	"testing"

	tea "github.com/charmbracelet/bubbletea"

	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/screen/cmdrunner"
	"raftviz/ui/screen/keyaction"
	"raftviz/ui/screen/screentest"
)

// This file reaches the tools as a user does, because the tests of this package cannot import them.

// TestTools is tools.All. bridge_test.go sets it from outside.
var TestTools func() []Tool

func withTools(o Options) Options {
	o.Tools = TestTools
	return o
}

// modelWithTools is newModel for a screen with all tools.
func modelWithTools(d cmdrunner.Driver, palette *grid.Palette, lines ...string) *Model {
	m := newModel(d, palette, lines...)
	if err := m.tools.equip(m, withTools(Options{})); err != nil {
		panic(err)
	}
	return m
}

// wholeHelp returns the lines of the help. The overlay stays.
func wholeHelp(m *Model) []frame.Line {
	defer func(before Overlay) { m.Overlay = before }(m.Overlay)
	m.Keys.Row(keyaction.Help).Do(m)
	m.Overlay.Press(m, tea.KeyMsg{Type: tea.KeyEnd})
	return m.Overlay.(*Pager).Lines(textWidth(m))
}

// menuOf returns the items of an action's menu, or of the menu to which some keys of items lead from there. The overlay stays.
func menuOf(m *Model, id keyaction.ID, keys ...string) []Item {
	defer func(before Overlay) { m.Overlay = before }(m.Overlay)
	m.Keys.Row(id).Do(m)
	for _, key := range keys {
		itemWithKey(m.Overlay.(*Menu).Items(m), key).Act(m)
	}
	return m.Overlay.(*Menu).Items(m)
}

func itemWithKey(items []Item, key string) Item {
	return items[slices.IndexFunc(items, func(it Item) bool { return it.Key == key })]
}

func tapNode(m *Model, id view.NodeID) {
	m.tools.point(m, ByTap, &frame.HitArea{Item: frame.Item{Kind: frame.Node, Node: id}}, 0, 0)
}

func TestAScreenWithoutToolsRefusesTheirKeys(t *testing.T) {
	s := screentest.Open(t, 80, 24, Options{Home: true}.Probe)
	for _, key := range []string{"?", "H", "m", "f", "g", "b", "B", "C"} {
		s.Press(key)
		s.Status("", "does not have that tool")
	}
}

// equippedModel returns a screen with all tools, to which no appearance is applied.
func equippedModel(o Options) (*Model, error) {
	m, err := o.model()
	if err != nil {
		return nil, err
	}
	return m, m.tools.equip(m, withTools(o))
}
