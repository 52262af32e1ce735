package spacetime

import (
	"testing"

	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/frametest"
	"raftviz/ui/grid"
)

// busy returns a frame of nine nodes that always have messages in flight. It keeps the steps that
// it has read, as the program does.
func busy(t testing.TB) *frame.Frame {
	f := frametest.Of(t, frame.SpaceTimePage, "cluster nodes=9 seed=7 delay=1", "until leader != 0",
		"put a 1", "run 4", "put b 2", "run 3", "put c 3", "run 3", "put d 4", "run 6")
	kept := make([]*view.Step, f.Newest+1)
	for i := range kept {
		kept[i] = f.Step(i)
	}
	f.Step = func(i int) *view.Step { return kept[i] }
	return f
}

// BenchmarkDraw draws the diagram on a screen of 200x60.
func BenchmarkDraw(b *testing.B) {
	f := busy(b)
	b.ReportAllocs()
	for b.Loop() {
		g := grid.New(200, 54)
		f.HitAreas = f.HitAreas[:0]
		Draw(f, g.Canvas())
	}
}

// TestDrawAllocatesLittle allows the pane half of the allocations that a whole screen may make.
func TestDrawAllocatesLittle(t *testing.T) {
	f := busy(t)
	g := grid.New(200, 54)
	if n := testing.AllocsPerRun(10, func() {
		f.HitAreas = f.HitAreas[:0]
		Draw(f, g.Canvas())
	}); n > 250 {
		t.Errorf("drawing makes %v allocations, want at most 250", n)
	}
}

// BenchmarkDrawIdle draws a cluster that has sent only heartbeats for long, so the diagram reads as many steps as it may.
func BenchmarkDrawIdle(b *testing.B) {
	f := frametest.Of(b, frame.SpaceTimePage, "cluster nodes=9 seed=7", "until leader != 0", "run 60", "back 600")
	for b.Loop() {
		f.HitAreas = f.HitAreas[:0]
		Draw(f, grid.New(200, 54).Canvas())
	}
}
