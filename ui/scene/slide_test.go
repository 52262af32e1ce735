package scene

import (
	"testing"

	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/paint"
	"raftviz/walkthrough"
)

// isMuted draws a frame, and reports whether all cells of a mark's item are muted.
func isMuted(f *frame.Frame, m walkthrough.Mark) bool {
	c, muted := Draw(f, 120, 36).Canvas(), true
	c.Sub(f.AreasOf(m)[0]).Restyle(func(s grid.Style) grid.Style {
		muted = muted && paint.Mute(s) == s
		return s
	})
	return muted
}

func TestAMarkDimsTheRestUnlessTheUserWatchesAllOfThePicture(t *testing.T) {
	marked, other := walkthrough.Mark{Kind: "node", Number: 1}, walkthrough.Mark{Kind: "node", Number: 3}
	for _, c := range []struct{ plays, asks, wantsDim bool }{{wantsDim: true}, {plays: true}, {asks: true}} {
		f := ledByN3(t)
		f.Lesson = &frame.Lesson{Step: &walkthrough.Step{}, Chosen: -1, Right: -1, Marks: []walkthrough.Mark{marked}}
		f.Playing, f.HasOpenQuestion = c.plays, c.asks
		if own, rest := isMuted(f, marked), isMuted(f, other); own || rest != c.wantsDim {
			t.Errorf("%+v: the marked node is dim: %v, and another one: %v", c, own, rest)
		}
	}
}
