package logs

import (
	"strconv"

	"raftviz/cluster/view"
	"raftviz/ui/grid"
)

// fold returns the indexes that share a row. A row ends wherever a mark or a sign of some log changes.
func (s *sheet) fold(nodes []*view.Node) view.Folds {
	v := s.f.View()
	if !v.HasFill() {
		return nil
	}
	ends := []uint64{s.held, v.Committed.Index}
	for _, n := range nodes {
		at := marksOf(s.f.View(), n, s.lead)
		ends = append(ends, at[:]...)
	}
	for _, m := range v.Messages {
		if first, last := carriedBy(m.Message); 0 < first && first <= last {
			ends = append(ends, first-1, last)
		}
	}
	return v.FoldLogs(nodes, ends...)
}

// rowOf returns the row that has an index. It is negative for an index before the first row.
func (s *sheet) rowOf(index uint64) int { return int(s.folds.Row(index)) - int(s.first) }

// indexesIn returns the indexes of a row.
func (s *sheet) indexesIn(row int) view.Span { return s.folds.In(s.first + uint64(row)) }

// endOfRow returns the last index in the row of an index.
func (s *sheet) endOfRow(index uint64) uint64 { return s.folds.Around(index).Last }

// widestIndex returns the width of the widest label of a row.
func (s *sheet) widestIndex() int {
	width := len(strconv.FormatUint(s.last, 10))
	for _, span := range s.folds {
		if span.Last <= s.last {
			width = max(width, grid.Width(span.String()))
		}
	}
	return width
}
