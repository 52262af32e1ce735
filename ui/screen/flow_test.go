package screen

import (
	"slices"
	"strings"
	"testing"

	"raftviz/cluster/explain/moment"
	"raftviz/cluster/session"
	"raftviz/cluster/view"
	"raftviz/ui/grid"
	"raftviz/ui/internal/summary"
	"raftviz/ui/screen/screentest"
)

// flow runs the whole program with one model, and types keys as a user does.
type flow struct {
	*screentest.Flow
	t *testing.T
	m *Model
}

// flowOf keeps the time for which the model waits for its commands.
func flowOf(t *testing.T, m *Model) *flow {
	wait := m.maxWait
	p := probeOf(m)
	p.SetMaxWait(wait)
	return &flow{screentest.StartFlow[*Model](t, 120, 40, p), t, m}
}

// startFlow returns a flow with a cluster that n3 leads, in which nothing is pending.
func startFlow(t *testing.T) *flow {
	t.Helper()
	m := modelWithTools(session.New(""), grid.Plain(), "cluster seed=1", "settle", "until leader != 0", "settle")
	m.maxWait = screentest.WaitLimit // the next key must not meet a command that still runs
	fl := flowOf(t, m)
	fl.WaitFor("45 steps")
	return fl
}

// quit quits the program, and returns the last state of the model. It fails unless the last screen
// has the texts.
func (fl *flow) quit(texts ...string) *Model {
	fl.t.Helper()
	fl.Press("q")
	fl.WaitFor("quit without saving?")
	fl.Press("y")
	fl.WaitForEnd()
	m := fl.m
	m.Overlay = nil // the question whether to quit
	for _, text := range texts {
		if got := m.View(); !strings.Contains(got, text) {
			fl.t.Errorf("the last screen has no %q:\n%s", text, got)
		}
	}
	return m
}

// checkValue fails unless exactly the given nodes have the value for the key.
func (fl *flow) checkValue(m *Model, key, value string, nodes ...view.NodeID) {
	fl.t.Helper()
	for _, n := range m.Viewer.View().Nodes {
		if got, _ := n.KV.Get(key); (got == value) != slices.Contains(nodes, n.ID) {
			fl.t.Errorf("%v has %s=%q; want the value %q on the nodes %v only", n.ID, key, got, value, nodes)
		}
	}
}

func TestFlowPutReachesEveryNode(t *testing.T) {
	t.Parallel()
	fl := startFlow(t)
	fl.Press("p")
	fl.WaitFor("key")
	fl.Press("colour", "enter", "blue", "enter")
	fl.WaitFor("client asks n3")
	fl.Press("S")
	fl.WaitFor("colour=blue")
	m := fl.quit("colour=blue", "commit 5 ", "applied 5")
	fl.checkValue(m, "colour", "blue", 1, 2, 3)
	if ops := m.Viewer.Summary().Operations; len(ops) != 1 || ops[0].Fate != summary.Acknowledged {
		t.Errorf("the client's operations are %+v, want one that is acknowledged", ops)
	}
}

func TestFlowCrashedNodeCatchesUpAfterRestart(t *testing.T) {
	t.Parallel()
	fl := startFlow(t)
	fl.Press("alt+2", "f")
	fl.WaitFor("crash n2 before a stage")
	fl.Press("a", "append-storage", "enter")
	fl.WaitFor("n2 will crash before append-storage")
	fl.Press("p", "enter", "enter", "S")
	fl.WaitFor("down")
	fl.Press("alt+2", "R")
	fl.WaitFor("n2 started")
	fl.Press("S", ":until node(2).applied == 5 within 100", "enter")
	fl.WaitFor("› until node(2).applied == 5")
	m := fl.quit("n2")
	fl.checkValue(m, "x", "1", 1, 2, 3)
	if n := m.Viewer.View().Node(2); !n.Up || n.Term < 2 {
		t.Errorf("n2 is up: %v, in term %d; want it up in term 2 or later", n.Up, n.Term)
	}
}

func TestFlowIsolatedNodeCatchesUpAfterHeal(t *testing.T) {
	t.Parallel()
	fl := startFlow(t)
	fl.Press("f")
	fl.WaitFor("partition the network")
	fl.Press("p", "1 | 2,3", "enter")
	fl.WaitFor("› partition 1 | 2,3")
	fl.Press("p", "enter", "enter", "S")
	fl.WaitFor("x=1")
	fl.Press("f")
	fl.WaitFor("heal every link")
	fl.Press("h")
	fl.WaitFor("every link")
	fl.Press(":until node(1).applied == 5 within 100", "enter")
	fl.WaitFor("› until node(1).applied == 5")
	m := fl.quit("x=1")
	fl.checkValue(m, "x", "1", 1, 2, 3)
	faults := m.Viewer.Summary().Count(moment.Faulted, 0, m.Viewer.Len())
	if l := m.Viewer.View().Links; faults < 1 || l != nil && len(l.Groups) > 0 {
		t.Errorf("the summary has %d faults and the links are %+v; want a fault, and no partition any more", faults, l)
	}
}

func TestFlowMainStaysTheSameAfterAFork(t *testing.T) {
	t.Parallel()
	fl := startFlow(t)
	fl.Press("[", "[")
	fl.WaitFor("◀ step")
	fl.Press("T")
	fl.WaitFor("branch-1 begins at step")
	fl.Press("B")
	fl.WaitFor("2  branch-1")
	fl.Press("1")
	fl.WaitFor("P plays the recorded steps")
	fl.Press("}")
	m := fl.quit("main")
	b := m.Viewer.State().Branches
	newest := b[0].Newest
	if len(b) != 2 || !b[0].Current || newest != m.Viewer.Newest() || b[1].Fork != newest-20 || b[1].Newest != newest-17 {
		t.Errorf("the branches are %+v; want main, and a branch with 3 steps that starts 20 steps before the end of main", b)
	}
	if m.Viewer.Past() {
		t.Errorf("step %d of %d is shown, want the newest", m.Viewer.At(), newest)
	}
}

func TestFlowMemberIsAddedAndRemoved(t *testing.T) {
	t.Parallel()
	fl := startFlow(t)
	fl.Press("m")
	fl.WaitFor("add n4 as a voter")
	fl.Press("a")
	fl.WaitFor("add n4 is not committed")
	fl.Press("S", ":until node(4).applied >= 5 within 100", "enter")
	fl.WaitFor("› until node(4).applied >= 5")
	fl.Press("alt+4", "m")
	fl.WaitFor("remove n4")
	fl.Press("r")
	fl.WaitFor("remove n4 is not committed")
	fl.Press(":until len(node(leader).voters) == 3 within 100", "enter")
	fl.WaitFor("› until len(node(leader).voters)")
	m := fl.quit("n4")
	if c := m.Viewer.View().Node(m.Viewer.View().Leader()).Config; !slices.Equal(c.Voters, []view.NodeID{1, 2, 3}) {
		t.Errorf("the configuration is %+v, want the voters 1, 2 and 3", c)
	}
	if n := m.Viewer.Summary().Count(moment.Configured, 0, m.Viewer.Len()); n < 2 {
		t.Errorf("%d configuration changes were applied, want at least 2", n)
	}
}
