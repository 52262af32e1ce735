package act

import (
	"errors"
	"reflect"
	"slices"
	"strings"
	"testing"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/disk"
	"raftviz/cluster/internal/pin"
	"raftviz/cluster/setting"
	"raftviz/cluster/sim"
	"raftviz/cluster/view"
)

func must(t *testing.T, errs ...error) {
	t.Helper()
	if err := errors.Join(errs...); err != nil {
		t.Fatal(err)
	}
}

// startElected starts three nodes in memory, of which n1 leads.
func startElected(t *testing.T) *sim.Cluster {
	t.Helper()
	s := setting.Defaults()
	c := sim.New(s, disk.InMemory(disk.Contents{Nodes: s.Nodes}))
	must(t, c.Starter.Start())
	t.Cleanup(func() { c.Starter.Close() })
	must(t, Settle(c), Campaign(c, 1), Settle(c))
	return c
}

// lastEvent returns the newest event of a kind, nil for none.
func lastEvent(c *sim.Cluster, kind view.EventKind) *view.Event {
	_, e := c.Log.History.Kept().Last(c.Log.Len()-1, func(_ int, e *view.Event) bool { return e.Kind == kind })
	return e
}

// holdersOf returns the nodes whose stores have a key.
func holdersOf(c *sim.Cluster, key string) (ids []view.NodeID) {
	for _, n := range c.Log.View().Nodes {
		if _, found := n.KV.Get(key); found {
			ids = append(ids, n.ID)
		}
	}
	return ids
}

func TestAWrongCallIsAnErrorAndChangesNothing(t *testing.T) {
	c := startElected(t)
	must(t, Stall(c, 2, view.NoLane, 5), Crash(c, 3, false))
	link := func(from, to view.NodeID) view.Link { return view.Link{From: from, To: to} }
	for want, call := range map[string]func() error{
		"campaign: unknown node 7":           func() error { return Campaign(c, 7) },
		"campaign: n2 is stalled":            func() error { return Campaign(c, 2) },
		"crash: n3 is down":                  func() error { return Crash(c, 3, false) },
		"put: n3 is down":                    func() error { return Put(c, "x", "1", 3, false) },
		"put: the key is not UTF-8":          func() error { return Put(c, "\xff", "1", 0, false) },
		"restart: n1 is up":                  func() error { return Restart(c, 1) },
		"wipe: n1 is up":                     func() error { return Wipe(c, 1) },
		"ready: n1 has no Ready":             func() error { return Ready(c, 1) },
		"drop: no message in flight":         func() error { return Drop(c, Which{ID: 1}) },
		"cut: a node has no link to itself":  func() error { return Cut(c, link(1, 1)) },
		"mend: unknown node 8":               func() error { return Mend(c, link(1, 8)) },
		"partition: n1 is in two groups":     func() error { return Partition(c, [][]view.NodeID{{1, 2}, {1}}) },
		"link: loss=101% is out of range":    func() error { return SetLink(c, view.LinkRule{LossPercent: 101}) },
		"link: delay=3..2 is out of range":   func() error { return SetLink(c, view.LinkRule{MinDelay: 3, MaxDelay: 2}) },
		"add: node 10 is out of range":       func() error { return Add(c, 10, false) },
		"change: no node is given":           func() error { return Change(c, 0, nil, raftpb.ConfChangeTransitionAuto) },
		"fail-disk: stage send does not":     func() error { return FailDisk(c, 1, view.Send) },
		"clock: 1001 is out of range":        func() error { return SetClock(c, 1, 1001) },
		"forget-leader: n1 runs raft 3.5":    func() error { return ForgetLeader(c, 1) },
		"ready: a node has lanes only with ": func() error { return ReadyIn(c, 1, view.AppendLane) },
	} {
		steps, links, leader := c.Log.Len(), c.Net.Links(), *c.Members.Node(1)
		if err := call(); err == nil || !strings.HasPrefix(err.Error(), want) {
			t.Errorf("the error is %v, want %q", err, want)
		}
		isSame := reflect.DeepEqual(c.Net.Links(), links) && reflect.DeepEqual(*c.Members.Node(1), leader)
		if c.Log.Len() != steps || len(c.Log.Events) != 0 || !isSame {
			t.Errorf("%q has changed the cluster", want)
		}
	}
}

func TestARefusalOfRaftIsAStepAndNoError(t *testing.T) {
	c := startElected(t)
	must(t, Isolate(c, 2), Campaign(c, 2), Settle(c))
	steps := c.Log.Len()
	must(t, Put(c, "x", "1", 2, false))
	if e := lastEvent(c, view.Refused); e == nil || e.Node != 2 || c.Log.Len() != steps+1 {
		t.Errorf("the put has made %d steps and the refusal %v; want one step, in which n2 refuses", c.Log.Len()-steps, e)
	}
}

func TestAClientWithoutANodeAsksTheLeaderOrElseTheFirstNodeThatIsUp(t *testing.T) {
	c := startElected(t)
	must(t, Campaign(c, 3), Settle(c))
	if m, err := Client(c, "put", 0); err != nil || m.ID != 3 {
		t.Errorf("the client asks %v (error: %v), want the leader n3", m, err)
	}
	must(t, Crash(c, 3, false), Crash(c, 1, false))
	if m, err := Client(c, "put", 0); err != nil || m.ID != 2 {
		t.Errorf("the client asks %v (error: %v), want n2", m, err)
	}
}

func TestAGetCanBeStaleButAReadWaitsForAQuorum(t *testing.T) {
	c := startElected(t)
	must(t, Put(c, "x", "1", 0, false), Settle(c), Isolate(c, 1), Campaign(c, 2), Settle(c), Put(c, "x", "2", 2, false), Settle(c))
	must(t, Get(c, "x", 1), Read(c, "x", 1, pin.Pin{}), Settle(c))
	if got := lastEvent(c, view.Got).Request().Value; got != "1" {
		t.Errorf("the old leader answers the get with %q, want its own value", got)
	}
	if waiting := c.Log.View().Requests; len(waiting) != 1 || waiting[0].Kind != view.ReadRequest {
		t.Errorf("these requests wait: %v; want the read", waiting)
	}
}

func TestAPutCommitsOnlyInTheMajorityOfAPartition(t *testing.T) {
	c := startElected(t)
	must(t, Partition(c, [][]view.NodeID{{1, 2}}), Put(c, "x", "1", 0, false), Settle(c))
	must(t, Isolate(c, 1), Put(c, "y", "1", 1, false), Settle(c))
	if x, y := holdersOf(c, "x"), holdersOf(c, "y"); !slices.Equal(x, []view.NodeID{1, 2}) || y != nil {
		t.Errorf("%v have x, and %v have y; want n1 and n2, and nobody", x, y)
	}
	must(t, Heal(c), Run(c, 3))
	if y := holdersOf(c, "y"); len(y) != 3 {
		t.Errorf("after the repair, only %v have y", y)
	}
}

func TestCommandsActOnlyOnTheSelectedMessages(t *testing.T) {
	c := startElected(t)
	must(t, Put(c, "x", "1", 0, false), Ready(c, 1))
	to := func(id view.NodeID) Which { return Which{Link: view.Link{To: id}} }
	must(t, Duplicate(c, to(2)), Drop(c, to(3)))
	flying := c.Log.View().Messages
	if len(flying) != 2 || flying[0].To != 2 || flying[1].To != 2 {
		t.Fatalf("in flight are %v, want two messages to n2", flying)
	}
	if id := lastEvent(c, view.Duplicated).CopyID(); id != flying[1].ID || id == flying[0].ID {
		t.Errorf("the copy has the ID %d, and the messages have %d and %d", id, flying[0].ID, flying[1].ID)
	}
	must(t, Delay(c, Which{ID: flying[0].ID}, 3), Settle(c))
	if left := c.Log.View().Messages; len(left) != 1 || left[0].ID != flying[0].ID {
		t.Errorf("after a settle, in flight are %v; want the delayed message", left)
	}
}

func TestAPlannedCrashComesBeforeItsStage(t *testing.T) {
	c := startElected(t)
	last := c.Log.View().Node(1).Log.Last()
	must(t, CrashAt(c, 1, view.Send, false), Put(c, "x", "1", 0, false), Settle(c))
	v := c.Log.View()
	if v.Node(1).Up || v.Node(1).Log.Last() != last+1 || v.Node(2).Log.Last() != last {
		t.Errorf("the logs end at %d and %d; want that n1 is down, and has saved %d but not sent it", v.Node(1).Log.Last(), v.Node(2).Log.Last(), last+1)
	}
}

func TestAStalledNodeGetsItsMessagesAfterwards(t *testing.T) {
	c := startElected(t)
	must(t, Stall(c, 3, view.NoLane, 2), Put(c, "x", "1", 0, false), Run(c, 1))
	if got := holdersOf(c, "x"); !slices.Equal(got, []view.NodeID{1, 2}) {
		t.Errorf("during the stall, %v have x", got)
	}
	must(t, Run(c, 1))
	if got := holdersOf(c, "x"); len(got) != 3 || lastEvent(c, view.Lost) != nil {
		t.Errorf("after the stall, %v have x, and the last loss is %v", got, lastEvent(c, view.Lost))
	}
}

func TestALearnerIsAddedPromotedAndRemoved(t *testing.T) {
	c := startElected(t)
	config := func() *view.Config { return c.Log.View().Node(1).Config }
	must(t, Add(c, 4, true), Run(c, 3))
	if !slices.Equal(config().Learners, []view.NodeID{4}) {
		t.Fatalf("after the addition, the members are %v", config())
	}
	must(t, Promote(c, 4), Run(c, 3))
	if len(config().Voters) != 4 {
		t.Fatalf("after the promotion, the members are %v", config())
	}
	must(t, Remove(c, 4), Run(c, 3))
	if config().Has(4) {
		t.Errorf("after the removal, the members are %v", config())
	}
}

func TestRunStepsEndsACommandAfterItsSteps(t *testing.T) {
	c := startElected(t)
	before := c.Log.Len()
	must(t, RunSteps(c, 5, func() error { return Run(c, 100) }))
	if made := c.Log.Len() - before; made != 5 {
		t.Errorf("the command has made %d steps, want 5", made)
	}
}

func TestRunMovesTheClockAndLeavesNothingPending(t *testing.T) {
	c := startElected(t)
	before := c.Log.Tick
	must(t, Put(c, "x", "1", 0, false), Run(c, 4))
	if c.Log.Tick != before+4 || c.Schedule.HasWork() {
		t.Errorf("the clock went from %d to %d; work is pending: %v", before, c.Log.Tick, c.Schedule.HasWork())
	}
}
