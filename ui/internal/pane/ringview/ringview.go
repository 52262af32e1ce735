// Package ringview draws the cluster as a picture: the nodes stand in a ring, and the messages travel on the links between
// them. It has the same facts as the row of boxes, from the packages nodestate and traffic. Package ringlayout has the geometry.
//
// All lines are drawn first. Then each label takes a free place, the most important one first, so nothing covers a label.
package ringview

import (
	"slices"

	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/pane/nodestate"
	"raftviz/ui/internal/pane/ringlayout"
	"raftviz/ui/internal/pane/traffic"
)

// Spec describes the ring of a frame, without its size.
func Spec(f *frame.Frame) ringlayout.Spec {
	s := ringlayout.Spec{Nodes: len(f.View().Nodes)}
	if timing := f.View().Timing; timing != nil {
		s.Founders = len(timing.First)
	}
	return s
}

// WhyNoRoom says why a screen has the row in place of the ring.
func WhyNoRoom(f *frame.Frame) string {
	if nodes := len(f.View().Nodes); nodes > view.MaxNodes {
		return f.F("the ring has at most %d nodes, so this is the row", view.MaxNodes)
	}
	return f.T("the ring needs a larger window, so this is the row")
}

// picture has what the parts of one drawing share. A node's index in nodes is also that of its box and of its side.
type picture struct {
	*frame.Frame
	ring    ringlayout.Ring
	nodes   []*view.Node
	sides   traffic.Sides
	members nodestate.Members
	c       grid.Canvas
	lines   lines
	room    *ringlayout.Room
	// trips are the messages, in the order of their ranks.
	trips []trip
	// paths keeps the result of path for each pair of nodes.
	paths []ringlayout.Path
}

// pathWithHeads is the length of a path that has room for a label between two heads. On a shorter one, the label goes first.
const pathWithHeads = 6

// Draw draws a ring. The canvas must have the size of the spec.
func Draw(f *frame.Frame, c grid.Canvas, spec ringlayout.Spec) {
	r, ok := ringlayout.Fit(spec)
	if !ok {
		return
	}
	p := &picture{Frame: f, ring: r, nodes: f.Nodes(), members: nodestate.MembersOf(f), c: c, room: ringlayout.NewRoom(r)}
	p.sides = traffic.SidesOf(f.View().Links, p.nodes)
	p.lines = newLines(c, r)
	p.paths = make([]ringlayout.Path, len(p.nodes)*len(p.nodes))

	p.trips = p.shownTrips()
	links := p.shownLinks()

	p.drawLinks(links)
	p.drawTrails()
	for i := range p.nodes {
		p.drawNode(i)
	}

	counter, client := p.takeCounter(), traffic.ClientAt(f)
	p.drawHeads(pathWithHeads)
	hasClient := p.drawClients(client)
	p.drawNotes(p.notes(client, hasClient))
	featured := countFeatured(p.trips)
	p.drawMessages(p.trips[:featured])
	p.drawNotes(p.labelFaults(links))
	p.drawMessages(p.trips[featured:])
	p.drawHeads(1)
	p.drawCount(counter)
	p.locateEnded()
	p.addAreas()
}

// indexOf returns the index of a node, -1 if the ring does not have it.
func (p *picture) indexOf(id view.NodeID) int {
	return slices.IndexFunc(p.nodes, func(n *view.Node) bool { return n.ID == id })
}

// path returns the way between two nodes, by their indexes. The caller must not change it.
func (p *picture) path(from, to int) ringlayout.Path {
	kept := &p.paths[from*len(p.nodes)+to]
	if *kept == nil {
		*kept = p.ring.Path(from, to)
	}
	return *kept
}

// put takes the place of a text and draws it there, if that place is free.
func (p *picture) put(x, y int, style grid.Style, text string) {
	if p.room.Take(grid.Rect{X: x, Y: y, W: grid.Width(text), H: 1}) {
		p.c.Text(x, y, style, text)
	}
}

// putOnPath draws a text as a label, whose width it sets. Its place is empty if there is no room.
func (p *picture) putOnPath(l ringlayout.Label, style grid.Style, text string) grid.Rect {
	l.Width = grid.Width(text)
	place, ok := p.room.TakeOnPath(l)
	if ok {
		p.c.Text(place.X, place.Y, style, text)
	}
	return place
}
