package ready

import (
	"strings"
	"testing"

	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/frametest"
	"raftviz/ui/grid"
	"raftviz/ui/internal/views/ready/codepane"
	"raftviz/ui/lang"
)

var ledInLanes = []string{"cluster seed=5 raft=3.7 async=true", "settle", "campaign 1", "settle"}

func TestLanes(t *testing.T) {
	for name, c := range map[string]struct {
		node  view.NodeID
		lines []string
	}{
		"a stalled disk":   {1, script(ledInLanes, "stall 1 30 lane=append", "put x 1", "settle", "put y 2", "ready 1 lane=raft")},
		"a follower saves": {2, script(ledInLanes, "put x 1", "ready 1", "deliver ->2", "stage 2 2")},
		"responses wait":   {1, script(ledInLanes, "put x 1", "ready 1 lane=raft", "ready 1 lane=append")},
		"a crash":          {2, script(ledInLanes, "crash 2 at send-responses", "put x 1", "settle")},
	} {
		t.Run(name, func(t *testing.T) {
			f := frameOf(t, c.node, c.lines...)
			g := grid.New(120, 38)
			part := func(x, y, w, h int) grid.Canvas { return g.Canvas().Sub(grid.Rect{X: x, Y: y, W: w, H: h}) }
			Draw(f, part(0, 0, 100, 7))
			codepane.DrawLoop(f, part(0, 7, 74, 17))
			f.RealSource = true
			codepane.DrawSource(f, part(76, 7, 44, 17))
			codepane.DrawLoop(f, part(0, 24, 80, 2))
			codepane.DrawLoop(f, part(0, 27, 35, 11))
			f.Language = lang.Chinese
			codepane.DrawLoop(f, part(37, 27, 60, 11))
			frametest.RequireEqual(t, g)
		})
	}
}

// The steps that took the Ready and sent its messages are older than frame.LookBack.
func TestAReadyThatHasWaitedForLongKeepsItsState(t *testing.T) {
	f := frameOf(t, 1, script(ledInLanes, "stall 1 90 lane=append", "put x 1", "run 89", "tick all", "stage 1 lane=append")...)
	if len(f.Ready) != 1 || f.At <= frame.LookBack {
		t.Fatalf("%d steps of the Ready are known at step %d, want only the last one", len(f.Ready), f.At)
	}
	got := fieldsPane(f, 120)
	for _, want := range []string{"stage 3 of 4", "WAL     ✓ on disk", "network ✓ sent"} {
		if !strings.Contains(got, want) {
			t.Errorf("%q is not shown:\n%s", want, got)
		}
	}
}
