//go:build unix

package cluster_test

import (
	"errors"
	"os/exec"
	"sync"
	"testing"

	"raftviz/cluster"
	"raftviz/cluster/act"
	"raftviz/cluster/setting"
)

func TestNodesRestartWhileChildProcessesStart(t *testing.T) {
	var children sync.WaitGroup
	t.Cleanup(children.Wait)
	children.Go(func() {
		for t.Context().Err() == nil {
			if err := exec.Command("true").Run(); err != nil {
				t.Error(err)
				return
			}
		}
	})
	l, err := cluster.New(setting.Defaults(), "")
	if err != nil {
		t.Fatal(err)
	}
	defer l.Close()
	for range 200 {
		if err := errors.Join(l.Settle(), l.Crash(1, false), act.Restart(l.Sim, 1)); err != nil {
			t.Fatal(err)
		}
	}
}
