package truth

import (
	"testing"

	"raftviz/cluster/labtest"
	"raftviz/ui/frame"
	"raftviz/ui/frametest"
	"raftviz/ui/grid"
	"raftviz/ui/internal/caption/ticksummary"
)

// One frame keeps its caches while its step, its node, its view and its size change.
func TestAScreenIsTheSameWithoutItsCaches(t *testing.T) {
	views := []struct {
		page frame.Page
		ring bool
	}{
		{frame.ClusterPage, true}, {frame.ClusterPage, false}, {frame.ReadyPage, false}, {frame.LogsPage, false},
		{frame.SpaceTimePage, false}, {frame.ProgressPage, false}, {frame.DiskPage, false},
	}
	for seed := range labtest.Size(1, 4) {
		r := runBusily(seed)
		f := frametest.Showing(r.session, frame.ClusterPage)
		for f.At = 0; f.At <= f.Newest; f.At += labtest.Size(47, 11) {
			f.Causes = f.Causes.At(f.At)
			for _, n := range f.View().Nodes[:2] {
				frametest.Select(f, n.ID)
				frametest.ReadFiles(f, r.session.Lab())
				for _, v := range views {
					f.Page, f.Focus, f.Ring = v.page, frame.NoPane, v.ring
					compareWithoutCaches(t, f)
				}
				f.Page, f.Ring, f.Tick = frame.ClusterPage, true, ticksummary.At(r.session.Lab().Kept(), f.At)
				compareWithoutCaches(t, f)
				f.Tick = nil
			}
		}
		_ = r.session.Close()
	}
}

func compareWithoutCaches(t *testing.T, f *frame.Frame) {
	t.Helper()
	for _, size := range [][2]int{{80, 24}, {160, 45}} {
		plain := *f
		plain.Texts, plain.Memo, plain.HitAreas = nil, nil, nil
		got, want := drawInto(f, size[0], size[1]).Render(grid.Plain()), drawInto(&plain, size[0], size[1]).Render(grid.Plain())
		if got != want {
			t.Fatalf("step %d has\n%s\nwithout the caches, it has\n%s", f.At, got, want)
		}
	}
}
