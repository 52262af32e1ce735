package tickbox

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"raftviz/cluster/labtest"
	"raftviz/cluster/session"
	"raftviz/cluster/view"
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

func TestTheWordsStandBesideTheBarsAtEachStepAndWidth(t *testing.T) {
	s := run(t, "run 16 settled")
	beside := regexp.MustCompile(`^ . n\d \S+  \S`)
	for at := range s.Lab().Len() {
		w := 44 + at*7%157
		rows, _ := draw(s, at, w, 4)
		for _, row := range rows[1:4] {
			if !beside.MatchString(row) {
				t.Fatalf("step %d, width %d: %q", at, w, row)
			}
		}
	}
}

func TestTheBoxNamesOrCountsEachReadyOfTheTick(t *testing.T) {
	s := run(t, "run 15 settled")
	var want []frame.Item
	var names []string
	for at := range s.Lab().Len() {
		if step := s.Lab().Step(at); step.Tick == 15 && step.Kind == view.KindTake {
			want = append(want, frame.Item{Kind: frame.Moment, Node: step.Node, Step: at})
			names = append(names, fmt.Sprintf("%v #%d", step.Node, step.View.Node(step.Node).Ready.Number))
		}
	}
	for w := 44; w <= 200; w++ {
		rows, f := draw(s, s.Lab().Len()-1, w, 4+w%5)
		areas := slices.DeleteFunc(f.HitAreas, func(a frame.HitArea) bool { return a.Item.Kind != frame.Moment || a.Item.Node == 0 })
		for i, a := range areas {
			if got := string([]rune(rows[a.Rect.Y])[a.Rect.X:a.Rect.Right()]); a.Item != want[i] || got != names[i] {
				t.Fatalf("width %d: %q leads to %v, want %q and %v", w, got, a.Item, names[i], want[i])
			}
		}
		list := "Readies " + strings.Join(names[:len(areas)], ", ")
		if hidden := len(want) - len(areas); hidden > 0 && w < 80 && strings.Contains(strings.Join(rows, ""), list+" …") {
			list += " …"
		} else if hidden > 0 {
			list += fmt.Sprintf(", %d more", hidden)
		}
		if box := strings.Join(rows, "\n"); len(areas) == 0 || !strings.Contains(box, list+"  press (") || !strings.Contains(box, "Tick 15 ") {
			t.Fatalf("width %d: the box lacks %q:\n%s", w, list, box)
		}
	}
}

func TestOnlyTheEndOfATickOffersItsFirstReady(t *testing.T) {
	s := run(t, "run 15 settled")
	rows, _ := draw(s, s.Lab().Len()-2, 100, 6)
	if box := strings.Join(rows, "\n"); !strings.Contains(box, "Readies n3 #2") || strings.Contains(box, "press (") {
		t.Errorf("the box must list the Readies without a key:\n%s", box)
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
