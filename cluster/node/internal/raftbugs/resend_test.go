package raftbugs

import (
	"testing"

	"go.etcd.io/raft/v3/raftpb"
)

// Progress.MaybeDecrTo keeps Next above Match, but reports a change. So if a follower rejects the entry that it has
// acknowledged, the leader sends the same MsgApp at once. Only a broken assumption of Raft leads there.
func TestEachHeartbeatAddsAMsgAppThatIsResentForEver(t *testing.T) {
	c := newCluster(t)
	n1, n3 := c.nodes[0], c.nodes[2]
	c.loses = func(*raftpb.Message) bool { return false }
	c.electAndPropose(n1, "a")

	// n3 gets other entries in place of those that it has acknowledged.
	c.check(n3.disk.Append([]*raftpb.Entry{{Term: new(uint64(1)), Index: new(uint64(2))}, {Term: new(uint64(1)), Index: new(uint64(3))}}))
	c.start(n3)
	n1.ReportUnreachable(3)

	var inFlight []*raftpb.Message
	c.loses = func(m *raftpb.Message) bool {
		waits := m.GetTo() == 3 && m.GetType() == raftpb.MsgApp
		if waits {
			inFlight = append(inFlight, m)
		}
		return waits
	}
	for heartbeats := 1; heartbeats <= 10; heartbeats++ {
		n1.Tick()
		c.settle()
		for range 100 {
			c.check(n3.Step(inFlight[0]))
			inFlight = inFlight[1:]
			c.settle()
		}
		if len(inFlight) != heartbeats {
			t.Fatalf("%d MsgApp are in flight after %d heartbeats", len(inFlight), heartbeats)
		}
	}
}
