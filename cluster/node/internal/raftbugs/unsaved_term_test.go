// Package raftbugs reproduces a bug of go.etcd.io/raft/v3 3.7.0 on the bare library. This file needs nothing of raftviz.
package raftbugs

import (
	"io"
	"log"
	"slices"
	"testing"

	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"
)

// With AsyncStorageWrites, a candidate can win before it has saved its term, and win that term again after a crash.
// The test passes as long as raft has this bug.
func TestAnUnsavedTermLetsReplicasApplyDifferentValues(t *testing.T) {
	if got, want := leadTwice(t, true), []string{"b", "a", "b"}; !slices.Equal(got, want) {
		t.Errorf("the nodes have applied %q at index 3, want %q", got, want)
	}
}

func TestASavedTermKeepsReplicasEqual(t *testing.T) {
	if got, want := leadTwice(t, false), []string{"a", "a", "a"}; !slices.Equal(got, want) {
		t.Errorf("the nodes have applied %q at index 3, want %q", got, want)
	}
}

// leadTwice elects n1 before and after a crash, and returns what each node has applied at index 3.
func leadTwice(t *testing.T, stallDisk bool) (values []string) {
	c := newCluster(t)
	n1 := c.nodes[0]

	n1.diskStalled = stallDisk
	c.loses = func(m *raftpb.Message) bool { return m.GetTo() == 3 && m.GetType() == raftpb.MsgApp }
	c.electAndPropose(n1, "a") // n2 and n3 vote, and only n2 gets the entry

	c.start(n1) // a crash
	c.loses = func(m *raftpb.Message) bool { return m.GetTo() == 2 }
	c.electAndPropose(n1, "b") // n3 votes for n1 again

	c.loses = func(*raftpb.Message) bool { return false }
	n1.Tick() // a heartbeat
	c.settle()

	for _, n := range c.nodes {
		values = append(values, n.applied[3])
	}
	return values
}

type cluster struct {
	t     *testing.T
	nodes []*node // from ID 1 on
	loses func(*raftpb.Message) bool
}

// node keeps raft's contract: it delivers the responses of a storage message only after it has done the work.
type node struct {
	*raft.RawNode
	id          uint64
	disk        *raft.MemoryStorage
	diskStalled bool // until the next start
	applied     map[uint64]string
}

func newCluster(t *testing.T) *cluster {
	c, voters := &cluster{t: t}, []uint64{1, 2, 3}
	for _, id := range voters {
		n := &node{id: id, disk: raft.NewMemoryStorage()}
		first := &raftpb.SnapshotMetadata{Index: new(uint64(1)), Term: new(uint64(1)), ConfState: &raftpb.ConfState{Voters: voters}}
		c.check(n.disk.ApplySnapshot(&raftpb.Snapshot{Metadata: first}))
		c.check(n.disk.SetHardState(&raftpb.HardState{Term: first.Term, Commit: first.Index}))
		c.start(n)
		c.nodes = append(c.nodes, n)
	}
	return c
}

// start starts a node from its disk.
func (c *cluster) start(n *node) {
	raw, err := raft.NewRawNode(&raft.Config{
		ID: n.id, Storage: n.disk, AsyncStorageWrites: true,
		ElectionTick: 10, HeartbeatTick: 1, MaxInflightMsgs: 8, MaxSizePerMsg: 1024,
		Logger: &raft.DefaultLogger{Logger: log.New(io.Discard, "", 0)},
	})
	c.check(err)
	n.RawNode, n.diskStalled, n.applied = raw, false, map[uint64]string{}
}

func (c *cluster) electAndPropose(n *node, value string) {
	c.check(n.Campaign())
	c.settle()
	c.check(n.Propose([]byte(value)))
	c.settle()
}

// settle processes Readies until no node has one.
func (c *cluster) settle() {
	for {
		i := slices.IndexFunc(c.nodes, (*node).HasReady)
		if i < 0 {
			return
		}
		c.send(c.nodes[i], c.nodes[i].Ready().Messages)
	}
}

func (c *cluster) send(from *node, messages []*raftpb.Message) {
	for _, m := range messages {
		switch {
		case m.GetTo() == raft.LocalAppendThread:
			c.save(from, m)
		case m.GetTo() == raft.LocalApplyThread:
			c.apply(from, m)
		case !c.loses(m):
			c.check(c.nodes[m.GetTo()-1].Step(m))
		}
	}
}

func (c *cluster) save(n *node, m *raftpb.Message) {
	if n.diskStalled {
		return // the write still waits when the node crashes
	}
	c.check(n.disk.Append(m.GetEntries()))
	if state := (&raftpb.HardState{Term: m.Term, Vote: m.Vote, Commit: m.Commit}); !raft.IsEmptyHardState(state) {
		c.check(n.disk.SetHardState(state))
	}
	c.send(n, m.GetResponses())
}

func (c *cluster) apply(n *node, m *raftpb.Message) {
	for _, e := range m.GetEntries() {
		n.applied[e.GetIndex()] = string(e.GetData())
	}
	c.send(n, m.GetResponses())
}

func (c *cluster) check(err error) {
	c.t.Helper()
	if err != nil {
		c.t.Fatal(err)
	}
}
