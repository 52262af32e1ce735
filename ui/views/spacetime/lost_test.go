package spacetime

import (
	"regexp"
	"testing"

	"raftviz/ui/frame"
	"raftviz/ui/frametest"
	"raftviz/ui/grid"
)

// TestALostMessageShowsItsReceiver has MsgApps from n1 that reach n2, and are lost on the way to n3, n4 and n5.
func TestALostMessageShowsItsReceiver(t *testing.T) {
	f := frametest.Of(t, frame.SpaceTimePage, "cluster nodes=5", "settle", "campaign 1", "settle", "partition 1,2 | 3,4,5", "put a 1 via 1", "settle")
	const want = `┼.*✗┼.*✗┼.*✗│` // the line crosses the lane of n2, and has a cross before each of the others
	for _, width := range []int{80, 120, 200} {
		g := grid.New(width, 24)
		Draw(f, g.Canvas())
		if got := g.Render(grid.Plain()); !regexp.MustCompile(want).MatchString(got) {
			t.Errorf("%d columns do not have %s:\n%s", width, want, got)
		}
	}
}
