package ringview

import (
	"slices"

	"raftviz/ui/grid"
	"raftviz/ui/internal/pane/ringlayout"
	"raftviz/ui/paint"
)

// This file puts a word or a sign on each lane.

// drawWords draws a word on each lane. If rays are too many for that, only the most important ones have words.
func (p *picture) drawWords(lanes []lane) {
	const fewWords = 2
	for i := range lanes {
		if l := &lanes[i]; l.hasCross() && *p.cellAt(l.path[l.end].X, l.path[l.end].Y) != solid {
			l.place = rectOf(l.path[l.end])
			p.put(l.place, paint.LossStyle(p.View(), l.Message), "╳")
		}
	}
	var worded []*lane
	for i := range lanes {
		l := &lanes[i]
		isImportant := len(worded) < fewWords || l.rank == chosen
		hasRoom := isImportant || !p.isCrowded
		isWanted := !p.plan.HasRays() || hasRoom && !p.isRepetition(l, worded) || p.isSelected(l.trip)
		switch {
		case p.sharesLine(l):
		case isWanted && p.drawWord(l, isImportant):
			worded = append(worded, l)
		case l.isMoving():
			p.drawSign(l)
		}
	}
	p.locateLanes(lanes)
}

// hasCross reports whether a message is lost, and has reached the place of that.
func (l *lane) hasCross() bool { return l.isLost() && !l.isMoving() }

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
	if isTight || l.isLost() || l.IsPlainHeartbeat() {
		return equal > 0
	}
	return equal >= max(len(p.cells)/cellsPerEqualWord, pair)
}

// drawWord draws the longest word of a message that has room, and reports whether one has. It first tries the places that
// leave all lines whole. Among rays, only an important word may cover another lane, or touch a node that has no part in it.
func (p *picture) drawWord(l *lane, isImportant bool) bool {
	style, forms := p.formatWord(l)
	hasOneLine := p.isCrowded || p.plan.IsPentagon()
	isOwn := func(o occupant) bool {
		isSharedLine := hasOneLine && o == l.back().occupant()
		isOwnCut := o == fault && p.isCut(l.way)
		return o == l.occupant() || isSharedLine || isOwnCut
	}
	isClear := func(r grid.Rect) bool { return p.isFree(r, isOwn) && !p.touchesThirdNode(l, r) && !l.hidesBend(r) }
	coversOwn := func(r grid.Rect) bool { return p.isFree(r, func(o occupant) bool { return isOwn(o) || isIdle(o) }) }
	const formsOfWord = 2 // with and without margins
	tries := []struct {
		forms     []string
		isAllowed func(grid.Rect) bool
	}{{forms[:max(len(forms)-formsOfWord, min(len(forms), formsOfWord))], isClear}, {forms, coversOwn}, {forms, p.coversOnlyLines}}
	switch {
	case p.plan.HasRays() && !isImportant:
		tries[0].forms, tries = forms, tries[:1]
	case p.plan.IsPentagon() && l.IsPlainHeartbeat(): // a long word would hide the bends of several lanes
		shortest := forms[max(len(forms)-formsOfWord, 0):]
		tries[0].forms, tries[1].forms, tries = forms, shortest, tries[:2]
	case l.rank == silent:
		tries = tries[:2]
	}
	for _, try := range tries {
		for _, text := range try.forms {
			if place, ok := p.placeOnLane(l, grid.Width(text), try.isAllowed); ok {
				l.place = place
				p.put(place, style, text)
				p.words = append(p.words, place)
				return true
			}
		}
	}
	return false
}

func (l *lane) hidesBend(word grid.Rect) bool {
	return slices.ContainsFunc(l.path, func(c ringlayout.Cell) bool { return c.IsBend() && word.Contains(c.X, c.Y) })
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

// placeOnLane returns a place for a word on a cell of its lane. A message that is slow, moves or is lost has it
// near its own cell, and any other one near the middle.
func (p *picture) placeOnLane(l *lane, width int, isAllowed func(grid.Rect) bool) (grid.Rect, bool) {
	const minReach = 2
	reach, start := len(l.path), l.path.Middle()
	showsProgress := l.ticksLeft(p.View().Tick) > 0 || l.at != l.end || l.isLost()
	if showsProgress || p.plan.HasRays() {
		start = l.at
	}
	if showsProgress && !l.hasCross() || p.plan.HasRays() {
		reach = max(len(l.path)/4, minReach)
	}
	if place, ok := p.placeAtCross(l, width, isAllowed); ok {
		return place, true
	}
	for step := range 2*reach + 1 {
		i := start + alternate(step)
		isBeyondWall := l.hasCross() && p.sides[l.from] != p.sides[l.to] && i > l.end+1
		if i < 0 || i >= len(l.path) || isBeyondWall {
			continue
		}
		for shift := range width + 1 {
			place := grid.Rect{X: l.path[i].X - (width-1)/2 + alternate(shift), Y: l.path[i].Y, W: width, H: 1}
			if place.Contains(l.path[i].X, place.Y) && isAllowed(place) && !p.touchesWord(place) {
				return place, true
			}
		}
	}
	return grid.Rect{}, false
}

// placeAtCross returns a place for a word directly beside the cross of a lost message.
func (p *picture) placeAtCross(l *lane, width int, isAllowed func(grid.Rect) bool) (grid.Rect, bool) {
	cross := l.path[l.end]
	for _, x := range [...]int{cross.X + 1, cross.X - width} {
		if place := (grid.Rect{X: x, Y: cross.Y, W: width, H: 1}); l.hasCross() && isAllowed(place) && !p.touchesWord(place) {
			return place, true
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

// drawSign draws a moving message without a word.
func (p *picture) drawSign(l *lane) {
	sign, style := signOf(l.Message), colorOf(l.Message)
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
