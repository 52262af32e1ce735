package logs

import (
	"fmt"
	"strings"
	"testing"

	"raftviz/ui/frame"
	"raftviz/ui/frametest"
	"raftviz/ui/grid"
)

var panes = map[frame.Pane]func(*frame.Frame, grid.Canvas){frame.LogsPane: Draw}

// downAndRemoved makes a cluster in which n2 is down, n3 was removed and n4 is a learner.
var downAndRemoved = []string{
	"cluster nodes=3 seed=1", "settle", "campaign 1", "settle", "add 4 learner", "settle", "run 3",
	"remove 3", "settle", "run 2", "crash 2", "put x 数据库", "settle",
}

// check compares the pane with its golden files.
func check(t *testing.T, f *frame.Frame) {
	t.Helper()
	frametest.Golden(t, f, panes)
}

func TestHealthyCluster(t *testing.T) {
	check(t, frametest.Of(t, frame.LogsPage, frametest.Replicating()...))
}

func TestTwoLeadersAndConflict(t *testing.T) {
	check(t, frametest.Of(t, frame.LogsPage, frametest.Divided()...))
}

func TestHealing(t *testing.T) {
	f := frametest.Of(t, frame.LogsPage, frametest.Divided("heal", "tick 2", `until any(messages, #.to == 1 && len(#.entries) > 0) within 20`)...)
	frametest.Select(f, 2)
	check(t, f)
}

func TestCompactedAndSnapshot(t *testing.T) {
	check(t, frametest.Of(t, frame.LogsPage, frametest.SendingSnapshot()...))
}

func TestFigure8(t *testing.T) {
	check(t, frametest.Of(t, frame.LogsPage, frametest.Figure8(t)...))
}

func TestNoLeader(t *testing.T) {
	check(t, frametest.Of(t, frame.LogsPage, "cluster nodes=3 seed=1", "settle"))
}

func TestNodesDownAndRemoved(t *testing.T) {
	check(t, frametest.Of(t, frame.LogsPage, downAndRemoved...))
}

func TestManyNodes(t *testing.T) {
	for _, nodes := range []int{1, 5, 9} {
		t.Run(fmt.Sprint(nodes), func(t *testing.T) {
			f := frametest.Of(t, frame.LogsPage, fmt.Sprintf("cluster nodes=%d seed=1", nodes), "settle", "campaign 1", "settle",
				"put x 1", "settle", "put y 2", "step 6")
			f.Cursors[frame.LogsPane] = frame.Item{Kind: frame.Entry, Node: 1, Number: 6}
			check(t, f)
		})
	}
}

func TestAPartitionOfNodesThatAreNoNeighbours(t *testing.T) {
	check(t, frametest.Of(t, frame.LogsPage, "cluster nodes=5 seed=1", "settle", "campaign 1", "settle", "partition 2,4 | 1,3,5", "put x 1", "settle"))
}

func TestTheTitleExplainsWhatTheSheetShows(t *testing.T) {
	for want, script := range map[string][]string{"match, next: n2's view": frametest.Divided(), "░ compacted": frametest.SendingSnapshot()} {
		got := frametest.Panes(frametest.Of(t, frame.LogsPage, script...), 80, 24, panes).Render(grid.Plain())
		if !strings.Contains(got, want) {
			t.Errorf("want %q in:\n%s", want, got)
		}
	}
}
