package availability_test

import (
	"testing"

	. "raftviz/cluster/internal/model/availability"
	"raftviz/cluster/view"
)

func TestOnlyAFollowerKnowsThatALeaderInAnotherProcessWorks(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		change func(local, leader *view.Node)
		want   State
	}{
		"it follows":             {func(local, _ *view.Node) { local.ElectionElapsed = 12 }, Available},
		"its timeout has passed": {func(local, _ *view.Node) { local.ElectionElapsed = 13 }, Unknown},
		"it follows nobody":      {func(local, _ *view.Node) { local.Lead = 0 }, Unknown},
		"no leader is known":     {func(_, leader *view.Node) { leader.Role = view.Follower }, Leaderless},
		"it is down":             {func(local, leader *view.Node) { local.Up, leader.Role = false, view.Follower }, Unknown},
	} {
		local := &view.Node{ID: 1, Up: true, Lead: 2, ElectionTimeout: 12, Log: &view.Log{}, Disk: &view.Disk{}, Config: &view.Config{Voters: []view.NodeID{1, 2}}}
		leader := &view.Node{ID: 2, Remote: true, Role: view.Leader, Log: &view.Log{}, Disk: &view.Disk{}, Config: &view.Config{}}
		c.change(local, leader)
		if got := AvailabilityOf(&view.View{Nodes: []*view.Node{local, leader}, Links: &view.Links{}}).State; got != c.want {
			t.Errorf("%s: the state is %d, want %d", name, got, c.want)
		}
	}
}

func TestARecordingMustShowHalfOfItsNodes(t *testing.T) {
	t.Parallel()
	down, unknown := &view.Node{ID: 1}, &view.Node{ID: 2, Unknown: view.FactUp}
	for want, nodes := range map[State][]*view.Node{QuorumLost: {down, unknown}, Unknown: {down, unknown, {ID: 3, Up: true, Unknown: view.FactConfig}}} {
		if got := AvailabilityOf(&view.View{Nodes: nodes}).State; got != want {
			t.Errorf("the state of %d nodes is %d, want %d", len(nodes), got, want)
		}
	}
}
