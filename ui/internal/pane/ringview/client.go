package ringview

import (
	"strings"

	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/pane/ringlayout"
	"raftviz/ui/internal/pane/traffic"
	"raftviz/ui/paint"
)

// This file draws the client. It has two rows beside its node: its words, and its request or its answer.

// clientWidths are the widths that are tried for a client. The second group cuts its request, so it is the last resort.
var clientWidths = [...][]int{{34, 26, 20}, {14}}

// stand is a place of a client.
type stand struct {
	grid.Rect
	// toNode is the heading from there to the node.
	toNode ringlayout.Heading
}

// standAt returns the place at one side of a box.
func (p *picture) standAt(box grid.Rect, toNode ringlayout.Heading, width int) stand {
	s := stand{grid.Rect{X: box.X, Y: box.Y, W: width, H: 2}, toNode}
	if isAtRight := box.X > p.c.W()-box.Right()+1; isAtRight {
		s.X = box.Right() - width
	}
	switch toNode {
	case ringlayout.Right:
		s.X = box.X - width
	case ringlayout.Left:
		s.X = box.Right()
	case ringlayout.Down:
		s.Y -= s.H
	case ringlayout.Up:
		s.Y = box.Bottom()
	}
	return s
}

// drawClients draws the clients that a lesson marks, or else the usual one. It returns false if that one has found no room.
func (p *picture) drawClients(usual traffic.Client) bool {
	marked := traffic.MarkedClients(p.Frame)
	for _, client := range marked {
		p.drawClient(client)
	}
	isOfSetup := p.isStillPage() && !showsResult(p.Lesson) && usual.State == traffic.Answered
	return marked != nil || isOfSetup || p.drawClient(usual)
}

func showsResult(l *frame.Lesson) bool { return l.Ran && l.Step != nil && l.Step.HasResult() }

// drawClient draws a client, and reports whether it has found room. It avoids the middle of the ring, where the links are.
func (p *picture) drawClient(client traffic.Client) bool {
	if client.Request == nil || p.indexOf(client.Node) < 0 {
		return false
	}
	node, words, subject := p.indexOf(client.Node), client.Words(p.Frame), client.Subject(p.Frame)
	box := p.ring.Boxes[node]
	sides := [...]ringlayout.Heading{ringlayout.Down, ringlayout.Up, ringlayout.Right, ringlayout.Left}
	if box.Y == 0 {
		sides = [...]ringlayout.Heading{ringlayout.Right, ringlayout.Left, ringlayout.Up, ringlayout.Down}
	}
	const margins, shortestTrack = 2, 5
	for _, widths := range clientWidths {
		for _, toNode := range sides {
			for _, most := range widths {
				name, text := grid.Fit(most-margins, words...), grid.Clip(subject, most-margins-shortestTrack)
				s := p.standAt(box, toNode, max(grid.Width(name), grid.Width(text)+shortestTrack)+margins)
				if p.room.IsFree(s.Rect) && p.isClear(s, box) && !p.hidesLink(s, node) {
					p.room.Take(s.Rect)
					p.drawStand(s, client, " "+name+" ", " "+text+" ")
					return true
				}
			}
		}
	}
	return false
}

// isClear reports whether a stand can only belong to its own box.
func (p *picture) isClear(s stand, own grid.Rect) bool {
	for _, box := range p.ring.Boxes {
		near := grid.Rect{X: box.X - 1, Y: box.Y, W: box.W + 2, H: box.H}
		if box != own && !near.Intersect(s.Rect).Empty() {
			return false
		}
	}
	return true
}

// hidesLink reports whether a stand covers more than half of a link of its node.
func (p *picture) hidesLink(s stand, node int) bool {
	for other := range p.nodes {
		if other == node {
			continue
		}
		path, covered := p.path(node, other), 0
		for _, pixel := range path {
			if cell := pixel.Cell(); s.Contains(cell.X, cell.Y) {
				covered++
			}
		}
		if 2*covered > len(path) {
			return true
		}
	}
	return false
}

func (p *picture) drawStand(s stand, client traffic.Client, name, subject string) {
	c, style := p.c.Sub(s.Rect), client.Style()
	nameStyle, nameRow, nameX := style, 0, 0
	if style != paint.Dim {
		nameStyle = paint.Filled(style)
	}
	if s.toNode == ringlayout.Up {
		nameRow = 1
	}
	if s.toNode == ringlayout.Left || s.Right() == p.c.W() {
		nameX = s.W - grid.Width(name)
	}
	c.Text(nameX, nameRow, nameStyle, name)

	p.Locate(c, grid.Rect{Y: 1 - nameRow, W: s.W, H: 1}, frame.Item{Kind: frame.Operation, Number: client.ID})

	heading := s.toNode
	if !client.IsUnanswered() {
		heading = heading.Opposite()
	}
	tip, row := heads[heading], c.Row(1-nameRow)
	if client.State == traffic.Abandoned {
		tip = "✗"
	}
	if heading == ringlayout.Up || heading == ringlayout.Down {
		text := " " + tip + subject
		row.Text(min(nameX, s.W-grid.Width(text)), 0, style, text)
		return
	}
	p.drawTrack(row, client, subject, heading, tip)
}

// drawTrack draws a request or an answer that goes to the left or to the right, with a dot while it moves.
func (p *picture) drawTrack(c grid.Canvas, client traffic.Client, subject string, heading ringlayout.Heading, tip string) {
	length, line := c.W()-grid.Width(subject), "━"
	if client.IsUnanswered() && !client.Moves {
		line = "╌"
	}
	if client.Moves {
		if moved := p.Moved(1, length); moved < length {
			length, tip = moved, "●"
		}
	}
	if heading == ringlayout.Right {
		c.Text(0, 0, client.Style(), subject+strings.Repeat(line, length-1)+tip)
	} else {
		c.Right(c.W(), 0, client.Style(), tip+strings.Repeat(line, length-1)+subject)
	}
}
