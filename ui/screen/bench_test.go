package screen

import (
	"fmt"
	"testing"

	"github.com/muesli/termenv"

	"raftviz/cluster/labtest"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/paint"
)

// busyScreen returns a screen of 200x60 cells in true colour. Its cluster has nine nodes and has
// made at least the given number of steps.
func busyScreen(t testing.TB, steps int) *screen {
	t.Helper()
	s := open(t, 200, 60, "cluster seed=1 nodes=9", "settle", "until leader != 0", "put key0 value")
	s.M.palette = grid.NewPalette(paint.Dark, termenv.TrueColor)
	for i := 1; s.M.Viewer.Len() < steps; i++ {
		s.Do(fmt.Sprintf("put key%d value%d", i%40, i), fmt.Sprintf("run %d", min(20_000, steps/4)))
	}
	s.Do("put x 1", "run 60", "put y 2")
	return s
}

// BenchmarkView draws each view at the newest of a million steps, and at one in the middle.
func BenchmarkView(b *testing.B) {
	s := busyScreen(b, 1_000_000)
	for _, at := range []struct{ name, line string }{{"newest", ""}, {"past", "goto 500000"}} {
		if at.line != "" {
			s.Do(at.line)
		}
		for _, p := range frame.ViewNames() {
			b.Run(fmt.Sprintf("%v/%s", p, at.name), func(b *testing.B) {
				s.pressView(p)
				_ = s.M.View()
				b.ReportAllocs()
				for b.Loop() {
					_ = s.M.View()
				}
			})
		}
	}
}

// maxAllocations is the largest number of allocations that one call of View may make.
const maxAllocations = 500

// TestAViewAllocatesLittle draws each view of a cluster with more steps than frame.LookBack.
func TestAViewAllocatesLittle(t *testing.T) {
	labtest.OnlyLong(t)
	if raceEnabled {
		t.Skip("the race detector allocates too")
	}
	s := busyScreen(t, 5000)
	for _, line := range []string{"goto 4000", fmt.Sprintf("goto %d", s.M.Viewer.Newest())} {
		s.Do(line)
		for _, p := range frame.ViewNames() {
			s.pressView(p)
			if n := testing.AllocsPerRun(5, func() { _ = s.M.View() }); n > maxAllocations {
				t.Errorf("the view %v after %s makes %g allocations, want at most %d", p, line, n, maxAllocations)
			}
		}
	}
}
