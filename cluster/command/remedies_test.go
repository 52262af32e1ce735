package command_test

import (
	"io"
	"log"
	"slices"
	"testing"

	"go.etcd.io/etcd/raft/v3"
	"go.etcd.io/etcd/raft/v3/raftpb"
)

// This file follows the advice for a store on disk word by word, in a program that uses only raft.

// remedy has what a program does about a commit index that a crash can lose.
type remedy struct {
	syncsCommit, raisesCommit, leavesAppliedZero bool
	// returnsConfState makes InitialState return the store's ConfState. appliesChangesAgain is what etcd does instead.
	returnsConfState, appliesChangesAgain bool
}

// diskNode is a node whose store has the puts, the applied index and the ConfState. A crash keeps all but raw.
type diskNode struct {
	remedy
	id  uint64
	raw *raft.RawNode
	// log has the entries, and synced the HardState of the last fsync.
	log    *raft.MemoryStorage
	synced raftpb.HardState

	puts      []string
	applied   uint64
	confState raftpb.ConfState
}

type storageWithConfState struct {
	raft.Storage
	confState raftpb.ConfState
}

func (s storageWithConfState) InitialState() (raftpb.HardState, raftpb.ConfState, error) {
	hard, _, err := s.Storage.InitialState()
	return hard, s.confState, err
}

func noError(err error) {
	if err != nil {
		panic(err)
	}
}

// start starts the node from what has survived.
func (n *diskNode) start() {
	hard := n.synced
	if n.raisesCommit {
		hard.Commit = max(hard.Commit, n.applied)
	}
	noError(n.log.SetHardState(hard))
	c := &raft.Config{
		ID: n.id, ElectionTick: 10, HeartbeatTick: 1, MaxSizePerMsg: 1 << 20, MaxInflightMsgs: 16, Storage: n.log, Applied: n.applied,
		Logger: &raft.DefaultLogger{Logger: log.New(io.Discard, "", 0)},
	}
	if n.leavesAppliedZero {
		c.Applied = 0
	}
	if n.returnsConfState {
		c.Storage = storageWithConfState{n.log, n.confState}
	}
	var err error
	n.raw, err = raft.NewRawNode(c)
	noError(err)
}

func (n *diskNode) handleReady() []raftpb.Message {
	rd := n.raw.Ready()
	noError(n.log.Append(rd.Entries))
	if !raft.IsEmptyHardState(rd.HardState) {
		noError(n.log.SetHardState(rd.HardState))
	}
	if rd.MustSync || n.syncsCommit && len(rd.CommittedEntries) > 0 {
		n.synced, _, _ = n.log.InitialState()
	}
	for _, e := range rd.CommittedEntries {
		n.apply(e)
	}
	n.raw.Advance(rd)
	return rd.Messages
}

func (n *diskNode) apply(e raftpb.Entry) {
	isNew := e.Index > n.applied
	switch {
	case e.Type == raftpb.EntryConfChange && (isNew || n.appliesChangesAgain):
		var cc raftpb.ConfChange
		noError(cc.Unmarshal(e.Data))
		n.confState = *n.raw.ApplyConfChange(cc)
	case e.Type == raftpb.EntryNormal && isNew && len(e.Data) > 0:
		n.puts = append(n.puts, string(e.Data))
	}
	n.applied = max(n.applied, e.Index)
}

func settleNodes(nodes []*diskNode) {
	for slices.ContainsFunc(nodes, func(n *diskNode) bool { return n.raw.HasReady() }) {
		for _, n := range nodes {
			for _, m := range n.handleReady() {
				_ = nodes[m.To-1].raw.Step(m)
			}
		}
	}
}

// restartAfterAChange returns three nodes that have all crashed and restarted, after n3 was added and "a" was put.
func restartAfterAChange(r remedy) (nodes []*diskNode) {
	for id := range uint64(3) {
		nodes = append(nodes, &diskNode{remedy: r, id: id + 1, log: raft.NewMemoryStorage()})
		nodes[id].start()
	}
	for _, n := range nodes[:2] {
		noError(n.raw.Bootstrap([]raft.Peer{{ID: 1}, {ID: 2}}))
	}
	settleNodes(nodes)
	noError(nodes[0].raw.Campaign())
	settleNodes(nodes)
	noError(nodes[0].raw.ProposeConfChange(raftpb.ConfChange{Type: raftpb.ConfChangeAddNode, NodeID: 3}))
	settleNodes(nodes)
	noError(nodes[0].raw.Propose([]byte("a")))
	settleNodes(nodes)
	for _, n := range nodes {
		n.start()
	}
	settleNodes(nodes)
	return nodes
}

func TestEachRemedyWorksOnTheBareLibrary(t *testing.T) {
	for name, r := range map[string]remedy{
		"fsync the commit index":  {syncsCommit: true, returnsConfState: true},
		"raise the commit index":  {raisesCommit: true, returnsConfState: true},
		"leave Applied 0":         {leavesAppliedZero: true, returnsConfState: true},
		"leave Applied 0 as etcd": {leavesAppliedZero: true, appliesChangesAgain: true},
	} {
		nodes := restartAfterAChange(r)
		noError(nodes[2].raw.Campaign())
		settleNodes(nodes)
		if err := nodes[2].raw.Propose([]byte("b")); err != nil {
			t.Errorf("%s: the added node does not lead: %v", name, err)
		}
		settleNodes(nodes)
		for _, n := range nodes {
			if voters := n.raw.Status().Config.Voters.IDs(); len(voters) != 3 || !slices.Equal(n.puts, []string{"a", "b"}) {
				t.Errorf("%s: n%d has the voters %v and the puts %q", name, n.id, voters, n.puts)
			}
		}
	}
}

func TestEachRemedyNeedsTheConfStateOfTheStore(t *testing.T) {
	for _, r := range []remedy{{syncsCommit: true}, {raisesCommit: true}, {leavesAppliedZero: true}} {
		if voters := restartAfterAChange(r)[0].raw.Status().Config.Voters.IDs(); len(voters) != 0 {
			t.Errorf("%+v: n1 has the voters %v", r, voters)
		}
	}
}

func TestRaftPanicsWithoutARemedy(t *testing.T) {
	defer func() {
		if recover() == nil {
			t.Error("the nodes have restarted")
		}
	}()
	restartAfterAChange(remedy{returnsConfState: true})
}
