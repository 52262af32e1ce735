package spacetime

import (
	"cmp"
	"math"
	"unicode/utf8"

	"raftviz/ui/grid"
	"raftviz/ui/paint"
)

// The sides of its cell that a line touches.
const (
	left uint8 = 1 << iota
	right
	up
	down
)

// lineRunes has the rune for each set of sides.
var lineRunes = [16]rune{
	0: ' ', left: '─', right: '─', left | right: '─', up: '│', down: '│', up | down: '│',
	right | down: '╭', left | down: '╮', right | up: '╰', left | up: '╯',
	right | up | down: '├', left | up | down: '┤', left | right | down: '┬', left | right | up: '┴',
	left | right | up | down: '┼',
}

// cell is a cell of a sheet: a rune, or lines. It is small and has no pointer, because each frame allocates thousands.
type cell struct {
	sides uint8 // the sides that lines touch
	style grid.Style
	// r is 0 if the cell has only lines. A sign of a text that is not ASCII is ^i, for its index i in sheet.signs.
	r rune
}

func (c *cell) empty() bool { return c.sides == 0 && c.r == 0 }

// isPlainLine reports whether a cell has only a horizontal line.
func (c *cell) isPlainLine() bool { return c.r == 0 && c.sides == left|right }

// isLineOrCrossing reports whether a cell has a horizontal line, which a track or a lane may cross.
func (c *cell) isLineOrCrossing() bool {
	crossesTrack := c.r == 0 && c.sides == left|right|up|down
	crossesLane := c.r == '┼' || c.r == '╂' || c.r == '─'
	return c.isPlainLine() || crossesTrack || crossesLane
}

// sheet is a drawing on which lines that meet are joined.
type sheet struct {
	w, h  int
	cells []cell
	// signs has "" for a cell that a sign to its left also fills.
	signs []string
}

// at returns a cell, nil outside of the sheet.
func (s *sheet) at(x, y int) *cell {
	if x < 0 || y < 0 || x >= s.w || y >= s.h {
		return nil
	}
	return &s.cells[y*s.w+x]
}

// line draws lines from the middle of a cell to some of its sides.
func (s *sheet) line(x, y int, sides uint8, style grid.Style) {
	if c := s.at(x, y); c != nil {
		c.sides |= sides
		c.style = style
	}
}

// put draws a rune over the lines of a cell.
func (s *sheet) put(x, y int, r rune, style grid.Style) {
	if c := s.at(x, y); c != nil {
		c.r, c.style = r, style
	}
}

// write draws texts from column x on.
func (s *sheet) write(x, y int, style grid.Style, texts ...string) {
	for _, t := range texts {
		x = s.writeText(x, y, style, t)
	}
}

// writeText draws a text from column x on and returns the column after it.
func (s *sheet) writeText(x, y int, style grid.Style, words string) int {
	for words != "" {
		sign, width := grid.First(words)
		words = words[len(sign):]
		for range width {
			if len(sign) == 1 && width == 1 {
				s.put(x, y, rune(sign[0]), style)
			} else {
				s.put(x, y, ^rune(len(s.signs)), style)
				s.signs = append(s.signs, sign)
			}
			sign = ""
			x++
		}
	}
	return x
}

// endOfSigns is above all runes that the legend explains.
const endOfSigns = 0x2800

// usage says what a sheet has, so that the legends explain only that.
type usage struct {
	runes      [endOfSigns]bool
	lineStyles [math.MaxUint8 + 1]bool // by grid.Style
	hasRed     bool
}

// add notes a cell that has lines or a rune, and is drawn as r.
func (u *usage) add(c cell, r rune) {
	if r < endOfSigns {
		u.runes[r] = true
	}
	u.hasRed = u.hasRed || c.style&^grid.Highlight == paint.Bad
	if c.r == 0 {
		u.lineStyles[c.style] = true
	}
}

// show copies the sheet to the screen, and returns what it has.
func (s *sheet) show(c grid.Canvas) (used usage) {
	for y := range s.h {
		row := s.cells[y*s.w : (y+1)*s.w]
		for x := 0; x < len(row); {
			cell, count := row[x], equalAtStart(row[x:])
			switch {
			case cell.r < 0:
				c.Text(x, y, cell.style, s.signs[^cell.r])
				if sign := s.signs[^cell.r]; sign == "✗" || sign == "✓" { // the labels of answers have them
					r, _ := utf8.DecodeRuneInString(sign)
					used.add(cell, r)
				}
			case !cell.empty():
				r := cmp.Or(cell.r, lineRunes[cell.sides])
				c.Repeat(x, y, count, cell.style, r)
				used.add(cell, r)
			}
			x += count
		}
	}
	return used
}

// equalAtStart returns the number of cells up to the first one that differs.
func equalAtStart(cells []cell) (count int) {
	for count < len(cells) && cells[count] == cells[0] {
		count++
	}
	return count
}

// blank reports whether the cells of a row from column x up to, but not including, end are empty.
func (s *sheet) blank(x, end, y int) bool {
	for ; x < end; x++ {
		if c := s.at(x, y); c == nil || !c.empty() {
			return false
		}
	}
	return true
}

// countLeadingBlanks returns the number of empty cells at the beginning of a row.
func (s *sheet) countLeadingBlanks(y int) (count int) {
	for count < s.w && s.at(count, y).empty() {
		count++
	}
	return count
}
