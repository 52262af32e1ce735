package sim

import (
	"errors"
	"slices"
	"testing"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

func must(t *testing.T, errs ...error) {
	t.Helper()
	if err := errors.Join(errs...); err != nil {
		t.Fatal(err)
	}
}

// put proposes a put through a node, and records that step.
func put(t *testing.T, c *Cluster, via view.NodeID, key, value string) {
	t.Helper()
	m := c.Members.Get(via)
	dropped, failure := c.Clients.Propose(m, c.Clients.NewRequest(view.PutRequest, m, key, value))
	must(t, dropped, c.Host.Done(m, failure, view.Step{Kind: view.KindRequest}))
}

// eventsSince returns the events of a kind in the steps from `first` on.
func eventsSince(c *Cluster, first int, kind view.EventKind) (events []view.Event) {
	for step := first; step < c.Log.Len(); step++ {
		for _, e := range c.Log.History.Step(step).Events {
			if e.Kind == kind {
				events = append(events, e)
			}
		}
	}
	return events
}

func storedValue(c *Cluster, id view.NodeID, key string) string {
	value, _ := c.Log.View().Node(id).KV.Get(key)
	return value
}

func TestMembersStaySortedWithAnyIDs(t *testing.T) {
	ms := &Members{}
	for _, id := range []view.NodeID{1 << 60, 2, 7, 2} {
		ms.Ensure(id)
	}
	ids := say.Each(ms.All, func(m *Member) view.NodeID { return m.ID })
	if want := []view.NodeID{2, 7, 1 << 60}; !slices.Equal(ids, want) {
		t.Fatalf("the members are %v, want %v", ids, want)
	}
	for _, id := range []view.NodeID{0, 1, 2, 3, 7, 1 << 60} {
		m := ms.Get(id)
		if (m != nil) != slices.Contains(ids, id) || m != nil && m.ID != id {
			t.Errorf("Get(%d) returns %v", id, m)
		}
	}
}

func TestARecordedStepNeverChanges(t *testing.T) {
	c := startElected(t, 3)
	before := c.Log.View()
	last, step := before.Node(1).Log.Last(), before.Step
	put(t, c, 1, "x", "1")
	must(t, c.Schedule.Settle(nil), c.Host.Crash(c.Members.Get(1), false))
	n := c.Log.History.Step(step).View.Node(1)
	if _, hasKey := n.KV.Get("x"); hasKey || !n.Up || n.Log.Last() != last {
		t.Errorf("step %d has changed: n1 is up: %v, has x: %v, and ends at %d instead of %d", step, n.Up, hasKey, n.Log.Last(), last)
	}
}

func TestAStepSharesTheNodesThatItHasNotChanged(t *testing.T) {
	c := startElected(t, 3)
	before := c.Log.View()
	put(t, c, 1, "x", "1")
	if now := c.Log.View(); now.Node(1) == before.Node(1) || now.Node(2) != before.Node(2) {
		t.Error("after a put through n1, only n1 must have a new value")
	}
}

func TestOnlyTheAskedNodeAcknowledgesAPut(t *testing.T) {
	c := startElected(t, 3)
	first := c.Log.Len()
	put(t, c, 2, "x", "1")
	must(t, c.Schedule.Settle(nil))
	answers := eventsSince(c, first, view.Acknowledged)
	if len(answers) != 1 || answers[0].Node != 2 || answers[0].Request().Key != "x" {
		t.Errorf("the answers are %v, want one of n2", answers)
	}
	if waiting := c.Log.View().Requests; len(waiting) != 0 {
		t.Errorf("these requests still wait: %v", waiting)
	}
}

type fullServer struct{ plainRaft }

func (fullServer) RefusesWrites(*Member) *say.Text { return say.New("%s", "no space") }

func TestAServerCanRefuseAPutBeforeRaftGetsIt(t *testing.T) {
	c := startElected(t, 1)
	c.Server = fullServer{}
	m := c.Members.Get(1)
	last := m.Now.Log.Last()
	dropped, failure := c.Clients.Propose(m, c.Clients.NewRequest(view.PutRequest, m, "x", "1"))
	must(t, c.Host.Done(m, failure, view.Step{Kind: view.KindRequest}))
	if dropped == nil || dropped.Error() != "no space" || m.Now.Log.Last() != last {
		t.Errorf("the put is dropped with %v, and the log ends at %d; want the server's reason, and %d", dropped, m.Now.Log.Last(), last)
	}
}

func TestEachStageOfAReadyIsOneStep(t *testing.T) {
	c := startElected(t, 3)
	put(t, c, 1, "x", "1")
	first := c.Log.Len()
	must(t, c.Host.Finish(c.Members.Get(1)))
	var stages []view.Stage
	for step := first + 1; step < c.Log.Len(); step++ {
		stages = append(stages, c.Log.History.Step(step).Stage)
	}
	want := []view.Stage{view.SaveWAL, view.AppendStorage, view.Send, view.Advance}
	if took := c.Log.History.Step(first); took.Kind != view.KindTake || !slices.Equal(stages, want) {
		t.Errorf("the first step is of kind %v, and the stages are %v; want a Ready, and %v", took.Kind, stages, want)
	}
}

func TestSettlingSomeNodesLeavesTheOthersAlone(t *testing.T) {
	c := startElected(t, 3)
	put(t, c, 1, "x", "1")
	must(t, c.Schedule.Settle([]view.NodeID{1, 2}))
	if storedValue(c, 2, "x") != "1" || storedValue(c, 3, "x") != "" || !c.Schedule.HasWork() {
		t.Errorf("n2 has x=%q, and n3 x=%q; want that only n3 waits for its messages", storedValue(c, 2, "x"), storedValue(c, 3, "x"))
	}
}

func TestARoundTicksEachNodeThatIsUpOnce(t *testing.T) {
	c := startElected(t, 3)
	must(t, c.Host.Crash(c.Members.Get(2), false))
	first, tick := c.Log.Len(), c.Log.Tick
	must(t, c.Schedule.TickRound())
	ticked := say.Each(eventsSince(c, first, view.Ticked), func(e view.Event) view.NodeID { return e.Node })
	if !slices.Equal(ticked, []view.NodeID{1, 3}) || c.Log.Tick != tick+1 {
		t.Errorf("%v have ticked, and the clock went from %d to %d", ticked, tick, c.Log.Tick)
	}
}

func TestADelayedMessageWaitsForItsTick(t *testing.T) {
	c := startElected(t, 2)
	c.Net.SetRule(view.LinkRule{MinDelay: 2, MaxDelay: 2})
	put(t, c, 1, "x", "1")
	must(t, c.Schedule.Settle(nil))
	for tick, wantDue := range []bool{false, false, true} {
		if isDue := c.Wire.NextDue(nil) >= 0; isDue != wantDue {
			t.Errorf("%d ticks after the put, a message is due: %v", tick, isDue)
		}
		must(t, c.Schedule.TickRound())
	}
}

func TestAMessageToANodeThatIsDownIsLostAndReported(t *testing.T) {
	c := startElected(t, 3)
	must(t, c.Host.Crash(c.Members.Get(3), false))
	first := c.Log.Len()
	put(t, c, 1, "x", "1")
	must(t, c.Schedule.Settle(nil))
	lost, reports := eventsSince(c, first, view.Lost), eventsSince(c, first, view.Unreachable)
	if len(lost) == 0 || lost[0].Message().To != 3 || lost[0].Message().Type != raftpb.MsgApp {
		t.Errorf("these messages are lost: %v; want a MsgApp to n3", lost)
	}
	if len(reports) == 0 || reports[0].Node != 1 || reports[0].Peer != 3 {
		t.Errorf("the reports are %v; want that n1 hears of n3", reports)
	}
}

func TestARestartedNodeHasWhatItHadSaved(t *testing.T) {
	for _, isSaved := range []bool{false, true} {
		c := startElected(t, 3)
		m := c.Members.Get(1)
		want := m.Now.Log.Last()
		put(t, c, 1, "x", "1")
		if isSaved {
			must(t, c.Host.Finish(m))
			want++
		}
		must(t, c.Host.Crash(m, true), c.Starter.Restart(m, nil))
		if n := c.Log.View().Node(1); !n.Up || n.Role != view.Follower || n.Log.Last() != want {
			t.Errorf("saved: %v: n1 is a %v whose log ends at %d, want a follower and %d", isSaved, n.Role, n.Log.Last(), want)
		}
	}
}
