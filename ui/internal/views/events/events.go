// Package events lists the events of all steps, or those that a filter matches.
package events

import (
	"slices"
	"strconv"

	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/lang"
	"raftviz/ui/paint"
)

// Draw lists the events up to the current step, the newest at the bottom.
func Draw(f *frame.Frame, c grid.Canvas) {
	if f.Found != nil {
		drawFound(f, c)
		return
	}
	t := newTable(f, c.W())
	body := drawHead(f, t, c.Sub(grid.Rect{Y: 1, W: c.W(), H: c.H() - 1}))
	rows := fitting(f, t, window(f, body.H()), body.H())
	var right []paint.Piece
	if n := len(rows); n > 0 && rows[n-1].last() < f.At {
		right = []paint.Piece{paint.Label(f.Plural(f.At-rows[n-1].last(), "1 newer step below ↓", "%d newer steps below ↓"))}
	}
	paint.Heading(c, title(f.Language), right...)
	if len(rows) > 0 {
		drawRows(f, t, body, rows)
	}
}

func title(in lang.Language) []paint.Piece {
	return []paint.Piece{paint.In(paint.Title, in.T("events"))}
}

// textColumn is the column of the table that has the event.
const textColumn = 3

// newTable returns the columns of the list: step, tick, node and event. A recording has the time instead of the first two,
// and in a wide pane also the place in a file.
func newTable(f *frame.Frame, width int) *paint.Table {
	step := paint.Column{Title: f.T("step"), Width: max(len(strconv.Itoa(f.Newest)), 5), Right: true}
	tick := paint.Column{Title: f.T("tick"), Width: max(len(strconv.Itoa(f.Step(f.Newest).Tick)), 4), Right: true, Hidden: !hasTicks(f, width)}
	if f.Recorded() {
		step = paint.Column{Width: len("16:37:19.740")}
	}
	return paint.NewTable(width, step, tick, paint.Column{Width: f.NodeWidth() + len(" s")}, paint.Column{},
		paint.Column{Width: 1, Right: true, Optional: true, Hidden: width < minWideTable || !f.Recorded()})
}

// minWideTable is the least width of a table with all its columns.
const minWideTable = 70

func hasTicks(f *frame.Frame, width int) bool { return !f.Recorded() && width >= minWideTable }

// drawHead draws the titles of a table that has two columns of numbers. It returns the rows below them.
func drawHead(f *frame.Frame, t *paint.Table, c grid.Canvas) grid.Canvas {
	if !hasTicks(f, c.W()) || c.H() < 2 {
		return c
	}
	t.Head(c)
	return c.Sub(grid.Rect{Y: 1, W: c.W(), H: c.H() - 1})
}

// fitting sets the heights of the rows, and returns those that fit. Long texts need several lines. The
// selected row always fits, or the last one if none is selected.
func fitting(f *frame.Frame, t *paint.Table, rows []row, height int) []row {
	_, width := t.Rest(textColumn)
	heightOf := func(i int) int { // only the visible rows and their two neighbours are measured
		rows[i].height = 1
		if _, text := rows[i].text(f); grid.WidthUpTo(text, width) > width {
			rows[i].height = max(len(grid.Wrap(text, width)), 1)
		}
		return rows[i].height
	}
	keep := selectedRow(f, rows)
	if keep < 0 {
		keep = len(rows) - 1
	}
	if keep < 0 {
		return nil
	}
	first, end, taken := keep, keep+1, heightOf(keep)
	for ; first > 0 && taken+heightOf(first-1) <= height; first-- {
		taken += rows[first-1].height
	}
	for ; end < len(rows) && taken+heightOf(end) <= height; end++ {
		taken += rows[end].height
	}
	f.Tops[frame.EventsPane] = rows[first].key()
	return rows[first:end]
}

// drawRows draws the rows. It also adds the rows just before and after them as hidden areas, so
// that the arrow keys can scroll to them.
func drawRows(f *frame.Frame, t *paint.Table, c grid.Canvas, rows []row) {
	selected := selectedRow(f, rows)
	addHidden := func(rows []row) {
		for _, r := range rows {
			f.Hit(frame.EventsPane, c, grid.Rect{}, r.item())
		}
	}
	addHidden(upTo(f, rows[0].key()-1, 1))
	y := 0
	for i, r := range rows {
		place := c.Sub(grid.Rect{Y: y, W: c.W(), H: r.height})
		r.draw(f, t, place, rows[max(i-1, 0)].step, i == 0)
		f.Hit(frame.EventsPane, place, grid.Rect{W: c.W(), H: r.height}, r.item())
		if i == selected {
			f.Mark(frame.EventsPane, place)
		}
		y += r.height
	}
	last := rows[len(rows)-1]
	addHidden(from(f, max(last.key(), keyOf(last.last(), 0))+1, 1))
	f.Ends[frame.EventsPane] = [2]frame.Item{{Kind: frame.Event, Step: f.Oldest}, Newest(f)}
}

// selectedRow returns the index of the selected row, -1 if it is not among the rows. If no event is
// selected and the pane has the focus, it returns the newest row.
func selectedRow(f *frame.Frame, rows []row) int {
	selected := f.Cursors[frame.EventsPane]
	switch {
	case selected.Kind == frame.Event:
		return slices.IndexFunc(rows, func(r row) bool { return r.has(selected) })
	case f.Focus == frame.EventsPane:
		return len(rows) - 1
	}
	return -1
}
