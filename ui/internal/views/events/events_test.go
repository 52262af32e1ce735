package events

import (
	"regexp"
	"strings"
	"testing"

	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/frametest"
	"raftviz/ui/grid"
	"raftviz/ui/internal/filter"
	"raftviz/ui/lang"
)

// sizes has the sizes of the pane on screens of 80x24, 120x40 and 200x60.
var sizes = [][2]int{{80, 19}, {120, 34}, {200, 54}}

// check compares the pane with its golden files.
func check(t *testing.T, f *frame.Frame) {
	t.Helper()
	frametest.EachSize(t, sizes, func(t *testing.T, w, h int) { frametest.RequireEqual(t, draw(f, w, h)) })
}

func draw(f *frame.Frame, w, h int) *grid.Grid {
	g := grid.New(w, h)
	f.HitAreas = nil
	Draw(f, g.Canvas())
	return g
}

// story has an election, puts and a crash in a cluster of three nodes.
var story = []string{
	"cluster seed=42 heartbeat=3 delay=1", "settle", "until leader != 0", "settle", "put x 1", "settle", "put 語 值", "run 6",
	"crash 1", "put x 2", "settle", "restart 1", "run 12",
}

// selected selects an event of the frame: the one at position number in a step.
func selected(f *frame.Frame, step, number int) *frame.Frame {
	f.Cursors[frame.EventsPane] = frame.Item{Kind: frame.Event, Step: step, Number: uint64(number)}
	return f
}

func TestNewestEvents(t *testing.T) { check(t, frametest.Of(t, frame.EventsPage, story...)) }

func TestFiltered(t *testing.T) {
	for name, text := range map[string]string{
		"words": "commit index", "node": "node:2", "kind": "kind:election", "key": "key:語", "message": "#20", "nothing": "nonsense",
	} {
		t.Run(name, func(t *testing.T) { check(t, frametest.Filtered(t, frame.EventsPage, text, story...)) })
	}
}

// searchingFrame returns a frame whose filter has read only the newest third of the steps.
func searchingFrame(t *testing.T) *frame.Frame {
	t.Helper()
	f := frametest.Filtered(t, frame.EventsPage, "kind:commit", story...)
	f.Found = filter.New(f.Found.Filter, f.Language, false, f.Newest+1)
	f.Found.From = f.Newest - f.Newest/3
	return f
}

func TestSearching(t *testing.T) { check(t, searchingFrame(t)) }

func TestScrolledIntoThePast(t *testing.T) {
	check(t, selected(frametest.Of(t, frame.EventsPage, story...), 60, 0))
}

func TestLookingBack(t *testing.T) {
	check(t, frametest.Of(t, frame.EventsPage, append(story, "goto 40")...))
}

// violating makes a node vote twice in one term.
var violating = []string{"cluster seed=1", "settle", "violate forget-vote-on-restart on 3", "cut 1->2", "cut 2->1",
	"campaign 1", "settle 1", "settle 3", "crash 3", "settle 1", "restart 3", "campaign 2", "settle"}

func TestViolation(t *testing.T) { check(t, frametest.Of(t, frame.EventsPage, violating...)) }

// BenchmarkDraw draws the newest events, the events around a selected one, and the events that a
// filter matches, on a screen of 200x60. The frame keeps steps and texts, as the program does.
func BenchmarkDraw(b *testing.B) {
	long := append([]string{"cluster nodes=9 seed=1"}, story[1:]...)
	long = append(long, "run 200")
	for name, f := range map[string]*frame.Frame{
		"newest":   frametest.Of(b, frame.EventsPage, long...),
		"selected": selected(frametest.Of(b, frame.EventsPage, long...), 900, 0),
		"filtered": frametest.Filtered(b, frame.EventsPage, "key:x", long...),
	} {
		b.Run(name, func(b *testing.B) {
			keepSteps(f)
			g := grid.New(200, 54)
			b.ReportAllocs()
			for b.Loop() {
				f.HitAreas = f.HitAreas[:0]
				Draw(f, g.Canvas())
			}
		})
	}
}

// keepSteps makes the frame keep the steps that it has read.
func keepSteps(f *frame.Frame) {
	read, steps := f.Step, map[int]*view.Step{}
	f.Step = func(i int) *view.Step {
		if steps[i] == nil {
			steps[i] = read(i)
		}
		return steps[i]
	}
}

// TestDrawReadsFewSteps selects events in a long history, and counts the steps that the pane reads.
func TestDrawReadsFewSteps(t *testing.T) {
	f := frametest.Of(t, frame.EventsPage, "cluster seed=1", "run 2000")
	read := f.Step
	steps := map[int]bool{}
	f.Step = func(i int) *view.Step {
		steps[i] = true
		return read(i)
	}
	for _, at := range []int{f.Newest, 3000, 3001, 40, 0} {
		clear(steps)
		draw(selected(f, at, 0), 80, 19)
		if n := len(steps); n > 120 {
			t.Errorf("with an event of step %d selected, %d steps are read for 18 rows, want at most 120", at, n)
		}
	}
}

func TestInChinese(t *testing.T) {
	frametest.Speak(t, lang.Chinese)
	past := frametest.Filtered(t, frame.EventsPage, "kind:crash", append(story, "goto 40")...)
	for _, f := range []*frame.Frame{
		frametest.Of(t, frame.EventsPage, story...), searchingFrame(t), past,
		selected(frametest.Of(t, frame.EventsPage, story...), 60, 0),
		frametest.Filtered(t, frame.EventsPage, "node:2", story...),
		frametest.Filtered(t, frame.EventsPage, "kind:violation", story...),
		frametest.Of(t, frame.EventsPage, violating...),
	} {
		for _, size := range sizes {
			frametest.OnlyTerms(t, draw(f, size[0], size[1]).Render(grid.Plain()), "node", "kind", "commit", "key", "term", "violation", "Term", "Log", "Commit", "Entries", "EntryNormal", "Reject", "Hint", "leader", "empty", "voters")
		}
	}
	frametest.RequireEqual(t, draw(frametest.Of(t, frame.EventsPage, story...), 120, 34))
}

// TestLongEventsAreNotCut draws narrow panes. The whole text of a lost message must be visible.
func TestLongEventsAreNotCut(t *testing.T) {
	f := frametest.Of(t, frame.EventsPage, "cluster seed=1", "until leader != 0", "settle", "crash 3", "put y 2 via 1", "stage 1")
	for _, width := range []int{40, 60, 80} {
		for _, height := range []int{12, 16} {
			g := grid.New(width, height)
			Draw(f, g.Canvas())
			got := strings.Join(strings.Fields(g.Render(grid.Plain())), " ")
			if !strings.Contains(got, "raft was told that n3 is unreachable") || strings.Contains(got, "…") {
				t.Errorf("at %dx%d an event is cut:\n%s", width, height, g.Render(grid.Plain()))
			}
		}
	}
}

func TestARefusalStandsOutAndEachTickIsNamed(t *testing.T) {
	f := frametest.Of(t, frame.EventsPage, "cluster", "settle", "campaign 1", "settle", "run 2", "add 4",
		"until any(messages, #.reject)", "settle")
	got := draw(f, 120, 120).Render(grid.Plain())
	for _, want := range []string{`step +tick`, `(?m)^ +\d+ +2  `, `n1 ✗  received #\d+ n4→n1 MsgAppResp ✗ rejected`} {
		if !regexp.MustCompile(want).MatchString(got) {
			t.Errorf("the events do not have %s:\n%s", want, got)
		}
	}
}
