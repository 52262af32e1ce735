package screen

import (
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/charmbracelet/x/exp/golden"

	"raftviz/cluster/labtest"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/screen/screentest"
)

// openToTick opens a lab with a narrator, as the home screen does.
func openToTick(t *testing.T, lines ...string) *screen {
	s := open(t, 80, 24, lines...)
	s.M.SwitchTo(&narrator{})
	return s
}

// tickUntil presses only the key for a tick.
func (s *screen) tickUntil(goal string, holds func(v *view.View) bool) {
	s.T.Helper()
	for range 200 {
		if s.Press("."); holds(s.M.Viewer.View()) {
			return
		}
	}
	s.T.Fatalf("the key does not lead to %s:\n%s", goal, s.M.View())
}

func (s *screen) isAtTick(tick, step int) {
	s.T.Helper()
	if v := s.M.Viewer.View(); v.Tick != tick || v.Step != step {
		s.T.Fatalf("the screen is at tick %d and step %d, want %d and %d:\n%s", v.Tick, v.Step, tick, step, s.M.View())
	}
}

func TestTheTickKeyAloneLeadsToEachGoal(t *testing.T) {
	var clusters []string
	for i := range 81 {
		raft := []string{"raft=3.5", "raft=3.7", "raft=3.7 async=true"}[i/27]
		clusters = append(clusters, fmt.Sprintf("cluster seed=%d nodes=%d delay=%d %s", i, i%9+1, i/9%3, raft))
	}
	isLed := func(v *view.View) bool {
		l := v.Node(v.Leader())
		return l != nil && l.Term == v.Term() && l.Applied == l.Log.Last()
	}
	allHavePut := func(v *view.View) bool {
		return !slices.ContainsFunc(v.Nodes, func(n *view.Node) bool { return n.KV.Len() == 0 })
	}
	for _, cluster := range labtest.Sample(clusters, 56) {
		t.Run(cluster, func(t *testing.T) {
			s := openToTick(t, cluster)
			s.tickUntil("a leader", isLed)
			s.Press("p", "enter", "enter")
			s.tickUntil("a commit", allHavePut)
			if len(s.M.Viewer.View().Nodes) < view.MaxNodes {
				s.Press("m", "a")
				s.tickUntil("a new member with the put", func(v *view.View) bool { return allHavePut(v) && len(v.Nodes) > s.M.Viewer.State().Settings.Nodes })
			}
			if len(s.M.Viewer.View().Nodes) >= 3 {
				s.Enter(fmt.Sprintf("crash %d", s.M.Viewer.View().Leader()))
				s.tickUntil("the next leader", isLed)
			}
		})
	}
}

func TestTheTickKeysMakeTheStepsOfRunSettledAndASessionReplaysThem(t *testing.T) {
	steps := func(s *screen) (all []string) {
		for i := range s.M.Viewer.Len() {
			all = append(all, fmt.Sprint(s.M.Viewer.Step(i).Tick, s.M.Viewer.Step(i).Events))
		}
		return all
	}
	keys, file := openToTick(t, "cluster delay=1"), filepath.Join(t.TempDir(), "ticks.raft")
	keys.Press(strings.Repeat(".", 19), ",,,", "...", " ", ".", "p", "enter", "enter", ")", "...")
	keys.Enter("save " + file)
	want := steps(open(t, 80, 24, "cluster delay=1", "run 20 settled", "put x 1", "run 3 settled"))
	if !slices.Equal(steps(keys), want) || len(keys.M.Viewer.State().Branches) != 1 {
		t.Errorf("the keys have made other steps: %q", keys.M.Viewer.State().Commands)
	}
	if !slices.Equal(steps(open(t, 80, 24, "load "+file)), want) {
		t.Error("the saved session makes other steps")
	}
}

func TestTheThreeSizesMix(t *testing.T) {
	s := openToTick(t)
	for _, smaller := range [][]string{{"("}, {"(", "left"}, {"left"}, {",", ")"}, {",", " "}} {
		s.Enter("goto 0", "goto tick 15")
		s.Press(smaller...)
		s.Lacks("── Tick 15")
		s.Shows("tick 15")
		s.Press(".")
		s.isAtTick(15, 123)
		s.Shows("── Tick 15", "n3 has won the election")
	}
	s.Press(".", "(")
	s.Shows("tick 16", "n3 has taken a Ready that has only heartbeats")
	s.Press(",")
	s.isAtTick(15, 123)
}

func TestTheKeysGoThroughTheReadiesOfATickFromTheFirstOne(t *testing.T) {
	for _, script := range []string{"run 14 settled", "run 20 settled"} { // an election, and only heartbeats
		s := openToTick(t, script)
		before := s.M.Viewer.At()
		s.Press(".")
		var takes []int
		for at := before + 1; at <= s.M.Viewer.At(); at++ {
			if s.M.Viewer.Step(at).Kind == view.KindTake {
				takes = append(takes, at)
			}
		}
		s.Press(slices.Repeat([]string{"up"}, len(takes))...)
		tick := s.M.Viewer.View().Tick
		for i, key := range []string{"(", ")", ")"} {
			s.Press(key)
			s.isAtTick(tick, takes[i])
		}
		s.Press("(")
		s.isAtTick(tick, takes[1])
	}
}

func TestAClickOpensAReadyOfTheTick(t *testing.T) {
	s := openToTick(t, "run 14 settled")
	s.Press(".")
	s.Press("up", "up", "up", "up", "up", "down", "down")
	s.Click("n1 MsgVote ← n3")
	s.Lacks("── Tick 15")
	s.Shows("n1", "Ready #2")
	if step := s.M.Viewer.Step(s.M.Viewer.At()); step.Kind != view.KindTake || step.Node != 1 {
		t.Errorf("the screen is at step %d:\n%s", s.M.Viewer.At(), s.M.View())
	}
}

func TestABreakpointStopsInsideATick(t *testing.T) {
	s := openToTick(t, "run 14 settled", "breakpoint leader != 0")
	for range 2 { // in new steps, and in recorded ones
		s.Press(".")
		s.Shows("Ready of n3", "breakpoint")
		s.Press(".")
		s.isAtTick(15, 123)
		s.Press(",")
		s.isAtTick(15, 78)
		s.Press(",")
	}
}

func TestAViolationStopsInsideATick(t *testing.T) {
	s := openToTick(t, "settle", "violate vote-twice", "timeout 1 10", "timeout 2 10", "cut 1->2", "cut 2->1")
	s.tickUntil("a violation", func(v *view.View) bool { return len(v.Violations) > 0 })
	if found := violation(&s.M.Viewer).Steps[1]; s.M.Viewer.At() != found || !s.M.Status.Current().Error {
		t.Errorf("the screen is at step %d, and the violation at %d", s.M.Viewer.At(), found)
	}
}

func TestTheTickKeysWorkInEachView(t *testing.T) {
	s := openToTick(t, "run 15 settled")
	for page := range frame.Pages {
		s.Press(fmt.Sprint(int(page)+1), ".")
		s.isAtTick(16, 139)
		s.Shows("A heartbeat of n3 has reset")
		s.Press(",")
		s.isAtTick(15, 123)
	}
	s.Press("3", "down", ".")
	s.isAtTick(15, 123)
	s.Press("esc", ".")
	s.isAtTick(16, 139)
}

func TestTheBoxOfATickExplainsARowAndGoesToAColumn(t *testing.T) {
	s := openToTick(t, "run 15 settled")
	s.Press("enter")
	s.Shows("electionElapsed 15 ≥ randomizedElectionTimeout 15", "electionElapsed   14 → 0")
	s.M.Keys.Charset.ASCII = true
	s.Press("esc", "enter")
	s.Shows("15 >= randomizedElectionTimeout 15")
	s.Press("esc", "alt+2", "enter")
	s.Shows("electionElapsed 15 < randomizedElectionTimeout 17")
	s.Press("esc")
	s.Resize(170, 45)
	x, y := s.Find("n2 __")
	s.ClickAt(x+len("n2 ")+10, y)
	s.isAtTick(10, 45)
	s.Shows("timer 9>10 of 17")
}

func TestSingleTimersSayWhatWaits(t *testing.T) {
	for _, c := range []struct{ script, keys, want string }{
		{"cluster", strings.Repeat("t", 16), "raft refused an election: n1 must apply configuration changes first. A Ready waits at n1. Press . for a whole tick."},
		{"run 20 settled", "TTT", "The heartbeats of n3 wait unsent in its Ready. Press . to finish the tick."},
		{"run 20 settled", "TS", "A heartbeat of n3 has reset"},
		{"run 20 settled; put x 1", "tt", "Entry 5 (put x=1) waits in the Ready of n3."},
		{"cluster checkquorum=true; run 20; isolate 3; run 14", "T", "n3 has stepped down"},
		{"run 20; crash 3; timeout 1 12; tick all 12", "S", "Split vote"},
	} {
		s := openToTick(t, labtest.Lines(c.script)...)
		if s.Press(c.keys); !strings.Contains(s.M.Status.Current().Note, c.want) {
			t.Errorf("%s, %s: %q lacks %q", c.script, c.keys, s.M.Status.Current().Note, c.want)
		}
	}
	s := openToTick(t, "tick all 2", "tick 1 25")
	s.Shows("tick 2 ", "ticks: n1 +25")
	s.Enter("why leader")
	s.Shows("n1 cannot ask for votes")
}

func TestTheExamplesAboutTicksWaitForTheKey(t *testing.T) {
	for name, want := range map[string]string{"split-vote": "Split vote", "checkquorum": "n3 has stepped down"} {
		p := openAtHome(t, 80, 24)
		p.Enter("examples " + name)
		p.Shows("▮▮", "── Tick ", "Press .")
		p.tickUntil(want, func(*view.View) bool { return strings.Contains(p.M.Status.Current().Note, want) })
	}
}

func TestPicturesOfATick(t *testing.T) {
	for name, script := range map[string]string{
		"five":        "cluster nodes=5; run 9 settled",
		"nine":        "cluster nodes=9; run 20 settled; put x 1",
		"delay":       "cluster delay=2; run 60 settled",
		"checkquorum": "cluster checkquorum=true; run 20; isolate 3; run 12",
	} {
		t.Run(name, func(t *testing.T) {
			s := openToTick(t, labtest.Lines(script)...)
			s.Press(".")
			golden.RequireEqual(t, s.M.View()+"\n")
		})
	}
}

// BenchmarkTick measures the frame with the box of a tick, and a held key with its frame.
func BenchmarkTick(b *testing.B) {
	s := busyScreen(b, 1_000_000)
	s.M.SwitchTo(&narrator{})
	s.Press(strings.Repeat(".", 60))
	b.Run("frame", func(b *testing.B) {
		for b.Loop() {
			_ = s.M.View()
		}
	})
	for _, key := range []string{".", ","} {
		b.Run("key"+key, func(b *testing.B) {
			var all []time.Duration
			for b.Loop() {
				begun := time.Now()
				s.M.Update(screentest.Runes(key))
				_ = s.M.View()
				all = append(all, time.Since(begun))
			}
			slices.Sort(all)
			b.ReportMetric(all[len(all)*99/100].Seconds()*1000, "p99-ms")
		})
	}
}

func TestARecordingSaysThatItHasNoTicks(t *testing.T) {
	s := openIncident(t, 80, 24, "member-that-never-started")
	for _, keys := range [][]string{{"."}, {","}, {":goto tick 1", "enter"}} {
		s.Press(keys...)
		s.Shows("the files have no ticks")
	}
}

func TestSettledWorkIsNoNewsOfTheNextTick(t *testing.T) {
	s := openToTick(t)
	s.Resize(120, 35)
	s.Press("U", "enter", "S", ".", "m", "r", "3", "S")
	settled := s.M.Viewer.At()
	s.Press(".")
	s.Shows("Tick 17", "timer 0→1")
	s.Shows("Ready #7 of n2 ─", "✓ done")
	s.Lacks("MsgApp commit")
	s.Lacks("lost")
	s.Resize(80, 24) // without the earlier Readies
	s.Lacks("commit 5        ·")
	s.Lacks("MsgApp")
	s.Press(",")
	s.isAtTick(16, settled)
	s.Shows("Tick 16", "commit 5        ·")
}

func TestTheTableSaysThatPendingWorkHasTheNumberOfTheTickBefore(t *testing.T) {
	s := openToTick(t, "run 20 settled", "put x 1")
	s.Press(".")
	s.Shows("Tick 20–21", "commit 5")
}

func TestTheBoxAfterAScriptOpensItsFirstReady(t *testing.T) {
	s := openToTick(t, "run 20 settled")
	s.Resize(120, 35)
	before := s.M.Viewer.At()
	s.Do("run 1 settled")
	s.Shows("( opens ▸")
	s.Press("(")
	first := before + 1
	for s.M.Viewer.Step(first).Kind != view.KindTake {
		first++
	}
	s.isAtTick(21, first)
}

func TestTheClientTakesTheRowOfTheAnswersToHeartbeats(t *testing.T) {
	s := open(t, 80, 24)
	s.Press("p", "enter", "enter", ".")
	s.Shows("client has its answer", "MsgAppResp ×4", "2 more messages")
}

func TestARemovedNodeDoesNotStaySelected(t *testing.T) {
	s := openToTick(t, "run 20 settled")
	s.Press("alt+1", "m", "r", "..", ".")
	if n := s.M.Viewer.View().Node(1); !n.Removed || s.M.Viewer.Selected() != 3 {
		t.Errorf("%v is selected:\n%s", s.M.Viewer.Selected(), s.M.View())
	}
	s.Shows("c crash")
}

func TestTheBottomLineHasTheKeysThatCrashAndRestart(t *testing.T) {
	p := openAtHome(t, 80, 24)
	p.Press("down", "down", "down", "enter", strings.Repeat(".", 15), "c")
	p.Shows("Press . until the election; R restarts n2.")
	p.Press("tab")
	p.Shows("c crash", "R restart", "q leave")
}

func TestADialogLeavesNoScrapsBesideIt(t *testing.T) {
	for _, key := range []string{"m", "p", "enter", "?"} {
		s := openToTick(t, "run 20 settled")
		s.Resize(170, 45)
		s.Press(".", key)
		covered := slices.IndexFunc(s.M.Drawn().HitAreas, func(a frame.HitArea) bool { return a.Item.Kind == frame.Above })
		box := s.M.Drawn().HitAreas[covered].Rect
		rows := s.M.draw().Canvas().Sub(grid.Rect{Y: box.Y, W: 170, H: box.H})
		if !rows.Sub(grid.Rect{W: box.X, H: box.H}).IsBlank() || !rows.Sub(grid.Rect{X: box.Right(), W: 170, H: box.H}).IsBlank() {
			t.Errorf("after %s, the screen is\n%s", key, s.M.View())
		}
	}
}

func TestTheKeyOfViewOneSaysWhatItHasDoneWhileTheClusterPlays(t *testing.T) {
	p := openAtHome(t, 80, 24)
	p.Press("enter", "1")
	for range 3 {
		p.PlayNext()
	}
	p.Shows("the nodes in a row; 1 shows them in a ring")
}
