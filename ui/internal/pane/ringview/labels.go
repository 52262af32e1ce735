package ringview

import (
	"slices"

	"raftviz/ui/grid"
	"raftviz/ui/paint"
)

// This file puts a word or a sign on each lane.

// drawWords draws a word on each lane. If the lanes are too many for that, only the most important ones have words.
func (p *picture) drawWords(lanes []lane) {
	const fewWords = 2
	var worded []*lane
	for i := range lanes {
		l := &lanes[i]
		isImportant := len(worded) < fewWords || l.rank == chosen
		isWanted := (isImportant || !p.isCrowded) && !p.isRepetition(l, worded) || p.isSelected(l.trip)
		switch {
		case l.rank == silent:
		case isWanted && p.drawWord(l, isImportant):
			worded = append(worded, l)
		default:
			p.drawSign(l)
		}
	}
	p.locateLanes(lanes)
}

// isRepetition reports whether enough lanes have the word of a message already. One is enough where room is short, and for
// a heartbeat or a loss.
func (p *picture) isRepetition(l *lane, worded []*lane) bool {
	const cellsPerNode, cellsPerEqualWord, pair = 70, 190, 2
	equal := 0
	for _, other := range worded {
		if other.Type == l.Type && other.Fate == l.Fate && hasSameContent(other.Message, l.Message) {
			equal++
		}
	}
	isTight := p.isCrowded || len(p.cells) < cellsPerNode*len(p.nodes)
	if len(p.nodes) > maxMeshNodes && (isTight || l.isLost() || l.IsPlainHeartbeat()) {
		return equal > 0
	}
	return equal >= max(len(p.cells)/cellsPerEqualWord, pair)
}

// drawWord draws the longest word of a message that has room, and reports whether one has. Only an important word may cover
// the line of another lane, or touch a node that has no part in the message.
func (p *picture) drawWord(l *lane, isImportant bool) bool {
	style, forms := p.formatWord(l)
	isOwn := func(o occupant) bool { return o == l.occupant() || p.isCrowded && o == l.back().occupant() }
	rules := []func(grid.Rect) bool{func(r grid.Rect) bool { return p.isFree(r, isOwn) && !p.touchesThirdNode(l, r) }}
	if isImportant {
		rules = append(rules, func(r grid.Rect) bool { return p.isFree(r, isOwn) }, p.coversOnlyLines)
	}
	for _, isAllowed := range rules {
		for _, text := range forms {
			if place, ok := p.placeOnLane(l, grid.Width(text), isAllowed); ok {
				l.place = place
				p.put(place, style, text)
				p.words = append(p.words, place)
				return true
			}
		}
	}
	return false
}

func (p *picture) coversOnlyLines(r grid.Rect) bool { return p.isFree(r, isLine) }

// touchesThirdNode reports whether a word would seem to belong to a node that is neither its sender nor its receiver.
func (p *picture) touchesThirdNode(l *lane, word grid.Rect) bool {
	around := grid.Rect{X: word.X - 1, Y: word.Y - 1, W: word.W + 2, H: 3}
	for i, box := range p.plan.Boxes {
		if i != l.from && i != l.to && !around.Intersect(box).Empty() {
			return true
		}
	}
	return false
}

// placeOnLane returns a place for a word on a cell of its lane, at or near that of the message.
func (p *picture) placeOnLane(l *lane, width int, isAllowed func(grid.Rect) bool) (grid.Rect, bool) {
	const minReach = 2
	for step := range 2*max(len(l.path)/4, minReach) + 1 {
		i := l.at + alternate(step)
		if i < 0 || i >= len(l.path) {
			continue
		}
		for shift := range width {
			place := grid.Rect{X: l.path[i].X - (width-1)/2 + alternate(shift), Y: l.path[i].Y, W: width, H: 1}
			if isAllowed(place) && !p.touchesWord(place) {
				return place, true
			}
		}
	}
	return grid.Rect{}, false
}

// alternate returns element i of 0, -1, 1, -2, 2, and so on.
func alternate(i int) int {
	if i%2 == 1 {
		return -(i + 1) / 2
	}
	return i / 2
}

// drawSign draws a message without a word. One that has arrived has only the head of its arrow.
func (p *picture) drawSign(l *lane) {
	sign, style := signOf(l.Message), colorOf(l.Message)
	switch {
	case l.isMoving():
	case l.isLost():
		sign, style = "╳", paint.LossStyle(p.View(), l.Message)
	default:
		return
	}
	if p.isSelected(l.trip) {
		style = paint.Cursor
	}
	if place, ok := p.placeOnLane(l, 1, p.coversOnlyLines); ok {
		l.place = place
		p.put(place, style, sign)
	}
}

// touchesWord reports whether a text in a place would seem to continue the word of a lane.
func (p *picture) touchesWord(r grid.Rect) bool {
	return slices.ContainsFunc(p.words, func(w grid.Rect) bool { return w.Y == r.Y && (w.Right() == r.X || w.X == r.Right()) })
}
