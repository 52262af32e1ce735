package codepane

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/code/nodecode"
	"raftviz/ui/internal/views/ready/readystate"
	"raftviz/ui/paint"
)

// listing is the content of the pane.
type listing struct {
	// width and height are the room for the code, in cells.
	width, height int
	// y is the row of the screen in which that room begins.
	y           int
	file, title string
	// isModel is set for the code of the small node, which the lab only shows.
	isModel bool
	// notes stand above the rows. They do not change with a step. Only rows scroll.
	notes []string
	rows  []codeRow
	// The foot has what comes and goes with a step, so that the rows stay in their places. footRows is its height, and
	// footTitle its heading while it is empty.
	footRows  int
	footTitle string
	// below has lines of other functions, and difference says what the code would do differently. values has what the last
	// statement of a program has done. All stand in the foot.
	below      []codeRow
	difference string
	values     []paint.Piece
	// calls is the number of the calls that process a Ready, if the first row counts those without room. Else it is 0.
	calls int
	// keptRows is the number of rows that a long difference must leave.
	keptRows int
	// top is the first visible row of a long listing.
	top int
	// end is the index of the first row that a new page need not show, 0 for none.
	end int
	// shift is the number of columns of indentation that no row gets.
	shift int
	// A lesson points at markedRows rows from firstMarked on.
	firstMarked, markedRows int
}

// alignLeft removes the indentation that all rows have, and as much more as the longest row needs.
func (l *listing) alignLeft() {
	l.shift = indentation(l.rows[0].text)
	for _, r := range l.rows {
		l.shift = max(l.shift, indentation(r.text)+len(withoutFieldNames(strings.TrimLeft(r.text, "\t")))-l.width)
	}
}

// rowsAbove returns the most rows that the notes take.
func (l *listing) rowsAbove() (rows int) {
	for _, note := range l.notes {
		rows += len(grid.Wrap(note, l.width))
	}
	return rows
}

// rowsBelow returns the height of the lines of other functions, with their heading.
func (l *listing) rowsBelow() int {
	if len(l.below) == 0 {
		return 0
	}
	return 1 + len(l.below)
}

// find returns the index of the first row for which a condition holds, -1 for none.
func (l *listing) find(holds func(codeRow) bool) int { return slices.IndexFunc(l.rows, holds) }

func isPresent(r codeRow) bool { return r.isPresent }

// firstRow returns the first visible row in a window of that height. The rows stay in their places while the present line is
// among them, and then turn by most of a page.
func (l *listing) firstRow(height int) int {
	present := l.find(isPresent)
	if present < 0 && !slices.ContainsFunc(l.below, isPresent) {
		present = l.find(func(r codeRow) bool { return r.hasMark && r.state == readystate.Next })
	}
	top, page := l.top, max(height*2/3, 1)
	for present >= 0 && present < top {
		top -= page
	}
	margin := 1 // the rest of a program's long line
	if l.isModel {
		margin = 0
	}
	for present >= top+max(height-margin, 1) && top+height < len(l.rows) {
		top += page
	}
	if present < l.end && top > l.top {
		top = min(top, max(l.end-height, l.top))
	}
	if l.markedRows > 0 {
		top = min(max(top, l.firstMarked+l.markedRows-height), l.firstMarked)
	}
	return top
}

// leastRows is the number of rows of code that the notes and the foot leave.
const leastRows = 4

// drawAround draws the notes and the foot, and returns the part between them. The code begins in column x. A difference
// without room in the foot covers rows, because the marks would say something false without it.
func (l *listing) drawAround(c grid.Canvas, x int) (rest grid.Canvas) {
	top := 0
	for _, note := range l.notes {
		lines := grid.Wrap(note, c.W()-markColumn-1)
		if top+len(lines)+min(leastRows, len(l.rows)) > c.H() {
			break
		}
		top = writeLines(c, top, lines)
	}
	difference := grid.Wrap(l.difference, c.W()-markColumn-1)
	if l.difference == "" || len(difference)+l.keptRows > c.H()-top {
		difference = nil
	}
	foot := min(l.footRows, max(c.H()-top-min(leastRows, len(l.rows)), 0))
	needed := len(difference)
	if slices.ContainsFunc(l.below, isPresent) {
		needed++
	}
	if coversPresent := l.find(isPresent)-l.top >= c.H()-top-needed; needed > foot && coversPresent { // it covers the first rows instead
		top, l.top, needed = writeLines(c, top, difference), l.top+len(difference), needed-len(difference)
		difference = nil
	}
	height := max(min(len(l.rows), c.H()-top-max(foot, needed)), 0)
	l.drawFoot(c.Sub(grid.Rect{Y: top + height, W: c.W(), H: c.H() - top - height}), x, difference)
	return c.Sub(grid.Rect{Y: top, W: c.W(), H: height})
}

// writeLines writes the lines of a note from row y on, and returns the row after them.
func writeLines(c grid.Canvas, y int, lines []string) int {
	for i, line := range lines {
		c.Text(markColumn, y+i, paint.Dim, line)
	}
	return y + len(lines)
}

// headedFoot is the least height of a foot that has a heading while it is empty.
const headedFoot = 3

// drawFoot draws the lines of other functions, and then the lines of the difference. The present line comes first if not all
// have room, and the others are counted.
func (l *listing) drawFoot(c grid.Canvas, x int, difference []string) {
	below, room := l.below, c.H()-len(difference)
	isWanted := len(below) > 0 || l.footTitle != "" && l.footRows >= headedFoot
	if isWanted && room > len(below) {
		c, room = paint.Heading(c, paint.CellOf(paint.Dim, cmp.Or(nameFunctions(below, x > markColumn), l.footTitle))), room-1
	}
	if len(below) > room {
		first := max(slices.IndexFunc(below, isPresent)-room+1, 0)
		below = below[min(first, len(below)):][:max(room, 0)]
	}
	for y, r := range below {
		r.draw(c.Row(y), x, 0)
	}
	if hidden := len(l.below) - len(below); hidden > 0 && len(below) > 0 {
		c.Right(c.W()-1, len(below)-1, paint.Dim, fmt.Sprint(" +", hidden))
	}
	writeLines(c, len(below), difference)
	paint.Paragraph(c, markColumn+2, 0, c.W()-1, c.H(), l.values...)
}

// nameFunctions returns the names of the functions that have some rows.
func nameFunctions(rows []codeRow, withFiles bool) string {
	var names []string
	for _, r := range rows {
		name := r.line.Function().Name
		if withFiles {
			name += " (" + r.line.File() + ")"
		}
		names = append(names, name)
	}
	return strings.Join(slices.Compact(names), ", ")
}

// countHiddenCalls writes beside the first visible row without a remark how many calls of the loop are out of sight.
func (l *listing) countHiddenCalls(f *frame.Frame, visible []codeRow) {
	sites, hidden := nodecode.Find(), l.calls
	for _, r := range slices.Concat(visible, l.below) {
		if sites.Take < r.line && r.line <= sites.Stages[view.Advance] {
			hidden--
		}
	}
	if hidden <= 0 {
		return
	}
	count := f.Plural(hidden, "+1 call", "+%d calls")
	hasRoom := func(r codeRow) bool {
		return r.remark == "" && r.note == "" && r.width(l.shift)+1+grid.Width(count) <= l.width
	}
	if i := slices.IndexFunc(visible, hasRoom); i >= 0 {
		visible[i].remark = count
		visible[i].showsStage = visible[i].showsStage && visible[i].width(l.shift)+grid.Width(count)+len(visible[i].stage.String())+1 < l.width
	}
}

// draw draws the listing below the title of its pane. decorate adds to a row what depends on the user's selection.
func (l *listing) draw(f *frame.Frame, c grid.Canvas, x int, decorate func(row grid.Canvas, r codeRow)) {
	c = l.drawAround(c, x)
	item := func(r codeRow) frame.Item {
		if r.number == 0 {
			return frame.Item{}
		}
		return frame.Item{Kind: frame.Code, Step: f.At, Name: cmp.Or(r.file, l.file), Number: uint64(r.number)}
	}
	cursor, top := f.Cursors[frame.SourcePane], max(min(l.firstRow(c.H()), len(l.rows)-c.H()), 0)
	l.countHiddenCalls(f, l.rows[top:min(top+c.H(), len(l.rows))])
	f.List(c, frame.List{
		Pane: frame.SourcePane, Len: len(l.rows), Item: func(i int) frame.Item { return item(l.rows[i]) },
		Chosen: l.find(func(r codeRow) bool { return cursor.Kind == frame.Code && item(r) == cursor }),
		Near:   top + c.H()/3, // a list has a third of its rows above this one
		Draw: func(row grid.Canvas, i int) {
			r := l.rows[i]
			end := x + r.width(l.shift) + grid.Width("  "+r.remark+" "+r.stage.String()) + 1 + f.Margin()
			if r.showsStage && (r.remark == "" || end <= row.W()) {
				row.Right(row.W()-f.Margin(), 0, paint.Dim, r.stage.String())
			}
			r.draw(row, x, l.shift)
			decorate(row, r)
		},
	})
}
