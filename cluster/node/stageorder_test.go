package node

import (
	"strings"
	"testing"

	"go.etcd.io/etcd/raft/v3"

	"raftviz/cluster/rule"
	"raftviz/cluster/view"
)

func TestOrderRulesChangeALoopOfItsOwn(t *testing.T) {
	for _, test := range []struct {
		own, want string
		broken    rule.Rule
	}{
		{"default", "default", rule.NoFsync},
		{"save-wal send advance", "send save-wal advance", rule.SendBeforeSave},
		{"save-wal send advance", "save-wal send", rule.SkipAdvance},
		{"save-wal send advance", "save-wal send advance", rule.SnapshotBeforeApply},
		{"empty", "empty", rule.SendBeforeSave},
		{"advance", "empty", rule.SkipAdvance},
	} {
		own, err := view.ParseLoop(strings.Fields(test.own))
		if got := LoopOf(own, rule.Set(0).With(test.broken)); err != nil || got.String() != test.want {
			t.Errorf("a node with the loop %v that violates %v has the loop %v, want %v", test.own, test.broken, got, test.want)
		}
	}
}

// The Ready has a snapshot at index 4, and the entries 5 to 7.
func TestStagesStopTheNodeIfAnEarlierStageIsMissing(t *testing.T) {
	for name, test := range map[string]struct {
		run  func(*Node) error
		want string
	}{
		"append-storage before apply-snapshot": {func(n *Node) error { return n.checkAppend(&n.job, n.ready.Entries) }, "append-storage cannot add entry 2/5: MemoryStorage ends with index 0"},
		"publish before apply-snapshot":        {func(n *Node) error { return n.checkPublish(&n.job) }, "publish cannot apply entry 2/5: the store has applied only index 0"},
		"advance before append-storage":        {(*Node).checkStored, "append-storage has not added 2/7"},
	} {
		t.Run(name, func(t *testing.T) {
			n := withReady()
			n.applied, n.storage = 0, raft.NewMemoryStorage()
			if err := test.run(n); err == nil || !strings.Contains(err.Error(), test.want) {
				t.Errorf("the error is %v, want %q in it", err, test.want)
			}
			n.applied = 4
			if err := n.storage.ApplySnapshot(n.ready.Snapshot); err != nil {
				t.Fatal(err)
			}
			if err := n.storage.Append(n.ready.Entries); err != nil {
				t.Fatal(err)
			}
			if err := test.run(n); err != nil {
				t.Errorf("after the missing stage, the error is %v, want none", err)
			}
		})
	}
}
