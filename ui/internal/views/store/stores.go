// Package store draws the key-value stores of the nodes, and the operations of the clients.
package store

import (
	"fmt"
	"math"
	"slices"

	"raftviz/cluster/view"
	"raftviz/kv"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/pane/offer"
	"raftviz/ui/internal/summary"
	"raftviz/ui/internal/views/walkpane"
	"raftviz/ui/paint"
	"raftviz/ui/screen/keyaction"
)

// headRows is the number of rows above the keys. They have the nodes and their applied indexes.
const headRows = 2

// minGappedColumn is the least width of a node's column that has blanks around its symbol.
const minGappedColumn = 8

// stores is the table of the stores.
type stores struct {
	f     *frame.Frame
	nodes []*view.Node
	// reference is the running node with the highest applied index, nil if no node runs. The other
	// stores are compared with its store.
	reference *view.Node
	// keys are the keys of all running nodes.
	keys kv.Keys
	// keyWidth is the width of the column of the keys, and valueWidth the width of a node's column.
	keyWidth, valueWidth int
	// indent is the width of the symbol before a name or a value, with its gap, and room the width of that text.
	indent, room int
	// diverged is a node with the same applied index as the reference, but with another visible value. It is nil if
	// there is none. A node that is only behind can have other values.
	diverged *view.Node
	// above and below count the keys outside of the visible rows.
	above, below int
}

// Draw draws the stores side by side: each key has a row, and each node a column.
func Draw(f *frame.Frame, c grid.Canvas) {
	if walkpane.ShowsStore(f) {
		walkpane.DrawStore(f, c)
		return
	}
	if f.Kind() == view.SteppedProgram {
		drawCompared(f, c)
		return
	}
	s := newStores(f, c.W())
	body := c.Sub(grid.Rect{Y: 1, W: c.W(), H: c.H() - 1})
	s.head(body)
	if first, ok := s.keys.From(""); ok {
		s.rows(body.Sub(grid.Rect{Y: headRows, W: body.W(), H: body.H() - headRows}), first)
	} else {
		paint.WriteWrapped(body, 3, headRows, paint.Faint, s.nothing())
	}
	title := append([]paint.Piece{paint.In(paint.Title, f.T("stores"))}, more(f, s.above, s.below)...)
	paint.Heading(c, title, s.summary(c.W()-8-paint.Width(title))...)
}

// uncounted stands for rows whose number is unknown.
const uncounted = math.MaxInt

// more returns the end of a title that counts the rows above and below the visible ones.
func more(f *frame.Frame, above, below int) (marks []paint.Piece) {
	add := func(arrow string, rows int) {
		if rows <= 0 {
			return
		}
		count := f.F("%d more", rows)
		if rows == uncounted {
			count = f.T("more")
		}
		marks = append(marks, paint.In(paint.Key, f.Signs.Keys(arrow)), paint.Label(" "+count))
	}
	add(" ↑", above)
	add(" ↓", below)
	return marks
}

func newStores(f *frame.Frame, width int) *stores {
	s := &stores{f: f, nodes: f.Nodes()}
	states := make([]*kv.State, 1, len(s.nodes)+1) // the first is that of the reference
	for _, n := range s.nodes {
		if !n.Up {
			continue
		}
		states = append(states, n.KV)
		if s.reference == nil || n.Applied > s.reference.Applied || n.Applied == s.reference.Applied && n.Role == view.Leader {
			s.reference, states[0] = n, n.KV
		}
	}
	s.keys = kv.KeysOf(states...)
	s.keyWidth = min(max(width/6, 8), 22)
	s.valueWidth = min((width-4-s.keyWidth)/max(len(s.nodes), 1), 24)
	s.indent, s.room = 2, s.valueWidth-3
	if s.valueWidth < minGappedColumn {
		s.indent, s.room = 1, s.valueWidth-1
	}
	return s
}

// x returns the column on the screen in which the values of node i begin.
func (s *stores) x(i int) int { return 3 + s.keyWidth + i*s.valueWidth }

// head draws the nodes and their applied indexes.
func (s *stores) head(c grid.Canvas) {
	c.Text(3, 0, paint.Dim, s.f.T("key"))
	c.Within(3, 1, s.keyWidth-1, paint.Faint, s.f.T("applied"))
	for i, n := range s.nodes {
		state, x := paint.StateOf(n), s.x(i)
		name := paint.Strong
		if n.ID == s.f.Selected {
			name = paint.AccentStrong
			c.Text(x-s.indent, 0, name, "▸")
		}
		c.Text(x, 0, state.Style, state.Glyph)
		c.Within(x+s.indent, 0, s.room, name, s.f.Node(n.ID))
		s.f.HitClickOnly(frame.StoresPane, c, grid.Rect{X: x, W: s.valueWidth - 1, H: headRows}, frame.Item{Kind: frame.Node, Node: n.ID})
		if !n.Up {
			words := state.Words(s.f.Language)
			if !n.Unobserved() && !n.Removed {
				words = append(words, s.f.T("down"))
			}
			c.Within(x+s.indent, 1, s.room, paint.Faint, grid.Fit(s.room, words...))
			continue
		}
		style := paint.Dim
		if s.behind(n) {
			style = paint.Warn
		}
		c.Within(x+s.indent, 1, s.room, style, fmt.Sprint(n.Applied))
	}
}

func (s *stores) behind(n *view.Node) bool { return n.Applied < s.reference.Applied }

// rows draws a row for each key that fits. first is the first of all keys.
func (s *stores) rows(c grid.Canvas, first string) {
	f := s.f
	item := func(key string) frame.Item { return frame.Item{Kind: frame.Key, Node: f.Selected, Name: key} }
	keys, chosen := s.window(c.H(), first)
	if len(keys) == 0 {
		return
	}
	if before, ok := s.keys.Before(keys[0]); ok {
		f.Hit(frame.StoresPane, c, grid.Rect{}, item(before))
	}
	for y, key := range keys {
		row := c.Row(y)
		f.Hit(frame.StoresPane, row, grid.Rect{W: row.W(), H: 1}, item(key))
		s.row(row, key)
		if key == chosen {
			f.Mark(frame.StoresPane, row)
		}
	}
	if next, ok := s.keys.Behind(keys[len(keys)-1]); ok {
		f.Hit(frame.StoresPane, c, grid.Rect{}, item(next))
	}
	last, _ := s.keys.Last()
	s.countHidden(keys[0], keys[len(keys)-1])
	f.Ends[frame.StoresPane] = [2]frame.Item{item(first), item(last)}
}

// countHidden counts the keys before the first visible one, and after the last.
func (s *stores) countHidden(first, last string) {
	s.above, s.below = s.keys.Rank(first), s.reference.KV.Len()-s.keys.Rank(last+"\x00")
	_, hasAbove := s.keys.Before(first)
	_, hasBelow := s.keys.Behind(last)
	if hasAbove && s.above == 0 { // only other stores have them
		s.above = uncounted
	}
	if hasBelow && s.below == 0 {
		s.below = uncounted
	}
}

// window returns the visible keys, and the selected key, "" for none. It scrolls only as far as
// necessary to show the selected key. If no key is selected, it shows the key that was put last. It
// reads only about as many keys as it returns, because there can be many.
func (s *stores) window(rows int, first string) (keys []string, chosen string) {
	if rows <= 0 {
		return nil, ""
	}
	top, ok := s.keys.At(s.f.Tops[frame.StoresPane])
	if !ok {
		top = first
	}
	visible := top
	if t := s.f.Cursors[frame.StoresPane]; t.Kind == frame.Key && s.keys.Has(t.Name) {
		chosen, visible = t.Name, t.Name
	} else if put, ok := s.reference.KV.Last(); ok {
		visible = put.Key
	}
	keys = walk(min(top, visible), s.keys.Behind, rows)
	if last := keys[len(keys)-1]; last < visible || len(keys) < rows {
		keys = walk(max(last, visible), s.keys.Before, rows)
		slices.Reverse(keys)
	}
	s.f.Tops[frame.StoresPane] = s.keys.Rank(keys[0])
	return keys, chosen
}

// walk returns at most n keys: key, next(key), and so on.
func walk(key string, next func(string) (string, bool), n int) []string {
	keys := make([]string, 0, n)
	for ok := true; ok && len(keys) < n; key, ok = next(key) {
		keys = append(keys, key)
	}
	return keys
}

// row draws a key and its value on each node.
func (s *stores) row(c grid.Canvas, key string) {
	c.Within(3, 0, s.keyWidth-1, paint.Text, key)
	value, has := s.reference.KV.Get(key)
	for i, n := range s.nodes {
		x := s.x(i)
		if !n.Up {
			c.Text(x+s.indent, 0, paint.Faint, "·")
			continue
		}
		v, ok := n.KV.Get(key)
		s.cell(c, x, n, v, ok, !s.behind(n) && (v != value || ok != has))
		s.f.HitClickOnly(frame.StoresPane, c, grid.Rect{X: x, W: s.valueWidth, H: 1}, frame.Item{Kind: frame.Key, Node: n.ID, Name: key})
	}
}

// cell draws a node's value of a key. has is false if the node does not have the key. If differs is
// set, cell draws a mark beside the value.
func (s *stores) cell(c grid.Canvas, x int, n *view.Node, value string, has, differs bool) {
	style := paint.Text
	if !has {
		style, value = paint.Faint, "·"
	} else if value == "" {
		value = `""`
	}
	if differs {
		style, s.diverged = paint.Bad, n
		c.Text(x, 0, style, "≠")
	}
	c.Within(x+s.indent, 0, s.room, style, value)
}

// summary returns the meaning of the visible marks, and the number of keys.
func (s *stores) summary(room int) []paint.Piece {
	if s.reference == nil {
		return nil
	}
	n := s.reference.KV.Len()
	if s.diverged != nil {
		n = max(n, s.diverged.KV.Len()) // it can have keys that the reference does not have
	}
	count := s.f.Plural(n, "1 key", "%d keys")
	if s.f.Past() {
		count = s.f.F("at step %d, %s", s.f.At, count)
	}
	room -= grid.Width(count) + 3
	if s.diverged == nil {
		return []paint.Piece{paint.Label(count)}
	}
	note := grid.Fit(room, s.f.F("≠ %v differs from %v at the same applied index", s.diverged.ID, s.reference.ID), s.f.T("≠ stores differ"))
	return []paint.Piece{paint.In(paint.Bad, note), paint.Label(" · " + count)}
}

// nothing returns why there are no keys, and how to put one.
func (s *stores) nothing() string {
	switch {
	case s.reference == nil:
		return s.f.F("no node is up: the stores are in memory, and a restart (%s) recovers them from disk", s.f.Key(keyaction.Restart.Name(), "R"))
	case s.hasCommittedPut():
		return s.f.T("a put is committed, but no node that is up has applied it")
	case s.f.Past():
		return s.f.T("no key had a value at this step")
	}
	return s.f.F("no key has a value yet: %s writes one", s.f.KeyIf(!offer.Put(s.f.View()).Exists(), keyaction.Put.Name(), "p"))
}

func (s *stores) hasCommittedPut() bool {
	isCommitted := func(o summary.Operation) bool { return o.Committed > 0 && o.Committed <= s.f.At }
	return slices.ContainsFunc(s.f.Summary.OperationsUpTo(s.f.At), isCommitted)
}
