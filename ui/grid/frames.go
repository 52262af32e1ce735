package grid

// This file draws frames that can share their borders.

// frameSigns has the sign for each set of the sides left, right, up and down.
var frameSigns = []rune(" ───│╯╰┴│╮╭┬│┤├┼")

// Frames draws a round frame at the edge of each rectangle. A text in an upper or a lower border stays. Lines in the style of
// the frames get junctions where they meet, also those that were drawn before.
func (c Canvas) Frames(style Style, frames ...Rect) {
	area := c.clip
	sides := make([]uint8, area.W*area.H)
	for _, r := range frames {
		r = c.OnScreen(r)
		r.X, r.Y = r.X-area.X, r.Y-area.Y
		addSides(sides, area.W, r)
	}
	for y := range area.H {
		row := sides[y*area.W:][:area.W]
		c.g.drawBorders(area.X, area.Y+y, row, style)
	}
	for y := range area.H {
		for x, own := range c.g.cells[(area.Y+y)*c.g.w+area.X:][:area.W] {
			if own.style == style {
				c.joinLine(area.X+x, area.Y+y, sides[y*area.W+x], style)
			}
		}
	}
}

// addSides notes for each cell of a frame the sides that its line touches. sides has rows of that width.
func addSides(sides []uint8, width int, r Rect) {
	if r.W < 2 || r.H < 2 {
		return
	}
	for x := r.X; x < r.Right()-1; x++ {
		for _, y := range [...]int{r.Y, r.Bottom() - 1} {
			sides[y*width+x] |= right
			sides[y*width+x+1] |= left
		}
	}
	for y := r.Y; y < r.Bottom()-1; y++ {
		for _, x := range [...]int{r.X, r.Right() - 1} {
			sides[y*width+x] |= down
			sides[(y+1)*width+x] |= up
		}
	}
}

// drawBorders draws the lines of a row from column x on. A horizontal line keeps a blank beside each text.
func (g *Grid) drawBorders(x, y int, sides []uint8, style Style) {
	row := g.cells[y*g.w+x:][:len(sides)]
	hasLine := false
	for i, s := range sides {
		switch {
		case s == 0:
		case s&(left|right|down) == left|right:
			hasLine = true
		default:
			g.set(x+i, y, frameSigns[s], 1, style)
		}
	}
	for start := 0; hasLine && start < len(row); start++ {
		end := start
		for end < len(row) && sides[end] != 0 && row[end] == (cell{r: ' '}) {
			end++
		}
		if end > start {
			fillGap(row[start-1:end+1], style)
			start = end
		}
	}
}

// fillGap draws a line into the blanks between the first and the last cell. A short gap between two texts stays.
func fillGap(cells []cell, style Style) {
	const longestGap = 3
	blanks, texts := cells[1:len(cells)-1], 0
	isText := func(c cell) bool { return c.style != style && c.r != ' ' }
	if isText(cells[0]) {
		blanks, texts = blanks[1:], texts+1
	}
	if isText(cells[len(cells)-1]) && len(blanks) > 0 {
		blanks, texts = blanks[:len(blanks)-1], texts+1
	}
	if texts == 2 && len(cells)-2 <= longestGap {
		return
	}
	for i := range blanks {
		blanks[i] = cell{'─', style}
	}
}

// joinLine gives a cell of a line the sign for its own sides, and for the straight lines that end at it.
func (c Canvas) joinLine(x, y int, sides uint8, style Style) {
	own := &c.g.cells[y*c.g.w+x]
	has := func(x, y int, sign rune) bool {
		return c.clip.Contains(x, y) && c.g.cells[y*c.g.w+x] == cell{sign, style}
	}
	switch own.r {
	case '│':
		sides = up | down
		if has(x-1, y, '─') {
			sides |= left
		}
		if has(x+1, y, '─') {
			sides |= right
		}
	case '─':
		sides |= left | right
		if has(x, y-1, '│') {
			sides |= up
		}
		if has(x, y+1, '│') {
			sides |= down
		}
	default:
		return
	}
	own.r = frameSigns[sides]
}
