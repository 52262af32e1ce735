package tickbox

import (
	"fmt"
	"slices"

	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/caption/ticksummary"
	"raftviz/ui/paint"
	"raftviz/ui/screen/keyaction"
)

// This file draws the list of the tick's Readies: "Readies n3 #2, n1 #2, 5 more  press ( for the first".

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
	keys := b.listKeys(width)
	count := func(hidden int) paint.Piece {
		switch {
		case hidden == 0:
			return paint.Piece{}
		case width < len("Readies n1 #100, 10 more  press ("):
			return paint.Label(" …")
		}
		return paint.Label(b.T(", ") + b.F("%d more", hidden))
	}
	l.add(frame.Item{}, paint.Label(b.T("Readies")))
	hidden, separator := len(b.Tick.Readies), " "
	room := width - paint.Width(l.pieces) - paint.Width(keys.pieces)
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
	return list{slices.Concat(l.pieces, keys.pieces), slices.Concat(l.items, keys.items)}
}

// listKeys names the keys that show the Readies, for a list of that width. It uses a sentence, because a lone "(" reads like a typo.
func (b box) listKeys(width int) (l list) {
	if !b.offersKeys() {
		return l
	}
	add := func(action keyaction.ID, usual, does string) {
		lead := paint.Label("  " + b.Within("Ready", "press") + " ")
		if l.pieces != nil {
			lead = paint.Label(b.Within("Ready", ", or") + " ")
		}
		l.add(frame.Item{}, lead)
		l.add(frame.Item{Kind: frame.Press, Name: action.Name()}, paint.In(paint.Key, b.Key(action.Name(), usual)), paint.Label(does))
	}
	switch {
	case b.Tick.Phase != ticksummary.Ended: // inside a tick, the key goes to the previous Ready
	case width >= len("Readies n1 #100, 10 more  press ( for the first"):
		add(keyaction.PreviousReady, "(", " "+b.nameOpened())
	default:
		add(keyaction.PreviousReady, "(", "")
	}
	if width >= len("Readies n1 #100, n2 #100, 10 more  press ( for the first, or 2 for all") {
		add(keyaction.View(frame.ReadyPage), "2", " "+b.Within("Ready", "for all"))
	}
	return l
}

// nameOpened says which Ready the key for the previous Ready opens after a whole tick.
func (b box) nameOpened() string {
	if i := ticksummary.FirstNews(b.Tick.Readies); i > 0 {
		return b.F("for %s #%d", b.Node(b.Tick.Readies[i].Node), b.Tick.Readies[i].Number)
	}
	return b.Within("Ready", "for the first")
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
			return paint.Heading(c, title, l.pieces...)
		}
	}
	return b.drawHeading(c)
}
