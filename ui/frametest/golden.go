package frametest

import (
	"fmt"
	"testing"

	"github.com/charmbracelet/x/exp/golden"

	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/lang"
)

// Screens has the sizes of the screens in golden files: columns and rows.
var Screens = [][2]int{{80, 24}, {120, 40}, {200, 60}}

// EachSize runs a subtest for each size. Its name is the size, like "80x24".
func EachSize(t *testing.T, sizes [][2]int, test func(t *testing.T, w, h int)) {
	t.Helper()
	for _, size := range sizes {
		w, h := size[0], size[1]
		t.Run(fmt.Sprintf("%dx%d", w, h), func(t *testing.T) { test(t, w, h) })
	}
}

// Draw maps each pane of a view to the function that draws it.
type Draw = map[frame.Pane]func(*frame.Frame, grid.Canvas)

// Golden compares the panes of a view with golden files, one for each screen size. The rest of
// the screen is blank.
func Golden(t *testing.T, f *frame.Frame, draw Draw) {
	t.Helper()
	EachSize(t, Screens, func(t *testing.T, w, h int) { RequireEqual(t, Panes(f, w, h, draw)) })
}

// Language is the language of the frames that this package makes. Speak changes it.
var Language lang.Language

// Speak sets Language until the test has ended.
func Speak(t testing.TB, in lang.Language) {
	t.Helper()
	Language = in
	t.Cleanup(func() { Language = lang.English })
}

// ChinesePanes draws the panes of a view in Chinese on screens of all sizes. It calls OnlyTerms for
// each screen. Only the screen with 120 columns has a golden file.
func ChinesePanes(t *testing.T, f *frame.Frame, draw Draw, names ...string) {
	t.Helper()
	f.Language = lang.Chinese
	for _, size := range Screens {
		g := Panes(f, size[0], size[1], draw)
		OnlyTerms(t, g.Render(grid.Plain()), names...)
		if size[0] == 120 {
			t.Run(fmt.Sprintf("%dx%d", size[0], size[1]), func(t *testing.T) { RequireEqual(t, g) })
		}
	}
}

// RequireEqual compares a grid with the test's golden file.
func RequireEqual(t *testing.T, g *grid.Grid) {
	t.Helper()
	golden.RequireEqual(t, g.Render(grid.Plain())+"\n")
}

// Panes draws the panes of a view on a screen of w by h.
func Panes(f *frame.Frame, w, h int, draw Draw) *grid.Grid {
	g := grid.New(w, h)
	f.HitAreas = f.HitAreas[:0]
	l := frame.Compute(frame.Screen{W: w, H: h, Nodes: len(f.Nodes()), Page: f.Page, ShowsCode: draw[frame.EventsPane] == nil, Zoom: f.Zoom})
	for p, draw := range draw {
		if r := l.Panes[p]; !r.Empty() {
			draw(f, g.Canvas().Sub(r))
		}
	}
	return g
}
