package frame

import "raftviz/ui/grid"

// placeTick changes the places of view 1 for a user who goes by ticks.
func (l *Layout) placeTick(p plan) {
	if p.timers.Empty() {
		l.Panes[FieldsPane].H, l.Panes[StagesPane] = p.ready.H+p.stages.H, grid.Rect{}
		return
	}
	// Both stay where they are, but the keys of FieldsPane go to the timers.
	l.Panes[FieldsPane], l.Aside = p.timers, p.ready
}
