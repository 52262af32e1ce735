package progress

import (
	"fmt"
	"strings"
	"testing"

	"raftviz/ui/frame"
	"raftviz/ui/frametest"
	"raftviz/ui/grid"
)

var draw = map[frame.Pane]func(*frame.Frame, grid.Canvas){frame.ProgressPane: Draw, frame.ConfigPane: DrawConfig}

// check compares both panes with their golden files.
func check(t *testing.T, f *frame.Frame) {
	t.Helper()
	frametest.Golden(t, f, draw)
}

func TestHealthyCluster(t *testing.T) {
	check(t, frametest.Of(t, frame.ProgressPage, frametest.Replicating()...))
}

func TestTwoLeadersAndProbePaused(t *testing.T) {
	f := frametest.Of(t, frame.ProgressPage, frametest.Divided()...)
	frametest.Select(f, 2)
	check(t, f)
}

func TestSelectedOfTwoLeaders(t *testing.T) {
	check(t, frametest.Of(t, frame.ProgressPage, frametest.Divided()...))
}

func TestHealing(t *testing.T) {
	f := frametest.Of(t, frame.ProgressPage, frametest.Divided("heal", "tick 2", `until any(messages, #.to == 1 && len(#.entries) > 0) within 20`)...)
	frametest.Select(f, 2)
	check(t, f)
}

func TestSnapshotPending(t *testing.T) {
	check(t, frametest.Of(t, frame.ProgressPage, frametest.SendingSnapshot()...))
}

// jointConfiguration returns a frame in which a voter becomes a learner in a joint configuration.
// raft has refused another change, because the first one is not finished.
func jointConfiguration(t *testing.T) *frame.Frame {
	t.Helper()
	f := frametest.Of(t, frame.ProgressPage, "cluster nodes=3 seed=7", "settle", "campaign 1", "settle", "add 4 learner", "settle", "run 3",
		"change +5 ~3 explicit", "settle", "run 1", "change +6 -2", "settle", "isolate 2", "put x 1", "settle", "run 1")
	f.Cursors[frame.ProgressPane] = frame.Item{Kind: frame.Member, Node: 1, Number: 2}
	return f
}

func TestJointConfiguration(t *testing.T) { check(t, jointConfiguration(t)) }

// TestPendingChange draws a change that only the leader has in its log.
func TestPendingChange(t *testing.T) {
	check(t, frametest.Of(t, frame.ProgressPage, "cluster nodes=3 seed=7", "settle", "campaign 1", "settle", "add 4", "ready 1"))
}

func TestFigure8(t *testing.T) {
	check(t, frametest.Of(t, frame.ProgressPage, frametest.Figure8(t)...))
}

func TestNoLeader(t *testing.T) {
	check(t, frametest.Of(t, frame.ProgressPage, "cluster nodes=3 seed=1", "settle", "campaign 2", "ready 2"))
}

// TestActivityIsShownWithCheckQuorum draws a crashed member. Without CheckQuorum, raft would call it
// active until the end of the term.
func TestActivityIsShownWithCheckQuorum(t *testing.T) {
	check(t, frametest.Of(t, frame.ProgressPage, "cluster seed=1 checkquorum=true", "settle", "campaign 1", "settle", "crash 3", "run 20"))
}

func TestManyNodes(t *testing.T) {
	for _, nodes := range []int{1, 5, 9} {
		t.Run(fmt.Sprint(nodes), func(t *testing.T) {
			f := frametest.Of(t, frame.ProgressPage, fmt.Sprintf("cluster nodes=%d seed=1", nodes), "settle", "campaign 1", "settle",
				"put x 1", "settle", "put y 2", "step 6")
			f.Cursors[frame.ConfigPane] = frame.Item{Kind: frame.Configuration, Node: 1}
			check(t, f)
		})
	}
}

func TestAnEntryThatTheLeaderHasLeftOutIsNotSent(t *testing.T) {
	f := frametest.Of(t, frame.ProgressPage, "cluster", "settle", "campaign 1", "settle",
		"loop all save-wal append-storage publish advance", "put y 2", "settle", "loop all default")
	g := grid.New(80, 12)
	Draw(f, g.Canvas())
	if got := g.Render(grid.Plain()); strings.Count(got, "■■■■· ") != 2 {
		t.Errorf("want entry 5 to be not sent to n2 and n3:\n%s", got)
	}
}

func TestEachMemberOfTwoLeadersIsShownOrCounted(t *testing.T) {
	f := frametest.Of(t, frame.ProgressPage, "cluster nodes=5 seed=2", "settle", "campaign 1", "settle", "put x 1", "put y 2", "settle",
		"partition 1,2 | 3,4,5", "campaign 4", "settle", "put x 2 via 4", "put y 3 via 4", "settle")
	for _, size := range append([][2]int{{50, 60}}, frametest.Screens...) {
		if size[1] == frame.FullHeight { // the pane has the rows for one leader
			if got := frametest.Panes(f, size[0], size[1], draw).Render(grid.Plain()); !strings.Contains(got, "↓ 4 more rows") {
				t.Errorf("want the number of the hidden rows:\n%s", got)
			}
			f.Zoom = frame.ProgressPane
		}
		got := frametest.Panes(f, size[0], size[1], draw).Render(grid.Plain())
		f.Zoom = frame.NoPane
		if strings.Count(got, "   n5 ▪") != 2 || !strings.Contains(got, "? guessed") {
			t.Errorf("want the last member of both leaders, and the whole legend:\n%s", got)
		}
	}
	g := grid.New(50, 14)
	Draw(f, g.Canvas())
	if got := g.Render(grid.Plain()); !strings.Contains(got, "more rows") || !strings.Contains(got, "2/■") {
		t.Errorf("want the number of the hidden rows, and the scale of the track:\n%s", got)
	}
}

func TestAllVotersThatMatchAreCounted(t *testing.T) {
	f := frametest.Of(t, frame.ProgressPage, "cluster nodes=5", "settle", "campaign 1", "settle", "crash 5", "put x 1", "settle")
	if got := frametest.Panes(f, 80, 24, draw).Render(grid.Plain()); !strings.Contains(got, "has index 7 (n1 n2 n3 n4 at 7, n5 at 6)") {
		t.Errorf("want four voters at index 7:\n%s", got)
	}
}

func TestTheMembersOfAJointConfigurationFitANarrowScreen(t *testing.T) {
	f := frametest.Of(t, frame.ProgressPage, "cluster nodes=7", "settle", "campaign 1", "settle", "crash 7", "change -5 ~4 explicit", "settle", "put x 1")
	if got := frametest.Panes(f, 50, 60, draw).Render(grid.Plain()); !strings.Contains(got, "n7 ✗") || !strings.Contains(got, "■ acknowledged  · to send   ") {
		t.Errorf("want the last member, and the legend of the two drawn signs:\n%s", got)
	}
}
