package scene

import (
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/paint"
	"raftviz/ui/screen/keyaction"
)

// hidesCode reports whether the table of view 2 leaves room only for the names of the stages.
func hidesCode(f *frame.Frame, l *frame.Layout) bool {
	return f.Page == frame.ReadyPage && f.Zoom == frame.NoPane && !l.Panes[frame.EventsPane].Empty() && l.Panes[frame.SourcePane].H < frame.LoopRows
}

// drawCodeKey names the key that shows the code, at the right of the stages. It returns the width that is left for them.
func drawCodeKey(f *frame.Frame, c grid.Canvas) int {
	if f.NoKeys || f.Lesson != nil {
		return c.W()
	}
	action := keyaction.View(frame.ReadyPage).Name()
	return drawKeyAtEnd(f, c.Row(0), frame.Hint{Key: f.Key(action, "2"), Does: f.T("the loop"), Action: action}) - 1
}

// drawKeyAtEnd draws a key at the right end of a row, and returns its first column. A touch screen has only the words, to tap on.
func drawKeyAtEnd(f *frame.Frame, row grid.Canvas, h frame.Hint) int {
	pieces := []paint.Piece{paint.In(paint.Key, h.Key), paint.Label(" " + h.Does)}
	if f.Touch {
		pieces = []paint.Piece{paint.In(paint.Key, h.Does)}
	}
	x := paint.WriteRight(row, row.W()-1, 0, pieces...)
	press(f, row, grid.Rect{X: x, W: row.W() - x, H: 1}, h.Action)
	return x
}
