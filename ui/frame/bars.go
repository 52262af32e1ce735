package frame

import "raftviz/ui/grid"

// This file chooses the rows above and below a view.

// bars has the heights of the rows that a screen can do without. Each is 0 or 1.
type bars struct{ header, tabs, faults, timeline, curl int }

// A screen that gets lower loses the timeline, and then the tabs. These are the least heights that have them.
const (
	minTimelineHeight = 22
	minTabsHeight     = 21
)

// statusAndKeys is the height of the rows that each screen has.
const statusAndKeys = 2

func (b bars) height() int { return b.header + b.tabs + b.faults + b.timeline + b.curl + statusAndKeys }

func (s *Screen) isSmall() bool {
	return s.W < FullWidth || s.H < minTabsHeight || s.Lesson > 0 && s.H < FullHeight
}

// bars returns the bars without the row of the faults. A slide has only those that are in use. The tabs and the timeline
// give way to the picture of a lesson.
func (s *Screen) bars() bars {
	b := bars{header: 1, tabs: 1, timeline: rowIf(s.H >= minTimelineHeight)}
	if uses := s.Slide; s.Presented {
		b = bars{header: rowIf(uses.HasAddress || uses.HasTimeline), tabs: rowIf(uses.HasTabs), timeline: rowIf(uses.HasTimeline)}
	}
	b.curl = rowIf(s.CurlWidth > 0 && s.CurlWidth < s.W && s.H >= minPanesHeight)
	if wanted := s.rowsOfPicture(); s.isSmall() || wanted > 0 && s.H-b.height()-s.Lesson < wanted {
		b.tabs, b.timeline = 0, 0
	}
	return b
}

func rowIf(isWanted bool) int {
	if isWanted {
		return 1
	}
	return 0
}

// hidesFaults reports whether a lesson has a fault or a marked node that no pane is certain to show.
func (l *Layout) hidesFaults(s *Screen) bool {
	if l.Ring.Nodes > 0 {
		return false
	}
	needsRoles := s.Slide.HasCrash || s.Slide.MarksNode && s.Page == DiskPage
	hidesRoles := needsRoles && l.Panes[NodesPane].Empty()
	if l.IsSmall {
		return hidesRoles && s.Slide.MarksNode
	}
	return s.Slide.HasCut || hidesRoles
}

// minFaultsHeight is the least height of a screen that has both the faults and the timeline.
const minFaultsHeight = 28

// withFaults adds the row of the faults. On a low screen, it replaces an unused timeline, so that the view keeps each item
// that a lesson marks.
func (s *Screen) withFaults(b bars) bars {
	switch {
	case b.timeline == 0 || s.H >= minFaultsHeight:
		b.faults = 1
	case !s.Slide.HasTimeline:
		b.faults, b.timeline = 1, 0
	}
	return b
}

// placeBars places the bars, the status and the keys, and returns the rest of the screen.
func (l *Layout) placeBars(b bars) (body grid.Rect) {
	l.Header, body = above(l.Screen, b.header)
	l.Tabs, body = above(body, b.tabs)
	body, foot := above(body, l.Screen.H-b.height())
	l.Status, foot = above(foot, 1)
	l.Faults, foot = above(foot, b.faults)
	l.Panes[TimelinePane], foot = above(foot, b.timeline)
	l.Curl, l.Keys = above(foot, b.curl)
	return body
}
