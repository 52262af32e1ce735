package store_test

import (
	"fmt"
	"strings"
	"testing"

	"raftviz/cluster/labtest"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/kv"
	"raftviz/ui/frame"
	"raftviz/ui/frametest"
	"raftviz/ui/grid"
	"raftviz/ui/internal/summary"
	"raftviz/ui/internal/views/store"
	"raftviz/ui/lang"
)

var panes = map[frame.Pane]func(*frame.Frame, grid.Canvas){
	frame.StoresPane:     store.Draw,
	frame.OperationsPane: store.DrawOperations,
}

// draw draws the panes of the view on a screen of w by h.
func draw(f *frame.Frame, w, h int) *grid.Grid { return frametest.Panes(f, w, h, panes) }

// check compares the view with its golden files.
func check(t *testing.T, f *frame.Frame) {
	t.Helper()
	frametest.Golden(t, f, panes)
}

var started = []string{"cluster seed=1", "settle", "campaign 1", "settle"}

// frameOf returns the frame after the commands of started and the lines.
func frameOf(t testing.TB, lines ...string) *frame.Frame {
	t.Helper()
	return frametest.Of(t, frame.KeyValuePage, append(started[:len(started):len(started)], lines...)...)
}

// differing makes a cluster in which n3 has not applied the latest puts.
var differing = []string{
	"put x 1", "put color blue", "settle", "partition 1,2 | 3", "put x 2", "put y 7", "settle", "get x via 3", "read x", "settle",
}

func TestStoresThatDiffer(t *testing.T) { check(t, frameOf(t, differing...)) }

func TestNoKeys(t *testing.T) { check(t, frameOf(t)) }

// TestEveryFate draws operations that are acknowledged, refused, lost and pending.
func TestEveryFate(t *testing.T) {
	check(t, frametest.Of(t, frame.KeyValuePage, "cluster seed=1", "settle", "put x 1 via 2", "campaign 1", "settle",
		"put name 语言", "settle", "read name via 2", "settle", "isolate 3", "put name a-rather-long-value-for-a-key", "settle",
		"get name via 3", "get name via 1", "heal", "tick all", "settle", "put y 1 via 2", "crash 2", "tick all 2", "isolate 1", "put z 1 via 1", "settle", "tick 1 2"))
}

// TestOverwrittenPuts has two puts that a new leader overwrites.
func TestOverwrittenPuts(t *testing.T) {
	check(t, frametest.Of(t, frame.KeyValuePage, frametest.Divided("heal", "tick 2", "settle")...))
}

func TestThePast(t *testing.T) {
	check(t, frameOf(t, "put x 1", "settle", "read x via 2", "settle", "put y 1", "settle", "back 25"))
}

func TestNineNodes(t *testing.T) {
	check(t, frametest.Of(t, frame.KeyValuePage, "cluster seed=3 nodes=9", "settle", "campaign 4", "settle", "put x 1", "put language 中文字符",
		"settle", "crash 7", "isolate 9", "put x 2", "settle"))
}

func TestAllNodesAreDown(t *testing.T) {
	check(t, frameOf(t, "put x 1", "settle", "crash 1", "crash 2", "crash 3"))
}

// content returns the content of a store with that many keys.
func content(count int) map[string]string {
	m := make(map[string]string, count)
	for i := range count {
		m[fmt.Sprintf("key-%06d", i)] = fmt.Sprint(i)
	}
	return m
}

// filled returns a frame whose stores have that many keys. n2 has applied ten puts fewer than the
// others. n3 has the same keys as n1, but its State is a copy, as after a snapshot.
func filled(t testing.TB, count int) *frame.Frame {
	t.Helper()
	f := frameOf(t)
	s := kv.NewStore(kv.NewState(content(count)))
	behind := s.State()
	for i := range 10 {
		if _, err := s.Apply(uint64(i), kv.Put{Key: fmt.Sprintf("key-%06d", count/2+i), Val: "new"}.Encode()); err != nil {
			t.Fatal(err)
		}
	}
	step := *f.Step(f.At)
	nodes := []*view.Node{}
	for i, n := range step.View.Nodes {
		changed := *n
		changed.Applied, changed.KV = 20, s.State()
		switch i {
		case 1:
			changed.Applied, changed.KV = 10, behind
		case 2:
			changed.KV = kv.NewState(s.State().Map())
		}
		nodes = append(nodes, &changed)
	}
	step.View.Nodes = nodes
	f.Step = func(int) *view.Step { return &step }
	return f
}

// selectedRow returns the selected row of the screen.
func selectedRow(t *testing.T, g *grid.Grid) string {
	t.Helper()
	for line := range strings.SplitSeq(g.Render(grid.Plain()), "\n") {
		if strings.HasPrefix(line, "  ▸") {
			return line
		}
	}
	t.Fatalf("no row is selected:\n%s", g.Render(grid.Plain()))
	return ""
}

// TestManyKeys selects no key. The pane shows the key that was put last.
func TestManyKeys(t *testing.T) { check(t, filled(t, 100_000)) }

func TestSelectedKeyIsVisibleAmongMany(t *testing.T) {
	count := labtest.Size(1000, 100_000)
	f := filled(t, count)
	draw(f, 80, 24)
	ends := f.Ends[frame.StoresPane]
	if ends[0].Name != "key-000000" || ends[1].Name != fmt.Sprintf("key-%06d", count-1) {
		t.Fatalf("the first and the last item are %+v, want the first and the last key", ends)
	}
	cursor := ends[0]
	for i := range 20 {
		f.Cursors[frame.StoresPane] = cursor
		g := draw(f, 80, 24)
		if got, want := selectedRow(t, g), fmt.Sprintf("key-%06d", i); !strings.Contains(got, want) {
			t.Fatalf("%s is selected, but the selected row is %q", want, got)
		}
		cursor = f.Next(frame.StoresPane, cursor, 1)
	}
	top := f.Tops[frame.StoresPane]
	f.Cursors[frame.StoresPane] = frame.Item{Kind: frame.Key, Node: 1, Name: fmt.Sprintf("key-%06d", top+1)}
	if draw(f, 80, 24); f.Tops[frame.StoresPane] != top {
		t.Errorf("selecting a visible key scrolls the list from row %d to row %d", top, f.Tops[frame.StoresPane])
	}
	f.Cursors[frame.StoresPane] = ends[1]
	g := draw(f, 80, 24)
	if got := selectedRow(t, g); !strings.Contains(got, ends[1].Name) {
		t.Errorf("the last key is selected, but the selected row is %q", got)
	}
}

// TestValuesCanBeClicked clicks on a value, which selects the key and the node. The arrow keys then go
// from key to key.
func TestValuesCanBeClicked(t *testing.T) {
	f := frameOf(t, "put x 1", "put y 2", "settle")
	draw(f, 80, 24)
	var click frame.HitArea
	for _, s := range f.HitAreas {
		if s.Item == (frame.Item{Kind: frame.Key, Node: 3, Name: "y"}) {
			click = s
		}
	}
	if at := f.HitAt(click.Rect.X, click.Rect.Y); click.Rect.Empty() || at == nil || at.Item != click.Item {
		t.Fatalf("n3's value of y is drawn at %+v, but a click there selects %+v", click.Rect, at)
	}
	f.Cursors[frame.StoresPane], f.Selected = click.Item, 3
	draw(f, 80, 24)
	if got, want := f.Next(frame.StoresPane, click.Item, -1), (frame.Item{Kind: frame.Key, Node: 3, Name: "x"}); got != want {
		t.Errorf("the item above n3's y is %+v, want %+v", got, want)
	}
}

// violating returns a frame in which n1 and n3 have the same applied index and different stores. This
// violates state machine safety.
func violating(t *testing.T) *frame.Frame {
	t.Helper()
	f := filled(t, 3)
	f.Step(0).View.Nodes[2].KV = kv.NewState(map[string]string{"key-000000": "other"})
	return f
}

func TestDifferentStoresAtOneAppliedIndexAreMarked(t *testing.T) {
	if got := draw(violating(t), 200, 60).Render(grid.Plain()); !strings.Contains(got, "≠ n3 differs from n1 at the same applied index") {
		t.Errorf("the difference is not shown:\n%s", got)
	}
}

func TestVerdictOfLinearizabilityIsShown(t *testing.T) {
	f := frameOf(t, "put x 1", "settle", "read x", "settle")
	for want, change := range map[string]func(){
		"✓ linearizable up to step 9 (2 operations)": func() { f.Verdict = &frame.Verdict{Step: 9, Operations: 2} },
		"✗ not linearizable: read x (request 2) was": func() {
			f.Verdict.Violations = []*view.Violation{{Text: say.New("read x (request 2) was answered no x")}}
		},
		"linearizability: only puts and reads are checked":          func() { f.Verdict = &frame.Verdict{Step: 9} },
		"✓ linearizable up to step 80 (1 operation); 1 not checked": func() { f.Verdict, f.Checks = &frame.Verdict{Step: 80, Operations: 1}, false },
		"linearizability: not checked yet":                          func() { f.Verdict = nil },
		"linearizability: not checked; :check checks it":            func() { f.Verdict, f.Checks = nil, false },
	} {
		f.Verdict, f.Checks = &frame.Verdict{}, true
		change()
		if got := draw(f, 80, 24).Render(grid.Plain()); !strings.Contains(got, want) {
			t.Errorf("%q is not shown:\n%s", want, got)
		}
	}
}

// BenchmarkDraw draws each pane, with 100,000 keys in each store and 100,000 operations.
func BenchmarkDraw(b *testing.B) {
	f := filled(b, 100_000)
	f.Cursors[frame.StoresPane] = frame.Item{Kind: frame.Key, Node: 1, Name: "key-050000"}
	for i := range 100_000 {
		f.Summary.Operations = append(f.Summary.Operations, summary.Operation{
			Request: &view.Request{ID: uint64(i) + 1, Node: 1, Key: "x", Value: fmt.Sprint(i)},
			Asked:   i + 1, End: i + 1, Fate: summary.Acknowledged, Term: 2, Index: uint64(i),
		})
	}
	f.At, f.Newest = 200_000, 200_000
	g := grid.New(200, 60)
	at := frame.Compute(frame.Screen{W: 200, H: 60, Nodes: 3, Page: frame.KeyValuePage})
	for p, draw := range panes {
		b.Run(p.String(), func(b *testing.B) {
			b.ReportAllocs()
			for b.Loop() {
				f.HitAreas = f.HitAreas[:0]
				draw(f, g.Canvas().Sub(at.Panes[p]))
			}
		})
	}
}

func TestInChinese(t *testing.T) {
	frametest.Speak(t, lang.Chinese)
	broken, unchecked, unknown := frameOf(t, "put x 1", "settle"), frameOf(t, "put x 1", "settle"), frameOf(t, "put x 1", "settle")
	broken.Verdict.Violations = []*view.Violation{{Text: say.New("x")}}
	unchecked.Verdict, unknown.Verdict, unknown.Checks = nil, nil, false
	differ := frameOf(t, differing...)
	for _, f := range []*frame.Frame{
		violating(t), broken, unchecked, unknown, differ,
		frameOf(t), frameOf(t, "back 4"), frameOf(t, "put x 1", "settle", "back 25"), frameOf(t, "put x 1", "settle", "crash 1", "crash 2", "crash 3"),
		frameOf(t, "put x 1 via 2", "settle", "isolate 1", "put y 1 via 1", "settle", "tick 1 2", "crash 1"),
	} {
		for _, size := range frametest.Screens {
			frametest.OnlyTerms(t, draw(f, size[0], size[1]).Render(grid.Plain()), "color", "blue", "other", "new", "KEY", "read")
		}
	}
	frametest.RequireEqual(t, draw(differ, 120, 40))
}

// TestAnOverwrittenPutHasNotEndedForItsClient also draws a narrow pane, where the reason needs a row of its own.
func TestAnOverwrittenPutHasNotEndedForItsClient(t *testing.T) {
	f := frameOf(t, "isolate 1", "put x old via 1", "settle", "campaign 2", "settle")
	for width, want := range map[int]string{
		120: "is committed instead; its client waits",
		50:  "can never be committed 3/5 is committed instead; its client waits",
	} {
		g := grid.New(width, 12)
		store.DrawOperations(f, g.Canvas())
		if got := strings.Join(strings.Fields(g.Render(grid.Plain())), " "); !strings.HasSuffix(got, want) {
			t.Errorf("%d columns do not end with %q:\n%s", width, want, got)
		}
	}
}

func TestWithoutAFreeRowTheWaitingClientIsKeptBeforeTheReason(t *testing.T) {
	f := frameOf(t, "isolate 1", "put x old via 1", "put y old via 1", "put z old via 1", "settle", "campaign 2", "settle")
	g := grid.New(80, 5)
	store.DrawOperations(f, g.Canvas())
	if got := g.Render(grid.Plain()); !strings.Contains(got, "can never be committed; its client waits") {
		t.Errorf("the outcome is cut:\n%s", got)
	}
}

func TestAReasonIsWholeAtEachWidthIfThereAreFreeRows(t *testing.T) {
	f := frameOf(t, "isolate 2", "put x 1 via 2", "settle")
	want := say.English(f.Summary.Operations[0].Why)
	for width := 40; width <= 160; width++ {
		g := grid.New(width, 12)
		store.DrawOperations(f, g.Canvas())
		if got := strings.Join(strings.Fields(g.Render(grid.Plain())), " "); !strings.Contains(got, want) {
			t.Fatalf("%d columns lack %q:\n%s", width, want, got)
		}
	}
}
