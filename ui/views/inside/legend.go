package inside

import (
	"slices"
	"strings"

	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/paint"
)

// This file has the legend of the picture of parts.go: the further names of which a lesson's step speaks, and the signs.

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
		below.Within(2, y, below.W()-2, paint.Dim, d.f.T("An arrow is a channel or a call. 2/5 means term 2, index 5."))
	}
}

// drawValues draws names with their values into a row.
func (d parts) drawValues(row grid.Canvas, names []string) {
	x := 0
	for _, name := range names {
		begin := row.Text(x, 0, paint.Text, "  ")
		x = row.Text(begin, 0, paint.Strong, name)
		d.f.Locate(row, grid.Rect{X: begin, W: x - begin, H: 1}, d.item(name))
		value := " " + strings.TrimPrefix(d.Value(name), name+" ") + " "
		x = row.Text(x, 0, paint.Text, grid.Clip(value, max(row.W()-x, 0)))
	}
}
