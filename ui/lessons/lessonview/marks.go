package lessonview

import (
	"raftviz/ui/frame"
	"raftviz/ui/grid"
)

// MarkedAreas returns the places of the items that the visible text points at, after the panes were drawn. The picture of a
// slide also has the items of its other clicks, so that it does not change between them.
func MarkedAreas(f *frame.Frame) (areas []grid.Rect) {
	l := f.Lesson
	if l == nil || len(l.Marks) == 0 {
		return nil
	}
	marks := l.Marks
	if isSlide(l) && l.Step.Task == nil {
		marks = shownClick(f.Language, l).marks()
	}
	for _, m := range marks {
		areas = append(areas, f.AreasOf(m)...)
	}
	return areas
}
