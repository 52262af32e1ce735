package frame

import (
	"testing"

	"raftviz/cluster/view"
	"raftviz/ui/internal/pane/ringlayout"
)

func TestALargerScreenNeverHasFewerRowsOfTheTable(t *testing.T) {
	for name, s := range map[string]Screen{
		"view 2":     {Page: ReadyPage, Nodes: 3},
		"async":      {Page: ReadyPage, Nodes: 3, NamesStages: true},
		"a program":  {Page: ReadyPage, Nodes: 3, Kind: view.SteppedProgram},
		"the ring":   {Nodes: 3, Ring: ringlayout.Spec{Nodes: 3}},
		"the row":    {Nodes: 3},
		"five boxes": {Nodes: 5},
		"nine":       {Nodes: 9, Ring: ringlayout.Spec{Nodes: 9}},
	} {
		s.Places, s.HasClock = true, true
		rowsAt := func(w, h int) int {
			s.W, s.H = w, h
			return Compute(s).Panes[EventsPane].H
		}
		for w := FullWidth; w < 240; w++ {
			for h := FullHeight; h < 80; h++ {
				if rows := rowsAt(w, h); rowsAt(w+1, h) < rows || rowsAt(w, h+1) < rows {
					t.Fatalf("%s: %dx%d has %d rows, a wider screen %d, and a higher one %d", name, w, h, rows, rowsAt(w+1, h), rowsAt(w, h+1))
				}
			}
		}
	}
}
