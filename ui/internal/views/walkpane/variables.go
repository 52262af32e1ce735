package walkpane

import (
	"fmt"
	"slices"
	"strings"

	"raftviz/cluster/debuggee/linelog"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/paint"
	"raftviz/ui/screen/keyaction"
)

// format returns a variable with its value. A change has the value before it too.
func format(f *frame.Frame, v linelog.Variable) []paint.Piece {
	name, value := paint.Label(v.Name+" "), paint.Plain(v.Value)
	if v.IsUsed {
		name.Style = paint.Strong
	}
	switch {
	case v.Value == "":
		value = paint.In(paint.Faint, f.T("unknown"))
	case v.IsChanged && v.Before != "":
		value = paint.In(paint.Accent, v.Before+" → "+v.Value)
	case v.IsChanged:
		value.Style = paint.Accent
	}
	return []paint.Piece{name, value}
}

// Changes returns what a line has changed, as one text for its row. It is nil for no change.
func Changes(f *frame.Frame, changes []linelog.Variable) (ps []paint.Piece) {
	for _, v := range changes {
		if v.Value == "" || v.IsReady {
			continue
		}
		if ps != nil {
			ps = append(ps, paint.Plain("  "))
		}
		v.IsUsed = false
		ps = append(ps, format(f, v)...)
	}
	return ps
}

// variablesOfWalk returns the variables before the walk's line. Another goroutine than that of the loop can have an older Ready.
func variablesOfWalk(f *frame.Frame) []linelog.Variable {
	all, step := f.Walk.Line().Variables(), f.At
	if !RunsLoop(f, f.Walk.Stack()) {
		return all
	}
	if f.Step(step).Kind != view.KindTake { // the last statement ends the Ready
		step--
	}
	return withExactReady(f, f.Walk.Node, step, all)
}

// minCellWidth is the least width of a column of variables.
const minCellWidth = 38

// drawCells draws the first variables in columns, and returns their number. A long one takes several
// columns. It also takes several rows if the line uses it, or if it has just changed. A list of raft that the line uses has a row
// for each item.
func drawCells(f *frame.Frame, c grid.Canvas, all []linelog.Variable) (count int) {
	const gap, indent = 2, 2
	cellWidth := c.W() / max(c.W()/minCellWidth, 1)
	x, y := 0, 0
	for _, v := range all {
		rows := Wrap(format(f, v), c.W(), c.W()-indent)
		if items := linelog.Items(v); v.IsUsed && len(items) > 0 {
			length, _, _ := strings.Cut(v.Table, "  ") // a gloss or the first item follows
			rows = [][]paint.Piece{{paint.In(paint.Strong, v.Name+" "), paint.Plain(strings.TrimSpace(length))}}
			for _, item := range items {
				rows = append(rows, Wrap([]paint.Piece{paint.Plain(item[indent:])}, c.W()-indent, c.W()-indent)...)
			}
		}
		if x > 0 && (len(rows) > 1 || x+paint.Width(rows[0]) > c.W()) {
			x, y = 0, y+1
		}
		room := c.H() - y
		if room <= 0 {
			break
		}
		if !v.IsUsed && !v.IsChanged {
			room = 1
		}
		if len(rows) > room {
			rows = append(rows[:room-1], slices.Concat(rows[room-1], []paint.Piece{paint.Plain("…")}))
		}
		end := paint.Write(c, x, y, c.W(), rows[0]...)
		for _, row := range rows[1:] {
			y, end = y+1, c.W()
			paint.Write(c, indent, y, c.W(), row...)
		}
		x = (end + gap + cellWidth - 1) / cellWidth * cellWidth
		count++
	}
	return count
}

// drawVariables draws the variables of a walk. Its heading names the key that lists all of them.
func drawVariables(f *frame.Frame, c grid.Canvas) {
	all := variablesOfWalk(f)
	body := c.Sub(grid.Rect{X: margin, Y: 1, W: c.W() - margin - 1, H: c.H() - 1})
	varying := slices.DeleteFunc(slices.Clone(all), func(v linelog.Variable) bool { return v.IsConstant && !v.IsUsed })
	shown := drawCells(f, body, varying)
	does := f.T("whole values")
	if shown < len(varying) {
		does = f.F("%d more", len(all)-shown)
	}
	var key []paint.Piece
	if f.Cursors[frame.SourcePane].Kind == frame.Nothing {
		key = keyHint(f, keyaction.Inspect, "enter", does)
	}
	paint.Heading(c, paint.CellOf(paint.Title, f.F("variables before line %d", f.Walk.Line().Line)), key...)
	f.HitClickOnly(frame.SourcePane, c, grid.Rect{W: c.W(), H: c.H()}, frame.Item{Kind: frame.Variable})
}

// ListVariables returns all variables of a walk, one below the other. A value of raft is a table.
func ListVariables(f *frame.Frame) string { return list(f, variablesOfWalk(f)) }

func list(f *frame.Frame, all []linelog.Variable) string {
	lines := say.Each(all, func(v linelog.Variable) string {
		if v.Value = linelog.Whole(v); v.Table != "" {
			return fmt.Sprintf("%-*s %s", len(view.PartCommittedEntries), v.Name, v.Value)
		}
		v.Name += " ="
		return plain(format(f, v))
	})
	if slices.ContainsFunc(all, func(v linelog.Variable) bool { return v.IsUnreadable }) {
		lines = append(lines, "", whyUnknown(f))
	}
	if slices.ContainsFunc(all, func(v linelog.Variable) bool { return strings.Contains(linelog.Whole(v), "…") }) {
		lines = append(lines, "", f.T("… stands for a part of a value that is too long or too deep to record."))
	}
	return strings.Join(lines, "\n")
}

func whyUnknown(f *frame.Frame) string {
	return f.T("A value is unknown while another goroutine may be writing it.")
}

func plain(ps []paint.Piece) string {
	return strings.Join(say.Each(ps, func(p paint.Piece) string { return p.Text }), "")
}
