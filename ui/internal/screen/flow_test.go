package screen

import (
	"bytes"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/charmbracelet/x/ansi"
	"github.com/charmbracelet/x/exp/teatest"

	"raftviz/cluster/moment"
	"raftviz/cluster/session"
	"raftviz/cluster/view"
	"raftviz/ui/grid"
	"raftviz/ui/internal/screen/screentest"
	"raftviz/ui/summary"
)

// flow runs the whole program, and types keys as a user does.
type flow struct {
	t  *testing.T
	tm *teatest.TestModel
}

// startFlow returns a flow with a cluster that n3 leads, in which nothing is pending.
func startFlow(t *testing.T) *flow {
	t.Helper()
	m := newModel(session.New(""), grid.Plain(), "cluster seed=1", "settle", "until leader != 0", "settle")
	t.Cleanup(func() { _ = m.engine.Close() })
	m.maxWait = screentest.WaitLimit // the next key must not meet a command that still runs
	fl := &flow{t, teatest.NewTestModel(t, m, teatest.WithInitialTermSize(120, 40))}
	fl.waitFor("› settle  45 steps")
	return fl
}

// press presses keys. Each argument is the name of a key, or a text to type.
func (fl *flow) press(keys ...string) {
	for _, k := range screentest.KeyPresses(keys...) {
		fl.tm.Send(k)
	}
}

// waitFor waits until the output since the last waitFor has a text.
func (fl *flow) waitFor(text string) {
	fl.t.Helper()
	teatest.WaitFor(fl.t, fl.tm.Output(), func(written []byte) bool {
		return bytes.Contains([]byte(ansi.Strip(string(written))), []byte(text))
	}, teatest.WithDuration(screentest.WaitLimit), teatest.WithCheckInterval(10*time.Millisecond))
}

// quit quits the program, and returns the last state of the model. It fails unless the last screen
// has the texts.
func (fl *flow) quit(texts ...string) *Model {
	fl.t.Helper()
	fl.press("q")
	fl.waitFor("quit without saving?")
	fl.press("y")
	m := fl.tm.FinalModel(fl.t, teatest.WithFinalTimeout(screentest.WaitLimit)).(*Model)
	m.overlay = nil // the question whether to quit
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
	for _, n := range m.view().Nodes {
		if got, _ := n.KV.Get(key); (got == value) != slices.Contains(nodes, n.ID) {
			fl.t.Errorf("%v has %s=%q; want the value %q on the nodes %v only", n.ID, key, got, value, nodes)
		}
	}
}

func TestFlowPutReachesEveryNode(t *testing.T) {
	t.Parallel()
	fl := startFlow(t)
	fl.press("p")
	fl.waitFor("key")
	fl.press("colour", "enter", "blue", "enter")
	fl.waitFor("› put colour blue")
	fl.press("S")
	fl.waitFor("colour=blue")
	m := fl.quit("colour=blue", "commit    5")
	fl.checkValue(m, "colour", "blue", 1, 2, 3)
	if ops := m.summary.Operations; len(ops) != 1 || ops[0].Fate != summary.Acknowledged {
		t.Errorf("the client's operations are %+v, want one that is acknowledged", ops)
	}
}

func TestFlowCrashedNodeCatchesUpAfterRestart(t *testing.T) {
	t.Parallel()
	fl := startFlow(t)
	fl.press("alt+2", "f")
	fl.waitFor("crash n2 before a stage")
	fl.press("a", "append-storage", "enter")
	fl.waitFor("› crash 2 at append-storage")
	fl.press("p", "enter", "enter", "S")
	fl.waitFor("down")
	fl.press("R")
	fl.waitFor("› restart 2")
	fl.press("S", ":until node(2).applied == 5 within 100", "enter")
	fl.waitFor("› until node(2).applied == 5")
	m := fl.quit("n2")
	fl.checkValue(m, "x", "1", 1, 2, 3)
	if n := m.view().Node(2); !n.Up || n.Term < 2 {
		t.Errorf("n2 is up: %v, in term %d; want it up in term 2 or later", n.Up, n.Term)
	}
}

func TestFlowIsolatedNodeCatchesUpAfterHeal(t *testing.T) {
	t.Parallel()
	fl := startFlow(t)
	fl.press("f")
	fl.waitFor("partition the network")
	fl.press("p", "1 | 2,3", "enter")
	fl.waitFor("› partition 1 | 2,3")
	fl.press("p", "enter", "enter", "S")
	fl.waitFor("x=1")
	fl.press("f")
	fl.waitFor("heal every link")
	fl.press("h")
	fl.waitFor("› heal")
	fl.press(":until node(1).applied == 5 within 100", "enter")
	fl.waitFor("› until node(1).applied == 5")
	m := fl.quit("x=1")
	fl.checkValue(m, "x", "1", 1, 2, 3)
	faults := m.summary.Count(moment.Faulted, 0, m.trace.len)
	if l := m.view().Links; faults < 1 || l != nil && len(l.Groups) > 0 {
		t.Errorf("the summary has %d faults and the links are %+v; want a fault, and no partition any more", faults, l)
	}
}

func TestFlowMainStaysTheSameAfterAFork(t *testing.T) {
	t.Parallel()
	fl := startFlow(t)
	fl.press("[", "[")
	fl.waitFor("◀ step")
	fl.press("T")
	fl.waitFor("branch-1 begins at step")
	fl.press("B")
	fl.waitFor("2  branch-1")
	fl.press("1")
	fl.waitFor("› branch main")
	fl.press("}")
	m := fl.quit("main")
	b := m.state.Branches
	newest := b[0].Newest
	if len(b) != 2 || !b[0].Current || newest != m.trace.newest() || b[1].Fork != newest-20 || b[1].Newest != newest-17 {
		t.Errorf("the branches are %+v; want main, and a branch with 3 steps that starts 20 steps before the end of main", b)
	}
	if m.Past() {
		t.Errorf("step %d of %d is shown, want the newest", m.at, newest)
	}
}

func TestFlowMemberIsAddedAndRemoved(t *testing.T) {
	t.Parallel()
	fl := startFlow(t)
	fl.press("m")
	fl.waitFor("add n4 as a voter")
	fl.press("a")
	fl.waitFor("› add 4")
	fl.press("S", ":until node(4).applied >= 5 within 100", "enter")
	fl.waitFor("› until node(4).applied >= 5")
	fl.press("alt+4", "m")
	fl.waitFor("remove n4")
	fl.press("r")
	fl.waitFor("› remove 4")
	fl.press(":until len(node(leader).voters) == 3 within 100", "enter")
	fl.waitFor("› until len(node(leader).voters)")
	m := fl.quit("n4")
	if c := m.view().Node(m.view().Leader()).Config; !slices.Equal(c.Voters, []view.NodeID{1, 2, 3}) {
		t.Errorf("the configuration is %+v, want the voters 1, 2 and 3", c)
	}
	if n := m.summary.Count(moment.Configured, 0, m.trace.len); n < 2 {
		t.Errorf("%d configuration changes were applied, want at least 2", n)
	}
}
