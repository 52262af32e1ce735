package frame

import "raftviz/ui/grid"

// This file gives the cluster view of a large screen both the Ready and the box of the tick, with the chart of the timers.

// The least screen that has both.
const (
	minTimersWidth  = 120
	minTimersHeight = 35
)

// Rows of the box of a tick besides those of the nodes.
const tickTitle, tickAxis = 1, 1

// hasTimers reports whether the screen has both. A lesson shows only what its step asks for.
func (s *Screen) hasTimers() bool {
	isLarge := s.W >= minTimersWidth && s.H >= minTimersHeight
	return isLarge && s.HasClock && s.Lesson == 0 && s.hasReadyBox()
}

// readyAndTimers returns the least height of the Ready with the box of the tick below it.
func (n needs) readyAndTimers() int {
	rows := partRows + tickTitle + n.nodes
	if n.namesStages {
		rows += laneRows
	}
	return rows
}

// laneRows is the height of the stages with the lanes of AsyncStorageWrites.
const laneRows = 2

// addTimers takes the rows for the box of the tick from the Ready. A user who goes by ticks gets a wider box instead of the
// loop.
func (l *Layout) addTimers(s *Screen) {
	fields, stages, code := &l.Panes[FieldsPane], &l.Panes[StagesPane], &l.Panes[SourcePane]
	spare := fields.H - partRows
	if !s.hasTimers() || spare <= tickTitle {
		if s.HasTick { // the box has the place of the Ready
			fields.W, fields.H = max(fields.W, code.Right()-fields.X), fields.H+stages.H
			*stages, *code = grid.Rect{}, grid.Rect{}
		}
		return
	}
	rows := min(tickTitle+tickAxis+s.Nodes, spare)
	if twoEach := tickTitle + tickAxis + 2*s.Nodes; spare > twoEach {
		rows = twoEach
	}
	if s.HasTick && !code.Empty() {
		fields.W, *code = code.Right()-fields.X, grid.Rect{}
	}
	var timers grid.Rect
	*fields, timers = above(*fields, fields.H-rows)
	if !stages.Empty() {
		stages.Y, timers.Y = timers.Y, timers.Y+stages.H
	}
	l.placeTimers(s, timers)
}

// placeTimers gives a rectangle to the box of the tick. FieldsPane, which gets the keys, is what the user goes by.
func (l *Layout) placeTimers(s *Screen, timers grid.Rect) {
	l.Aside = timers
	if s.HasTick {
		l.Aside, l.Panes[FieldsPane] = l.Panes[FieldsPane], timers
	}
}
