package scene

import (
	"testing"

	"raftviz/ui/frame"
	"raftviz/ui/frametest"
	"raftviz/ui/grid"
)

// The header describes the cluster only if the top bar has not.
func TestATopBarWithoutARowDescribesNothing(t *testing.T) {
	f := frametest.Of(t, frame.ClusterPage, "cluster")
	for rows, want := range []bool{false, true} {
		bar := grid.New(160, 1).Canvas().Sub(grid.Rect{W: 160, H: rows})
		if got := drawTopBar(f, bar, &frame.Layout{HasFrames: true}); got != want {
			t.Errorf("with %d rows, the cluster is described: %v", rows, got)
		}
	}
}
