package spacetime

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/charmbracelet/x/ansi"
	"pgregory.net/rapid"

	"raftviz/cluster/labtest"
	"raftviz/cluster/session"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/summary"
	"raftviz/ui/paint"
)

func TestMain(m *testing.M) { labtest.MainInMemory(m) }

// randomLine returns a command, or several with semicolons, for a cluster with the given number of nodes. The cluster may refuse
// it.
func randomLine(t *rapid.T, nodes int) string {
	node := func(name string) int { return rapid.IntRange(1, nodes).Draw(t, name) }
	formats := []func() string{
		func() string { return fmt.Sprintf("run %d", rapid.IntRange(1, 12).Draw(t, "ticks")) },
		func() string { return fmt.Sprintf("step %d", rapid.IntRange(1, 9).Draw(t, "steps")) },
		func() string { return fmt.Sprintf("put k 語%d", node("value")) },
		func() string { return fmt.Sprintf("crash %d", node("down")) },
		func() string { return fmt.Sprintf("restart %d", node("up")) },
		func() string { return fmt.Sprintf("isolate %d", node("alone")) },
		func() string { return fmt.Sprintf("drop %d->*", node("from")) },
		func() string { return fmt.Sprintf("duplicate *->%d", node("to")) },
		func() string {
			return fmt.Sprintf("delay *->%d %d", node("late"), rapid.IntRange(1, 9).Draw(t, "delay"))
		},
		func() string { return fmt.Sprintf("campaign %d", node("candidate")) },
		func() string { return fmt.Sprintf("snapshot %d", node("snapshot")) },
		func() string { return fmt.Sprintf("add %d", nodes) },
		func() string { return fmt.Sprintf("remove %d", node("gone")) },
		func() string { return "put k 1;put k 2;put k 3;put k 4" },
		func() string { return "heal" },
		func() string { return "read k" },
		func() string { return "note 語語 two columns wide" },
	}
	return rapid.SampledFrom(formats).Draw(t, "line")()
}

// randomFrame returns a frame of a random session at a random step.
func randomFrame(t *rapid.T) *frame.Frame {
	s := session.New("")
	t.Cleanup(func() {
		if err := s.Close(); err != nil {
			t.Error(err)
		}
	})
	if rapid.Bool().Draw(t, "drops steps") {
		s.Keep(rapid.IntRange(1, 300).Draw(t, "keep"))
	}
	nodes := rapid.IntRange(1, 9).Draw(t, "nodes")
	lines := []string{fmt.Sprintf("cluster nodes=%d seed=%d delay=%d heartbeat=2 snapshot=3 catchup=1", nodes,
		rapid.IntRange(1, 1000).Draw(t, "seed"), rapid.IntRange(0, 2).Draw(t, "delay")), "run 15"}
	for range rapid.IntRange(0, 14).Draw(t, "lines") {
		lines = append(lines, labtest.Lines(randomLine(t, nodes))...)
	}
	for _, line := range lines {
		_, _ = s.Do(line) // some fail, because there is no such message or the node is already down
	}
	lab := s.Lab()
	f := &frame.Frame{
		Step: lab.Step, At: lab.Len() - 1, Oldest: lab.Oldest(), Newest: lab.Len() - 1, Settings: lab.Settings(), Summary: &summary.Summary{},
		Page: frame.SpaceTimePage, Focus: frame.SpaceTimePane, Selected: 1, Commands: func(int) string { return "put 語 1" },
	}
	f.Unfolded = rapid.Bool().Draw(t, "unfolded")
	if rapid.Bool().Draw(t, "past") {
		f.At = rapid.IntRange(f.Oldest, f.Newest).Draw(t, "at")
	}
	if rapid.Bool().Draw(t, "chosen") {
		f.Cursors[frame.SpaceTimePane] = frame.Item{Kind: frame.Moment, Step: rapid.IntRange(f.Oldest, f.Newest).Draw(t, "cursor")}
	}
	return f
}

// TestRandomSessions draws random sessions. Every item can be selected, and every message that
// arrived or was lost has an arrow that ends in the right place.
func TestRandomSessions(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		f := randomFrame(t)
		w, h := rapid.IntRange(1, 230).Draw(t, "w"), rapid.IntRange(1, 60).Draw(t, "h")
		g := grid.New(w, h)
		Draw(f, g.Canvas())
		for line := range strings.SplitSeq(g.Render(grid.Plain()), "\n") {
			if got := ansi.StringWidth(line); got != w {
				t.Fatalf("a line is %d columns wide, not %d: %q", got, w, line)
			}
		}
		checkHitAreas(t, f)
		p := newPicture(f, max(w, 40), max(h, 3))
		p.draw()
		checkEnds(t, f, p)
		checkUsage(t, p)
	})
}

// checkUsage compares the usage of a sheet with a search in all its cells.
func checkUsage(t *rapid.T, p *picture) {
	used := p.show(grid.New(p.w, p.h).Canvas())
	for _, s := range legendOf(p.f) {
		r := []rune(s.sign)[0]
		want := slices.ContainsFunc(p.cells, func(c cell) bool {
			isInLabel := c.r < 0 && p.signs[^c.r] == s.sign && (r == '✓' || r == '✗')
			return isInLabel || cmp.Or(c.r, lineRunes[c.sides]) == r
		})
		if used.runes[r] != want {
			t.Fatalf("the use of %c is %v, want %v", r, !want, want)
		}
	}
	for _, style := range []grid.Style{paint.Append, paint.Vote, paint.Heartbeat, paint.Snapshot} {
		want := slices.ContainsFunc(p.cells, func(c cell) bool { return c.style == style && c.r == 0 && c.sides != 0 })
		if used.lineStyles[style] != want {
			t.Fatalf("the use of style %d for lines is %v, want %v", style, !want, want)
		}
	}
}

// checkHitAreas checks that an item is still there after it is selected.
func checkHitAreas(t *rapid.T, f *frame.Frame) {
	if len(f.HitAreas) == 0 {
		return
	}
	s := rapid.SampledFrom(f.HitAreas).Draw(t, "hit area")
	again := *f
	again.HitAreas, again.Cursors[frame.SpaceTimePane] = nil, s.Item
	Draw(&again, grid.New(120, 34).Canvas())
	for _, o := range again.HitAreas {
		if o.Item == s.Item {
			return
		}
	}
	t.Fatalf("%+v is selected, but no longer drawn", s.Item)
}

// checkEnds checks that each message that arrived or was lost has an arrow. The arrow of a message that
// arrived must end beside the lane of its receiver.
func checkEnds(t *rapid.T, f *frame.Frame, p *picture) {
	if p.hi == p.lo {
		return
	}
	arrived, lost := ended(f, p.rows[p.lo].first, p.rows[p.hi-1].last)
	folded := foldsOf(f, p.from, p.to, nil) // TestFoldsLoseNothing checks these
	for _, ids := range []map[int]bool{arrived, lost} {
		maps.DeleteFunc(ids, func(id int, _ bool) bool { return folded.hides(&view.Message{ID: id}) })
	}
	tips := map[[2]int]int{}
	for i := range p.arrows {
		a := &p.arrows[i]
		if !p.visible(a.end) {
			// The step at which the arrow ends can have rows in the window and rows outside of it.
			delete(arrived, a.ID)
			delete(lost, a.ID)
			continue
		}
		_, x := p.reach(a)
		c := p.at(x, p.y(a.end))
		switch {
		case c == nil:
			t.Fatalf("the end of the arrow of #%d is outside of the diagram", a.ID)
		case a.outcome == delivered && (!arrived[a.ID] || c.r != '▶' && c.r != '◀' || x != p.x[a.to]-a.direction()):
			t.Fatalf("#%d is drawn as delivered (arrived: %v), and ends with %q in column %d; the lane of its receiver is in column %d", a.ID, arrived[a.ID], c.r, x, p.x[a.to])
		case a.outcome != delivered && (!lost[a.ID] || c.r != '╳'):
			t.Fatalf("#%d is drawn as lost (lost: %v), and ends with %q", a.ID, lost[a.ID], c.r)
		}
		if other := tips[[2]int{x, a.end}]; other != 0 {
			t.Fatalf("#%d and #%d end in the same place", a.ID, other)
		}
		tips[[2]int{x, a.end}] = a.ID
		delete(arrived, a.ID)
		delete(lost, a.ID)
	}
	if len(arrived)+len(lost) > 0 {
		g := grid.New(p.w, p.h)
		p.show(g.Canvas())
		t.Fatalf("%v arrived and %v were lost, but have no arrow:\n%s", arrived, lost, g.Render(grid.Plain()))
	}
}

// ended returns the messages that arrived and those that were lost in the steps first..last. It leaves
// out the oldest step if older steps were dropped, because the diagram does not show its messages.
func ended(f *frame.Frame, first, last int) (arrived, lost map[int]bool) {
	arrived, lost = map[int]bool{}, map[int]bool{}
	for i := first; i <= last; i++ {
		if i == f.Oldest && i > 0 {
			continue
		}
		for _, e := range f.Step(i).Events {
			m := e.Message()
			switch {
			case m == nil:
			case e.Kind == view.Delivered:
				arrived[m.ID] = true
			case e.Kind == view.Lost, e.Kind == view.Dropped:
				lost[m.ID] = true
			}
		}
	}
	return arrived, lost
}
