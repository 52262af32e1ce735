package walkpane

import (
	"strings"

	"raftviz/ui/grid"
	"raftviz/ui/paint"
)

// Wrap breaks code or a value into rows. The first row has at most firstWidth columns, and each other one width. A row ends
// after a comma, a blank or a parenthesis if that leaves it at least half full.
func Wrap(ps []paint.Piece, firstWidth, width int) (rows [][]paint.Piece) {
	var whole strings.Builder
	for _, p := range ps {
		whole.WriteString(p.Text)
	}
	rest := whole.String()
	for room := firstWidth; grid.WidthUpTo(rest, room) > room; room = width {
		end := endOfRow(rest, room)
		next := len(rest) - len(strings.TrimLeft(rest[end:], " "))
		row, _ := cut(ps, len(strings.TrimRight(rest[:end], " ")))
		_, ps = cut(ps, next)
		if rows, rest = append(rows, row), rest[next:]; rest == "" {
			return rows
		}
	}
	return append(rows, ps)
}

// endOfRow returns the length in bytes of the first row of a text that is wider than width. The row has at least one sign.
func endOfRow(text string, width int) (end int) {
	for {
		sign, signWidth := grid.First(text[end:])
		if width -= signWidth; width < 0 && end > 0 || sign == "" {
			break
		}
		end += len(sign)
	}
	if comma := strings.LastIndex(text[:end], ", "); comma >= end/2 {
		return comma + 1
	}
	if strings.HasPrefix(text[end:], " ") {
		return end
	}
	if gap := strings.LastIndexAny(text[:end], " ("); gap >= end/2 {
		return gap + 1
	}
	return end
}

// cut divides pieces after a number of bytes.
func cut(ps []paint.Piece, bytes int) (head, tail []paint.Piece) {
	for i, p := range ps {
		if bytes < len(p.Text) {
			head = append(ps[:i:i], paint.In(p.Style, p.Text[:bytes]))
			return head, append([]paint.Piece{paint.In(p.Style, p.Text[bytes:])}, ps[i+1:]...)
		}
		bytes -= len(p.Text)
	}
	return ps, nil
}
