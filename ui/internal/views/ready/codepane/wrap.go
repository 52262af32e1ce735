package codepane

import (
	"slices"
	"strings"

	"raftviz/ui/grid"
	"raftviz/ui/internal/views/walkpane"
	"raftviz/ui/paint"
)

// A pane below one of these sizes cuts a long line, because its rest would push too much other code out.
const (
	minWrappedRows, minWrappedColumns         = 6, 20
	minRowsForComments, minColumnsForComments = 11, 48
)

// addWrapped adds a line of a program in as many rows as its code needs. Its remark and its values follow the code in the last
// row, and take no further one, so that no line moves when a statement has run.
func (l *listing) addWrapped(r codeRow, values []paint.Piece) {
	code := strings.TrimLeft(r.text, "\t")
	tabs := r.text[:len(r.text)-len(code)]
	more := codeRow{text: tabs + "\t\t", isPresent: r.isPresent}
	room, moreRoom := l.width-(codeRow{text: tabs}).width(l.shift), l.width-more.width(l.shift)
	values = withRemark(r.remark, values)
	fits := values == nil && grid.Width(code) <= room
	hasRoom := l.height >= minWrappedRows && moreRoom >= minWrappedColumns
	if strings.HasPrefix(code, "//") {
		hasRoom = hasRoom && l.height >= minRowsForComments && l.width >= minColumnsForComments
	}
	if fits || !hasRoom {
		l.rows = append(l.rows, r)
		return
	}
	if grid.Width(code) <= room && grid.Width(code)+len(valueGap)+paint.Width(values) > room { // it keeps its single row
		code = withoutFieldNames(code)
	}
	rows := walkpane.Wrap(highlight(nil, strings.ReplaceAll(code, "\t", " ")), room, moreRoom)
	if len(rows) > 1 {
		room = moreRoom
	}
	last := len(rows) - 1
	switch free := room - paint.Width(rows[last]) - len(valueGap); {
	case values == nil || free < 1:
	case free >= min(paint.Width(values), minCutValues):
		rows[last] = slices.Concat(rows[last], paint.CellOf(paint.Text, valueGap), values)
	default:
		rows[last] = slices.Concat(rows[last], paint.CellOf(paint.Dim, " …"))
	}
	r.remark = ""
	for _, pieces := range rows {
		r.pieces = pieces
		l.rows, r = append(l.rows, r), more
	}
}

// withRemark returns the values of a line behind its remark, nil if it has neither.
func withRemark(remark string, values []paint.Piece) []paint.Piece {
	switch {
	case remark == "":
		return values
	case values == nil:
		return paint.CellOf(paint.Dim, remark)
	}
	return slices.Concat(paint.CellOf(paint.Dim, remark+valueGap), values)
}

// minCutValues is the least room in which the beginning of some values says something.
const minCutValues = 20

// valueGap stands between a line and its values.
const valueGap = "  "
