package live

import (
	"slices"
	"testing"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/explain/availability"
	"raftviz/cluster/explain/why"
	"raftviz/cluster/labtest"
	"raftviz/cluster/view"
)

// availability returns whether a member considers the cluster available, and which voters it misses.
func (p *processes) availability(id int) (isAvailable bool, missing []view.NodeID) {
	v := p.members[id-1].cluster.Lab().View()
	_, missing = why.BestConnected(v)
	return availability.IsAvailable(v), missing
}

// A process knows only from answers whether members in other processes are up.
func TestALostQuorumIsDetectedAcrossProcesses(t *testing.T) {
	t.Parallel()
	p := startProcesses(t, 3)
	p.putKeys(1, 1)
	if isAvailable, missing := p.availability(1); !isAvailable {
		t.Fatalf("all members are up, but the cluster is not available, and %v are missing", missing)
	}
	p.stop(2)
	p.stop(3)
	p.await("n1 detects that n2 and n3 are missing", func() bool {
		isAvailable, missing := p.availability(1)
		return !isAvailable && slices.Equal(missing, []view.NodeID{2, 3})
	})
	p.start(2, p.peers[:3], false)
	p.await("n1 and n2 can commit again", func() bool {
		isAvailable, _ := p.availability(1)
		return isAvailable && !p.node(1).Remote && p.members[0].cluster.Lab().View().KnownLeader() != 0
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
		isAvailable, missing := p.availability(1)
		return !isAvailable && slices.Equal(missing, []view.NodeID{2}) && lab.View().Node(2).Silent
	})
}
