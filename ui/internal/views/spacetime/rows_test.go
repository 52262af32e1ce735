package spacetime

import (
	"slices"
	"strings"
	"testing"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/frametest"
	"raftviz/ui/grid"
)

// crowded has requests, a crash, heartbeats and their answers in the same tick.
var crowded = []string{"cluster seed=1", "until leader == 3", "settle", "tick 3", "ready 3", "deliver 3->2", "crash 1",
	"put a 1", "put b 2", "ready 3", "deliver 3->2", "put c 3", "tick 3", "settle"}

func TestARequestOrACrashHasTheNumberOfItsRow(t *testing.T) {
	f := frametest.Of(t, frame.SpaceTimePage, crowded...)
	d := build(f, 0, f.At, 80)
	for _, m := range frametest.Some(t, d.marks) {
		if s := m.steps[0]; s.Kind != view.KindStage && s.Kind != view.KindDeliver && d.rows[m.row].first != s.View.Step {
			t.Errorf("step %d is in the row with the number %d", s.View.Step, d.rows[m.row].first)
		}
	}
}

func TestAnArrowPointsOnlyToItsOwnMark(t *testing.T) {
	f := frametest.Of(t, frame.SpaceTimePage, crowded...)
	d := build(f, 0, f.At, 80)
	for _, m := range frametest.Some(t, d.marks) {
		step := m.steps[0].View.Step
		if slices.ContainsFunc(d.arrows, func(a arrow) bool {
			return a.outcome == delivered && a.end == m.row && a.to == m.lane && a.endStep != step
		}) {
			t.Errorf("the message of another step points to the mark of step %d", step)
		}
	}
}

func TestMessagesInFlightAreCounted(t *testing.T) {
	f := frametest.Of(t, frame.SpaceTimePage, "cluster seed=1", "settle", "campaign 1", "settle", "put a 1 via 1", "ready 1")
	g := grid.New(80, 19)
	Draw(f, g.Canvas())
	if got := g.Render(grid.Plain()); !strings.Contains(got, "App ×2") {
		t.Errorf("the two MsgApps in flight have no count:\n%s", got)
	}
}

func TestAForwardedMessageLeavesTheNodeThatForwardsIt(t *testing.T) {
	f := frametest.Of(t, frame.SpaceTimePage, "cluster seed=1", "settle", "campaign 2", "settle", "isolate 3", "transfer 1", "settle", "heal",
		"put a 1 via 3", "ready 3", "deliver 3->2", "ready 2", "duplicate MsgProp")
	arrows := slices.DeleteFunc(build(f, 0, f.At, 80).arrows, func(a arrow) bool { return a.Type != raftpb.MsgProp })
	var lanes [][2]int
	for _, a := range arrows {
		lanes = append(lanes, [2]int{a.from, a.to})
	}
	if want := [][2]int{{2, 1}, {1, 0}, {1, 0}}; !slices.Equal(lanes, want) {
		t.Errorf("the arrows of the MsgProp connect the lanes %v, want %v", lanes, want)
	}
}
