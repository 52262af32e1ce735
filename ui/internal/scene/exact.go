package scene

import (
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/views/ready"
	"raftviz/ui/screen/keyaction"
)

// This file has what connects the summary of a Ready with its exact form.

// offerExact names the key for the exact Ready in the last row of the summary, if that row ends in time.
func offerExact(f *frame.Frame, c grid.Canvas) {
	const margin = 3
	if !f.Exact.IsOffered || f.NoKeys || c.H() < 2 {
		return
	}
	action := keyaction.ExactReady.Name()
	h, row := frame.Hint{Key: f.Key(action, "i"), Does: f.Within("key", "exact Ready"), Action: action}, c.Row(c.H()-1)
	if f.Page == frame.ReadyPage { // this view has many words, and its keys name the Ready
		h.Does = f.Within("key", "exact")
	}
	width := hintWidth(h) + margin
	for sign := range row.Sub(grid.Rect{X: row.W() - width, W: width, H: 1}).Cells {
		if sign != ' ' {
			return
		}
	}
	drawKeyAtEnd(f, row, h)
}

// drawSummary draws the summary of the Ready above its exact form. The keys and the marks of a lesson go to the exact form.
func drawSummary(f *frame.Frame, c grid.Canvas) {
	summary := *f
	summary.Focus, summary.HitAreas, summary.Cursors[frame.FieldsPane] = frame.NoPane, nil, frame.Item{}
	summary.Page = frame.ClusterPage // its form has all fields in few rows
	if f.Lesson != nil {
		summary.Lesson = new(*f.Lesson)
		summary.Lesson.Marks = nil
	}
	ready.Draw(&summary, c)
}
