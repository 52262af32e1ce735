package readytable

import (
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/paint"
)

// This file draws a table. It knows nothing of Readies, steps or lessons.

// ChangeSign marks the row of a Ready that has a membership change.
const ChangeSign = "±"

// sheet is a table that is ready to be drawn.
type sheet struct {
	pane    frame.Pane
	columns columns
	titles  [columnCount]string
	rows    []row
}

// row is a line of a sheet.
type row struct {
	cells [columnCount]paint.Piece
	// text begins in the column textColumn, and can reach to the end of the line. With isRule, a line follows it.
	text       []paint.Piece
	textColumn int
	isRule     bool
	// cutSign marks a Ready that its node has not finished. It is empty for any other row.
	cutSign                         paint.Piece
	hasChange, isHighlighted, isDim bool
	// item is what a click on the row chooses. The arrow keys skip it if isClickOnly is set.
	item        frame.Item
	isClickOnly bool
	// marked has the items in the cells at which a lesson can point.
	marked []markedCell
}

type markedCell struct {
	column int
	item   frame.Item
}

// drawTitles draws the names of the columns from the first one on, into a row or a border.
func (s *sheet) drawTitles(c grid.Canvas, first int, style grid.Style) {
	for i := first; i < columnCount; i++ {
		if column := s.columns[i]; column.width > 0 && s.titles[i] != "" {
			c.Text(column.x-1, 0, paint.Text, " ")
			end := c.Text(column.x, 0, style, s.titles[i])
			c.Text(end, 0, paint.Text, " ")
		}
	}
}

// drawRows draws the rows, and adds their items to the frame.
func (s *sheet) drawRows(f *frame.Frame, c grid.Canvas) {
	for y := range s.rows {
		r, line := &s.rows[y], c.Row(y)
		s.drawRow(line, r)
		switch whole := (grid.Rect{W: line.W(), H: 1}); {
		case r.item.Kind == frame.Nothing:
		case r.isClickOnly:
			f.HitClickOnly(s.pane, line, whole, r.item)
		default:
			f.Hit(s.pane, line, whole, r.item)
		}
		for _, cell := range r.marked {
			f.Locate(line, grid.Rect{X: s.columns[cell.column].x, W: s.columns[cell.column].width, H: 1}, cell.item)
		}
	}
}

func (s *sheet) drawRow(c grid.Canvas, r *row) {
	for i, cell := range r.cells {
		if column := s.columns[i]; column.width > 0 {
			c.Within(column.x, 0, column.width, cell.Style, cell.Text)
		}
	}
	end := paint.Write(c, s.columns[r.textColumn].x, 0, c.W(), r.text...)
	if r.isRule {
		c.Repeat(end+1, 0, c.W()-end-2, paint.Faint, '─')
	}
	c.Text(s.columns[nodeColumn].x-1, 0, r.cutSign.Style, r.cutSign.Text)
	if r.hasChange {
		c.Text(1, 0, paint.AccentStrong, ChangeSign)
	}
	switch {
	case r.isHighlighted:
		c.Text(0, 0, paint.AccentStrong, "▸")
		c.Select()
	case r.isDim:
		c.Restyle(dim)
	}
}

func dim(s grid.Style) grid.Style {
	if s == paint.Faint {
		return s
	}
	return paint.Dim
}
