package noderow

import (
	"fmt"
	"regexp"
	"testing"

	"raftviz/ui/frame"
	"raftviz/ui/frametest"
	"raftviz/ui/grid"
)

// busy returns the frame of a cluster during a put: messages with entries are in flight, and one
// node is behind.
func busy(t testing.TB, nodes int) *frame.Frame {
	t.Helper()
	lines := []string{fmt.Sprintf("cluster nodes=%d seed=1", nodes), "until leader != 0", "settle", "put x 1", "settle", "put name 語言", "settle"}
	if nodes > 2 {
		lines = append(lines, "isolate 2")
	}
	lines = append(lines, "put y 3", "settle", "put z 4 via 1", "step 7")
	f := frametest.Of(t, frame.ClusterPage, lines...)
	frametest.Select(f, f.View().Leader())
	return f
}

// check compares the pane, as it is on a screen of w by h, with its golden file.
func check(t *testing.T, f *frame.Frame, w, h int) {
	t.Helper()
	l := frame.Compute(frame.Screen{W: w, H: h, Nodes: len(f.Nodes()), Page: f.Page, Zoom: f.Zoom})
	r := l.Panes[frame.NodesPane]
	g := grid.New(r.W, r.H)
	f.HitAreas = f.HitAreas[:0]
	Draw(f, g.Canvas())
	frametest.RequireEqual(t, g)
}

// TestTheDiskRowHasWhatARestartRecovers draws a node whose newest commit index is only in the WAL's buffer.
func TestTheDiskRowHasWhatARestartRecovers(t *testing.T) {
	lines := []string{"cluster seed=1", "settle", "campaign 1", "settle", "put x 1", "settle"}
	f := frametest.Of(t, frame.ClusterPage, lines...)
	recovered := frametest.Of(t, frame.ClusterPage, append(lines, "crash 1")...).View().Node(1).Commit
	if commit := f.View().Node(1).Commit; recovered >= commit {
		t.Fatalf("a crash leaves the commit index %d of %d, want less", recovered, commit)
	}
	g := grid.New(120, 12)
	Draw(f, g.Canvas())
	want := fmt.Sprintf(`on disk +up to entry %d .*\n. +commit %d  term 2  vote n1`, f.View().Node(1).Disk.Last, recovered)
	if got := g.Render(grid.Plain()); !regexp.MustCompile(want).MatchString(got) {
		t.Errorf("the boxes do not have %q:\n%s", want, got)
	}
}

func TestNodes(t *testing.T) {
	for _, nodes := range []int{1, 3, 5, 9} {
		f := busy(t, nodes)
		for _, size := range frametest.Screens {
			t.Run(fmt.Sprintf("%d at %dx%d", nodes, size[0], size[1]), func(t *testing.T) { check(t, f, size[0], size[1]) })
		}
		f.Zoom = frame.NodesPane
		for _, size := range frametest.Screens {
			t.Run(fmt.Sprintf("%d zoomed at %dx%d", nodes, size[0], size[1]), func(t *testing.T) { check(t, f, size[0], size[1]) })
		}
	}
}
