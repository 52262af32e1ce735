package frame

import "raftviz/ui/grid"

// placeTick changes the places of view 1 for a user who goes by ticks. The Readies of the tick take the place of the table of
// Readies, or else that of the timers if it is wide enough, or else that of the Ready.
func (l *Layout) placeTick(s *Screen, p plan) {
	isAboutTimers := s.Lesson > 0 && (s.LessonDetail.HasTicks() || !s.LessonDetail.HasReady())
	switch {
	case isAboutTimers || !s.hasReadyBox():
	case p.table.Empty():
		l.tickTable = FieldsPane
	default:
		l.tickTable = EventsPane
	}
	areTimersNarrow := p.timers.W < p.ready.W
	if p.timers.Empty() || l.tickTable == FieldsPane && areTimersNarrow {
		l.Panes[FieldsPane].H, l.Panes[StagesPane], l.hasStagesInFoot = p.ready.H+p.stages.H, grid.Rect{}, false
		return
	}
	// The Ready stays where it is, but the keys of FieldsPane go to the place of the timers.
	l.Panes[FieldsPane], l.Aside, l.HasReadyAside = p.timers, p.ready, true
}

// TickTable returns the pane that has the Readies of the frame's tick, NoPane for none. A filter keeps its own table.
func (l *Layout) TickTable(f *Frame) Pane {
	if l.tickTable == EventsPane && f.Found != nil {
		return NoPane
	}
	return l.tickTable
}

// Timers returns the pane of the timers. It is empty if they have none beside the Ready or the tick's table.
func (l *Layout) Timers() grid.Rect {
	switch {
	case !l.HasReadyAside:
		return l.Aside
	case l.tickTable == FieldsPane:
		return grid.Rect{}
	}
	return l.Panes[FieldsPane]
}

// TimerRow returns the lower border of the tick's table, if the timers have no pane of their own. Else it is empty.
func (l *Layout) TimerRow() grid.Rect {
	isFree := l.HasFrames && l.Lesson.Empty() && l.Panes[FieldsPane].Bottom() == l.Foot.Y
	if l.tickTable != FieldsPane || !l.Timers().Empty() || !isFree {
		return grid.Rect{}
	}
	row := l.Foot
	row.W = l.Panes[FieldsPane].W
	return row
}
