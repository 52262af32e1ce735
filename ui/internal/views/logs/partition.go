package logs

import (
	"slices"
	"strings"

	"raftviz/cluster/view"
	"raftviz/ui/grid"
	"raftviz/ui/paint"
)

// wall is the sign between two groups of a partition. A slash would look like a part of term/index here.
const wall = "║"

// groupOf returns the number of a node's group in a partition. It is 0 for the nodes in no group, which are together.
func (s *sheet) groupOf(id view.NodeID) int {
	links := s.f.View().Links
	if links == nil {
		return 0
	}
	return 1 + slices.IndexFunc(links.Groups, func(g []view.NodeID) bool { return slices.Contains(g, id) })
}

// drawWalls draws a wall over the whole canvas between two neighbouring columns that a partition separates.
func (s *sheet) drawWalls(c grid.Canvas) {
	for i, col := range s.columns[1:] {
		if s.groupOf(s.columns[i].ID) == s.groupOf(col.ID) {
			continue
		}
		for y := range c.H() {
			c.Text(col.x-1, y, paint.Warn, wall)
		}
	}
}

// partition returns the groups of a partition for the title: "partition: n1 n3 ║ n2". The walls alone do not say that
// n1 and n3 are together. It returns nil if there is no partition.
func (s *sheet) partition() []paint.Piece {
	var numbers []int
	var groups []string
	for _, col := range s.columns {
		if i := slices.Index(numbers, s.groupOf(col.ID)); i >= 0 {
			groups[i] += " " + s.f.Node(col.ID)
		} else {
			numbers, groups = append(numbers, s.groupOf(col.ID)), append(groups, s.f.Node(col.ID))
		}
	}
	if len(groups) < 2 {
		return nil
	}
	return []paint.Piece{paint.Plain("  "), paint.In(paint.Warn, s.f.F("partition: %s", strings.Join(groups, " "+wall+" ")))}
}
