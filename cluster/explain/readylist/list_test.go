package readylist

import (
	"slices"
	"testing"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/explain/notation"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// listOf returns the list of a node that takes these Readies, one in each step.
func listOf(readies ...view.Ready) (*List, Steps) {
	var l List
	var steps []*view.Step
	for i := range readies {
		steps = append(steps, &view.Step{View: view.View{Step: i}, Events: []view.Event{view.Event{Kind: view.Took, Node: 1}.About(&readies[i])}})
		l.Add(steps[i], steps[max(i-1, 0)])
	}
	return &l, func(i int) *view.Step { return steps[i] }
}

func TestAHardStateHasOnlyItsNewValues(t *testing.T) {
	before := raftpb.HardState{Term: 2, Vote: 3, Commit: 4}
	for want, now := range map[string]raftpb.HardState{
		"commit 5":                {Term: 2, Vote: 3, Commit: 5},
		"term 3 vote n3":          {Term: 3, Vote: 3, Commit: 4},
		"term 3 no vote":          {Term: 3, Commit: 4},
		"term 2 vote n3 commit 4": before,
	} {
		l, steps := listOf(view.Ready{Hard: before}, view.Ready{}, view.Ready{Hard: now})
		if got := l.Rows()[2].Cell(notation.ForPrinter(say.Printer{}), steps, view.PartHardState, maxCellColumns).String(); got != want {
			t.Errorf("%v: got %q, want %q", now, got, want)
		}
	}
}

func TestOnlyConsecutiveHeartbeatsThatAreKeptFold(t *testing.T) {
	beat := view.Ready{Messages: []*view.Message{{Type: raftpb.MsgHeartbeat, To: 2}}}
	l, _ := listOf(beat, beat, beat, view.Ready{}, view.Ready{}, beat)
	l.Forget(1)
	sizes := say.Each(foldHeartbeats(l.Rows()), func(fold []Row) int { return len(fold) })
	if want := []int{2, 1, 1, 1}; !slices.Equal(sizes, want) {
		t.Errorf("the lines have %v Readies, want %v", sizes, want)
	}
}
