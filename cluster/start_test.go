package cluster_test

import (
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"reflect"
	"strings"
	"testing"

	"raftviz/cluster"
	"raftviz/cluster/act"
	"raftviz/cluster/rule"
	"raftviz/cluster/setting"
	"raftviz/cluster/view"
)

// withSnapshot returns a lab whose n3 is down, and has a snapshot and entries after it. dir has its files.
func withSnapshot(t *testing.T, broken ...rule.Rule) (l *cluster.Lab, dir string) {
	t.Helper()
	s := setting.Defaults()
	s.Snapshot, s.CatchUp = 3, 1
	dir = t.TempDir()
	l, err := cluster.New(s, dir)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := l.Close(); err != nil {
			t.Error(err)
		}
	})
	for _, r := range broken {
		must(t, act.Violate(l.Sim, r, 3))
	}
	must(t, l.Settle())
	must(t, l.Campaign(1))
	for i := range 4 {
		must(t, l.Settle())
		must(t, l.Put(fmt.Sprint("key", i), "value", 0))
	}
	must(t, l.Settle())
	must(t, l.Crash(3, false))
	return l, filepath.Join(dir, "n3")
}

// files returns the names and the contents of all files below dir.
func files(t *testing.T, dir string) map[string]string {
	t.Helper()
	all := map[string]string{}
	must(t, filepath.WalkDir(dir, func(path string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() {
			return err
		}
		data, err := os.ReadFile(path)
		all[strings.TrimPrefix(path, dir)] = string(data)
		return err
	}))
	return all
}

func TestACrashBetweenTwoStagesOfAStartLeavesTheFilesAsTheyWere(t *testing.T) {
	t.Parallel()
	l, dir := withSnapshot(t)
	before := files(t, dir)
	for done := range len(view.StartStages()) {
		for _, power := range []bool{false, true} {
			must(t, act.RestartInStages(l.Sim, 3))
			for range done {
				if !l.View().Node(3).Up {
					must(t, act.Stage(l.Sim, 3, 1))
				}
			}
			if up := l.View().Node(3).Up; up != (done == len(view.StartStages())-1) {
				t.Fatalf("after %d stages, up is %v", done+1, up)
			}
			must(t, l.Crash(3, power))
			if after := files(t, dir); !reflect.DeepEqual(after, before) {
				t.Errorf("the files have changed after %d stages and a crash (power %v)", done+1, power)
			}
		}
	}
}

func TestALossOfPowerDuringAStartLosesWhatWasNotFsynced(t *testing.T) {
	t.Parallel()
	for _, s := range view.StartStages() {
		l, _ := withSnapshot(t, rule.NoFsync)
		last := l.View().Node(3).Log.Last()
		must(t, act.CrashAt(l.Sim, 3, s, true))
		must(t, act.Restart(l.Sim, 3))
		if n := l.View().Node(3); n.Up || n.Log.Last() >= last {
			t.Errorf("%v: n3 still has its log up to index %d", s, n.Log.Last())
		}
	}
}

// The step numbers and the events differ, but not the node.
func TestAStartInStagesEndsLikeOneInOneStep(t *testing.T) {
	t.Parallel()
	for _, broken := range [][]rule.Rule{nil, {rule.ForgetVoteOnRestart}, {rule.LoadSnapshotLate}, {rule.WaitForNil}} {
		fast, _ := withSnapshot(t, broken...)
		slow, _ := withSnapshot(t, broken...)
		_ = act.Restart(fast.Sim, 3) // a broken rule can violate a property
		must(t, act.RestartInStages(slow.Sim, 3))
		_ = act.Ready(slow.Sim, 3)
		want, got := fast.View().Node(3), slow.View().Node(3)
		if !got.Up || !reflect.DeepEqual(got, want) {
			t.Errorf("%v: after a start in stages, n3 is\n%+v\nwant\n%+v", broken, got, want)
		}
	}
}

func TestANodeThatTakesTheNilForASnapshotNeverServes(t *testing.T) {
	t.Parallel()
	l, _ := withSnapshot(t, rule.WaitForNil)
	_ = act.Restart(l.Sim, 3) // its store is empty, which violates a property
	must(t, act.TickAll(l.Sim, 1))
	_ = act.Run(l.Sim, 5)
	n := l.View().Node(3)
	if !n.WaitsForNil || n.Applied != l.View().Node(1).Applied {
		t.Fatalf("n3 has applied index %d, and WaitsForNil is %v", n.Applied, n.WaitsForNil)
	}
	must(t, act.Get(l.Sim, "key0", 3))
	if l.Step(l.Len()-1).Refusal() == nil {
		t.Error("n3 has answered a get")
	}
}
