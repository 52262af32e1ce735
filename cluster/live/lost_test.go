package live

import (
	"slices"
	"testing"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/labtest"
	"raftviz/cluster/view"
	"raftviz/cluster/why"
)

// availability returns whether a member considers the cluster available, and which voters it misses.
func (p *processes) availability(id int) (why.State, []view.NodeID) {
	a := why.AvailabilityOf(p.members[id-1].cluster.Lab().View())
	return a.State, a.Missing()
}

// A process knows only from answers whether members in other processes are up.
func TestALostQuorumIsDetectedAcrossProcesses(t *testing.T) {
	t.Parallel()
	p := startProcesses(t, 3)
	p.putKeys(1, 1)
	if state, missing := p.availability(1); state != why.Available {
		t.Fatalf("all members are up, but the state is %d, and %v are missing", state, missing)
	}
	p.stop(2)
	p.stop(3)
	p.await("n1 detects that n2 and n3 are missing", func() bool {
		state, missing := p.availability(1)
		return state == why.QuorumLost && slices.Equal(missing, []view.NodeID{2, 3})
	})
	p.start(2, p.peers[:3], false)
	p.await("n1 and n2 can commit again", func() bool {
		state, _ := p.availability(1)
		return state == why.Available && !p.node(1).Remote && p.members[0].cluster.Lab().View().KnownLeader() != 0
	})
}

func TestVotersThatWereNeverStartedCountForTheQuorum(t *testing.T) {
	labtest.OnlyLong(t)
	t.Parallel()
	p := startProcesses(t, 1)
	p.putKeys(1, 1)
	lab := p.members[0].cluster.Lab()
	p.reconfigure(1, raftpb.ConfChange{Type: raftpb.ConfChangeAddNode, NodeID: 2, Context: []byte(p.peers[1])})
	p.await("n1 detects that n2 is missing", func() bool {
		state, missing := p.availability(1)
		return state == why.QuorumLost && slices.Equal(missing, []view.NodeID{2}) && lab.View().Node(2).Silent
	})
}
