package tickbox

import (
	"regexp"
	"strings"
	"testing"

	"raftviz/cluster/labtest"
	"raftviz/cluster/session"
	"raftviz/ui/frame"
	"raftviz/ui/frametest"
	"raftviz/ui/grid"
	"raftviz/ui/internal/caption/ticksummary"
)

func TestMain(m *testing.M) { labtest.MainInMemory(m) }

// run returns a session after commands with semicolons between them.
func run(t *testing.T, script string) *session.Session {
	t.Helper()
	s := session.New("")
	t.Cleanup(func() { s.Close() })
	for _, line := range labtest.Lines(script) {
		if _, err := s.Do(line); err != nil {
			t.Fatal(err)
		}
	}
	return s
}

func TestBox(t *testing.T) {
	const crash = "cluster nodes=5; run 14 settled; crash 5; stall 1 4; run 12"
	for _, c := range []struct {
		name, script string
		w, h         int
	}{
		{"crash", crash, 80, 7},
		{"ascii", crash, 80, 7},
		{"narrow", crash, 44, 3},
		{"heartbeats", "cluster heartbeat=5 delay=1; run 50 settled", 120, 8},
		{"split", "cluster delay=1; violate fixed-timeout; run 34 settled", 100, 5},
		{"prevote", "cluster prevote=true; run 15 settled", 80, 5},
		{"brief lead", "run 14 settled; until leader != 0; crash 3; run 1 settled", 80, 6},
		{"restart", "run 20 settled; stall 1 1; crash 3; restart 3; run 1 settled", 80, 6},
		{"pre-votes", "cluster prevote=true; run 20 settled; isolate 2; campaign 2; run 2; campaign 2; run 22 settled", 100, 6},
		{"joins", "run 20 settled; add 4; run 3 settled; tick all", 80, 6},
	} {
		t.Run(c.name, func(t *testing.T) {
			s := run(t, c.script)
			f, g := frametest.Showing(s, frame.ClusterPage), grid.New(c.w, c.h)
			f.Tick, f.Selected = ticksummary.At(s.Lab().Kept(), f.At), 3
			Draw(f, g.Canvas())
			if c.name == "ascii" {
				g.ASCII()
			}
			frametest.RequireEqual(t, g)
		})
	}
}

// draw returns the rows of the box at a step, and its frame.
func draw(s *session.Session, at, w, h int) ([]string, *frame.Frame) {
	f, g := frametest.Showing(s, frame.ClusterPage), grid.New(w, h)
	f.At, f.Tick = at, ticksummary.At(s.Lab().Kept(), at)
	Draw(f, g.Canvas())
	return strings.Split(g.Render(grid.Plain()), "\n"), f
}

func TestTheWordsHaveOneColumnAtEachStep(t *testing.T) {
	s := run(t, "run 16 settled")
	bars := regexp.MustCompile(`^ . n\d \S+  +`)
	for _, w := range []int{44, 80, 131, 200} {
		columns := map[int]bool{}
		for at := range s.Lab().Len() {
			rows, _ := draw(s, at, w, 4)
			for _, row := range rows[1:4] {
				columns[grid.Width(bars.FindString(row))] = true
			}
		}
		if len(columns) != 1 || columns[0] || columns[w] {
			t.Errorf("at width %d, the words begin in the columns %v", w, columns)
		}
	}
}

func TestTheRowOfTheTimers(t *testing.T) {
	for script, want := range map[string]string{
		"cluster seed=11 delay=1; run 11 settled": "timers n1 ▃▄▄▄▅▅▁ →0 MsgVote  n2 ▅▅▆▇▇◆▂ 1 of 13     n3 ▃▄▄▅▅▅▁ →0 MsgVote",
		"cluster nodes=5; run 5 settled; crash 2": "timers n1 ▁▂▂▃▃▃    n2 ▁▂▂▃▃✗    n3 ▁▂▂▃▃▄    n4 ▁▂▂▃▃▃    n5 ▁▂▃▃▄▄",
		"cluster nodes=9; run 3 settled":          "timers n1 ▂▂▃ n2 ▂▂▃ n3 ▂▂▃ n4 ▂▂▃ n5 ▂▃▃ n6 ▂▂▃ n7 ▂▂▃ n8 ▂▂▂ n9 ▂▂▃",
	} {
		s := run(t, script)
		f, g := frametest.Showing(s, frame.ClusterPage), grid.New(78, 1)
		f.Tick = ticksummary.At(s.Lab().Kept(), f.At)
		DrawTimerRow(f, g.Canvas())
		if got := strings.TrimSpace(g.Render(grid.Plain())); got != want {
			t.Errorf("%s: got %q, want %q", script, got, want)
		}
	}
}

func TestTheTitleSaysIfASummaryHasOnlyTheLastSteps(t *testing.T) {
	s := run(t, "run 16 settled")
	f, g := frametest.Showing(s, frame.ClusterPage), grid.New(80, 6)
	f.Tick = ticksummary.At(s.Lab().Kept(), f.At)
	f.Tick.Skipped = 1
	if Draw(f, g.Canvas()); !strings.Contains(g.Render(grid.Plain()), "Tick 16 · only its last 16 steps") {
		t.Errorf("the box is\n%s", g.Render(grid.Plain()))
	}
}

func TestTheChartKeepsALeadThatARemovalHasEnded(t *testing.T) {
	s := run(t, "run 3; campaign 1; settle; remove 1; settle; run 2 settled")
	if rows, _ := draw(s, s.View().Step, 80, 7); !strings.Contains(rows[2], "★") {
		t.Errorf("n1 has not led:\n%s", strings.Join(rows, "\n"))
	}
}
