package frame

import (
	"testing"

	"raftviz/cluster/view"
	"raftviz/ui/internal/pane/ringlayout"
)

func TestTheRingTakesNoRowFromTheSourceOfAProgram(t *testing.T) {
	codeRows := func(s Screen) int {
		l := Compute(s)
		return l.Panes[SourcePane].H + l.Panes[StagesPane].H
	}
	for _, size := range [][2]int{{80, 24}, {100, 30}, {120, 35}, {160, 45}, {200, 50}} {
		for _, nodes := range []int{3, 5} {
			row := Screen{W: size[0], H: size[1], Nodes: nodes, Page: ClusterPage, Kind: view.SteppedProgram, HasClock: true}
			ring := row
			ring.Ring = ringlayout.Spec{Nodes: nodes, Level: ringlayout.WithNumbers}
			if got, want := codeRows(ring), max(codeRows(row), 1); got < want || Compute(ring).Ring.Nodes == 0 {
				t.Errorf("%d nodes at %v have %d rows of code beside the ring, want %d", nodes, size, got, want)
			}
		}
	}
}
