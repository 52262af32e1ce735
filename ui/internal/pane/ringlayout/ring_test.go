package ringlayout

import (
	"slices"
	"testing"

	"raftviz/cluster/view"
	"raftviz/ui/grid"
)

// eachPlan calls a function for the sizes at which the boxes change, and some others.
func eachPlan(check func(Spec, Plan)) {
	for nodes := 1; nodes <= view.MaxNodes; nodes++ {
		for _, w := range []int{40, 44, 59, 60, 71, 78, 90, 102, 118, 139, 168, 200} {
			for _, h := range []int{7, 8, 9, 10, 11, 12, 13, 14, 15, 16, 18, 20, 26, 50} {
				for _, s := range []Spec{{}, {HasFrames: true, HasProgress: true}, {HasFrames: true, IsOfLesson: true}} {
					s.W, s.H, s.Nodes = w, h, nodes
					if p, ok := Fit(s); ok && (!s.HasFrames || w >= 71) {
						check(s, p)
					}
				}
			}
		}
	}
}

// eachLane calls a function for each lane. A ring of many nodes has each direction once for each of its ends as the hub.
func eachLane(p Plan, check func(from, to, hub int, l Lane)) {
	for from := range p.Boxes {
		for to := range p.Boxes {
			if from != to {
				check(from, to, from, p.Lane(from, to, from))
				check(from, to, to, p.Lane(from, to, to))
			}
		}
	}
}

func meets(r grid.Rect, others []grid.Rect) bool {
	return slices.ContainsFunc(others, func(other grid.Rect) bool { return !other.Intersect(r).Empty() })
}

func TestThePartsAreInThePictureAndApart(t *testing.T) {
	eachPlan(func(s Spec, p Plan) {
		parts := slices.Clone(p.Boxes)
		for _, tag := range p.Tags {
			parts = append(parts, tag.Rect)
		}
		for i := range parts {
			parts[i].X, parts[i].Y = parts[i].X+p.Origin.X, parts[i].Y+p.Origin.Y
		}
		parts = slices.DeleteFunc(append(parts, p.Logs, p.States, p.Notes, p.Numbers, p.List), grid.Rect.Empty)
		for i, part := range parts {
			if part.Intersect(grid.Rect{W: s.W, H: s.H}) != part || meets(part, parts[:i]) {
				t.Fatalf("%+v has the part %v", s, part)
			}
		}
		if len(p.Boxes) != s.Nodes || p.Boxes[0].H < LowBox {
			t.Fatalf("%+v has the boxes %v", s, p.Boxes)
		}
	})
}

func TestEachLaneJoinsItsBoxesAndEntersNone(t *testing.T) {
	eachPlan(func(s Spec, p Plan) {
		taken := slices.Clone(p.Boxes)
		for _, tag := range p.Tags {
			taken = append(taken, tag.Rect)
		}
		isBlocked := func(c Cell) bool { return !p.Area.Contains(c.X, c.Y) || meets(c.Rect(), taken) }
		leadsInto := func(c Cell, box int) bool {
			return slices.ContainsFunc([]Heading{Left, Right, Up, Down}, func(h Heading) bool {
				return c.Arms&(1<<h) != 0 && p.Boxes[box].Contains(c.X+steps[h].x, c.Y+steps[h].y)
			})
		}
		eachLane(p, func(from, to, _ int, l Lane) {
			last := l.Cells[len(l.Cells)-1]
			pointsAtReceiver := p.Boxes[to].Contains(last.X+steps[l.Heading].x, last.Y+steps[l.Heading].y)
			if slices.ContainsFunc(l.Cells, isBlocked) || !leadsInto(l.Cells[0], from) || !pointsAtReceiver || l.Break < 0 {
				t.Fatalf("%+v has the lane %v from %d to %d", s, l, from, to)
			}
			if meets(l.Label.Rect, append(taken, last.Rect())) || l.Label.Intersect(p.Area) != l.Label.Rect {
				t.Fatalf("%+v has the label %v from %d to %d", s, l.Label, from, to)
			}
		})
	})
}

func TestALabelCoversNoOtherLabelAndNoHead(t *testing.T) {
	eachPlan(func(s Spec, p Plan) {
		if s.Nodes > 7 { // they have the same places as fewer nodes
			return
		}
		labels, heads := map[grid.Rect]bool{}, []grid.Rect{}
		eachLane(p, func(_, _, _ int, l Lane) {
			labels[l.Label.Rect], heads = true, append(heads, l.Cells[len(l.Cells)-1].Rect())
		})
		for label := range labels {
			if meets(label, heads) {
				t.Fatalf("%+v has the label %v", s, label)
			}
			heads = append(heads, label)
		}
	})
}

func TestFrom80ColumnsOnEachLabelHasRoomForAWholeName(t *testing.T) {
	eachPlan(func(s Spec, p Plan) {
		eachLane(p, func(from, to, _ int, l Lane) {
			if s.W >= 78 && l.Label.W < len("MsgHeartbeatResp") {
				t.Fatalf("%+v has the label %v from %d to %d", s, l.Label, from, to)
			}
		})
	})
}

func TestAWallCrossesOnlyTheLanesBetweenSides(t *testing.T) {
	all := [][]int{{0, 1}, {0, 1, 1}, {0, 1, 0}, {0, 1, 2}, {0, 0, 1, 1}, {0, 1, 1, 0}, {0, 0, 1, 1, 1}, {0, 1, 0, 0, 0}, {0, 1, 1, 2, 2}, {0, 0, 1, 1, 1, 1, 0, 0}}
	for _, s := range []Spec{{W: 78, H: 12}, {W: 118, H: 15}, {W: 168, H: 20}} {
		for _, sides := range all {
			s.Nodes, s.HasFrames = len(sides), true
			p, _ := Fit(s)
			wall, _ := p.Divide(sides)
			meetsWall := func(c Cell) bool {
				return slices.ContainsFunc(wall, func(w Cell) bool { return w.Y == c.Y && w.X == c.X })
			}
			eachLane(p, func(from, to, _ int, l Lane) {
				if slices.ContainsFunc(l.Cells, meetsWall) != (sides[from] != sides[to]) {
					t.Errorf("%+v with the sides %v: the wall is wrong between %d and %d", s, sides, from, to)
				}
			})
		}
	}
}

func TestSidesThatAreNoNeighboursHaveNoWall(t *testing.T) {
	p, _ := Fit(Spec{W: 80, H: 12, Nodes: 4})
	if wall, ok := p.Divide([]int{0, 1, 0, 1}); ok || wall != nil {
		t.Errorf("the wall is %v", wall)
	}
}

func TestBoxesThatTouchHaveNoWall(t *testing.T) {
	p, _ := Fit(Spec{W: 78, H: 12, Nodes: 9, HasFrames: true})
	if wall, ok := p.Divide([]int{0, 1, 1, 1, 1, 1, 1, 1, 1}); ok || wall != nil {
		t.Errorf("the wall is %v", wall)
	}
}

func TestOnlyARingBesideItsLogsCanBeLow(t *testing.T) {
	for width, want := range map[int]bool{59: false, 60: true} {
		if _, ok := Fit(Spec{W: width, H: 7, Nodes: 3}); ok != want {
			t.Errorf("seven rows of %d columns fit: %t", width, ok)
		}
	}
}

func TestEachNodeCanBeWalledInAt80x24(t *testing.T) {
	for nodes := 2; nodes < view.MaxNodes; nodes++ {
		for alone := range nodes {
			p, _ := Fit(Spec{W: 78, H: 12, Nodes: nodes, HasFrames: true})
			sides := make([]int, nodes)
			sides[alone] = 1
			if wall, ok := p.Divide(sides); !ok || wall == nil {
				t.Errorf("node %d of %d has no wall", alone, nodes)
			}
		}
	}
}
