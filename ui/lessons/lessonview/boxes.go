package lessonview

import (
	"fmt"
	"slices"
	"strings"

	"raftviz/ui/grid"
	"raftviz/ui/paint"
)

// This file draws the checkboxes of a question with several marks. They stand in columns, to leave more rows for the picture.

// maxColumns lets nine boxes take three rows.
const maxColumns = 3

// asksForSeveral reports whether the step has a question with several marks.
func (p *page) asksForSeveral() bool { return p.Step.Question != nil && p.Step.Question.Several }

// boxes adds the options with the reader's marks. Bars have a row each.
func (p *page) boxes() {
	isListed := p.loose || p.width >= unwrapped-2*margin
	hasBars := p.hasBarsForBoxes()
	cells := make([]row, len(p.Step.Question.Options))
	for i, o := range p.Step.Question.Options {
		label, style := p.labelBox(i, hasBars)
		cells[i].pieces = slices.Concat(label, p.pieces(o.Text, style))
		if !p.Ran {
			cells[i].item = answerItem(i)
		}
	}
	if !isListed && !hasBars && p.addColumns(cells) {
		return
	}
	for i, cell := range cells {
		from := len(p.rows)
		label, _ := p.labelBox(i, hasBars)
		p.wrapBehind(label, cell.pieces[len(label):]...)
		for r := from; r < len(p.rows); r++ {
			p.rows[r].item = cell.item
		}
		p.enlarge(from)
	}
}

// hasBarsForBoxes reports whether the page has room for a bar for each box. Only a slide gives up its picture for them, and
// only before the answer.
func (p *page) hasBarsForBoxes() bool {
	hasRoom := p.HidesText || p.loose
	switch {
	case p.Votes == nil:
		return false
	case p.Ran:
		return hasRoom
	}
	return p.ShowsVotes && (hasRoom || p.Presented)
}

// labelBox returns what stands before an option, and the style of its text. After the answer, the sign says whether the
// reader's mark is right, and the style whether the option holds. Without marks of the reader, the boxes have the right ones.
func (p *page) labelBox(option int, hasBar bool) (label []paint.Piece, style grid.Style) {
	q := p.Step.Question
	isMarked, holds := q.Includes(p.Chosen, option), q.Includes(p.Right, option)
	sign := paint.Plain("  ")
	switch {
	case !p.Ran:
	case p.Chosen < 0:
		isMarked = holds
	case isMarked == holds:
		sign = paint.In(paint.Good, "✓ ")
	default:
		sign = paint.In(paint.Warn, "✗ ")
	}
	switch {
	case p.Ran && holds:
		style = paint.Good
	case p.Ran:
		style = paint.Dim
	case isMarked:
		style = paint.AccentStrong
	}
	box, number := " [ ] ", fmt.Sprint(option+1)
	if isMarked {
		box = " [x] "
	}
	switch {
	case hasBar:
		box += p.formatBar(option)
	case p.Ran && p.countVotes() > 0: // beside a number, a count would be ambiguous
		number = fmt.Sprintf("%2d×", p.Votes[option])
	}
	return []paint.Piece{sign, paint.In(paint.Accent, number+box)}, style
}

// addColumns adds cells in as many columns as fit, each from its top down. It adds nothing and returns false if two do not fit.
func (p *page) addColumns(cells []row) bool {
	const gap = 2
	for count := min(maxColumns, len(cells)); count > 1; count-- {
		rows, x := make([]row, (len(cells)+count-1)/count), 0
		for column := range slices.Chunk(cells, len(rows)) {
			width := 0
			for y, cell := range column {
				r, cellWidth := &rows[y], paint.Width(cell.pieces)
				r.pieces = slices.Concat(r.pieces, []paint.Piece{paint.Plain(strings.Repeat(" ", x-paint.Width(r.pieces)))}, cell.pieces)
				if cell.item != (row{}).item {
					r.buttons = append(r.buttons, button{x, cellWidth, cell.item})
				}
				width = max(width, cellWidth)
			}
			x += width + gap
		}
		if x-gap <= p.width {
			p.addRows(rows)
			return true
		}
	}
	return false
}

// addRows adds rows, and enlarges those that can be clicked.
func (p *page) addRows(rows []row) {
	for _, r := range rows {
		if p.rows = append(p.rows, r); r.buttons != nil {
			p.enlarge(len(p.rows) - 1)
		}
	}
}

// judgeBoxes adds whether the whole answer is right, or else the sentence for each wrong box.
func (p *page) judgeBoxes() {
	if p.Chosen >= 0 && p.Chosen == p.Right {
		p.wrap("✓ ", paint.In(paint.Good, p.T("all boxes are right")))
	}
	p.mistakes()
}
