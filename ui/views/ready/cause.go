package ready

import (
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/paint"
)

// withCause adds the call into raft that has filled the Ready to its title, in the longest form that has room.
func (v *readyView) withCause(title []paint.Piece, room int) []paint.Piece {
	if v.rd != nil && v.rd.IsStart() {
		return title
	}
	causes := v.Causes.At(max(v.ReadyAt(), v.Oldest))
	forms := causes.Line
	canBeSelected := v.rd != nil
	isLookedAt := v.Focus == frame.FieldsPane || !canBeSelected && v.Lesson == nil
	if v.isOverview() || !isLookedAt {
		forms = causes.BriefLine
	}
	for _, form := range forms(v.ReadyNode(), v.rd, frame.LookBack) {
		if text := " · " + v.Say(form); paint.Width(title)+grid.Width(text) <= room {
			return append(title, paint.Label(text))
		}
	}
	return title
}
