package spacetime

import (
	"testing"

	"raftviz/ui/grid"
)

func TestASheetShowsRunesThatNoLegendHas(t *testing.T) {
	s, g := &sheet{w: 1, h: 1, cells: make([]cell, 1)}, grid.New(1, 1)
	s.put(0, 0, '⬡', 0)
	s.show(g.Canvas())
	if got := g.Render(grid.Plain()); got != "⬡" {
		t.Errorf("the sheet shows %q, want ⬡", got)
	}
}
