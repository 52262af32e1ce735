package lesson

import (
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/paint"
)

// Highlight highlights the items that the text of the lesson points at. c is the whole screen, with the panes drawn. The box
// of a node gets a highlighted frame. Of another item with several rows, only the first row is highlighted.
func Highlight(f *frame.Frame, c grid.Canvas) {
	if f.Lesson == nil {
		return
	}
	for _, m := range f.Lesson.Marks {
		for _, area := range f.AreasOf(m) {
			item := c.Sub(area)
			item.Row(0).Restyle(paint.Mark)
			if isBox := m.Kind == "node" && f.Page == frame.ClusterPage && area.H > 1; isBox {
				item.Row(area.H - 1).Restyle(paint.Mark)
				item.Sub(grid.Rect{W: 1, H: area.H}).Restyle(paint.Mark)
				item.Sub(grid.Rect{X: area.W - 1, W: 1, H: area.H}).Restyle(paint.Mark)
			}
		}
	}
}
