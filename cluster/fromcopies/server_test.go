package fromcopies

import (
	"errors"
	"strings"
	"testing"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/act"
	"raftviz/cluster/sim"
	"raftviz/cluster/view"
)

// startCopies starts three members whose logs have only the first configuration. The files of n3 are damaged.
func startCopies(t *testing.T) *sim.Cluster {
	t.Helper()
	first := &view.Config{Voters: []view.NodeID{1, 2, 3}}
	var copies []Copy
	for _, id := range first.Voters {
		log := view.NewLog(0, 0).AppendAll([]raftpb.Entry{{Term: 1, Index: 1}})
		copies = append(copies, Copy{ID: id, Dir: id.String(), Hard: raftpb.HardState{Term: 1, Commit: 1}, Log: log, First: first})
	}
	copies[0].Leads, copies[2].Damaged = true, true
	c, err := Start(EtcdSettings(), copies, nil)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { c.Starter.Close() })
	return c
}

func TestStepZeroHasTheLeaderOfTheCopies(t *testing.T) {
	c := startCopies(t)
	if v := c.Log.View(); v.Step != 0 || v.Leader() != 1 || !v.Node(2).Up || v.Node(3).Up {
		t.Errorf("in step %d, %v leads, and n2 and n3 are up: %v, %v", v.Step, v.Leader(), v.Node(2).Up, v.Node(3).Up)
	}
}

func TestADamagedMemberStartsOnlyAfterAWipe(t *testing.T) {
	c := startCopies(t)
	if err := act.Restart(c, 3); err == nil || !strings.Contains(err.Error(), "damaged files") {
		t.Errorf("the restart gives the error %v", err)
	}
	if err := act.Crash(c, 3, false); err != nil || c.Log.History.Step(1).Events[0].Kind != view.Refused {
		t.Errorf("the crash gives the error %v, want a step with a refusal", err)
	}
	if err := errors.Join(act.Wipe(c, 3), act.Restart(c, 3)); err != nil || !c.Log.View().Node(3).Up {
		t.Errorf("n3 is down after a wipe and a restart (error: %v)", err)
	}
}

func TestAMemberRecallsTheCommitIndexFromItsDatabase(t *testing.T) {
	c := startCopies(t)
	if err := errors.Join(act.Put(c, "x", "1", 1, false), act.Settle(c)); err != nil {
		t.Fatal(err)
	}
	applied := c.Log.View().Node(2).Applied
	if err := act.Crash(c, 2, true); err != nil || c.Log.View().Node(2).Commit != applied {
		t.Errorf("after a loss of power, the commit index is %d, want %d (error: %v)", c.Log.View().Node(2).Commit, applied, err)
	}
}
