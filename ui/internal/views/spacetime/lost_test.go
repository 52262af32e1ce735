package spacetime

import (
	"regexp"
	"strings"
	"testing"

	"raftviz/ui/frame"
	"raftviz/ui/frametest"
	"raftviz/ui/grid"
)

// TestALostMessageShowsItsReceiver has MsgApps from n1 that reach n2, and are lost on the way to n3, n4 and n5.
func TestALostMessageShowsItsReceiver(t *testing.T) {
	f := frametest.Of(t, frame.SpaceTimePage, "cluster nodes=5", "settle", "campaign 1", "settle", "partition 1,2 | 3,4,5", "put a 1 via 1", "settle")
	const want = `●[^╳\n]*╳┼[^╳\n]*╳┼[^╳\n]*╳│` // the line passes the lane of n2, and has a cross before each of the others
	for _, width := range []int{80, 120, 200} {
		g := grid.New(width, 24)
		Draw(f, g.Canvas())
		if got := g.Render(grid.Plain()); !regexp.MustCompile(want).MatchString(got) {
			t.Errorf("%d columns do not have %s:\n%s", width, want, got)
		}
	}
}

func TestAMessageHasOneLabelWhetherItArrivesOrNot(t *testing.T) {
	got := plainDiagram(t, "cluster", "settle", "campaign 1", "settle", "crash 3", "put x 1", "ready 1", "settle", "put y 2", "ready 1")
	if strings.Count(got, "MsgApp 2/5 x=1") != 3 || !strings.Contains(got, "MsgApp 2/6 y=2") {
		t.Errorf("the delivered, lost and waiting entries have different labels:\n%s", got)
	}
}

func TestAFoldedRowCountsOnlyTicksOfTheClock(t *testing.T) {
	if got := plainDiagram(t, "cluster", "settle", "tick 1 3", "campaign 1"); strings.Contains(got, "3 ticks") {
		t.Errorf("the clock has stood still:\n%s", got)
	}
	if got := plainDiagram(t, "cluster", "settle", "tick all 4", "crash 1"); !strings.Contains(got, "3 ticks") {
		t.Errorf("the ticks 1 to 3 have no row:\n%s", got)
	}
}

func plainDiagram(t *testing.T, script ...string) string {
	g := grid.New(110, 22)
	Draw(frametest.Of(t, frame.SpaceTimePage, script...), g.Canvas())
	return g.Render(grid.Plain())
}

func TestAPartitionAboveTheFirstRowHasItsWall(t *testing.T) {
	f := frametest.Of(t, frame.SpaceTimePage, "cluster", "settle", "campaign 1", "settle", "partition 1,2 | 3", "put a 1", "settle", "put b 2", "settle",
		"put c 3", "settle")
	g := grid.New(80, 16)
	Draw(f, g.Canvas())
	got := g.Render(grid.Plain())
	if strings.Contains(got, "is partitioned") || strings.Count(got, "║") < 4 || !strings.Contains(got, "partition n1 n2 ║ n3") {
		t.Errorf("the partition has no wall, or has begun in the diagram:\n%s", got)
	}
}

func TestASnapshotInFlightIsNamedBetweenNarrowLanes(t *testing.T) {
	f := frametest.Of(t, frame.SpaceTimePage, "cluster nodes=7", "settle", "campaign 1", "settle", "isolate 7", "put a 1", "settle", "snapshot 1", "compact 1 9", "heal",
		`until any(messages, #.type == "MsgSnap")`)
	g := grid.New(80, 20)
	Draw(f, g.Canvas())
	if got := g.Render(grid.Plain()); !regexp.MustCompile(`now .*Snap`).MatchString(got) {
		t.Errorf("the snapshot has no label:\n%s", got)
	}
}
