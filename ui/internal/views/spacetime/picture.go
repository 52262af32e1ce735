package spacetime

import (
	"slices"

	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/pane/eventlook"
	"raftviz/ui/internal/pane/traffic"
	"raftviz/ui/internal/views/faultrow"
	"raftviz/ui/paint"
)

// picture draws the rows of a window on a sheet.
type picture struct {
	f *frame.Frame
	window
	*sheet
}

// newPicture chooses the rows for an area of the given size. The sheet leaves the last column blank.
func newPicture(f *frame.Frame, w, h int) *picture {
	return &picture{f: f, window: choose(f, w, h), sheet: &sheet{w: w - 1, h: h, cells: make([]cell, (w-1)*h)}}
}

// visible reports whether a row is in the window.
func (p *picture) visible(row int) bool { return row >= p.lo && row < p.hi }

// y returns the row of the sheet on which a row of the diagram is drawn.
func (p *picture) y(row int) int { return row - p.lo }

// draw draws the lines first, then the marks over them. The words come last, where there is still
// room.
func (p *picture) draw() {
	p.assignTracks()
	for i := range p.arrows {
		if a := &p.arrows[i]; a.sent < p.hi && a.end >= p.lo {
			p.drawTrack(a, paint.MessageStyle(a.Message))
		}
	}
	for i := range p.arrows {
		if a := &p.arrows[i]; p.visible(a.end) {
			p.drawArrow(a, paint.MessageStyle(a.Message))
		}
	}
	p.drawLanes()
	p.drawMarks()
	p.drawBanners()
	p.drawRounds()
	p.drawTerms()
	p.drawLabels()
	p.drawOpenTracks()
	p.drawWords()
	p.drawWalls()
	selected := p.f.Cursors[frame.SpaceTimePane]
	if a := p.selectedArrow(selected); a != nil {
		p.highlight(a)
	}
	if r := p.rowOfItem(selected); selected.Kind == frame.Moment && selected.Node != 0 && p.visible(r) {
		if lane := p.laneOf(selected.Node); lane >= 0 {
			p.at(p.x[lane], p.y(r)).style |= grid.Highlight
		}
	}
}

// drawLanes draws the vertical line of each node.
func (p *picture) drawLanes() {
	for r := p.lo; r < p.hi; r++ {
		for i, id := range p.lanes {
			if n := p.rows[r].after.Node(id); n != nil {
				p.drawLane(p.at(p.x[i], p.y(r)), n, p.rows[r].kind == quiet)
			}
		}
	}
}

// drawLane draws one cell of a node's line.
func (p *picture) drawLane(c *cell, n *view.Node, quiet bool) {
	leads, crossed := n.Up && n.Role == view.Leader, c.sides != 0
	if !crossed {
		c.style = paint.Term(n.Term)
	}
	switch {
	case !crossed && n.Unobserved():
		c.r, c.style = '┊', paint.Faint
	case crossed && leads:
		c.r = '╂'
	case crossed && n.Down():
		c.r = '─'
	case crossed:
		c.r = '┼'
	case !n.Up:
		c.r, c.style = '·', paint.Faint
	case quiet:
		c.r = '┊'
	case leads:
		c.r = '┃'
	default:
		c.r = '│'
	}
}

// drawMarks draws ● on the lanes where messages were sent, and over it the signs of the marks.
func (p *picture) drawMarks() {
	for i := range p.arrows {
		if a := &p.arrows[i]; a.sentStep >= 0 && p.visible(a.sent) {
			p.put(p.x[a.from], p.y(a.sent), '●', paint.MessageStyle(a.Message))
		}
	}
	for i := range p.marks {
		m := &p.marks[i]
		if !p.visible(m.row) {
			continue
		}
		if c := p.at(p.x[m.lane], p.y(m.row)); m.glyph.Rank > eventlook.Weak || c.r != '●' {
			c.r, c.style = m.glyph.Rune, m.glyph.Style
		}
	}
}

// drawTerms writes a node's new term on its lane after each change, in the first row that has room.
func (p *picture) drawTerms() {
	for lane, id := range p.lanes {
		written := uint64(0)
		if n := p.nodeBefore(id); n != nil {
			written = n.Term
		}
		for r := p.lo; r < p.hi; r++ {
			n := p.rows[r].after.Node(id)
			if n != nil && n.Up && n.Term != written && p.rows[r].kind != banner && p.drawTerm(p.x[lane], p.y(r), n.Term) {
				written = n.Term
			}
		}
	}
}

// drawTerm writes a term on a lane if nothing else is there, and reports whether it did.
func (p *picture) drawTerm(x, y int, term uint64) bool {
	c, digits := p.at(x, y), number(term)
	from := x - len(digits)/2
	if c.sides != 0 || c.r != '│' && c.r != '┃' && c.r != '┊' || !p.blank(from, x, y) || !p.blank(x+1, from+len(digits), y) {
		return false
	}
	p.write(from, y, paint.TermFilled(term), digits)
	return true
}

// drawBanners writes across all lanes the events that concern the network or all nodes.
func (p *picture) drawBanners() {
	for r := p.lo; r < p.hi; r++ {
		e, y, style := p.rows[r].event, p.y(r), paint.Warn
		if e == nil {
			continue
		}
		switch e.Kind {
		case view.Violated:
			style = paint.Bad
		case view.Noted:
			style = paint.Dim
		}
		for x := range p.w {
			if p.at(x, y).empty() {
				p.put(x, y, '╌', style)
			}
		}
		words := grid.ClipWords(p.f.Say(e), p.w-4)
		p.write((p.w-grid.Width(words))/2-1, y, style, " ", words, " ")
	}
}

// drawWalls draws a wall between neighbouring lanes in each row in which the network separates their nodes. Lines and words
// interrupt it.
func (p *picture) drawWalls() {
	var links *view.Links
	var sides traffic.Sides
	for r := p.lo; r < p.hi; r++ {
		v := p.rows[r].after
		if !faultrow.HasCut(v) {
			continue
		}
		nodes := p.f.Sorted(v.Nodes)
		if v.Links != links || len(sides) != len(nodes) {
			links, sides = v.Links, traffic.SidesOf(v.Links, nodes)
		}
		for i := 1; i < len(nodes); i++ {
			isApart := sides[i-1] != sides[i] && sides[i-1] != traffic.NoSide && sides[i] != traffic.NoSide
			if lane := p.laneOf(nodes[i].ID); isApart && lane > 0 && p.at(p.x[lane]-p.gap/2-1, p.y(r)).empty() {
				p.put(p.x[lane]-p.gap/2-1, p.y(r), '║', paint.Warn)
			}
		}
	}
}

// drawRounds writes across the lanes how many rounds of heartbeats a row stands for.
func (p *picture) drawRounds() {
	for r := p.lo; r < p.hi; r++ {
		if rounds := p.rows[r].rounds; rounds > 0 {
			words := grid.ClipWords(p.f.Plural(rounds, "1 round of heartbeats", "%d rounds of heartbeats"), p.w-2)
			p.write((p.w-grid.Width(words))/2-1, p.y(r), paint.Heartbeat, " ", words, " ")
		}
	}
}

// hasFolds reports whether the window has a row or an arrow that stands for folded messages.
func (p *picture) hasFolds() bool {
	return slices.ContainsFunc(p.rows[p.lo:p.hi], func(r row) bool { return r.rounds > 0 }) ||
		slices.ContainsFunc(p.arrows, func(a arrow) bool { return a.followers > 0 && a.sent < p.hi && a.end >= p.lo })
}
