package scene

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"raftviz/ui/frame"
	"raftviz/ui/frametest"
	"raftviz/ui/grid"
)

// This file has the laws of the frames. They hold for random steps of runs with faults, in each view and at each size.

var sizesWithFrames = [][2]int{{80, 24}, {100, 30}, {120, 35}, {170, 45}}

// visitRandomSteps calls visit for some steps of a run, for each view and size. isFirst is set when the view or the size changes.
func visitRandomSteps(t *testing.T, visit func(f *frame.Frame, w, h int, isFirst bool)) {
	const steps = 6
	for _, nodes := range []int{3, 4, 5, 7} {
		f := frametest.Of(t, frame.ClusterPage, fmt.Sprintf("cluster seed=%d nodes=%d heartbeat=3 snapshot=4", nodes, nodes),
			"link all delay=0..1 loss=10%", "until leader != 0", "put x 1", "run 4", "isolate 1", "put y 2", "run 25", "heal", "crash 2", "run 6")
		random := rand.New(rand.NewPCG(uint64(nodes), 0))
		for _, size := range sizesWithFrames {
			for _, f.Page = range frame.PagesOf(false) {
				f.Ring = f.Page != frame.ClusterPage || random.IntN(4) > 0
				for i := range steps {
					showStep(f, 1+random.IntN(f.Newest))
					visit(f, size[0], size[1], i == 0)
				}
			}
		}
	}
}

func TestFramesAreClosedAndNothingCoversANode(t *testing.T) {
	visitRandomSteps(t, func(f *frame.Frame, w, h int, _ bool) {
		screen := Draw(f, w, h).Render(grid.Plain())
		frametest.CheckFrames(t, screen, DrawnLayout(f, w, h), f.HitAreas)
	})
}

func TestAStepMovesNoPanel(t *testing.T) {
	// These views give the rows that their lists do not need to the Ready.
	growing := []frame.Page{frame.LogsPage, frame.ProgressPage, frame.KeyValuePage}
	var first []frame.Panel
	visitRandomSteps(t, func(f *frame.Frame, w, h int, isFirst bool) {
		l := DrawnLayout(f, w, h)
		if isFirst {
			first = l.Panels()
		}
		if now := l.Panels(); !slices.Equal(now, first) && !slices.Contains(growing, f.Page) {
			t.Fatalf("the panels of the view %v move from %v to %v:\n%s", f.Page, first, now, Draw(f, w, h).Render(grid.Plain()))
		}
	})
}
