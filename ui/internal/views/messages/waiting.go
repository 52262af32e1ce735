package messages

import (
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/pane/traffic"
	"raftviz/ui/paint"
)

// waiting names the oldest open request, and says how many other clients wait. It is nil for none.
func waiting(f *frame.Frame, room int) []paint.Piece {
	rs := f.View().Requests
	if len(rs) == 0 {
		return nil
	}
	text := grid.Clip(operation(f.Language, rs[0]), 32)
	switch others, lost := traffic.CountWaiting(f, 0)-1, traffic.Loss(f, rs[0]); {
	case traffic.Has204(f, rs[0]):
		text = f.F("%s: %s", text, f.Summary.FateOfPut(f.View(), rs[0]).After204())
	case others > 0:
		text = f.F("%s and %d more wait", text, others)
	case lost != nil:
		text = grid.Fit(room-grid.Width(" · "), f.F("%s %s; its client waits", text, lost), text+" "+f.Say(lost), f.F("%s waits", text))
	default:
		text = f.F("%s waits", text)
	}
	return []paint.Piece{paint.Label(" · "), paint.In(paint.Warn, text)}
}
