package ready

import (
	"raftviz/cluster/say"
	"raftviz/ui/grid"
	"raftviz/ui/paint"
)

// endsWithoutReady reports whether the box explains a step that has led to no Ready.
func (v *readyView) endsWithoutReady() bool {
	return v.rd == nil && !v.wouldMislead() && v.Causes.At(v.At).EndsWithoutReady(v.ReadyNode())
}

// drawNoReady names the input that has led to no Ready, and gives the reasons while they fit.
func (v *readyView) drawNoReady(c grid.Canvas) {
	note := v.Causes.At(v.At).NoReady(v.ReadyNode())[0]
	hasRoom := func(y int, text say.Sayer) bool { return y+len(grid.Wrap(v.Say(text), c.W()-4)) <= c.H() }
	y := paint.WriteWrapped(c, 3, 0, paint.Text, v.Say(note.Heading))
	for _, detail := range note.Details {
		if !hasRoom(y, detail) {
			break
		}
		y = paint.WriteWrapped(c, 3, y, paint.Dim, v.Say(detail))
	}
}
