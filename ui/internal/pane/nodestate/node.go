// Package nodestate says what the box of a node shows: its timer, its quorum, its store, its notices and its place among the
// members. The row and the ring both draw these facts.
package nodestate

import (
	"cmp"
	"slices"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/paint"
)

// Node is a node at the shown step.
type Node struct {
	*view.Node
	// Was is the same node before the step. It equals Node if changes are not highlighted.
	Was *view.Node
	f   *frame.Frame
}

// Of returns a node of the frame.
func Of(f *frame.Frame, n *view.Node) Node {
	was := n
	if ShowsChanges(f) {
		was = cmp.Or(f.Before().Node(n.ID), n)
	}
	return Node{n, was, f}
}

// ShowsChanges reports whether the screen highlights what the shown step or tick has changed.
func ShowsChanges(f *frame.Frame) bool {
	return f.Before() != nil && !(f.Live && f.Playing) && !AwaitsAnswer(f)
}

// AwaitsAnswer reports whether a lesson asks a question now. A highlighted change could point at its answer.
func AwaitsAnswer(f *frame.Frame) bool {
	return f.HasOpenQuestion && f.Lesson != nil && f.Lesson.Right < 0
}

// NextStage returns the Ready and the stage with which a node goes on, nil for none. A stalled storage thread has a notice
// instead.
func NextStage(n *view.Node) (*view.Ready, view.Stage) {
	return n.Work(cmp.Or(n.BusyLane(), view.RaftLane))
}

// Keys returns the keys and values of the store that fit in width columns. A cut sign stands for the others.
func (n Node) Keys(width int) []paint.Piece {
	switch {
	case n.Unknown.Has(view.FactStore), n.Removed && n.Down() && n.KV.Len() == 0:
		return []paint.Piece{paint.Plain("–")}
	case n.Down() && n.KV.Len() == 0:
		return []paint.Piece{paint.In(paint.Faint, grid.Fit(width, n.f.T("was in memory"), n.f.T("down"), "–"))}
	case n.KV.Len() == 0:
		return []paint.Piece{paint.In(paint.Faint, n.f.T("empty"))}
	}
	ps := n.formatPairs(width, "")
	if marked := n.findCutMarkedKey(ps); marked != "" {
		return append(slices.Clone(cutPair), n.formatPairs(width-paint.Width(cutPair), marked)...)
	}
	return ps
}

// piecesOfPair counts the key, "=" and the value. A blank follows them.
const piecesOfPair = 3

// cutPair stands for the first pairs of a store.
var cutPair = []paint.Piece{{}, paint.Label("…"), {}, paint.Plain(" ")}

// findCutMarkedKey returns the key that a lesson points at, if it is the only one and some pairs have no room for it.
func (n Node) findCutMarkedKey(pairs []paint.Piece) string {
	keys := n.f.MarkedNames(frame.Key)
	if len(keys) != 1 {
		return ""
	}
	if _, has := n.KV.Get(keys[0]); !has {
		return ""
	}
	for i := 0; i+piecesOfPair <= len(pairs); i += piecesOfPair + 1 {
		if pairs[i].Text == say.Shorten(keys[0], view.BriefBytes) {
			return ""
		}
	}
	return keys[0]
}

// formatPairs returns the pairs from a key on, in width columns.
func (n Node) formatPairs(width int, first string) []paint.Piece {
	ps := make([]paint.Piece, 0, 32)
	for k, v := range n.KV.All {
		if k < first {
			continue
		}
		if paint.Width(ps) > width+1 {
			break
		}
		key, text := paint.Dim, paint.Text
		if old, had := n.Was.KV.Get(k); !had || old != v {
			key, text = paint.Changed, paint.Changed
		}
		k, v = say.Shorten(k, view.BriefBytes), say.Shorten(v, view.BriefBytes)
		ps = append(ps, paint.In(key, k), paint.In(key, "="), paint.In(text, v), paint.Plain(" "))
	}
	return cutPairs(ps[:max(len(ps)-1, 0)], width)
}

// cutPairs cuts some pairs between two of them. If even the first one is too wide, it loses its whole value.
func cutPairs(ps []paint.Piece, width int) []paint.Piece {
	if paint.Width(ps) <= width {
		return ps
	}
	cutSign := paint.Label("…")
	for end := len(ps) - piecesOfPair; end > 0; end -= piecesOfPair + 1 {
		if paint.Width(ps[:end]) < width {
			return append(ps[:end], cutSign)
		}
	}
	if key := ps[:piecesOfPair-1]; paint.Width(key) < width {
		return append(key, cutSign)
	}
	return []paint.Piece{cutSign}
}

// FilledRole returns the style of the name and the role of a leader or a candidate. ok is false for other states.
func FilledRole(s paint.State) (style grid.Style, ok bool) {
	role := s.Style &^ grid.Highlight
	return paint.Filled(role), role == paint.Leader || role == paint.Candidate
}

// FrameStyle returns the style of the heavy frame. It is never that of a role.
func FrameStyle(f *frame.Frame) grid.Style {
	if f.Focus == frame.NodesPane {
		return paint.Accent
	}
	return paint.Dim
}

// IsPinned reports whether the user has pinned a node. A lesson pins nodes by itself, and a picture on paper has no keys.
func IsPinned(f *frame.Frame, id view.NodeID) bool {
	return f.Pinned && id == f.Selected && !f.NoKeys && f.Lesson == nil
}

// LocateKeys lets a lesson point at the pairs of Node.Keys, which a canvas has.
func LocateKeys(f *frame.Frame, c grid.Canvas, keys []paint.Piece) {
	x := 0
	for pair := range slices.Chunk(keys, piecesOfPair+1) {
		if len(pair) >= piecesOfPair {
			f.Locate(c, grid.Rect{X: x, W: paint.Width(pair[:piecesOfPair]), H: 1}, frame.Item{Kind: frame.Key, Name: pair[0].Text})
		}
		x += paint.Width(pair)
	}
}
