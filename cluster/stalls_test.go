package cluster_test

import (
	"fmt"
	"strings"
	"testing"

	"raftviz/cluster/act"
	"raftviz/cluster/internal/pin"
	"raftviz/cluster/setting"
	"raftviz/cluster/view"
)

func TestStalledNodeKeepsItsState(t *testing.T) {
	l := withLeader(t, nil)
	do(t, act.Run(l.Sim, 3))
	before := *l.View().Node(2)
	do(t, act.Stall(l.Sim, 2, view.NoLane, 5))
	do(t, l.Put("x", "1", 0))
	do(t, act.Run(l.Sim, 4))
	n := l.View().Node(2)
	if n.StalledTicks != 1 || n.ElectionElapsed != before.ElectionElapsed || n.Log.Last() != before.Log.Last() || n.Commit != before.Commit {
		t.Errorf("n2 has changed while it was stalled: %+v", n)
	}
	if l.View().Node(1).KV.Map()["x"] != "1" {
		t.Error("the other nodes have not applied the put")
	}
	do(t, act.Run(l.Sim, 1))
	if n := l.View().Node(2); n.StalledTicks != 0 || n.KV.Map()["x"] != "1" {
		t.Errorf("n2 is still stalled or has not applied the put: %+v", n)
	}
	if len(l.View().Messages) > 0 {
		t.Errorf("%d messages still wait", len(l.View().Messages))
	}
}

func TestStalledNodeRefusesCommands(t *testing.T) {
	l := withLeader(t, nil)
	do(t, l.Put("x", "1", 0))
	do(t, l.Settle(1))
	do(t, act.Stall(l.Sim, 2, view.NoLane, 7))
	for command, err := range map[string]error{
		"tick": act.Tick(l.Sim, 2, 1), "stage": act.Stage(l.Sim, 2, 1), "ready": act.Ready(l.Sim, 2), "campaign": l.Campaign(2), "snapshot": act.Snapshot(l.Sim, 2, pin.Pin{}),
		"timeout": act.SetTimeout(l.Sim, 2, 12), "stall": act.Stall(l.Sim, 2, view.NoLane, 3), "put": l.Put("y", "1", 2), "read": act.Read(l.Sim, "x", 2, pin.Pin{}), "get": act.Get(l.Sim, "x", 2),
		"deliver": act.Deliver(l.Sim, act.Which{Link: view.Link{From: 1, To: 2}}),
	} {
		want := command + `: n2 is stalled for 7 more ticks; it continues after "run 7"`
		if command == "put" || command == "read" || command == "get" {
			want = command + `: n2 is stalled for 7 more ticks, so it can neither answer nor forward a request; ` +
				`send it after "run 7", or ask the leader now with "via 1"`
		}
		if err == nil || err.Error() != want {
			t.Errorf("error is %v, want %s", err, want)
		}
	}
	// The messages to other nodes are delivered. The one to n2 still waits.
	do(t, act.Deliver(l.Sim, act.Which{}))
	if ms := l.View().Messages; len(ms) != 1 || ms[0].To != 2 {
		t.Errorf("messages in flight are %v, want only the one to n2", ms)
	}
	do(t, l.Crash(2, false))
	do(t, act.Restart(l.Sim, 2))
	if n := l.View().Node(2); !n.Up || n.StalledTicks != 0 {
		t.Errorf("n2 is down or stalled after a restart: %+v", n)
	}
}

// A stalled node gets no reports from its transport. It gets them later.
func TestStalledNodeGetsItsReportsLater(t *testing.T) {
	l := withLeader(t, nil)
	do(t, act.SetLink(l.Sim, view.LinkRule{MinDelay: 2, MaxDelay: 2}))
	do(t, act.TickAll(l.Sim, 1))
	do(t, act.Ready(l.Sim, 1)) // sends heartbeats
	do(t, l.Crash(3, false))
	do(t, act.Stall(l.Sim, 1, view.NoLane, 5))
	do(t, act.Run(l.Sim, 4))
	report := "n1's raft was told that n3 is unreachable"
	if happened(l, 0, report) {
		t.Error("n1 got the report while it was stalled")
	}
	since := l.Len()
	do(t, act.TickAll(l.Sim, 1))
	if !happened(l, since, report) {
		t.Error("n1 did not get the report after the stall")
	}
}

func TestTimePassesWhileAllNodesAreStalled(t *testing.T) {
	l := withLeader(t, func(s *setting.Settings) { s.Nodes = 1 })
	do(t, act.Stall(l.Sim, 1, view.NoLane, 20))
	do(t, act.Until(l.Sim, func(v *view.View) (bool, error) { return v.Node(1).StalledTicks == 0, nil }, 50))
	do(t, l.Put("x", "1", 0))
	do(t, l.Settle())
	if l.View().Node(1).KV.Map()["x"] != "1" {
		t.Error("n1 has not applied the put after the stall")
	}
}

func TestWipedNodeStartsEmpty(t *testing.T) {
	l := withLeader(t, nil)
	if err := act.Wipe(l.Sim, 2); err == nil || err.Error() != `wipe: n2 is up; use "crash 2" first` {
		t.Errorf("error is %v", err)
	}
	do(t, l.Crash(2, false))
	do(t, act.Wipe(l.Sim, 2))
	if n := l.View().Node(2); n.Log.Last() != 0 || n.Term != 0 || n.Disk.Last != 0 {
		t.Errorf("the wiped node still has data: %+v", n)
	}
	// A member of the first configuration bootstraps if its files are empty, but never after wipe.
	for range 2 {
		do(t, act.Restart(l.Sim, 2))
		if n := l.View().Node(2); n.Log.Last() != 0 || len(n.Config.Voters) != 0 {
			t.Errorf("the wiped node starts with a log up to %d and the configuration %v, want none", n.Log.Last(), n.Config)
		}
		do(t, l.Crash(2, true))
	}
}

func TestOnlyAddAgainAcceptsTheIDOfARemovedNode(t *testing.T) {
	l := withLeader(t, nil)
	do(t, act.Remove(l.Sim, 3))
	do(t, l.Settle())
	since := l.Len()
	do(t, act.Add(l.Sim, 3, false))
	if !happened(l, since, "n3 was removed, and a raft ID is never used twice") {
		t.Error("Add has not refused the ID of a removed node")
	}
	do(t, act.AddAgain(l.Sim, 3, true))
	do(t, l.Settle())
	if n := l.View().Node(3); n.Removed || fmt.Sprint(l.View().Node(1).Config.Learners) != "[n3]" {
		t.Errorf("after AddAgain, n3 is removed: %v, and the configuration is %v; want the learner n3", n.Removed, l.View().Node(1).Config)
	}
	if err := act.AddAgain(l.Sim, 5, false); err == nil || !strings.HasPrefix(err.Error(), "add: unknown node 5") {
		t.Errorf("error is %v", err)
	}
}
