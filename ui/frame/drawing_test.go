package frame

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/charmbracelet/x/exp/golden"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/ui/grid"
	"raftviz/ui/internal/pane/ringlayout"
)

// drawLayout draws the frames, and the name and the size of each part.
func drawLayout(s Screen) string {
	l := Compute(s)
	rects := parts(l)
	rename := func(old, name string) {
		rects[name] = rects[old]
		delete(rects, old)
	}
	rename("status", "caption")
	if !s.Unknown.Has(view.FactReady) {
		rename("events", "table")
	}
	if l.Ring.Nodes > 0 {
		rename("nodes", "ring")
		delete(rects, "messages")
	}
	if timeline := rects["timeline"]; !timeline.Empty() && timeline.Y == l.Header.Y { // it is the first part of that row
		delete(rects, "header")
	}
	const plain, line = 0, 1
	g := grid.New(s.W, s.H)
	for _, name := range slices.Sorted(maps.Keys(rects)) {
		r := rects[name]
		g.Canvas().Sub(r).Text(1, 0, plain, fmt.Sprintf("%s %d×%d", name, r.W, r.H))
	}
	g.Canvas().Frames(line, say.Each(l.Panels(), func(p Panel) grid.Rect { return p.Rect })...)
	var drawing strings.Builder
	for row := range strings.Lines(g.Render(grid.Plain())) {
		fmt.Fprintln(&drawing, strings.TrimRight(row, " \n"))
	}
	return drawing.String()
}

func TestLayouts(t *testing.T) {
	ring := ringlayout.Spec{Nodes: 3}
	for name, s := range map[string]Screen{
		"ring-small":             {W: 80, H: 24, Ring: ring},
		"ring-tall":              {W: 100, H: 40, Ring: ring},
		"ring-wide":              {W: 120, H: 35, Ring: ring},
		"ring-wide-low":          {W: 120, H: 30, Ring: ring},
		"ring-with-loop":         {W: 160, H: 45, Ring: ring},
		"ring-recorded":          {W: 80, H: 24, Ring: ring, Unknown: view.FactReady},
		"ring-alone":             {W: 80, H: 24, Ring: ring, Zoom: NodesPane},
		"row-small":              {W: 80, H: 24},
		"row-small-nine":         {W: 80, H: 24, Nodes: 9},
		"row-phone":              {W: 44, H: 40},
		"row-tall":               {W: 100, H: 40},
		"row-wide-async":         {W: 120, H: 35, NamesStages: true},
		"row-with-loop":          {W: 120, H: 35},
		"row-with-loop-low":      {W: 120, H: 30},
		"row-with-loop-large":    {W: 160, H: 45},
		"row-with-loop-nine":     {W: 160, H: 45, Nodes: 9},
		"row-with-program":       {W: 120, H: 35, Kind: view.SteppedProgram},
		"row-lesson":             {W: 120, H: 35, Lesson: 8},
		"row-beginner":           {W: 80, H: 24, Lesson: 5, LessonDetail: 2},
		"table-alone":            {W: 80, H: 24, Page: ReadyPage, Places: true},
		"table-with-loop":        {W: 120, H: 35, Page: ReadyPage, Places: true},
		"table-with-loop-narrow": {W: 80, H: 40, Page: ReadyPage, Places: true},
		"table-with-program":     {W: 120, H: 35, Page: ReadyPage, Kind: view.SteppedProgram},
		"code":                   {W: 80, H: 24, Page: ReadyPage, ShowsCode: true},
	} {
		s.Nodes, s.HasClock = max(s.Nodes, 3), true
		t.Run(name, func(t *testing.T) { golden.RequireEqual(t, []byte(drawLayout(s))) })
	}
}

func TestALargerScreenKeepsThePanesOfItsClass(t *testing.T) {
	for w := FullWidth; w <= 220; w += 10 {
		for h := FullHeight; h <= 70; h++ {
			for nodes := 1; nodes <= view.MaxNodes; nodes++ {
				row := Screen{W: w, H: h, Nodes: nodes, HasClock: true}
				ring, ready := row, row
				ring.Ring.Nodes, ready.Page = nodes, ReadyPage
				requireParts(t, row, "nodes", "messages")
				requireParts(t, ring, "nodes")
				requireParts(t, ready, "events")
				if w >= 120 && h >= 35 {
					requireParts(t, row, "source", "timers")
					byTicks := ring
					byTicks.HasTick = true
					requireParts(t, ring, "events", "source")
					requireParts(t, byTicks, "events", "timers")
				}
				if w >= 160 && h >= 45 {
					requireParts(t, row, "events")
					requireParts(t, ring, "source", "timers")
				}
			}
		}
	}
}

// requireParts fails unless a screen has these parts, the ring if it asks for one, and at least the Ready of 80×24.
func requireParts(t *testing.T, s Screen, names ...string) {
	t.Helper()
	l := Compute(s)
	if s.HasTick { // the keys of FieldsPane then go to the timers
		l.Panes[FieldsPane], l.Aside = l.Aside, l.Panes[FieldsPane]
	}
	if ready := l.Panes[FieldsPane]; ready.W < 78 || ready.H < 6 || l.Ring.Nodes != s.Ring.Nodes {
		t.Fatalf("%d nodes have a small Ready, or no ring:\n%s", s.Nodes, drawLayout(s))
	}
	for _, name := range names {
		if parts(l)[name].H < 3 {
			t.Fatalf("%d nodes have no room for %s:\n%s", s.Nodes, name, drawLayout(s))
		}
	}
}
