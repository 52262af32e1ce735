package frame

import (
	"raftviz/ui/grid"
	"raftviz/ui/internal/pane/ringlayout"
)

// This file arranges the cluster view with the ring: the ring, the caption below it, and the Ready beside or below them.

// Sizes of the column beside the ring.
const (
	minSideWidth  = 48
	maxSideWidth  = 80
	minSideHeight = partRows + codeRows
)

// ringPlan is one way to divide the view.
type ringPlan struct {
	ring, caption grid.Rect
	// detail has the Ready and its code. timers is empty if the box of the tick has no place of its own.
	detail, timers grid.Rect
	// allowsFlat is that of ringlayout.Spec.
	allowsFlat bool
}

// spec returns the ring that a plan has.
func (p ringPlan) spec(s *Screen) ringlayout.Spec {
	spec := s.Ring
	spec.W, spec.H, spec.AllowsFlat = p.ring.W, p.ring.H, p.allowsFlat
	return spec
}

func (p ringPlan) fits(s *Screen) bool {
	_, ok := ringlayout.Fit(p.spec(s))
	return ok
}

// placeRing arranges the view with the first plan that has room for the ring, and reports whether there is one.
func (l *Layout) placeRing(s *Screen, body grid.Rect) bool {
	if s.Page != ClusterPage || s.Ring.Nodes == 0 || s.Zoom != NoPane && s.Zoom != NodesPane {
		return false
	}
	for _, p := range s.ringPlans(body) {
		if !p.fits(s) {
			continue
		}
		p = p.withLongCaption(s)
		l.Ring, l.Status, l.HasCaption = p.spec(s), p.caption, true
		l.Panes[NodesPane], l.Panes[MessagesPane] = p.ring, p.ring
		l.placeDetail(s, p)
		if !p.timers.Empty() {
			l.placeTimers(s, p.timers)
		}
		return true
	}
	return false
}

// ringPlans returns the plans, the best first. A lesson can do without the Ready, and with flat boxes.
func (s *Screen) ringPlans(body grid.Rect) (plans []ringPlan) {
	isLesson := s.Lesson > 0
	alone := s.ringAbove(body, 0)
	flat := alone
	flat.allowsFlat = true
	if s.Zoom == NodesPane || !s.LessonDetail.HasReady() || s.Slide.IsRingAlone {
		return []ringPlan{alone, flat}
	}
	if body.W >= minLoopWidth && body.H >= minSideHeight {
		plans = s.ringBeside(body)
	}
	whole := partRows
	if body.H >= FullHeight {
		whole += laneRows
	}
	if s.HasTick {
		plans = append(plans, s.ringAbove(body, max(whole, tickTitle+s.Nodes)))
	}
	plans = append(plans, s.ringAbove(body, whole), s.ringAbove(body, usualParts))
	if isLesson && !s.NeedsReady && !s.HasTick {
		plans = append(plans, alone, flat)
	}
	return plans
}

// ringAbove returns the plan with so many rows below the caption.
func (s *Screen) ringAbove(body grid.Rect, detail int) (p ringPlan) {
	v := clusterView{needs: s.needs(), width: body.W}
	p.ring, body = above(body, max(body.H-detail-v.captionRows(), 0))
	p.caption, p.detail = above(body, v.captionRows())
	return p
}

// ringBeside returns the plans with the Ready beside the ring. The box of the tick stands below both, or else below the Ready.
func (s *Screen) ringBeside(body grid.Rect) []ringPlan {
	side := min(max(body.W*2/5, minSideWidth), maxSideWidth)
	if s.needs().runsProgram {
		side = max(side, programColumns(body.W))
	}
	plan := func(body grid.Rect) ringPlan {
		left, right := beside(body, body.W-side-gap)
		p := s.ringAbove(left, 0)
		p.detail = right
		return p
	}
	narrow := plan(body)
	if !s.hasTimers() {
		if s.HasTick { // its words need the whole width
			return nil
		}
		return []ringPlan{narrow}
	}
	rest, timers := above(body, body.H-tickTitle-tickAxis-s.Nodes)
	wide := plan(rest)
	wide.timers = timers
	narrow.detail, narrow.timers = above(narrow.detail, narrow.detail.H-timers.H)
	return []ringPlan{wide, narrow}
}

// withLongCaption returns the plan with the rows that the status needs. They come from the pane below the caption, so that
// no node moves. Without such a pane they come from the ring, as long as that fits.
func (p ringPlan) withLongCaption(s *Screen) ringPlan {
	for _, below := range []*grid.Rect{&p.detail, &p.timers} {
		if below.Y == p.caption.Bottom() && below.X == p.caption.X {
			more := max(min(s.Status-p.caption.H, below.H), 0)
			p.caption.H, below.Y, below.H = p.caption.H+more, below.Y+more, below.H-more
		}
	}
	for p.caption.H < s.Status {
		lower := p
		lower.ring.H, lower.caption.Y, lower.caption.H = p.ring.H-1, p.caption.Y-1, p.caption.H+1
		if !lower.fits(s) {
			break
		}
		p = lower
	}
	return p
}

// placeDetail divides the room beside or below the ring between the Ready and its code or its stages. A source
// without Readies has its events there.
func (l *Layout) placeDetail(s *Screen, p ringPlan) {
	room := p.detail
	switch hasOnlyTick := s.HasTick && p.timers.Empty(); {
	case !s.hasReadyBox():
		l.Panes[EventsPane] = room
		return
	case hasOnlyTick, room.H <= partRows:
		l.Panes[FieldsPane] = room
		return
	}
	calls, rows := SourcePane, fullCode
	if s.NamesStages || room.H < minSideHeight {
		calls, rows = StagesPane, stagesRow
	}
	if s.NamesStages {
		rows = laneRows
	}
	l.Panes[FieldsPane], l.Panes[calls] = above(room, min(max(room.H-rows, partRows+1), spacedParts))
}

// Sizes of a slide that has the ring together with another view.
const (
	usualRingHeight  = 12 // three rows of boxes that have the log and the store
	minViewBelowRing = 14
	minRingBeside    = 72
)

// placeRingWithView puts the ring beside or above the view of a slide, and reports whether there is room for both.
func (l *Layout) placeRingWithView(s *Screen, body grid.Rect) bool {
	zoomsCluster := s.Zoom == NodesPane || s.Zoom == MessagesPane
	if s.Page == ClusterPage || s.Ring.Nodes == 0 || zoomsCluster {
		return false
	}
	var p ringPlan
	if width := min(body.W/2, body.W-gap-FullWidth); width >= minRingBeside {
		p.ring, body = beside(body, width)
	} else {
		spare := 0
		if s.Detail > 0 { // the view knows how many rows it needs
			spare = body.H - max(s.Detail, minViewBelowRing)
		}
		p.ring, body = above(body, max(body.H*2/5, spare, usualRingHeight))
	}
	if body.H < minViewBelowRing || !p.fits(s) {
		return false
	}
	l.Ring, l.Panes[NodesPane], l.Panes[MessagesPane] = p.spec(s), p.ring, p.ring
	if s.Zoom == NoPane {
		n := s.needs()
		n.hasRing = true
		s.arrangement()(body, n, &l.Panes)
	} else {
		l.Panes[s.Zoom] = body
	}
	if s.Places {
		l.addPlaces(s.Zoom)
	}
	l.raiseStatus(s.Status)
	return true
}
