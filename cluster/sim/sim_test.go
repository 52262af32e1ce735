package sim

import (
	"errors"
	"os"
	"reflect"
	"regexp"
	"slices"
	"testing"

	"raftviz/cluster/disk"
	"raftviz/cluster/labtest"
	"raftviz/cluster/setting"
	"raftviz/cluster/view"
)

// startElected starts a cluster in memory that n1 leads.
func startElected(t *testing.T, nodes int) *Cluster {
	t.Helper()
	s := setting.Defaults()
	s.Nodes = nodes
	c := New(s, disk.InMemory(disk.Contents{Nodes: nodes}))
	if err := c.Starter.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { c.Starter.Close() })
	m := c.Members.Get(1)
	err := errors.Join(c.Schedule.Settle(nil), c.Host.Done(m, m.Node.Campaign(), view.Step{Kind: view.KindControl}), c.Schedule.Settle(nil))
	if err != nil || c.Log.View().Leader() != 1 {
		t.Fatalf("n1 does not lead (error: %v)", err)
	}
	return c
}

func TestEachPartIsSmallAndKnowsOnlyEarlierParts(t *testing.T) {
	const maxMethods = 30
	methods := map[string]int{}
	for _, path := range labtest.Glob(t, "*.go") {
		source, err := os.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}
		for _, m := range regexp.MustCompile(`(?m)^func \(\w+ \*(\w+)\)`).FindAllSubmatch(source, -1) {
			methods[string(m[1])]++
		}
	}
	forbidden := []reflect.Type{reflect.TypeFor[*Cluster]()}
	for _, part := range slices.Backward(slices.Collect(reflect.TypeFor[Cluster]().Fields())) {
		for field := range part.Type.Elem().Fields() {
			if slices.Contains(forbidden, field.Type) {
				t.Errorf("%s knows %v, which comes later", part.Name, field.Type)
			}
		}
		if methods[part.Name] > maxMethods {
			t.Errorf("%s has %d methods, and may have %d", part.Name, methods[part.Name], maxMethods)
		}
		forbidden = append(forbidden, part.Type)
	}
}

func TestTheScheduleTicksOnlyWhenNothingIsPending(t *testing.T) {
	c := startElected(t, 3)
	for range 100 {
		hadWork, wasInRound := c.Schedule.HasWork(), c.Log.Round != 0
		if err := c.Schedule.Next(); err != nil {
			t.Fatal(err)
		}
		s := c.Log.History.Step(c.Log.Len() - 1)
		if isTick := s.Kind == view.KindTick; isTick != (wasInRound || !hadWork) {
			t.Fatalf("step %d is of kind %v; work was pending: %v; a round had begun: %v", s.Step, s.Kind, hadWork, wasInRound)
		}
	}
}

func TestACrashAbandonsTheRequestsOfItsNode(t *testing.T) {
	c := startElected(t, 3)
	m := c.Members.Get(1)
	dropped, failure := c.Clients.Propose(m, c.Clients.NewRequest(view.PutRequest, m, "x", "1"))
	if err := errors.Join(dropped, c.Host.Done(m, failure, view.Step{Kind: view.KindRequest})); err != nil || len(c.Log.View().Requests) != 1 {
		t.Fatalf("the requests are %v (error: %v), want one", c.Log.View().Requests, err)
	}
	if err := c.Host.Crash(m, false); err != nil || len(c.Log.View().Requests) != 0 {
		t.Errorf("after the crash, the requests are %v (error: %v), want none", c.Log.View().Requests, err)
	}
}

// In a live cluster, the snapshot command also releases the lock while it waits for the disk.
func TestANodeThatFailsWhileACommandWaitsForTheDiskStops(t *testing.T) {
	c := startElected(t, 1)
	m := c.Members.Get(1)
	m.failure = errors.New("raft: it panicked") // as after a tick during the write
	if err := c.Host.SaveSnapshot("snapshot", m, m.Node.Snapshot); err != nil {
		t.Fatal(err)
	}
	if c.Log.View().Node(1).Up {
		t.Error("n1 is still up")
	}
}
