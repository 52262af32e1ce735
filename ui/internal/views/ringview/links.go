package ringview

import (
	"slices"
	"strings"

	"raftviz/cluster/view"
	"raftviz/ui/grid"
	"raftviz/ui/internal/pane/ringlayout"
	"raftviz/ui/internal/pane/traffic"
	"raftviz/ui/paint"
)

// This file draws the network without its messages: partitions, faults of single links, and idle links.

// hasIdleLinks reports whether the ring has room for all idle links. Its sides alone would look like a ring network.
func (p *picture) hasIdleLinks(hasLane bool) bool {
	const triangle = 3
	return len(p.nodes) <= triangle || !p.plan.HasRays() && !hasLane
}

// sideStyles are the colours of the letters for the sides.
var sideStyles = [...]grid.Style{paint.Bad, paint.Warn, paint.Good}

// drawSides draws the wall of a partition. If no wall can show the sides, it returns the letter of each node's side. text names
// the sides, and is "" if there is only one.
func (p *picture) drawSides() (letters []paint.Piece, text string) {
	line, hasWall := p.plan.Divide(p.sides)
	p.wall = line
	p.drawLine(line, paint.Bad, wall)
	letters = make([]paint.Piece, len(p.nodes))
	if isUndivided := hasWall && line == nil; isUndivided {
		return letters, ""
	}
	var groups []string
	for first, side := range p.sides {
		if side == traffic.NoSide || slices.Index(p.sides, side) < first {
			continue
		}
		letter := paint.In(paint.Filled(sideStyles[len(groups)%len(sideStyles)]), string(rune('A'+len(groups))))
		var ids []view.NodeID
		for i, n := range p.nodes {
			if p.sides[i] != side {
				continue
			}
			ids = append(ids, n.ID)
			if !hasWall {
				letters[i] = letter
			}
		}
		group := p.formatNodes(ids)
		if !hasWall {
			group = letter.Text + ": " + group
		}
		groups = append(groups, group)
	}
	return letters, p.F("partition %s", strings.Join(groups, " | "))
}

// isCut reports whether the way between two nodes is cut, although they are on one side.
func (p *picture) isCut(w way) bool {
	isWithinSide := p.sides[w.from] == p.sides[w.to] && p.sides[w.from] != traffic.NoSide
	return isWithinSide && !traffic.IsOpen(p.View().Links, p.nodes[w.from].ID, p.nodes[w.to].ID)
}

// isImpaired reports whether a way has a delay or a loss of its own.
func (p *picture) isImpaired(w way) bool {
	link := view.Link{From: p.nodes[w.from].ID, To: p.nodes[w.to].ID}
	rule := p.View().Links.Rule(link)
	return rule != nil && rule.Link == link && rule.MaxDelay+rule.LossPercent > 0
}

// drawLinks draws the ways that are cut, and those that have no message.
func (p *picture) drawLinks(used *ways) {
	for from := range p.nodes {
		for to := range p.nodes {
			if from != to && p.sides[from] == p.sides[to] {
				p.drawLink(way{from, to}, used)
			}
		}
	}
}

func (p *picture) drawLink(w way, used *ways) {
	switch isUnused := !used.has(w) && !used.has(w.back()) && !p.isCut(w.back()); {
	case p.isCut(w) && p.isCut(w.back()) && p.leavesLineToBack(w, used):
	case p.isCut(w):
		path := p.pathOf(w, used)
		p.drawLine(p.dash(path), paint.Bad, fault)
		if !used.has(w) { // a message has its own cross or head
			p.putAtEnd(path, paint.Bad, "╳")
		}
	case !isUnused, p.nodes[w.from].Down(), p.nodes[w.to].Down():
	case p.isImpaired(w):
		path := p.pathOf(w, used)
		p.drawLine(p.dash(path), paint.Warn, fault)
		p.putAtEnd(path[:path.At(middle)+1], paint.Warn, "≈")
	case !p.hasIdleLinks(used.count() > 0), p.isImpaired(w.back()), p.leavesLineToBack(w, used):
	case p.plan.Diagonal(w.from, w.to) != nil:
		p.drawLine(thinOut(p.plan.Diagonal(w.from, w.to)), paint.Faint, idle)
	default:
		p.drawLine(p.dash(p.pathOf(w, used)), paint.Faint, idle)
	}
}

// leavesLineToBack reports whether the other way of a link has its only line: that with a message, or else the one that leads down.
func (p *picture) leavesLineToBack(w way, used *ways) bool {
	if used.has(w) || used.has(w.back()) {
		return !used.has(w)
	}
	from, to := p.plan.Boxes[w.from].Y, p.plan.Boxes[w.to].Y
	return from > to || from == to && w.from > w.to
}

// dash returns a line with gaps. ASCII has no dashed line, so it gets dots.
func (p *picture) dash(line []ringlayout.Cell) []ringlayout.Cell {
	if p.plan.HasRays() {
		return thinOut(line)
	}
	line = slices.Clone(line)
	for i := range line {
		switch cell := &line[i]; {
		case cell.Sign == '│':
			cell.Sign = '╎'
		case p.Signs.ASCII:
			cell.Sign = '·'
		case cell.Sign == '─':
			cell.Sign = '╌'
		}
	}
	return line
}

// thinOut returns evenly spaced dots of a line: those at the middle height of their cells, in no neighbouring cells.
func thinOut(line []ringlayout.Cell) (dotted []ringlayout.Cell) {
	const middleRow = 2
	for i := 0; i < len(line); i++ {
		for _, dot := range [...]rune{grid.Dot(0, middleRow), grid.Dot(1, middleRow)} {
			if cell := line[i]; cell.Sign&dot == dot {
				dotted = append(dotted, ringlayout.Cell{X: cell.X, Y: cell.Y, Sign: dot})
				if i+1 < len(line) && line[i+1].Y == cell.Y {
					i++
				}
				break
			}
		}
	}
	return dotted
}
