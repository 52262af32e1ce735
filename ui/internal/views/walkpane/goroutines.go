package walkpane

import (
	"cmp"
	"slices"
	"strings"

	"raftviz/cluster/debuggee/linelog"
	"raftviz/cluster/say"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/pane/linewalk"
	"raftviz/ui/paint"
)

// listRow is a row of view 9. Only the first row of a goroutine or a variable has its item.
type listRow struct {
	item   frame.Item
	indent int
	pieces []paint.Piece
}

// rowList collects the rows for a width.
type rowList struct {
	width int
	rows  []listRow
}

// add adds a text in as many rows as it needs.
func (l *rowList) add(item frame.Item, indent int, ps ...paint.Piece) {
	for i, pieces := range Wrap(ps, l.width-indent, l.width-indent-2) {
		l.rows = append(l.rows, listRow{item, indent + 2*min(i, 1), pieces})
		item = frame.Item{}
	}
}

// DrawGoroutines draws where each goroutine of the selected node waits after the shown step, and then the node's variables.
func DrawGoroutines(f *frame.Frame, c grid.Canvas) {
	title := paint.CellOf(paint.Title, f.F("where the goroutines of %v wait after step %d", f.Selected, f.At))
	log := f.Lines(f.Selected)
	if log == nil || log.After(f.At) == nil {
		paint.WriteWrapped(paint.Heading(c, title), margin, 0, paint.Dim, f.F("%v has no process.", f.Selected))
		return
	}
	l := rowList{width: c.W() - margin - 1}
	l.addGoroutines(f, log)
	l.addVariables(f, withExactReady(f, f.Selected, f.At, log.Variables(f.At)))
	cursor, height := f.Cursors[frame.InsidePane], c.H()-1
	chosen := slices.IndexFunc(l.rows, func(r listRow) bool { return r.item == cursor && cursor.Kind != frame.Nothing })
	if chosen >= 0 { // the further rows of the selected item must be visible too
		f.Tops[frame.InsidePane] = max(f.Tops[frame.InsidePane], l.endOf(chosen)-height)
	}
	top := f.List(c.Sub(grid.Rect{Y: 1, W: c.W(), H: height}), frame.List{
		Pane: frame.InsidePane, Len: len(l.rows), Chosen: chosen,
		Item: func(i int) frame.Item { return l.rows[i].item },
		Draw: func(row grid.Canvas, i int) {
			paint.Write(row, margin+l.rows[i].indent, 0, row.W(), l.rows[i].pieces...)
		},
	})
	var more []paint.Piece
	if below := len(l.rows) - top - height; below > 0 {
		more = f.MoreRows(below)
	}
	paint.Heading(c, title, more...)
}

// endOf returns the row of the next item after a row, or else the number of rows.
func (l *rowList) endOf(row int) int {
	for row++; row < len(l.rows) && l.rows[row].item.Kind == frame.Nothing; {
		row++
	}
	return row
}

// addGoroutines adds the goroutine of the Ready loop first, and the others by their places, so that they stay in their rows.
func (l *rowList) addGoroutines(f *frame.Frame, log *linelog.Log) {
	memory := log.After(f.At)
	order := func(g *linelog.Goroutine) string {
		if RunsLoop(f, g.Stack) {
			return ""
		}
		return PlaceOf(g.Stack[0]) + g.Stack[0].Function
	}
	all := slices.SortedStableFunc(slices.Values(memory.Goroutines), func(a, b *linelog.Goroutine) int { return cmp.Compare(order(a), order(b)) })
	for _, g := range all {
		at := g.Stack[len(g.Stack)-1]
		head := []paint.Piece{paint.In(paint.Strong, linewalk.Path(g.Stack)), paint.Label("  " + PlaceOf(at))}
		if slices.ContainsFunc(log.In(f.At), func(line *linelog.Line) bool { return line.Goroutine == g.Number }) {
			head = append(head, paint.In(paint.Accent, "  » "+f.T("has run in this step")))
		}
		l.add(frame.Item{Kind: frame.Goroutine, Number: uint64(g.Number)}, 0, head...)
		l.add(frame.Item{}, 2, waitOf(f, g)...)
	}
	if memory.CallsLeftOut > 0 {
		l.add(frame.Item{}, 0, paint.In(paint.Warn, f.F("%d calls were not recorded, so goroutines can be missing here.", memory.CallsLeftOut)))
	}
}

// waitOf says where a goroutine stands: before a statement of the loop, at channels, or in a call.
func waitOf(f *frame.Frame, g *linelog.Goroutine) []paint.Piece {
	at := g.Stack[len(g.Stack)-1]
	code := strings.TrimSuffix(strings.TrimSpace(f.Program.Text(at.File, at.Line)), " {")
	switch {
	case g.IsHeld:
		return []paint.Piece{paint.In(paint.AccentStrong, "▶ "), paint.Plain(code)}
	case at.Channels != nil && strings.HasPrefix(code, "select"):
		return []paint.Piece{paint.Label("○ "), paint.Plain(code + "  " + strings.Join(at.Channels, ", "))}
	}
	return []paint.Piece{paint.Label("○ "), paint.Plain(code)}
}

// RunsLoop reports whether the stack of a goroutine has the Ready loop.
func RunsLoop(f *frame.Frame, stack []*linelog.Site) bool {
	return slices.ContainsFunc(stack, func(s *linelog.Site) bool { return f.Program.Loop.Has(s.File, s.Line) })
}

func (l *rowList) addVariables(f *frame.Frame, all []linelog.Variable) {
	l.add(frame.Item{}, 0)
	l.add(frame.Item{}, 0, paint.In(paint.Title, f.T("variables")))
	for _, v := range all {
		l.add(frame.Item{Kind: frame.Variable, Name: v.Name}, 0, format(f, v)...)
	}
	if slices.ContainsFunc(all, func(v linelog.Variable) bool { return v.IsUnreadable }) {
		l.add(frame.Item{}, 0, paint.Label(whyUnknown(f)))
	}
}

// Describe returns the whole text of an item of view 6 or 9, "" for other items.
func Describe(f *frame.Frame, item frame.Item) string {
	log := f.Lines(f.Selected)
	switch {
	case item.Kind == frame.StoredKey:
		return describeKey(f, item.Name)
	case log == nil || log.After(f.At) == nil:
	case item.Kind == frame.Variable:
		all := withExactReady(f, f.Selected, f.At, log.Variables(f.At))
		return list(f, slices.DeleteFunc(all, func(v linelog.Variable) bool { return v.Name != item.Name }))
	case item.Kind == frame.Goroutine:
		if g := (linewalk.Log{After: log.After}).Goroutine(int(item.Number), f.At); g != nil {
			return strings.Join(say.Each(g.Stack, func(s *linelog.Site) string { return s.Function + " " + PlaceOf(s) }), "\n")
		}
	}
	return ""
}
