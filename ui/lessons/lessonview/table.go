package lessonview

import (
	"slices"
	"strings"

	"raftviz/cluster/say"
	"raftviz/ui/grid"
	"raftviz/ui/paint"
	"raftviz/walkthrough"
)

const (
	columnGap = 2
	// minColumn is the width to which a column of a table can shrink. Words of this length stay whole.
	minColumn = 8
)

// table adds a table. If it is wider than the page, its cells wrap. If that is not enough, each row becomes an item of a list.
func (p *page) table(rows [][]walkthrough.Cell, plain grid.Style) {
	widths, fits := p.columnWidths(rows, p.width)
	if !fits {
		p.tableAsList(rows, plain)
		return
	}
	head := paint.Strong
	if plain == paint.Dim {
		head = plain
	}
	p.tableRow(rows[0], widths, head)
	rule := say.Each(widths, func(w int) string { return strings.Repeat("─", w) })
	p.line(paint.Label(strings.Join(rule, strings.Repeat(" ", columnGap))))
	for _, row := range rows[1:] {
		p.tableRow(row, widths, plain)
	}
}

// columnWidths returns the widths of a table's columns in a place with so many columns. The widest ones shrink first.
func (p *page) columnWidths(rows [][]walkthrough.Cell, room int) (widths []int, fits bool) {
	widths = slices.Repeat([]int{1}, len(rows[0]))
	for _, row := range rows {
		for i, c := range row {
			widths[i] = max(widths[i], min(paint.Width(p.pieces(c.Spans, paint.Text)), room))
		}
	}
	total := columnGap * (len(widths) - 1)
	if total >= room {
		return nil, false
	}
	for _, w := range widths {
		total += w
	}
	for ; total > room; total-- {
		widest := slices.Index(widths, slices.Max(widths))
		if widths[widest] <= minColumn {
			return nil, false
		}
		widths[widest]--
	}
	return widths, true
}

// tableRow adds the cells of a row, in as many rows as the longest one needs.
func (p *page) tableRow(cells []walkthrough.Cell, widths []int, plain grid.Style) {
	var lines [][]paint.Piece
	x := 0
	for i, c := range cells {
		for y, text := range paint.Lines(widths[i], p.pieces(c.Spans, plain)...) {
			if y == len(lines) {
				lines = append(lines, nil)
			}
			blanks := x - paint.Width(lines[y])
			if c.Right {
				blanks += widths[i] - paint.Width(text)
			}
			lines[y] = append(append(lines[y], paint.Plain(strings.Repeat(" ", max(blanks, 0)))), text...)
		}
		x += widths[i] + columnGap
	}
	for _, line := range lines {
		p.line(line...)
	}
}

// tableAsList adds each row of a table as an item, with the heading of its column before each cell.
func (p *page) tableAsList(rows [][]walkthrough.Cell, plain grid.Style) {
	for _, row := range rows[min(1, len(rows)-1):] {
		sign := "• "
		for i, c := range row {
			var label []paint.Piece
			if len(rows) > 1 && len(rows[0][i].Spans) > 0 {
				label = append(p.pieces(rows[0][i].Spans, paint.Dim), paint.Label(p.T(": ")))
			}
			p.wrap(sign, append(label, p.pieces(c.Spans, plain)...)...)
			sign = "  "
		}
	}
}
