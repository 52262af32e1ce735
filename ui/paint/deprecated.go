package paint

import (
	"raftviz/cluster/view"
	"raftviz/ui/grid"
	"raftviz/ui/lang"
)

// This file keeps the names of release d5b0543 working.

// Deprecated: Use [State].
type Standing = State

// Deprecated: Use [StateOf].
func StandingOf(n *view.Node) State { return StateOf(n) }

// Deprecated: Use package strconv.
func Digits(n int) int { return digits(uint64(max(n, 0))) }

// Deprecated: Use [view.Entries].
func Entries(n int) string { return view.Entries(n).String() }

// Deprecated: Use [MessageStyle].
func KindStyle(m *view.Message) grid.Style { return MessageStyle(m) }

// Deprecated: Use [lang.Language.NodeList].
func Names(ids []view.NodeID, between string) string { return lang.English.NodeList(ids, between) }

// Deprecated: Use [lang.Language.Node].
func Node(id view.NodeID) string { return lang.English.Node(id) }

// Deprecated: Use [WriteWrapped].
func Say(c grid.Canvas, x, y int, style grid.Style, text string) int {
	return WriteWrapped(c, x, y, style, text)
}
