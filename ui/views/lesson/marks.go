package lesson

import (
	"raftviz/ui/frame"
	"raftviz/ui/grid"
)

// Highlight highlights the items that the text of the lesson points at. c is the whole screen, with the panes drawn. If an
// item has several rows, only its first row is highlighted.
func Highlight(f *frame.Frame, c grid.Canvas) {
	if f.Lesson == nil {
		return
	}
	for _, m := range f.Lesson.Marks {
		for _, area := range f.AreasOf(m) {
			c.Sub(area).Row(0).Select()
		}
	}
}
