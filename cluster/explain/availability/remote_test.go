package availability_test

import (
	"testing"

	"raftviz/cluster/view"
)

func TestOnlyAFollowerKnowsThatALeaderInAnotherProcessWorks(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		change func(local, leader *view.Node)
		want   string
	}{
		"it follows":             {func(local, _ *view.Node) { local.ElectionElapsed = 12 }, "available"},
		"its timeout has passed": {func(local, _ *view.Node) { local.ElectionElapsed = 13 }, "unknown"},
		"it follows nobody":      {func(local, _ *view.Node) { local.Lead = 0 }, "unknown"},
		"no leader is known":     {func(_, leader *view.Node) { leader.Role = view.Follower }, "not available"},
		"it leads":               {func(local, other *view.Node) { local.Role, local.Lead, other.Role = view.Leader, 1, view.Follower }, "available"},
		"it leads, and nobody answers": {func(local, other *view.Node) {
			local.Role, local.Lead, other.Role, other.Silent = view.Leader, 1, view.Follower, true
		}, "not available"},
		"it is down": {func(local, leader *view.Node) { local.Up, leader.Role = false, view.Follower }, "unknown"},
	} {
		local := &view.Node{ID: 1, Up: true, Lead: 2, ElectionTimeout: 12, Log: &view.Log{}, Disk: &view.Disk{}, Config: &view.Config{Voters: []view.NodeID{1, 2}}}
		leader := &view.Node{ID: 2, Remote: true, Role: view.Leader, Log: &view.Log{}, Disk: &view.Disk{}, Config: &view.Config{}}
		c.change(local, leader)
		if got := valueOf(&view.View{Nodes: []*view.Node{local, leader}, Links: &view.Links{}}); got != c.want {
			t.Errorf("%s: the state is %q, want %q", name, got, c.want)
		}
	}
}

func TestARecordingMustShowHalfOfItsNodes(t *testing.T) {
	t.Parallel()
	down, unknown := &view.Node{ID: 1}, &view.Node{ID: 2, Unknown: view.FactUp}
	for want, nodes := range map[string][]*view.Node{"not available": {down, unknown}, "unknown": {down, unknown, {ID: 3, Up: true, Unknown: view.FactConfig}}} {
		if got := valueOf(&view.View{Nodes: nodes}); got != want {
			t.Errorf("the state of %d nodes is %q, want %q", len(nodes), got, want)
		}
	}
}
