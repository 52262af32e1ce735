package lessons

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"unicode"

	"raftviz/cluster/labtest"
	"raftviz/ui/frame"
	"raftviz/ui/frametest"
	"raftviz/ui/grid"
	"raftviz/ui/internal/scene"
	"raftviz/walkthrough"
)

// This file has the laws of the frames. They hold for each page of the course, and for random steps of a lab in each view and size.

var sizesWithFrames = [][2]int{{80, 24}, {100, 30}, {120, 35}, {170, 45}}

// visitRandomSteps calls visit for some steps of a run, for each view and size. isFirst is set when the view or the size changes.
func visitRandomSteps(t *testing.T, visit func(f *frame.Frame, w, h int, isFirst bool)) {
	const steps = 6
	for _, nodes := range []int{3, 4, 5, 7} {
		f := frametest.Of(t, frame.ClusterPage, fmt.Sprintf("cluster seed=%d nodes=%d heartbeat=3 snapshot=4", nodes, nodes),
			"link all delay=0..1 loss=10%", "until leader != 0", "put x 1", "run 4", "isolate 1", "put y 2", "run 25", "heal", "crash 2", "run 6")
		random := rand.New(rand.NewPCG(uint64(nodes), 0))
		for _, size := range sizesWithFrames {
			for _, f.Page = range frame.PagesOf(false) {
				f.Ring = f.Page != frame.ClusterPage || random.IntN(4) > 0
				for i := range steps {
					f.At = 1 + random.IntN(f.Newest)
					frametest.Select(f, max(frame.ActingNode(f.Step, 0, f.At), 1))
					visit(f, size[0], size[1], i == 0)
				}
			}
		}
	}
}

// checkFrames checks an English screen: its frames are closed, no word touches their sides, and nothing covers the side of a node.
func checkFrames(t testing.TB, screen string, l frame.Layout, areas []frame.HitArea) {
	t.Helper()
	var cells [][]rune
	for row := range strings.SplitSeq(screen, "\n") {
		cells = append(cells, []rune(fmt.Sprintf("%-*s", l.Screen.W, row)))
	}
	isWord := func(r rune) bool { return unicode.IsLetter(r) || unicode.IsDigit(r) }
	checkSides := func(r grid.Rect, signs string, needsAir bool) {
		for y, row := range cells[r.Y:r.Bottom()] {
			if !strings.ContainsRune(signs, row[r.X]) || !strings.ContainsRune(signs, row[r.Right()-1]) {
				t.Fatalf("%v is open in its row %d:\n%s", r, y, screen)
			}
			if needsAir && (isWord(row[r.X+1]) || isWord(row[r.Right()-2])) {
				t.Fatalf("a word touches %v in its row %d:\n%s", r, y, screen)
			}
		}
	}
	for _, p := range l.Panels() {
		p.H-- // the timeline or the stages can stand where a divider meets the lower border
		checkSides(p.Rect, "│╭╮╰╯├┤┬┴┼", true)
	}
	checkSides(grid.Rect{X: l.Foot.X - 1, Y: l.Foot.Y, W: l.Foot.W + 2, H: 1}, "╰╯┴", false)
	for _, a := range areas {
		if a.Item.Kind == frame.Node && a.Pane == frame.NodesPane && a.Rect.H > 2 {
			checkSides(a.Rect, "│╭╮╰╯┃┏┓┗┛╎╏┆┇", false)
		}
	}
}

func TestEachPageOfTheCourseHasWholeFrames(t *testing.T) {
	t.Parallel()
	for _, l := range labtest.Sample(walkthrough.Own("en").All(), 13) {
		visitPictures(t, l.Name, func(_ string, s *lessonScreen) {
			screen, f := s.M.View(), s.Probe.Drawn()
			size := s.M.Layout().Screen
			checkFrames(t, screen, scene.Layout(f, size.W, size.H), f.HitAreas)
		})
	}
}

func TestFramesAreClosedAndNothingCoversANode(t *testing.T) {
	visitRandomSteps(t, func(f *frame.Frame, w, h int, _ bool) {
		screen := drawInto(f, w, h).Render(grid.Plain())
		checkFrames(t, screen, scene.Layout(f, w, h), f.HitAreas)
	})
}

func TestAStepMovesNoPanel(t *testing.T) {
	var first []frame.Panel
	visitRandomSteps(t, func(f *frame.Frame, w, h int, isFirst bool) {
		l := scene.Layout(f, w, h)
		if isFirst {
			first = l.Panels()
		}
		if now := l.Panels(); !slices.Equal(now, first) {
			t.Fatalf("the panels of the view %v move from %v to %v:\n%s", f.Page, first, now, drawInto(f, w, h).Render(grid.Plain()))
		}
	})
}

// drawInto draws a frame, and gives it the result, as the screen does before a key.
func drawInto(f *frame.Frame, w, h int) *grid.Grid {
	p := scene.Draw(f, w, h)
	f.Drawing = p.Drawing
	return p.Grid
}
