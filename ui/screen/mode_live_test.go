package screen

import (
	"errors"
	"strings"
	"testing"
	"time"

	tea "github.com/charmbracelet/bubbletea"

	"raftviz/cluster/labtest"
	"raftviz/cluster/session"
	"raftviz/internal/live"
	"raftviz/ui/frame"
	"raftviz/ui/screen/player"
	"raftviz/ui/screen/screentest"
)

// startLive starts a live cluster of three nodes on free ports. The caller must close it. Only
// commands start elections, so a busy machine cannot change the leader.
func startLive() (*live.Cluster, error) { return startLiveWith(labtest.LongestElection) }

// startLiveWith is startLive with this election timeout.
func startLiveWith(election int) (*live.Cluster, error) {
	settings := live.Defaults(3)
	settings.Election = election
	c, err := live.Start(live.Config{
		Settings: settings, Tick: 30 * time.Millisecond,
		Peers: []string{"http://127.0.0.1:0", "http://127.0.0.1:0", "http://127.0.0.1:0"},
	})
	if err != nil {
		return nil, err
	}
	if err := c.Run(); err != nil {
		return nil, errors.Join(err, c.Close())
	}
	for _, line := range []string{"until node(2).applied == 3 && node(2).ready == 0", "campaign 2", "run 5", "until leader == 2", "resume"} {
		if _, err := session.Live(c.Lab()).Do(line); err != nil {
			return nil, errors.Join(err, c.Close())
		}
	}
	return c, nil
}

// startLiveFlow returns a flow with a live cluster that has a leader.
func startLiveFlow(t *testing.T) *flow { return startLiveFlowWith(t, screentest.WaitLimit) }

// startLiveFlowWith is startLiveFlow for a screen whose keys wait only that long for a command.
func startLiveFlowWith(t *testing.T, wait time.Duration) *flow {
	t.Helper()
	c, err := startLive()
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := c.Close(); err != nil {
			t.Error(err)
		}
	})
	m, err := equippedModel(Options{Role: localUser{}, Live: &Live{Session: session.Live(c.Lab()), About: "here", Hint: "say hello"}})
	if err != nil {
		t.Fatal(err)
	}
	m.maxWait = wait
	fl := flowOf(t, m)
	fl.WaitFor("say hello")
	return fl
}

// quitLive quits the program, and returns the last state of the model. The program does not ask,
// because a live cluster cannot be saved.
func (fl *flow) quitLive() *Model {
	fl.t.Helper()
	fl.Press(":quit", "enter")
	fl.WaitForEnd()
	return fl.m
}

func TestALiveClusterRunsUntilItIsPaused(t *testing.T) {
	t.Parallel()
	fl := startLiveFlow(t)
	fl.Press(":put x 1", "enter")
	fl.WaitFor("x=1")
	fl.Press(" ")
	fl.WaitFor("paused")
	fl.Press("S")
	fl.Press(":put y 2", "enter")
	fl.WaitFor("y=2 waits at n2")
	fl.Press("S")
	fl.WaitFor("y=2 is committed")
	fl.Press("T", "S")
	fl.WaitFor("A heartbeat of n2 has reset the election timer")
	fl.Press(":put z 3", "enter", ".")
	fl.WaitFor("n2 has committed its log up to")
	m := fl.quitLive()
	if !strings.Contains(m.View(), "live · here") || !strings.Contains(m.View(), "▮▮ paused") || !strings.Contains(m.View(), "P resume") {
		t.Errorf("the last screen is\n%s", m.View())
	}
	fl.checkValue(m, "y", "2", 1, 2, 3)
}

func TestALiveClusterRunsWhileAnOlderStepIsShown(t *testing.T) {
	t.Parallel()
	fl := startLiveFlow(t)
	fl.Press(":goto 3", "enter")
	fl.WaitFor("the cluster keeps running")
	fl.WaitFor("step 3 of")
	fl.Press(":put x 1", "enter")
	fl.WaitFor("changes only at its newest step")
	fl.Press("esc")
	fl.Press(":put x 1", "enter")
	fl.WaitFor("x=1")
	m := fl.quitLive()
	if m.Viewer.Past() || m.Viewer.Newest() < 100 {
		t.Errorf("step %d of %d is shown, want the newest of at least 100 steps", m.Viewer.At(), m.Viewer.Newest())
	}
}

// TestOldStepsOfALiveClusterArePlayed shows old steps one after another. The cluster goes on meanwhile.
func TestOldStepsOfALiveClusterArePlayed(t *testing.T) {
	t.Parallel()
	fl := startLiveFlow(t)
	fl.Press(":goto 3", "enter")
	fl.WaitFor("step 3 of")
	fl.Press(" ")
	fl.WaitFor("step 4 of")
	fl.Press("P")
	fl.WaitFor("▶ playing 1×")
	fl.Press("+")
	fl.WaitFor("▶ playing 2×")
	fl.Press("P", "u")
	fl.WaitFor("a live cluster cannot be undone")
	fl.Press("p")
	fl.WaitFor("a live cluster changes only at its newest step, esc shows it")
	m := fl.quitLive()
	if !m.Viewer.Past() || m.Player.On() || !m.Viewer.ClusterRuns() {
		t.Errorf("step %d of %d is shown, playing: %v, the cluster runs: %v; want an old step of a cluster that runs", m.Viewer.At(), m.Viewer.Newest(), m.Player.On(), m.Viewer.ClusterRuns())
	}
}

func TestKeysOfALabAreRefusedInALiveCluster(t *testing.T) {
	t.Parallel()
	fl := startLiveFlowWith(t, maxWait)
	fl.Press("+")
	fl.WaitFor("+ faster: a live cluster runs in real time")
	fl.Press("B")
	fl.WaitFor("a live cluster has no branches")
	fl.Press("C")
	fl.WaitFor("a live session has only one cluster")
	fl.Press("?", " ", "enter")
	fl.WaitFor("pause, then run the next step")
	fl.Press("q", ":until leader == 9", "enter")
	fl.WaitFor("waiting…")
	fl.Press("esc")
	fl.WaitFor("the cluster is paused; P resumes it")
	m := fl.quitLive()
	for _, l := range wholeHelp(m) {
		for _, p := range l {
			for _, ofLab := range []string{"go to another branch, rename or delete it", "start a cluster: seed, nodes, PreVote …"} {
				if p.Text == ofLab {
					t.Errorf("the help has %q, which only a lab can do", ofLab)
				}
			}
		}
	}
	if s := m.View(); strings.Contains(s, "slower") {
		t.Errorf("the last screen has the key for slower playing:\n%s", s)
	}
}

func TestFilesOfALiveClusterAreShown(t *testing.T) {
	t.Parallel()
	fl := startLiveFlow(t)
	fl.Press("alt+2", "7")
	fl.WaitFor("snapshot   0/0")
	fl.Press(":put x 1", "enter")
	fl.WaitFor(" x=1  ")
	m := fl.quitLive()
	if d := m.Lookups.Disk(&m.Viewer); d == nil || d.Err != nil || len(d.Listing.Segments) == 0 {
		t.Errorf("the known files are %+v, want at least one WAL segment", d)
	}
}

func TestALiveClusterShowsTheFilesOfAnEarlierStep(t *testing.T) {
	t.Parallel()
	fl := startLiveFlow(t)
	fl.Press("alt+2", "7", ":put x 1", "enter")
	fl.WaitFor(" x=1  ")
	fl.Press(":goto 0", "enter")
	fl.WaitFor("as of step 0 ")
	m := fl.quitLive()
	if d := m.Lookups.Disk(&m.Viewer); d == nil || d.Err != nil || d.Step != 0 || !d.Listing.Killed.Empty() {
		t.Errorf("the known files are %+v, want those of step 0, without entries", d)
	}
}

// TestASelectedItemInSpaceTimeStopsTheLiveScreen selects an item. The screen must stay at its step,
// because the item would scroll away with the next ticks.
func TestASelectedItemInSpaceTimeStopsTheLiveScreen(t *testing.T) {
	t.Parallel()
	fl := startLiveFlow(t)
	fl.Press("4", "up", "up")
	fl.WaitFor("the cluster keeps running")
	fl.Press("enter")
	fl.WaitFor("esc close")
	fl.Press("esc", "esc", ":put x 1", "enter")
	fl.WaitFor("put x 1")
	m := fl.quitLive()
	if m.Viewer.Past() || m.Viewer.Item(frame.SpaceTimePane) != (frame.Item{}) {
		t.Errorf("after esc step %d of %d is shown with %+v selected; want the newest step and no selected item", m.Viewer.At(), m.Viewer.Newest(), m.Viewer.Item(frame.SpaceTimePane))
	}
}

func TestABreakpointPausesALiveCluster(t *testing.T) {
	t.Parallel()
	fl := startLiveFlow(t)
	fl.Press(`:breakpoint node(1).kv["x"] == "1"`, "enter", ":put x 1", "enter")
	fl.WaitFor("▮▮ paused")
	m := fl.quitLive()
	if v, _ := m.Viewer.View().Node(1).KV.Get("x"); v != "1" || !m.Viewer.State().Paused {
		t.Errorf("n1 has x=%q and the cluster is paused: %v; want x=1 and a paused cluster", v, m.Viewer.State().Paused)
	}
	if m.Status.Current().Error {
		t.Errorf("the breakpoint is shown as an error: %s", m.Status.Current().Note)
	}
}

func TestAPollDoesNotUndoACommandThatRanAfterIt(t *testing.T) {
	t.Parallel()
	c, err := startLive()
	if err != nil {
		t.Fatal(err)
	}
	defer c.Close()
	m, err := equippedModel(Options{Role: localUser{}, Live: &Live{Session: session.Live(c.Lab())}})
	if err != nil {
		t.Fatal(err)
	}
	m.maxWait = screentest.WaitLimit
	m.Update(tea.WindowSizeMsg{Width: 120, Height: 40})
	m.mode.(*liveMode).poll(m, player.Frame)
	stale := m.TakeCmds()()
	m.Update(func() { m.Run("goto 3") })
	if m.Update(stale); m.Viewer.At() != 3 {
		t.Errorf("step %d is shown, want step 3", m.Viewer.At())
	}
}
