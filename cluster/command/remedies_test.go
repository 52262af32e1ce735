package command_test

import (
	"fmt"
	"io"
	"log"
	"slices"
	"strings"
	"testing"

	"go.etcd.io/etcd/raft/v3"
	"go.etcd.io/etcd/raft/v3/raftpb"
)

// This file follows the advice for a store on disk word by word, in a program that uses only raft.

// remedy has what a program does about a commit index that a crash can lose.
type remedy struct {
	syncsCommit, raisesCommit, leavesAppliedZero bool
	// returnsConfState makes InitialState return the store's ConfState. appliesChangesAgain is what etcd 3.5 and 3.6 do instead.
	returnsConfState, appliesChangesAgain bool
	// loadsNewerSnapshot makes a start give the store a saved snapshot that is newer than it.
	loadsNewerSnapshot bool
	// syncsForSnapshot fsyncs the HardState of a Ready with a snapshot, even without MustSync.
	syncsForSnapshot bool
}

// remedies has each one as the advice words it.
var remedies = map[string]remedy{
	"fsync the commit index":  {syncsCommit: true, returnsConfState: true, loadsNewerSnapshot: true, syncsForSnapshot: true},
	"raise the commit index":  {raisesCommit: true, returnsConfState: true, loadsNewerSnapshot: true, syncsForSnapshot: true},
	"leave Applied 0":         {leavesAppliedZero: true, returnsConfState: true, loadsNewerSnapshot: true, syncsForSnapshot: true},
	"leave Applied 0 as etcd": {leavesAppliedZero: true, appliesChangesAgain: true, loadsNewerSnapshot: true, syncsForSnapshot: true},
}

// diskNode is a node whose store has the puts, the applied index and the ConfState. A crash keeps all but raw and log.
type diskNode struct {
	remedy
	id  uint64
	raw *raft.RawNode
	log *raft.MemoryStorage

	// snapshots and entries are the saved ones. synced is the HardState of the last fsync, and written that of the last save.
	snapshots       []raftpb.Snapshot
	entries         [][]raftpb.Entry
	synced, written raftpb.HardState

	puts      []string
	applied   uint64
	confState raftpb.ConfState

	// crashBefore is the stage of a Ready with a snapshot before which the node crashes once, "" for none.
	crashBefore string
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
	snapshot := n.fillStorage(hard)
	if n.loadsNewerSnapshot && snapshot.Metadata.Index > n.applied {
		n.load(snapshot)
	}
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

// fillStorage returns the snapshot with which it has begun. Like etcd's WAL, it ignores one that is above the commit index.
func (n *diskNode) fillStorage(hard raftpb.HardState) (snapshot raftpb.Snapshot) {
	n.log, n.written = raft.NewMemoryStorage(), hard
	for _, s := range n.snapshots {
		if s.Metadata.Index <= hard.Commit {
			snapshot = s
		}
	}
	if !raft.IsEmptySnap(snapshot) {
		noError(n.log.ApplySnapshot(snapshot))
	}
	for _, entries := range n.entries {
		noError(n.log.Append(entries))
	}
	noError(n.log.SetHardState(hard))
	return snapshot
}

func (n *diskNode) load(s raftpb.Snapshot) {
	n.puts, n.applied, n.confState = strings.Fields(string(s.Data)), s.Metadata.Index, s.Metadata.ConfState
}

var stages = []string{"save-snapshot", "save-wal", "apply-snapshot", "load-store", "append-storage", "send", "publish", "advance"}

func (n *diskNode) handleReady() (sent []raftpb.Message) {
	rd := n.raw.Ready()
	hasSnapshot := !raft.IsEmptySnap(rd.Snapshot)
	for _, stage := range stages {
		switch {
		case hasSnapshot && stage == n.crashBefore:
			n.crashBefore = ""
			n.start()
			return sent
		case stage == "send":
			sent = rd.Messages
		case hasSnapshot || !strings.HasSuffix(stage, "snapshot") && stage != "load-store":
			n.runStage(stage, rd)
		}
	}
	return sent
}

func (n *diskNode) runStage(stage string, rd raft.Ready) {
	switch stage {
	case "save-snapshot":
		n.snapshots = append(n.snapshots, rd.Snapshot)
	case "save-wal":
		n.entries = append(n.entries, rd.Entries)
		if !raft.IsEmptyHardState(rd.HardState) {
			n.written = rd.HardState
		}
		forEntries := n.syncsCommit && len(rd.CommittedEntries) > 0
		forSnapshot := n.syncsForSnapshot && !raft.IsEmptySnap(rd.Snapshot)
		if rd.MustSync || forEntries || forSnapshot {
			n.synced = n.written
		}
	case "apply-snapshot":
		noError(n.log.ApplySnapshot(rd.Snapshot))
	case "load-store":
		n.load(rd.Snapshot)
	case "append-storage":
		noError(n.log.Append(rd.Entries))
	case "publish":
		for _, e := range rd.CommittedEntries {
			n.apply(e)
		}
	case "advance":
		n.raw.Advance(rd)
	}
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
				if int(m.To) <= len(nodes) { // the others are cut off
					_ = nodes[m.To-1].raw.Step(m)
				}
			}
		}
	}
}

// restartAfterAChange returns three nodes that have all crashed and restarted, after n3 was added and "a" was put.
func restartAfterAChange(r remedy) (nodes []*diskNode) {
	for id := range uint64(3) {
		nodes = append(nodes, &diskNode{remedy: r, id: id + 1})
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
	for name, r := range remedies {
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

// crashInASnapshot returns three voters, of which n3 was cut off while two learners were added and "b" was put. It has got a
// snapshot, and has crashed before a stage of that Ready. If the stage is "", it has crashed after the Ready.
func crashInASnapshot(t *testing.T, r remedy, stage string) []*diskNode {
	nodes := restartAfterAChange(r)
	leader, behind := nodes[0], nodes[2]
	noError(leader.raw.Campaign())
	settleNodes(nodes)
	for _, id := range []uint64{4, 5} {
		noError(leader.raw.ProposeConfChange(raftpb.ConfChange{Type: raftpb.ConfChangeAddLearnerNode, NodeID: id}))
		settleNodes(nodes[:2])
	}
	noError(leader.raw.Propose([]byte("b")))
	settleNodes(nodes[:2])
	_, err := leader.log.CreateSnapshot(leader.applied, &leader.confState, []byte(strings.Join(leader.puts, " ")))
	noError(err)
	noError(leader.log.Compact(leader.applied))
	behind.crashBefore = stage
	leader.raw.ReportUnreachable(behind.id)
	leader.raw.Tick()
	settleNodes(nodes)
	if behind.crashBefore != "" || stage == "" && behind.applied != leader.applied {
		t.Fatal("n3 has got no snapshot")
	}
	if stage == "" {
		behind.start()
	}
	return nodes
}

// goOnAfterTheSnapshot lets the leader put "c", and describes what n3 has then. A panic of raft is such a result too.
func goOnAfterTheSnapshot(t *testing.T, r remedy, stage string) (result string) {
	defer func() {
		if failure := recover(); failure != nil {
			result = fmt.Sprint("panic: ", failure)
		}
	}()
	nodes := crashInASnapshot(t, r, stage)
	leader, behind := nodes[0], nodes[2]
	leader.raw.ReportSnapshot(behind.id, raft.SnapshotFailure) // the crash has closed the connection
	leader.raw.Tick()
	noError(leader.raw.Propose([]byte("c")))
	settleNodes(nodes)
	return fmt.Sprint(behind.raw.Status().Config, " ", behind.puts)
}

const caughtUp = "voters=(1 2 3) learners=(4 5) [a b c]"

func TestEachRemedySurvivesACrashInAReadyWithASnapshot(t *testing.T) {
	for name, r := range remedies {
		for _, stage := range append(slices.Clone(stages), "") {
			if got := goOnAfterTheSnapshot(t, r, stage); got != caughtUp {
				t.Errorf("%s, with a crash before %q: n3 has %s", name, stage, got)
			}
		}
	}
}

func TestEachRemedyNeedsToLoadANewerSnapshot(t *testing.T) {
	for name, r := range remedies {
		r.loadsNewerSnapshot = false
		if got := goOnAfterTheSnapshot(t, r, "load-store"); got == caughtUp {
			t.Errorf("%s: n3 has caught up", name)
		}
	}
}

func TestAReadyWithASnapshotNeedsAnFsyncWithoutMustSync(t *testing.T) {
	for _, name := range []string{"fsync the commit index", "leave Applied 0"} {
		r := remedies[name]
		r.syncsForSnapshot = false
		if got := goOnAfterTheSnapshot(t, r, ""); !strings.Contains(got, "out of range") {
			t.Errorf("%s: n3 has %s", name, got)
		}
	}
}
