package lessonview

import (
	"testing"

	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/walkthrough"
)

func TestThePagesAreListedOnlyWithTheirHeadingAndBeforeTheEnd(t *testing.T) {
	for _, tt := range []struct {
		step     *walkthrough.Step
		height   int
		isListed bool
	}{{&walkthrough.Step{}, 3, true}, {&walkthrough.Step{}, 2, false}, {nil, 3, false}} {
		f := &frame.Frame{Lesson: &frame.Lesson{Step: tt.step, Number: 1, Pages: []string{"one", "two"}}}
		g := grid.New(20, tt.height)
		if drawPages(f, g.Canvas(), 2); g.Canvas().IsBlank() == tt.isListed {
			t.Errorf("%+v has\n%s", tt, g.Render(grid.Plain()))
		}
	}
}
