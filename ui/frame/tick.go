package frame

import "raftviz/ui/grid"

// placeTick changes the places of view 1 for a user who goes by ticks. The Readies of the tick take the place of the table of
// Readies, or else that of the Ready.
func (l *Layout) placeTick(s *Screen, p plan) {
	isAboutTimers := s.Lesson > 0 && (s.LessonDetail.HasTicks() || !s.LessonDetail.HasReady())
	switch {
	case isAboutTimers || !s.hasReadyBox():
	case p.table.Empty():
		l.tickTable = FieldsPane
	default:
		l.tickTable = EventsPane
	}
	if p.timers.Empty() || l.tickTable == FieldsPane {
		l.Panes[FieldsPane].H, l.Panes[StagesPane], l.hasStagesInFoot = p.ready.H+p.stages.H, grid.Rect{}, false
		return
	}
	// Both stay where they are, but the keys of FieldsPane go to the timers.
	l.Panes[FieldsPane], l.Aside = p.timers, p.ready
}

// TickTable returns the pane that has the Readies of the frame's tick, NoPane for none. A filter keeps its own table.
func (l *Layout) TickTable(f *Frame) Pane {
	if l.tickTable == EventsPane && f.Found != nil {
		return NoPane
	}
	return l.tickTable
}

// TimerRow returns the lower border of the tick's table, if the timers have no pane of their own. Else it is empty.
func (l *Layout) TimerRow() grid.Rect {
	isFree := l.HasFrames && l.Lesson.Empty() && l.Panes[FieldsPane].Bottom() == l.Foot.Y
	if l.tickTable != FieldsPane || !l.Aside.Empty() || !isFree {
		return grid.Rect{}
	}
	return l.Foot
}
