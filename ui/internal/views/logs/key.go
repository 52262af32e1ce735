package logs

import (
	"slices"

	"raftviz/cluster/view"
	"raftviz/ui/grid"
	"raftviz/ui/internal/pane/notate"
	"raftviz/ui/paint"
)

// key returns the meaning of each sign at the indexes from..to-1, the most important first. Each begins with two blanks.
func (s *sheet) key(from, to uint64) (groups [][]paint.Piece) {
	add := func(has func(col *column, i uint64) bool, meaning ...paint.Piece) {
		if s.anyCell(from, to, has) {
			groups = append(groups, append([]paint.Piece{paint.Plain("  ")}, meaning...))
		}
	}
	addMark := func(has func(col *column, i uint64) bool, m mark) { add(has, paint.In(m.style, s.f.Say(m.word))) }
	left, right := notate.Brackets(s.f)
	add(func(col *column, i uint64) bool { return col.Log.Entry(i) != nil && i <= col.Commit },
		paint.In(paint.Faint, "▐"), paint.In(paint.Shaded, s.f.T("known as committed")), paint.In(paint.Faint, "▌"))
	addMark(s.hasConflict, conflict)
	addMark(s.isHeldBack, heldBack)
	add(func(col *column, i uint64) bool { return col.Log.Entry(i) != nil && i > col.Commit },
		paint.Label(left), paint.Label(s.f.T("not known as committed")), paint.Label(right))
	addMark(func(col *column, i uint64) bool { return s.arriving[place{col.ID, i}] != nil }, coming)
	add(func(col *column, i uint64) bool { return i < col.Log.First() }, paint.In(paint.Faint, s.f.T("░ compacted")))
	add(func(col *column, i uint64) bool { return i > col.Log.Last() }, paint.In(paint.Faint, s.f.T("· missing")))
	return groups
}

// drawKey draws as much of the key as fits in a row, and returns the rest.
func drawKey(row grid.Canvas, groups [][]paint.Piece) (rest [][]paint.Piece) {
	for x := 1; len(groups) > 0 && x+paint.Width(groups[0]) < row.W(); groups = groups[1:] {
		x = paint.Write(row, x, 0, row.W(), groups[0]...)
	}
	return groups
}

// fitKeyInHeading returns as much of the key as fits beside a title in a heading of that width.
func fitKeyInHeading(width int, title []paint.Piece, groups [][]paint.Piece) []paint.Piece {
	if len(groups) == 0 {
		return nil
	}
	groups = slices.Concat([][]paint.Piece{groups[0][1:]}, groups[1:]) // without the blanks before it
	return paint.Beside(width, title, paint.Fitting(width-paint.Width(title)-9, groups...)...)
}

// anyCell reports whether a condition holds for one of the indexes from..to-1 of a known log.
func (s *sheet) anyCell(from, to uint64, holds func(col *column, i uint64) bool) bool {
	for k := range s.columns {
		col := &s.columns[k]
		for i := s.endOfRow(from); i < to && !col.Unknown.Has(view.FactLog); i = s.endOfRow(i + 1) {
			if holds(col, i) {
				return true
			}
		}
	}
	return false
}
