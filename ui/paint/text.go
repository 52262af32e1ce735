package paint

import (
	"slices"

	"raftviz/ui/grid"
)

// Piece is a text in one style. A slice of pieces is a text in several styles.
type Piece struct {
	Style grid.Style
	Text  string
}

// In returns a text in a style.
func In(style grid.Style, text string) Piece { return Piece{style, text} }

// Label returns a text for the name of the value that follows it.
func Label(text string) Piece { return Piece{Dim, text} }

// Plain returns a text in the normal style.
func Plain(text string) Piece { return Piece{Text, text} }

// Width returns the number of columns that the pieces fill.
func Width(ps []Piece) int {
	n := 0
	for _, p := range ps {
		n += grid.Width(p.Text)
	}
	return n
}

// Write draws the pieces from column x on and returns the column after them. The text must end
// before column end. If it is longer, it is cut between two words and ends in "…".
func Write(c grid.Canvas, x, y, end int, ps ...Piece) int {
	for i, p := range ps {
		room := end - x
		if room <= 0 {
			return x
		}
		if w := grid.WidthUpTo(p.Text, room); w > room || w == room && slices.ContainsFunc(ps[i+1:], hasText) {
			return c.Text(x, y, p.Style, grid.ClipWords(p.Text+"…", room))
		}
		x = c.Text(x, y, p.Style, p.Text)
	}
	return x
}

func hasText(p Piece) bool { return p.Text != "" }

// WriteRight draws the pieces so that they end before column end. It returns the column
// that they start in.
func WriteRight(c grid.Canvas, end, y int, ps ...Piece) int {
	x := end - Width(ps)
	Write(c, x, y, end, ps...)
	return x
}

// WriteWrapped draws a text from column x on, on as many rows as it needs. It returns the row below
// the text.
func WriteWrapped(c grid.Canvas, x, y int, style grid.Style, text string) int {
	for _, line := range grid.Wrap(text, c.W()-x-1) {
		c.Text(x, y, style, line)
		y++
	}
	return y
}

// Fitting joins the first groups of pieces, as many as fit in width columns. It always returns at
// least one group.
func Fitting(width int, groups ...[]Piece) []Piece {
	used := 0
	for i, g := range groups {
		if used += Width(g); i > 0 && used > width {
			groups = groups[:i]
			break
		}
	}
	return slices.Concat(groups...)
}

// Heading draws the title of a section in the first row. At the end of the row, it draws the pieces
// in right, if there is enough space. It returns the canvas below the row.
func Heading(c grid.Canvas, focused bool, title []Piece, right ...Piece) grid.Canvas {
	w := c.W()
	c.Repeat(0, 0, w, Faint, '─')
	c.Text(0, 0, Faint, "── ")
	if focused {
		c.Text(0, 0, AccentStrong, "━▸ ")
	}
	end := w - 1
	if r := Width(right); r > 0 && r+8 < w {
		end = w - r - 4
		c.Text(end, 0, Text, " ")
		c.Text(w-3, 0, Text, " ")
		Write(c, end+1, 0, w-3, right...)
	}
	x := Write(c, 3, 0, end-1, title...)
	c.Text(x, 0, Text, " ")
	return c.Sub(grid.Rect{X: 0, Y: 1, W: w, H: c.H() - 1})
}

// TitleRoom returns the number of columns that a heading of that width has for its title, beside the pieces at its right.
func TitleRoom(width int, right []Piece) int {
	if right == nil {
		return width - 5
	}
	return width - 8 - Width(right)
}

// Beside returns the pieces for the right end of a heading if they do not cut its title, and nil otherwise. width is that
// of the heading.
func Beside(width int, title []Piece, right ...Piece) []Piece {
	if Width(title) > TitleRoom(width, right) {
		return nil
	}
	return right
}

// Bar draws a line from column x to the column before end. The first part of the line is thick and
// has the given style. The length of this part is now/limit of the line, but at least one column if
// now is above 0.
func Bar(c grid.Canvas, x, end, now, limit int, style grid.Style) {
	width := end - x
	if width <= 0 || limit <= 0 {
		return
	}
	full := min(max(now, 0)*width/limit, width)
	if now > 0 {
		full = max(full, 1)
	}
	x = c.Repeat(x, 0, full, style, '━')
	c.Repeat(x, 0, width-full, Faint, '─')
}
