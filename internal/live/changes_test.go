package live

import (
	"slices"
	"strings"
	"testing"

	"go.etcd.io/etcd/raft/v3/raftpb"
)

func TestTheLastMemberLeadsAfterARemovalAndACrash(t *testing.T) {
	t.Parallel()
	f := startSteady(t, nil)
	f.propose("remove 3", "3 not in node(2).voters")
	f.propose("remove 1", "1 not in node(2).voters")
	f.do("until !node(1).up", "crash 2", "restart 2", "settle", "expect 1 not in node(2).voters")
	f.do("campaign 2", "until leader == 2")
}

func TestANewMemberCanHaveTheURLOfADeadOne(t *testing.T) {
	t.Parallel()
	p := startProcesses(t, 3)
	p.putKeys(3, 1)
	p.stop(3)
	p.peers[3] = p.peers[2]
	p.addFourth(1)
	p.putKeys(4, 2)

	p.stop(1)
	p.start(1, p.peers, false)
	p.reconfigure(1, raftpb.ConfChange{Type: raftpb.ConfChangeRemoveNode, NodeID: 3})
	p.putKeys(4, 3)
}

func TestTheFirstMembersCannotShareAURL(t *testing.T) {
	t.Parallel()
	p := newProcesses(t, 2)
	c, err := Start(p.config(1, slices.Repeat(p.peers[:1], 2), false))
	if err == nil {
		c.Close()
	}
	if err == nil || !strings.HasPrefix(err.Error(), "cluster: members 1 and 2 are both at") {
		t.Fatalf("the error is %v, want that both members have one URL", err)
	}
	p.start(1, p.peers[:2], false)
	p.start(2, p.peers[:2], false)
	p.putKeys(1, 1)
}

func TestAMemberLearnsWhoCameAndLeftWhileItWasDown(t *testing.T) {
	t.Parallel()
	p := startProcesses(t, 3)
	p.putKeys(3, 1)
	p.stop(3)
	p.addFourth(1)
	p.reconfigure(1, raftpb.ConfChange{Type: raftpb.ConfChangeRemoveNode, NodeID: 4})
	p.putKeys(1, 100)
	p.start(3, p.peers[:3], false)
	p.await("n3 shows n4 as removed", func() bool {
		n := p.members[2].cluster.Lab().View().Node(4)
		return p.hasKey(3, "key-99") && n != nil && n.Removed
	})
	p.members[2].mustNotAdd(4, 3)
}
