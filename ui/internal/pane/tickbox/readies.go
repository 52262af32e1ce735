package tickbox

import (
	"fmt"
	"slices"

	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/pane/ticksummary"
	"raftviz/ui/internal/screen/keyaction"
	"raftviz/ui/paint"
)

// This file draws the list of the tick's Readies: "Readies n3 #2, n1 #2 +5  ( first".

// list is a line of text. items has the item that a click on each piece chooses, or the zero Item.
type list struct {
	pieces []paint.Piece
	items  []frame.Item
}

func (l *list) add(item frame.Item, pieces ...paint.Piece) {
	l.pieces = append(l.pieces, pieces...)
	l.items = append(l.items, slices.Repeat([]frame.Item{item}, len(pieces))...)
}

// listReadies names the first Ready and the next ones that fit into a width, and counts the others.
func (b box) listReadies(width int) (l list) {
	var key []paint.Piece
	if b.offersKeys() && b.Tick.Phase == ticksummary.Ended { // inside a tick, the key goes to the previous Ready
		key = []paint.Piece{paint.In(paint.Key, "  "+b.Key(keyaction.PreviousReady.Name(), "(")), paint.Label(" " + b.Within("Ready", "first"))}
	}
	table := keyaction.View(frame.ReadyPage).Name()
	var tableKey []paint.Piece
	if b.offersKeys() && b.Lesson == nil && width >= len("Readies n1 #100 +10  ( first  2 table") {
		tableKey = []paint.Piece{paint.In(paint.Key, "  "+b.Key(table, "2")), paint.Label(" " + b.Within("Ready", "table"))}
	}
	count := func(hidden int) paint.Piece {
		if hidden == 0 {
			return paint.Piece{}
		}
		return paint.Label(fmt.Sprintf(" +%d", hidden))
	}
	l.add(frame.Item{}, paint.Label(b.T("Readies")))
	hidden, separator := len(b.Tick.Readies), " "
	room := width - paint.Width(l.pieces) - paint.Width(key) - paint.Width(tableKey)
	for i, rd := range b.Tick.Readies {
		name := paint.Plain(fmt.Sprintf("%s #%d", b.Node(rd.Node), rd.Number))
		if rd.OnlyHeartbeats {
			name.Style = paint.Dim
		}
		room -= len(separator) + grid.Width(name.Text)
		if i > 0 && grid.Width(count(hidden-1).Text) > room {
			break
		}
		l.add(frame.Item{}, paint.Label(separator))
		l.add(frame.Item{Kind: frame.Moment, Node: rd.Node, Step: rd.Step}, name)
		hidden, separator = hidden-1, ", "
	}
	l.add(frame.Item{}, count(hidden))
	l.add(frame.Item{Kind: frame.Press, Name: keyaction.PreviousReady.Name()}, key...)
	l.add(frame.Item{Kind: frame.Press, Name: table}, tableKey...)
	return l
}

// drawList draws a list from column x on.
func (b box) drawList(c grid.Canvas, x int, l list) {
	paint.Write(c, x, 0, c.W(), l.pieces...)
	b.addHitAreas(c, x, l)
}

func (b box) addHitAreas(c grid.Canvas, x int, l list) {
	for i, piece := range l.pieces {
		width := grid.Width(piece.Text)
		if l.items[i].Kind != frame.Nothing {
			b.HitClickOnly(pane, c, grid.Rect{X: x, W: width, H: 1}, l.items[i])
		}
		x += width
	}
}

// drawHeadingWithReadies draws a heading that has the Readies in the place of the keys, and returns the canvas below it.
func (b box) drawHeadingWithReadies(c grid.Canvas) grid.Canvas {
	const rightMargin = 3 // paint.Heading ends with " ──"
	shortest := b.listReadies(0).pieces
	for title := b.title(); len(title) > 0; title = title[:len(title)-1] {
		if spare := paint.TitleRoom(c.W(), shortest) - paint.Width(title) - len("-"); spare >= 0 { // a line follows the title
			l := b.listReadies(paint.Width(shortest) + spare)
			b.addHitAreas(c, c.W()-rightMargin-paint.Width(l.pieces), l)
			return paint.Heading(c, b.Focus == pane, title, l.pieces...)
		}
	}
	return b.drawHeading(c)
}
