package paint

import (
	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/ui/grid"
	"raftviz/ui/lang"
)

// This file keeps released names working.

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

// Deprecated: Use [Term]. No pane has entries on a shade.
func TermShaded(term uint64) grid.Style {
	if term == 0 {
		return Shaded
	}
	return Term(term) | grid.Highlight
}

// Deprecated: Use [Mark] for the items that matter. A lesson dims nothing.
func Mute(s grid.Style) grid.Style {
	if IsFilled(s) {
		return Shaded | s&grid.Highlight
	}
	return Faint | s&grid.Highlight
}

// maxListed is the largest number of entries that EntryList describes.
const maxListed = 6

// EntryList returns a text with the first entries, separated by commas. If there are more than
// maxListed, it ends with the number of the others: "and 3 more".
//
// Deprecated: The panes write entries with cluster.Notation.
func EntryList(es []raftpb.Entry) *say.Text {
	return say.New("%s", say.Func(func(p say.Printer) string {
		var rows []*say.Text
		left := len(es)
		for row := range view.Folded(es, p.Folds) {
			if len(rows) == maxListed {
				return p.Sprintf("%s and %d more", say.Join(rows, ", "), left)
			}
			rows, left = append(rows, view.SayRow(row)), left-len(row)
		}
		return p.Say(say.Join(rows, ", "))
	}))
}
