package ringview

import (
	"slices"

	"raftviz/cluster/view"
	"raftviz/ui/grid"
	"raftviz/ui/internal/pane/nodestate"
	"raftviz/ui/internal/pane/traffic"
	"raftviz/ui/paint"
)

// This file has the tags: a few words beside a node, about something that only some nodes have.

// sharedTag is a tag with the nodes that have it.
type sharedTag struct {
	paint.Piece
	owners []view.NodeID
	// drawn counts the owners beside which it stands.
	drawn int
}

// drawTags draws the most important tag of each node, if there is room. It returns notes for the tags that some node lacks.
func (p *picture) drawTags() (notes []paint.Piece) {
	cutOff := traffic.CutOff(p.View())
	isConnected := func(n *view.Node) bool { return !n.Down() && !slices.Contains(cutOff, n.ID) }
	if cutOff != nil && !slices.ContainsFunc(p.nodes, isConnected) { // a tag on all nodes would tell none of them apart
		if up := p.View().Where(func(n *view.Node) bool { return !n.Down() }); p.Lesson == nil { // its text tells of the partition
			notes = append(notes, paint.In(paint.Bad, p.formatNodes(up)+": "+p.T("no quorum")))
		}
		cutOff = nil
	}
	var all []sharedTag
	for i, n := range p.nodes {
		for k, tag := range p.boxOf(n).tags(slices.Contains(cutOff, n.ID)) {
			at := slices.IndexFunc(all, func(s sharedTag) bool { return s.Text == tag.Texts[0] })
			if at < 0 {
				at, all = len(all), append(all, sharedTag{Piece: paint.In(tag.Style, tag.Texts[0])})
			}
			all[at].owners = append(all[at].owners, n.ID)
			if k == 0 && p.drawTag(i, tag.Style, tag.Texts) {
				all[at].drawn++
			}
		}
	}
	for _, s := range all {
		if s.drawn < len(s.owners) {
			notes = append(notes, paint.In(s.Style, p.formatNodes(s.owners)+": "+s.Text))
		}
	}
	return notes
}

// tags returns the tags of a node, the most important first.
func (b box) tags(isCutOff bool) (all []nodestate.Notice) {
	add := func(holds bool, style grid.Style, texts ...string) {
		if holds {
			all = append(all, nodestate.Notice{Style: style, Texts: slices.Clone(texts)})
		}
	}
	stall, membership := b.n.Stall(), b.members.Of(b.n.ID)
	add(isCutOff && !b.n.Down(), paint.Bad, b.T("cut off"))
	add(stall != nil, paint.Warn, stall...)
	add(membership.Leaves && !b.n.Removed, paint.Warn, b.T("leaving"))
	add(membership.IsOutside, paint.Warn, b.T("no member"))
	add(b.n.Removed && b.n.Up && !membership.IsOutside, paint.Warn, b.T("removed"))
	if isPlain(b.Frame) || b.n.Unobserved() {
		return all
	}
	if b.n.Failure != nil {
		add(true, paint.Bad, b.Say(b.n.FailureText()))
	}
	all = append(all, b.n.Notices()...)
	isAtText := b.Lesson != nil && !b.Lesson.Away                              // it does not explain the words
	if !isAtText && b.isFollower() && membership.Votes && b.n.Log.Last() > 0 { // other nodes show why they have no timer
		why := b.n.NoCampaign()
		add(why != nil, paint.Dim, why...)
	}
	add(nodestate.IsPinned(b.Frame, b.n.ID), paint.Accent, b.T("pinned"))
	return all
}

// drawTag draws the longest of some texts in the best place that has room, and reports whether one has.
func (p *picture) drawTag(node int, style grid.Style, texts []string) bool {
	inBlankRoom := func(node int, tag paint.Piece) bool { return p.drawTagOutside(node, tag, coversNothing) }
	onIdleLink := func(node int, tag paint.Piece) bool { return p.drawTagOutside(node, tag, isIdle) }
	for _, draw := range [...]func(int, paint.Piece) bool{p.drawTagInside, inBlankRoom, p.drawTagBelowTimer, p.drawTagAfterName, onIdleLink} {
		for _, text := range texts {
			if draw(node, paint.In(style, text)) {
				return true
			}
		}
	}
	return false
}

func (p *picture) drawTagInside(node int, tag paint.Piece) bool {
	const belowRole = 2
	box := p.plan.Boxes[node]
	if !p.spareRows[node].inside || grid.Width(tag.Text) > box.W-2 {
		return false
	}
	p.spareRows[node].inside = false
	writeCentered(p.c.Sub(box), belowRole, tag)
	return true
}

// drawTagBelowTimer gives the timer of a tall box only one row, and the tag the other one.
func (p *picture) drawTagBelowTimer(node int, tag paint.Piece) bool {
	const belowRole = 2
	box := p.plan.Boxes[node]
	if !p.spareRows[node].belowTimer || grid.Width(tag.Text) > box.W-2 {
		return false
	}
	p.spareRows[node].belowTimer = false
	rows := p.c.Sub(grid.Rect{X: box.X + 1, Y: box.Y + belowRole, W: box.W - 2, H: 2})
	rows.Clear()
	p.boxOf(p.nodes[node]).drawTimer(rows.Row(0))
	writeCentered(rows, 1, tag)
	return true
}

func (p *picture) drawTagAfterName(node int, tag paint.Piece) bool {
	box, name := p.plan.Boxes[node], paint.In(paint.Strong, p.Node(p.nodes[node].ID)+" ")
	if !p.spareRows[node].name || grid.Width(name.Text+tag.Text) > box.W-2 {
		return false
	}
	p.spareRows[node].name = false
	writeInBorder(p.c.Sub(box), 0, name, tag)
	return true
}

// drawTagOutside draws a tag next to its box. It keeps away from the head of a lane, where it would read as a message.
func (p *picture) drawTagOutside(node int, tag paint.Piece, mayCover func(occupant) bool) bool {
	const maxWidth, fromHead = 18, 3
	box, width := p.plan.Boxes[node], grid.Width(tag.Text)
	if width > maxWidth {
		return false
	}
	for _, place := range p.placesAround(box, width) {
		padded := grid.Rect{X: place.X - 1, Y: place.Y, W: width + 2, H: 1}.Intersect(p.plan.Area)
		near := grid.Rect{X: place.X - fromHead, Y: place.Y, W: width + 2*fromHead, H: 1}
		isAtHead := slices.ContainsFunc(p.heads, func(head grid.Rect) bool { return near.Contains(head.X, head.Y) })
		if p.isFree(place, mayCover) && p.isFree(padded, mayCover) && p.touchesOnly(place, box) && !isAtHead {
			p.put(place, tag.Style, tag.Text)
			return true
		}
	}
	return false
}

// placesAround returns the places for a text next to a box.
func (p *picture) placesAround(box grid.Rect, width int) [8]grid.Rect {
	const overhang = 4 // the columns that a text shares with the box at least
	at := func(x, y int) grid.Rect {
		if p.spec.HasFrames { // a blank stays beside each border
			x = max(min(x, p.plan.Area.W-width-1), 1)
		}
		return grid.Rect{X: x, Y: y, W: width, H: 1}
	}
	outer, inner := at(box.X-1-width, box.Y+box.H/2), at(box.Right()+1, box.Y+box.H/2)
	middle, edge, inward := box.X+(box.W-width)/2, box.X, box.X+overhang
	if isAtRight := box.X >= p.plan.Area.W-box.Right(); isAtRight {
		outer, inner, edge, inward = inner, outer, box.Right()-width, box.Right()-overhang-width
	}
	if isAtTop := 2*box.X+box.W >= p.plan.Area.W-1 && 2*box.X+box.W <= p.plan.Area.W+1; !isAtTop && !p.plan.HasRays() {
		inner = outer // between two boxes, it would read as a message
	}
	above, below := box.Y-1, box.Bottom()
	return [...]grid.Rect{at(middle, below), at(middle, above), outer, at(edge, above), at(edge, below), at(inward, above), at(inward, below), inner}
}

// touchesOnly reports whether a text in a place can only belong to one box.
func (p *picture) touchesOnly(place, own grid.Rect) bool {
	const columns = 3
	beside := grid.Rect{X: place.X - columns, Y: place.Y, W: place.W + 2*columns, H: 1}
	aboveAndBelow := grid.Rect{X: place.X, Y: place.Y - 1, W: place.W, H: 3}
	return !slices.ContainsFunc(p.plan.Boxes, func(box grid.Rect) bool {
		return box != own && !(beside.Intersect(box).Empty() && aboveAndBelow.Intersect(box).Empty())
	})
}
