package ringlayout

import (
	"slices"
	"testing"

	"raftviz/ui/grid"
)

func TestFitChoosesTheLargestBoxes(t *testing.T) {
	for _, c := range []struct {
		spec Spec
		w, h int // 0 if the ring does not fit
	}{
		{Spec{W: 80, H: 12, Nodes: 3}, 24, 4},
		{Spec{W: 80, H: 12, Nodes: 5}, 22, 4},
		{Spec{W: 80, H: 12, Nodes: 5, Founders: 3}, 22, 4},
		{Spec{W: 80, H: 12, Nodes: 7}, 0, 0},
		{Spec{W: 80, H: 10, Nodes: 5}, 0, 0},
		{Spec{W: 80, H: 10, Nodes: 5, AllowsFlat: true}, 22, 3},
		{Spec{W: 70, H: 23, Nodes: 3}, 26, 7},
		{Spec{W: 70, H: 28, Nodes: 9}, 20, 5},
		{Spec{W: 118, H: 50, Nodes: 3}, 36, 7},
		{Spec{W: 17, H: 50, Nodes: 1}, 0, 0},
		{Spec{W: 500, H: 200, Nodes: 10}, 0, 0},
		{Spec{W: 500, H: 200}, 0, 0},
	} {
		var got grid.Rect
		if r, ok := Fit(c.spec); ok {
			got = r.Boxes[0]
		}
		if got.W != c.w || got.H != c.h {
			t.Errorf("%+v has boxes of %dx%d, want %dx%d", c.spec, got.W, got.H, c.w, c.h)
		}
	}
}

func TestTwoNodesJoinATriangleAndNoneLeavesItsCorner(t *testing.T) {
	for nodes := 3; nodes <= 5; nodes++ {
		r, _ := Fit(Spec{W: 80, H: 12, Nodes: nodes, Founders: 3})
		top, right, left := r.Boxes[0], r.Boxes[1], r.Boxes[2]
		got := []int{top.Y, top.X + top.W/2, right.Right(), right.Bottom(), left.X, left.Bottom()}
		if want := []int{0, 40, 80, 12, 0, 12}; !slices.Equal(got, want) {
			t.Errorf("with %d nodes, the founders are at %v, want %v", nodes, got, want)
		}
	}
}

// eachRing calls test for the rings of many sizes.
func eachRing(test func(s Spec, r Ring)) {
	for w := 40; w < 200; w += 13 {
		for h := 8; h < 60; h += 1 + h/8 {
			for nodes := 1; nodes <= 9; nodes++ {
				for _, founders := range []int{nodes, 3} {
					s := Spec{W: w, H: h, Nodes: nodes, Founders: founders, AllowsFlat: true}
					if r, ok := Fit(s); ok {
						test(s, r)
					}
				}
			}
		}
	}
}

func TestEachLinkJoinsItsBoxesAndEntersNone(t *testing.T) {
	eachRing(func(s Spec, r Ring) {
		for to := range r.Boxes {
			for from := range to {
				if fault := faultOf(r, from, to); fault != "" {
					t.Fatalf("%+v: the link from %d to %d %s: %v", s, from, to, fault, r.Path(from, to))
				}
			}
		}
	})
}

func faultOf(r Ring, from, to int) string {
	path, room := r.Path(from, to), NewRoom(r)
	isAt := func(box grid.Rect, p Pixel) bool {
		return covers(grid.Rect{X: box.X - 1, Y: box.Y - 1, W: box.W + 2, H: box.H + 2}, p)
	}
	if len(path) < 2 || !isAt(r.Boxes[from], path[0]) || !isAt(r.Boxes[to], path[len(path)-1]) {
		return "does not join them"
	}
	for i, p := range path {
		if !room.IsFree(p.Cell()) {
			return "enters a box, or leaves the picture"
		}
		if i > 0 && !touch(path[i-1], p) {
			return "has a gap"
		}
	}
	if slices.Reverse(path); !slices.Equal(path, r.Path(to, from)) {
		return "differs from the way back"
	}
	return ""
}

func TestHeadings(t *testing.T) {
	for _, c := range []struct {
		to         Pixel
		fine, main Heading
	}{
		{Pixel{9, 1}, Right, Right},
		{Pixel{5, 6}, Right + 1, Down},
		{Pixel{-1, 9}, Down, Down},
		{Pixel{-9, -1}, Left, Left},
		{Pixel{-6, -5}, Left + 1, Left},
		{Pixel{1, -9}, Up, Up},
		{Pixel{5, -6}, Up + 1, Up},
	} {
		path := Path{{}, c.to}
		if fine, main := path.HeadingAt(0), path.MainHeadingAt(1); fine != c.fine || main != c.main {
			t.Errorf("the way to %v has the headings %d and %d, want %d and %d", c.to, fine, main, c.fine, c.main)
		}
	}
}

func TestAnArrowheadWidensBehindItsTip(t *testing.T) {
	head := Path{{0, 5}, {1, 5}, {2, 5}, {3, 5}, {4, 5}}.Arrowhead(3)
	want := []Pixel{{1, 3}, {1, 4}, {2, 4}, {1, 5}, {2, 5}, {3, 5}, {4, 5}, {1, 6}, {2, 6}, {1, 7}}
	if !slices.Equal(head, want) {
		t.Errorf("the arrowhead is %v, want %v", head, want)
	}
}

func TestALabelTakesTheNearestFreePlaceOnItsPath(t *testing.T) {
	room := NewRoom(Ring{Area: grid.Rect{W: 20, H: 4}, Boxes: []grid.Rect{{W: 8, H: 2}}})
	down := Path{{10, 0}, {10, 1}, {10, 2}, {10, 3}, {10, 4}, {10, 5}}
	for _, c := range []struct {
		name         string
		reach, width int
		want         grid.Rect
	}{
		{"it keeps a blank beside the box", 0, 7, grid.Rect{X: 9, W: 7, H: 1}},
		{"its cell is taken", 1, 3, grid.Rect{}},
		{"the next row is free", 2, 3, grid.Rect{X: 9, Y: 1, W: 3, H: 1}},
		{"it is wider than the picture", 5, 21, grid.Rect{}},
		{"it is centred below the box", 5, 11, grid.Rect{X: 5, Y: 2, W: 11, H: 1}},
	} {
		if got, _ := room.TakeOnPath(Label{Width: c.width, Path: down, Reach: c.reach}); got != c.want {
			t.Errorf("%s: the label is at %v, want %v", c.name, got, c.want)
		}
	}
	if got, want := room.WidestIn(1), (grid.Rect{X: 12, Y: 1, W: 8, H: 1}); got != want {
		t.Errorf("the widest run is %v, want %v", got, want)
	}
}

func TestLabelsKeepARowBetweenThemIfTheyCan(t *testing.T) {
	room := NewRoom(Ring{Area: grid.Rect{W: 20, H: 3}})
	down := Path{{10, 0}, {10, 1}, {10, 2}, {10, 3}, {10, 4}}
	for _, want := range []int{0, 2, 1} {
		if got, _ := room.TakeOnPath(Label{Width: 5, Path: down, Reach: len(down)}); got.Y != want {
			t.Errorf("the label is in row %d, want %d", got.Y, want)
		}
	}
}
