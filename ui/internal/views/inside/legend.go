package inside

import (
	"slices"
	"strings"

	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/paint"
)

// This file has the legends of a lesson's pictures: the names of which its step speaks, and the signs.

// namesInParts has the names that the picture itself shows.
var namesInParts = []string{restAPI.name, kvstore.name, "confChangeC", "proposeC", "commitC", "raftNode", "node", "wal"}

// drawLegend draws into the rows below the picture. Without such rows, the names stand in the heading, behind its title.
func (d parts) drawLegend(heading, below grid.Canvas) {
	const besideTitle = 42 // the columns that the title leaves in the narrowest pane
	names := slices.DeleteFunc(d.f.MarkedNames(frame.Identifier), func(name string) bool { return slices.Contains(namesInParts, name) })
	if below.H() == 0 {
		d.drawValues(right(heading, heading.W()-besideTitle), names)
		return
	}
	d.drawValues(below.Row(0), names)
	if y := min(len(names), 1); y < below.H() {
		below.Text(2, y, paint.Dim, grid.ClipWords(d.f.T("An arrow is a channel or a call. 2/5 means term 2, index 5."), below.W()-2))
	}
}

// drawValues draws names with their values into a row.
func (d parts) drawValues(row grid.Canvas, names []string) {
	x := 0
	for _, name := range names {
		begin := row.Text(x, 0, paint.Text, "  ")
		x = row.Text(begin, 0, paint.Strong, name)
		d.f.Locate(row, grid.Rect{X: begin, W: x - begin, H: 1}, d.item(name))
		function := name[strings.LastIndex(name, ".")+1:] // the value of a goroutine begins with it
		value := " " + strings.TrimPrefix(d.Value(name), function+" ") + " "
		x = row.Text(x, 0, paint.Text, grid.Clip(value, max(row.W()-x, 0)))
	}
}

// drawOnlyOutlines draws the outlines of the node whose Ready is shown, and their legend beside them. It reports false if the pane is
// too narrow, or the node is not known.
func drawOnlyOutlines(f *frame.Frame, c grid.Canvas) bool {
	p := newPane(f, f.ReadyNode())
	if p == nil || c.W() < partsWidth {
		return false
	}
	body := paint.Heading(c, paint.CellOf(paint.Title, f.F("a model of raftexample on %v", p.ID)))
	body = right(body, (c.W()-partsWidth)/2+1)
	p.drawOutlines(left(body, outlineWidth))
	legend := right(body, outlineWidth+gap)
	for _, name := range f.MarkedNames(frame.Identifier) {
		x := legend.Text(0, 0, paint.Strong, name)
		f.Locate(legend, grid.Rect{W: x, H: 1}, p.item(name))
		paint.WriteWrapped(right(legend, x+1), 0, 0, paint.Text, p.Value(name))
		_, legend = top(legend, max(wrappedRows(p.Value(name), legend.W()-x-1), 1))
	}
	_, signs := top(legend, 1)
	paint.WriteWrapped(signs, 0, 0, paint.Dim, f.T("» runs now, ✓ has run, ▶ runs next, ○ waits here"))
	return true
}
