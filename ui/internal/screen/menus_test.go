package screen

import (
	"testing"

	"raftviz/cluster/view"
	"raftviz/ui/internal/offer"
)

// The follower forwards the transfer to the leader, which runs in another process.
func TestLeadershipCanBeTransferredToAFollowerOfARemoteLeader(t *testing.T) {
	config := &view.Config{Voters: []view.NodeID{1, 2}}
	leader := &view.Node{ID: 1, Remote: true, Role: view.Leader, Term: 2, Config: &view.Config{}}
	follower := &view.Node{ID: 2, Up: true, Term: 2, Lead: 1, Config: config}
	v := &view.View{Nodes: []*view.Node{leader, follower}}
	if why := offer.Transfer(v, 2).Why; why != nil {
		t.Errorf("the menu refuses to transfer leadership to n2: %s", why)
	}
	if !offer.Transfer(v, 1).Exists() {
		t.Error("the menu offers to transfer leadership to n1, which is the leader already")
	}
}
