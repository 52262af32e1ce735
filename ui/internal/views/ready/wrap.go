package ready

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

// addWrapped adds a line of a program in as many rows as it needs. Its remark and its values follow the code, if possible in
// the same row.
func (l *listing) addWrapped(r codeRow, values []paint.Piece) {
	code := strings.TrimLeft(r.text, "\t")
	tabs := r.text[:len(r.text)-len(code)]
	more := codeRow{text: tabs + "\t\t", isPresent: r.isPresent}
	room, moreRoom := l.width-(codeRow{text: tabs}).width(l.shift), l.width-more.width(l.shift)
	if r.remark != "" {
		values = slices.Concat([]paint.Piece{paint.Label(r.remark + " ")}, values)
	}
	fits := values == nil && grid.Width(code) <= room
	hasRoom := l.height >= minWrappedRows && moreRoom >= minWrappedColumns
	if strings.HasPrefix(code, "//") {
		hasRoom = hasRoom && l.height >= minRowsForComments && l.width >= minColumnsForComments
	}
	if fits || !hasRoom {
		l.rows = append(l.rows, r)
		return
	}
	if grid.Width(code)+len(valueGap)+paint.Width(values) > room {
		code = withoutFieldNames(code)
	}
	rows := walkpane.Wrap(highlight(nil, strings.ReplaceAll(code, "\t", " ")), room, moreRoom)
	if len(rows) > 1 {
		room = moreRoom
	}
	last := len(rows) - 1
	if joined := slices.Concat(rows[last], text(valueGap), values); values != nil && paint.Width(joined) <= room {
		rows[last] = joined
	} else if values != nil {
		rows = append(rows, walkpane.Wrap(values, moreRoom, moreRoom)...)
	}
	r.remark = ""
	for _, pieces := range rows {
		r.pieces = pieces
		l.rows, r = append(l.rows, r), more
	}
}

// valueGap stands between a line and its values.
const valueGap = "  "
