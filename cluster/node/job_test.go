package node

import (
	"fmt"
	"slices"
	"testing"

	"go.etcd.io/etcd/raft/v3"
	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/rule"
	"raftviz/cluster/view"
)

// withReady returns a node whose Ready has a snapshot at index 4, the entries 5 to 7, of which two
// are committed, and a message.
func withReady(broken ...rule.Rule) *Node {
	n := &Node{cfg: Config{SnapshotEntries: 1}}
	for _, r := range broken {
		n.cfg.Broken = n.cfg.Broken.With(r)
	}
	n.loop = LoopOf(view.Loop{}, n.cfg.Broken)
	entries := []raftpb.Entry{{Term: 2, Index: 5}, {Term: 2, Index: 6}, {Term: 2, Index: 7}}
	n.applied, n.snapshotted, n.seen.log = 4, 4, view.NewLog(4, 2)
	for _, e := range entries {
		n.seen.log = n.seen.log.Append(e)
	}
	n.ready = raft.Ready{
		Snapshot:  raftpb.Snapshot{Metadata: raftpb.SnapshotMetadata{Index: 4, Term: 2}},
		HardState: raftpb.HardState{Term: 2, Commit: 6},
		Entries:   entries, CommittedEntries: entries[:2], Messages: make([]raftpb.Message, 1),
	}
	return n
}

func TestBrokenRulesChangeTheOrderOfStages(t *testing.T) {
	for _, test := range []struct {
		broken []rule.Rule
		want   string
	}{
		{nil, "[save-snapshot save-wal apply-snapshot append-storage send publish trigger-snapshot advance]"},
		{[]rule.Rule{rule.SendBeforeSave}, "[send save-snapshot save-wal apply-snapshot append-storage publish trigger-snapshot advance]"},
		{[]rule.Rule{rule.SaveHardStateBeforeSnapshot}, "[save-wal save-snapshot apply-snapshot append-storage send publish trigger-snapshot advance]"},
		{[]rule.Rule{rule.SnapshotBeforeApply}, "[save-snapshot save-wal apply-snapshot append-storage send trigger-snapshot publish advance]"},
		{[]rule.Rule{rule.PublishBeforeSave}, "[save-snapshot apply-snapshot publish save-wal append-storage send trigger-snapshot advance]"},
		{[]rule.Rule{rule.SkipAdvance}, "[save-snapshot save-wal apply-snapshot append-storage send publish trigger-snapshot]"},
		{rule.All(), "[apply-snapshot publish send save-wal save-snapshot append-storage trigger-snapshot]"},
	} {
		t.Run(fmt.Sprint(test.broken), func(t *testing.T) {
			n := withReady(test.broken...)
			n.toApply = n.chooseEntries()
			if got := fmt.Sprint(n.plan()); got != test.want {
				t.Errorf("the plan is %s, want %s", got, test.want)
			}
		})
	}
}

func TestARuleWithoutItsStagesChangesNothing(t *testing.T) {
	n := withReady(rule.SendBeforeSave, rule.SnapshotBeforeApply, rule.SaveHardStateBeforeSnapshot)
	n.ready = raft.Ready{Messages: n.ready.Messages}
	if got, want := n.plan(), []view.Stage{view.Send, view.Advance}; !slices.Equal(got, want) {
		t.Errorf("the plan is %v, want %v", got, want)
	}
}

func TestBrokenRulesChangeWhichEntriesAreApplied(t *testing.T) {
	for name, test := range map[string]struct {
		broken  rule.Rule
		role    view.Role
		applied uint64
		want    []uint64
	}{
		"no rule broken":            {rule.None, view.Leader, 4, []uint64{5, 6}},
		"apply-uncommitted-entries": {rule.ApplyUncommittedEntries, view.Follower, 4, []uint64{5, 6, 7}},
		"leader":                    {rule.ApplyBeforeCommit, view.Leader, 4, []uint64{5, 6, 7}},
		"leader, one to apply":      {rule.ApplyBeforeCommit, view.Leader, 6, []uint64{7}},
		"leader, all applied":       {rule.ApplyBeforeCommit, view.Leader, 7, nil},
		"follower":                  {rule.ApplyBeforeCommit, view.Follower, 4, []uint64{5, 6}},
		"former leader":             {rule.ApplyBeforeCommit, view.Follower, 5, []uint64{6}},
	} {
		t.Run(name, func(t *testing.T) {
			n := withReady(test.broken)
			n.seen.role, n.applied = test.role, test.applied
			var got []uint64
			for _, e := range n.chooseEntries() {
				got = append(got, e.Index)
			}
			if !slices.Equal(got, test.want) {
				t.Errorf("the node applies the entries %v, want %v", got, test.want)
			}
		})
	}
}
