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
			notes = append(notes, paint.In(paint.Bad, p.formatNodes(up)+": "+p.T("cut off")))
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

// drawTag draws the longest of some texts that has room next to a box, and reports whether one has.
func (p *picture) drawTag(node int, style grid.Style, texts []string) bool {
	const maxWidth = 18
	box := p.plan.Boxes[node]
	coversNothing := func(occupant) bool { return false }
	for _, text := range texts {
		width := grid.Width(text)
		if width > maxWidth {
			continue
		}
		for _, place := range p.placesAround(box, width) {
			padded := grid.Rect{X: place.X - 1, Y: place.Y, W: width + 2, H: 1}.Intersect(p.plan.Area)
			if p.isFree(place, coversNothing) && p.isFree(padded, coversNothing) && p.touchesOnly(place, box) {
				p.put(place, style, text)
				return true
			}
		}
	}
	return false
}

// placesAround returns the places for a text next to a box. Those at the outside of the ring come first.
func (p *picture) placesAround(box grid.Rect, width int) []grid.Rect {
	at := func(x, y int) grid.Rect { return grid.Rect{X: x, Y: y, W: width, H: 1} }
	outer, inner := at(box.X-1-width, box.Y+box.H/2), at(box.Right()+1, box.Y+box.H/2)
	x := box.X
	if isAtRight := box.X >= p.plan.Area.W-box.Right(); isAtRight {
		outer, inner, x = inner, outer, box.Right()-width
	}
	return []grid.Rect{outer, at(x, box.Y-1), at(x, box.Bottom()), inner}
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
