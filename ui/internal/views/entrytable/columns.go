package entrytable

import (
	"slices"
	"sort"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/ui/grid"
	"raftviz/ui/internal/pane/notate"
)

// This file divides the indexes into columns. Within a column, each place has the same kind of cell.

// column has some consecutive indexes.
type column struct {
	view.Span
	width int
}

// chooseColumns returns the columns that fit in a width. Up to maxSingles of the newest indexes get a column each. It leaves
// out the oldest columns only if all of them are folded.
func (n *node) chooseColumns(places []row, maxSingles, width int) (columns []column) {
	for singles := maxSingles; singles >= 0; singles-- {
		if columns = n.divide(places, singles); measureColumns(columns) <= width {
			return columns
		}
	}
	for len(columns) > 1 && measureColumns(columns) > width-grid.Width(cutSign) {
		columns = columns[1:]
	}
	return columns
}

// cutSign stands for the oldest columns.
const cutSign = "…"

func measureColumns(columns []column) (width int) {
	for _, c := range columns {
		width += c.width
	}
	return width
}

// divide returns the fewest columns in which so many of the newest indexes stand alone.
func (n *node) divide(places []row, singles int) []column {
	ends := n.borders()
	newest := slices.Max(ends)
	for i := range min(uint64(singles), newest) {
		ends = append(ends, newest-i-1)
	}
	slices.Sort(ends)
	var spans []view.Span
	first := uint64(1)
	for _, end := range ends {
		for first <= end {
			last := findLastAlike(places, first, end)
			folds := last+uint64(singles) <= newest || !hasEntry(places, last)
			if before := len(spans) - 1; folds && before >= 0 && areAlike(places, spans[before].Last, first) {
				spans[before].Last = last
			} else {
				spans = append(spans, view.Span{First: first, Last: last})
			}
			first = last + 1
		}
	}
	return say.Each(spans, func(s view.Span) column { return column{s, measureSpan(places, s)} })
}

// findLastAlike returns the last index up to end that is like first. Between two borders, no kind of cell comes back.
func findLastAlike(places []row, first, end uint64) uint64 {
	return first + uint64(sort.Search(int(end-first), func(i int) bool { return !areAlike(places, first, first+uint64(i)+1) }))
}

// hasEntry reports whether a place has an entry with an index, and not only a snapshot of it.
func hasEntry(places []row, index uint64) bool {
	return slices.ContainsFunc(places, func(r row) bool { return r.at(index).term != 0 })
}

func areAlike(places []row, a, b uint64) bool {
	return !slices.ContainsFunc(places, func(r row) bool { return r.at(a).kind != r.at(b).kind })
}

// measureSpan returns the width of the widest cell of a column, with its edges.
func measureSpan(places []row, s view.Span) (width int) {
	for _, r := range places {
		width = max(width, len(formatCell(r.at(s.Last), s))+len("[]"))
	}
	return width
}

// formatCell returns "2/5" for one entry, and "1-4" for several.
func formatCell(c cell, s view.Span) string {
	if s.Len() == 1 && c.term != 0 {
		return notate.Position(c.term, s.Last)
	}
	return notate.Indexes(s)
}
