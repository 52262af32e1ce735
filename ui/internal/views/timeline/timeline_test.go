package timeline

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"raftviz/cluster/explain/moment"
	"raftviz/ui/frame"
	"raftviz/ui/frametest"
	"raftviz/ui/grid"
	"raftviz/ui/lang"
)

// eventful makes a run with moments of many kinds.
var eventful = []string{
	"cluster seed=1", "until leader != 0", "put x 1", "settle", "put y 2", "settle", "run 5",
	"crash 3", "until leader not in [0, 3]", "settle", "put x 3", "settle", "restart 3", "run 10",
	"add 4", "settle", "run 5", "isolate 1", "run 60", "heal", "run 40", "snapshot 2", "settle",
}

// branched is eventful with a second branch from step 300. It shows step 600 of the first branch.
var branched = slices.Concat(eventful, []string{"goto 300", "tick all", "branch main", "goto 600"})

// sizes has the sizes of the pane on screens of 80x24, 120x40 and 200x60.
var sizes = [][2]int{{80, 1}, {120, 1}, {200, 1}}

func draw(f *frame.Frame, w, h int) *grid.Grid {
	g := grid.New(w, h)
	f.HitAreas = f.HitAreas[:0]
	Draw(f, g.Canvas())
	return g
}

// check compares the pane with its golden file.
func check(t *testing.T, f *frame.Frame, w, h int) {
	t.Helper()
	frametest.RequireEqual(t, draw(f, w, h))
}

func TestTimeline(t *testing.T) {
	f := frametest.Of(t, frame.ClusterPage, branched...)
	frametest.EachSize(t, sizes, func(t *testing.T, w, h int) { check(t, f, w, h) })
}

// TestTimelineOfKeptSteps draws a history whose first steps were dropped.
func TestTimelineOfKeptSteps(t *testing.T) {
	run := slices.Concat(eventful, []string{"goto 2000", "tick all", "branch main", "goto 2400"})
	f := frametest.Kept(t, 1500, frame.ClusterPage, run...)
	if f.Oldest == 0 {
		t.Fatal("no steps were dropped")
	}
	frametest.EachSize(t, sizes, func(t *testing.T, w, h int) { check(t, f, w, h) })
	if first := f.HitAreas[0].Item.Step; first != f.Oldest {
		t.Errorf("the first column goes to step %d, want %d", first, f.Oldest)
	}
}

// TestEveryStepHasAColumn checks that steps map to columns in order, without an empty column.
func TestEveryStepHasAColumn(t *testing.T) {
	for _, s := range []scale{{0, 1, 1}, {0, 1, 50}, {0, 50, 50}, {0, 51, 50}, {0, 133, 61}, {0, 1_000_000, 177}, {0, 7, 1}} {
		last := -1
		for step := range s.steps {
			i := s.column(step)
			if i < last || i > last+1 || i >= s.used() || step < s.first(i) || step >= s.first(i+1) {
				t.Fatalf("%+v: step %d is in column %d, which has the steps %d to %d; the step before is in column %d", s, step, i, s.first(i), s.first(i+1)-1, last)
			}
			last = i
		}
		if last != s.used()-1 {
			t.Errorf("%+v: the last step is in column %d of %d columns", s, last, s.used())
		}
	}
}

// TestEveryColumnGoesToAStep clicks on every column. The steps never decrease, the ends are the
// first and the newest step, and the crash can be reached.
func TestEveryColumnGoesToAStep(t *testing.T) {
	f := frametest.Of(t, frame.ClusterPage, branched...)
	const w = 120
	draw(f, w, 1)
	last := 0
	for x := range w {
		s := f.HitAt(x, 0)
		if s == nil || s.Item.Kind != frame.Moment || s.Pane != frame.TimelinePane {
			t.Fatalf("column %d is %+v", x, s)
		}
		if s.Item.Step < last {
			t.Errorf("column %d goes to step %d, and the column before to step %d", x, s.Item.Step, last)
		}
		last = s.Item.Step
	}
	if first := f.HitAt(0, 0).Item.Step; first != 0 || last != f.Newest {
		t.Errorf("the first and the last column go to the steps %d and %d, want 0 and %d", first, last, f.Newest)
	}
	crash, _ := f.Summary.Next(moment.Crashed, 0)
	if !slices.Contains(frametest.Items(f, frame.Moment), frame.Item{Kind: frame.Moment, Step: crash}) || crash == 0 {
		t.Errorf("no column goes to the crash, at step %d", crash)
	}
}

// BenchmarkDraw draws a million steps with thousands of terms, elections, crashes and commits.
func BenchmarkDraw(b *testing.B) {
	const minSteps = 1_000_000
	lines := []string{"cluster seed=1", "until leader != 0", "settle"}
	for i := range 1650 {
		lines = append(lines, "put x 1", "settle", "put x 2", "settle", fmt.Sprintf("campaign %d", i%3+1), "settle", "run 30")
		if i%10 == 0 {
			lines = append(lines, "crash 1", "restart 1", "settle")
		}
	}
	f := frametest.Of(b, frame.ClusterPage, lines...)
	if f.Newest < minSteps {
		b.Fatalf("there are %d steps, want at least %d", f.Newest, minSteps)
	}
	f.At = f.Newest / 2
	g := grid.New(200, 1)
	b.ReportAllocs()
	for b.Loop() {
		f.HitAreas = f.HitAreas[:0]
		Draw(f, g.Canvas())
	}
}

func TestInChinese(t *testing.T) {
	frametest.Speak(t, lang.Chinese)
	kept := frametest.Kept(t, 500, frame.ClusterPage, eventful...)
	if kept.Oldest == 0 {
		t.Error("no steps were dropped")
	}
	for _, f := range []*frame.Frame{frametest.Of(t, frame.ClusterPage, branched...), kept} {
		for _, size := range sizes {
			frametest.OnlyTerms(t, draw(f, size[0], size[1]).Render(grid.Plain()))
		}
	}
	for _, row := range Signs() {
		frametest.OnlyTerms(t, lang.Chinese.Say(row[1]))
	}
	check(t, frametest.Of(t, frame.ClusterPage, branched...), 120, 1)
}

func TestTheDotIsNeverBeforeTheLabelOfItsTerm(t *testing.T) {
	f := frametest.Of(t, frame.ClusterPage, "cluster", "settle", "campaign 1", "settle", "run 5")
	for f.At = 0; f.At <= f.Newest; f.At++ {
		g := grid.New(34, 1)
		Draw(f, g.Canvas())
		line := g.Render(grid.Plain())
		if _, after, _ := strings.Cut(line, "●"); f.Summary.TermAt(f.At) == 2 && strings.Contains(after, "term 2") {
			t.Fatalf("step %d is in term 2, but the timeline is %q", f.At, line)
		}
	}
}

func TestARowThatIsTooShortHasNoLine(t *testing.T) {
	f := frametest.Of(t, frame.ClusterPage, "cluster", "run 5")
	for width, isBlank := range map[int]bool{5: true, 6: false} {
		if g := draw(f, width, 1); g.Canvas().IsBlank() != isBlank {
			t.Errorf("%d columns have %q", width, g.Render(grid.Plain()))
		}
	}
}
