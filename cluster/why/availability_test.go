package why_test

import (
	"testing"

	"raftviz/cluster/view"
	. "raftviz/cluster/why"
)

// n1 runs in this process. The others run in other processes, and only their messages are known.
func TestAvailabilityOfNodesInOtherProcesses(t *testing.T) {
	local := view.Node{ID: 1, Up: true, Term: 2, ElectionTimeout: 12, Log: view.NewLog(0, 0), Config: &view.Config{Voters: []view.NodeID{1, 2, 3}}}
	remote := view.Node{Remote: true, Term: 2, Log: &view.Log{}, Config: &view.Config{}}
	for _, tt := range []struct {
		name   string
		change func(first, second, third *view.Node)
		want   State
	}{
		{"n1 leads", func(first, _, _ *view.Node) { first.Role, first.Lead = view.Leader, 1 }, Available},
		{"n1 leads, and one follower does not answer", func(first, second, _ *view.Node) { first.Role, first.Lead, second.Silent = view.Leader, 1, true }, Available},
		{"n1 leads, and no follower answers", func(first, second, third *view.Node) {
			first.Role, first.Lead, second.Silent, third.Silent = view.Leader, 1, true, true
		}, QuorumLost},
		{"n1 follows another node", func(first, second, _ *view.Node) { first.Lead, second.Role = 2, view.Leader }, Available},
		{"n1 is a learner that no longer gets messages from its leader", func(first, second, _ *view.Node) {
			first.Lead, second.Role, first.ElectionElapsed = 2, view.Leader, 300
			first.Config = &view.Config{Voters: []view.NodeID{2, 3}, Learners: []view.NodeID{1}}
		}, Unknown},
		{"n1 knows no leader", func(_, _, _ *view.Node) {}, Leaderless},
		{"n1 is down", func(first, _, _ *view.Node) { first.Up, first.Config = false, nil }, Unknown},
	} {
		first, second, third := local, remote, remote
		second.ID, third.ID = 2, 3
		tt.change(&first, &second, &third)
		v := &view.View{Nodes: []*view.Node{&first, &second, &third}, Links: &view.Links{}}
		if got := AvailabilityOf(v).State; got != tt.want {
			t.Errorf("%s: the state is %d, want %d", tt.name, got, tt.want)
		}
	}
}

// The files of a recording do not always say whether members run.
func TestAvailabilityOfARecording(t *testing.T) {
	down, unknown := &view.Node{ID: 1}, &view.Node{ID: 2, Unknown: view.FactUp}
	for _, tt := range []struct {
		name  string
		nodes []*view.Node
		want  State
	}{
		{"nothing is known", []*view.Node{unknown, unknown, unknown}, Unknown},
		{"the configuration is unknown", []*view.Node{{ID: 3, Up: true, Unknown: view.FactConfig}}, Unknown},
		{"too many are down", []*view.Node{down, down, unknown}, QuorumLost},
	} {
		if got := AvailabilityOf(&view.View{Nodes: tt.nodes}).State; got != tt.want {
			t.Errorf("%s: the state is %d, want %d", tt.name, got, tt.want)
		}
	}
}

func TestTheMethodsOfAnAvailabilityReadItsFields(t *testing.T) {
	a := AvailabilityOf(&view.View{Nodes: []*view.Node{{ID: 1}}})
	if !a.QuorumIsLost() {
		t.Fatalf("the only node is down, but the state is %d", a.State)
	}
	if a.State = Unknown; a.QuorumIsLost() {
		t.Error("QuorumIsLost ignores the field State")
	}
}
