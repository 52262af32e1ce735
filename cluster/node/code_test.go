package node

import (
	"errors"
	"slices"
	"testing"

	"go.etcd.io/etcd/raft/v3"
	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/rule"
	"raftviz/cluster/view"
	"raftviz/kv"
)

// No command sets Config.Program, so no script tests it.
func TestAProgramChoosesTheStagesAndRulesOfEachReady(t *testing.T) {
	n := startMember(t, false)
	stages := []view.Stage{view.Send, view.SaveWAL, view.AppendStorage, view.Publish, view.Advance}
	n.Behave(view.Loop{}, func(raft.Ready) ([]view.Stage, rule.Set, error) {
		return stages, rule.Set(0).With(rule.ApplyUncommittedEntries), nil
	}, 0)
	uncommitted := func(index uint64) raftpb.Message {
		entry := raftpb.Entry{Term: 3, Index: index, Data: kv.Put{Key: "x", Val: "2"}.Encode()}
		return raftpb.Message{Type: raftpb.MsgApp, From: 2, To: 1, Term: 3, LogTerm: 3, Index: index - 1, Commit: 5, Entries: []raftpb.Entry{entry}}
	}
	n.Events()
	receive(t, n, uncommitted(6))
	took := n.Events()[0]
	if plan := took.Ready().Plan; !slices.Equal(plan, stages) || n.applied != 6 {
		t.Errorf("the node has run %v and applied index %d, want %v and 6", plan, n.applied, stages)
	}

	n.Behave(view.Loop{}, nil, 0)
	receive(t, n, uncommitted(7))
	if n.applied != 6 {
		t.Errorf("without the Program, the node has applied the uncommitted index %d", n.applied)
	}
}

func TestTakeReturnsTheErrorOfAProgram(t *testing.T) {
	n, want := startMember(t, false), errors.New("the program fails")
	n.Behave(view.Loop{}, func(raft.Ready) ([]view.Stage, rule.Set, error) { return nil, 0, want }, 0)
	if err := errors.Join(n.Campaign(), n.Take()); !errors.Is(err, want) {
		t.Errorf("the error is %v, want %v", err, want)
	}
}
