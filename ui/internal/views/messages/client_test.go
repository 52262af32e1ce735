package messages

import (
	"strings"
	"testing"

	"raftviz/ui/frame"
	"raftviz/ui/frametest"
	"raftviz/ui/grid"
	"raftviz/ui/internal/pane/traffic"
)

// TestAClientStaysAtItsNode has two clients at n1 and one at n3, and a partition between n1 and n2.
func TestAClientStaysAtItsNode(t *testing.T) {
	f := frametest.Of(t, frame.ClusterPage, "cluster seed=1", "settle", "campaign 1", "settle", "partition 1 | 2,3",
		"read x via 3", "put y 2 via 1", "put x 1 via 1", "settle")
	for _, tt := range []struct {
		distance int // between two lines
		want     string
	}{
		{16, "  ├╌╌╌┤ 2 clients wait · put x=1  │"},
		{44, "  ├╌ put x=1 ╌╌╌╌╌╌╌╌┤ 2 clients wait         │"},
	} {
		w := newWires(f, []post{{1, 2}, {2, 2 + tt.distance}, {3, 2 + 2*tt.distance}})
		g := grid.New(100, 1)
		w.drawPosts(g.Canvas(), 1)
		w.drawClient(g.Canvas(), traffic.ClientAt(f))
		if got := g.Render(grid.Plain()); !strings.HasPrefix(got, tt.want) {
			t.Errorf("the client's row is\n%s\nwant\n%s", got, tt.want)
		}
	}
}

func TestAnOldClientDoesNotHideAWaitingOne(t *testing.T) {
	for _, old := range [][2]string{{"crash 1", "put a 1 via 2"}, {"isolate 1", "put a 1 via 1"}, {"isolate 1", "read a via 1"}} {
		f := frametest.Of(t, frame.ClusterPage, "cluster seed=1", "settle", "campaign 1", "settle", old[0], old[1], "settle",
			"campaign 3", "settle", "put b 2 via 3", "next 2")
		if got := traffic.ClientAt(f).Asks(); got != "put b=2" {
			t.Errorf("after %q the row has %s", old, got)
		}
	}
}
