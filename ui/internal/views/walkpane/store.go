package walkpane

import (
	"maps"
	"slices"
	"strings"

	"raftviz/cluster/debuggee/linelog"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/pane/memo"
	"raftviz/ui/paint"
)

// storeTable has the map that a program uses as its store, for each node after one step.
type storeTable struct {
	name string
	// keys are those of all nodes, sorted.
	keys    []string
	columns []storeColumn
}

type storeColumn struct {
	node view.NodeID
	// store is nil if the node has no process or no such map, or if the map could not be read.
	store *linelog.Map
	// values are those after the step. before has those before it, and is nil if the step has not changed the map.
	values, before map[string]string
}

// storeOf returns the table for the shown step. Its name is "" if no node has a map with strings as keys.
func storeOf(f *frame.Frame) storeTable {
	type key struct{ step *view.Step }
	return memo.Get(f.Memo, key{f.Step(f.At)}, func() (t storeTable) {
		most, keys := -1, map[string]string{}
		for _, n := range f.View().Nodes {
			if all := mapsOf(f, n.ID, f.At); len(all) > 0 && all[0].Len > most {
				t.name, most = all[0].Name, all[0].Len
			}
		}
		for _, n := range f.View().Nodes {
			column := storeColumn{node: n.ID, store: findMap(mapsOf(f, n.ID, f.At), t.name)}
			if column.store != nil {
				column.values = maps.Collect(column.store.Items())
			}
			if before := findMap(mapsOf(f, n.ID, f.At-1), t.name); before != nil && before != column.store {
				column.before = maps.Collect(before.Items())
			}
			maps.Copy(keys, column.values)
			t.columns = append(t.columns, column)
		}
		t.keys = slices.Sorted(maps.Keys(keys))
		return t
	})
}

func mapsOf(f *frame.Frame, id view.NodeID, step int) []*linelog.Map {
	if log := f.Lines(id); log != nil && log.After(step) != nil {
		return log.After(step).Maps
	}
	return nil
}

func findMap(all []*linelog.Map, name string) *linelog.Map {
	if i := slices.IndexFunc(all, func(m *linelog.Map) bool { return m.Name == name && !m.IsOld }); i >= 0 {
		return all[i]
	}
	return nil
}

// ShowsStore reports whether view 6 has the store that a program has recorded. The answers of a comparison come first in its own
// step, and as long as they disagree.
func ShowsStore(f *frame.Frame) bool {
	if c := f.Compared(); f.Lines == nil || c != nil && (c.Step == f.At || c.FirstWrong() != nil) {
		return false
	}
	return storeOf(f).name != ""
}

// DrawStore draws the store of each node: a key has a row, and a node a column.
func DrawStore(f *frame.Frame, c grid.Canvas) {
	const headRows, minKeyWidth = 3, 8
	t, cursor := storeOf(f), f.Cursors[frame.StoresPane]
	keyWidth := minKeyWidth
	for _, key := range t.keys {
		keyWidth = max(keyWidth, min(grid.WidthUpTo(key, c.W())+2, c.W()/4))
	}
	width := min((c.W()-margin-keyWidth)/len(t.columns), c.W()/4)
	cell := func(row grid.Canvas, column int, p paint.Piece) {
		row.Within(margin+keyWidth+column*width, 0, width-1, p.Style, p.Text)
	}
	c.Text(margin, 1, paint.Dim, f.T("key"))
	for i, column := range t.columns {
		cell(c.Row(1), i, paint.In(paint.Strong, f.Node(column.node)))
		cell(c.Row(2), i, column.size(f))
	}
	rows := c.Sub(grid.Rect{Y: headRows, W: c.W(), H: c.H() - headRows})
	top := f.List(rows, frame.List{
		Pane: frame.StoresPane, Len: len(t.keys),
		Chosen: slices.IndexFunc(t.keys, func(key string) bool { return cursor.Kind == frame.StoredKey && cursor.Name == key }),
		Near:   slices.IndexFunc(t.keys, t.hasChanged),
		Item:   func(i int) frame.Item { return frame.Item{Kind: frame.StoredKey, Name: t.keys[i]} },
		Draw: func(row grid.Canvas, i int) {
			row.Within(margin, 0, keyWidth-1, paint.Text, t.keys[i])
			for k, column := range t.columns {
				cell(row, k, column.value(t.keys[i]))
			}
		},
	})
	var more []paint.Piece
	if below := len(t.keys) - top - rows.H(); below > 0 {
		more = f.MoreRows(below)
	}
	title := []paint.Piece{paint.In(paint.Title, f.T("stores")), paint.Label("  " + f.F("%s after step %d", t.name, f.At))}
	paint.Heading(c, title, more...)
}

func (t storeTable) hasChanged(key string) bool {
	return slices.ContainsFunc(t.columns, func(c storeColumn) bool { return c.hasChanged(key) })
}

func (c storeColumn) hasChanged(key string) bool {
	return c.before != nil && c.before[key] != c.values[key]
}

// size returns the number of keys, and says if the column lacks some.
func (c storeColumn) size(f *frame.Frame) paint.Piece {
	switch {
	case !f.View().Node(c.node).Up:
		return paint.In(paint.Faint, f.T("down"))
	case c.store == nil:
		return paint.In(paint.Faint, f.T("unknown"))
	case len(c.values) < c.store.Len:
		return paint.In(paint.Warn, f.F("%d of %d keys", len(c.values), c.store.Len))
	}
	return paint.Label(f.Plural(c.store.Len, "1 key", "%d keys"))
}

// value returns the cell of a key. A key that the column lacks can be among those that were not recorded.
func (c storeColumn) value(key string) paint.Piece {
	value, isListed := c.values[key]
	switch {
	case isListed && c.hasChanged(key):
		return paint.In(paint.AccentStrong, value)
	case isListed:
		return paint.Plain(value)
	case c.store == nil || len(c.values) < c.store.Len:
		return paint.In(paint.Faint, "?")
	}
	return paint.In(paint.Faint, "–")
}

func describeKey(f *frame.Frame, key string) string {
	t := storeOf(f)
	lines := []string{t.name + "[" + key + "]"}
	for _, c := range t.columns {
		lines = append(lines, f.Node(c.node)+": "+c.value(key).Text)
	}
	return strings.Join(lines, "\n")
}
