package ringlayout

import (
	"slices"
	"testing"

	"raftviz/ui/grid"
)

// eachPlan calls a function for the sizes at which the boxes change, and some others.
func eachPlan(t *testing.T, check func(Spec, Plan)) {
	for nodes := 1; nodes < len(seats); nodes++ {
		for _, w := range []int{40, 44, 46, 50, 59, 60, 71, 76, 80, 102, 106, 116, 120, 139, 153, 200} {
			for _, h := range []int{9, 10, 11, 12, 13, 14, 15, 17, 21, 50} {
				for _, level := range []Level{WithoutNumbers, WithNumbers} {
					for _, founders := range []int{0, 2, 3} {
						s := Spec{W: w, H: h, Nodes: nodes, Founders: founders, Level: level}
						if founders > 0 && (nodes <= 3 || nodes > SteadyNodes) {
							continue
						}
						p, ok := Fit(s)
						if !ok || len(p.Boxes) != nodes {
							t.Fatalf("%+v does not fit", s)
						}
						check(s, p)
					}
				}
			}
		}
	}
	eachLowPlan(check)
}

func eachLowPlan(check func(Spec, Plan)) {
	for founders := 1; founders <= SteadyNodes; founders++ {
		for w := minWidth; w <= 120; w += 4 {
			for h := 1; h < minHeight; h++ {
				s := Spec{W: w, H: h, Nodes: 3, Founders: founders}
				if p, ok := Fit(s); ok {
					check(s, p)
				}
			}
		}
	}
}

func TestThePartsAreInThePictureAndApart(t *testing.T) {
	eachPlan(t, func(s Spec, p Plan) {
		parts := slices.DeleteFunc(append(p.Boxes, p.Logs, p.Quorum), grid.Rect.Empty)
		for i, part := range append(parts, p.List) {
			overlaps := func(other grid.Rect) bool { return !other.Intersect(part).Empty() }
			if part.Empty() || part.Intersect(grid.Rect{W: s.W, H: s.H}) != part || slices.ContainsFunc(parts[:i], overlaps) {
				t.Errorf("%+v has the part %v", s, part)
			}
		}
	})
}

func TestEachLaneJoinsItsBoxesAndEntersNone(t *testing.T) {
	eachPlan(t, func(s Spec, p Plan) {
		isBlocked := func(c Cell) bool { return !p.Area.Contains(c.X, c.Y) || p.boxAt(c.X, c.Y) >= 0 }
		touches := func(c Cell, box int) bool {
			return !p.Boxes[box].Intersect(grid.Rect{X: c.X - 1, Y: c.Y - 1, W: 3, H: 3}).Empty()
		}
		for pair := range s.Nodes * s.Nodes {
			from, to := pair/s.Nodes, pair%s.Nodes
			for _, keepsRight := range []bool{false, true} {
				if from == to {
					continue
				}
				lane, isClear := p.findLane(from, to, keepsRight)
				if !isClear || slices.ContainsFunc(lane, isBlocked) || !touches(lane[0], from) || !touches(lane[len(lane)-1], to) {
					t.Errorf("%+v has the lane %v from %d to %d", s, lane, from, to)
				}
			}
		}
	})
}

func TestAWallCrossesOnlyTheLanesBetweenSides(t *testing.T) {
	for _, sides := range [][]int{{0, 1, 1}, {0, 0, 1, 1}, {0, 0, 1, 1, 1}, {0, 1, 0, 0, 0}, {0, 1, 1, 2, 2}, {0, 0, 1, 1, 1, 1, 0, 0, 0}} {
		p, _ := Fit(Spec{W: 160, H: 20, Nodes: len(sides)})
		wall, _ := p.Divide(sides)
		meetsWall := func(c Cell) bool {
			return slices.ContainsFunc(wall, func(w Cell) bool { return w.Y == c.Y && w.X == c.X })
		}
		for to := range sides {
			for from := range to {
				if slices.ContainsFunc(p.Lane(from, to, false), meetsWall) != (sides[from] != sides[to]) {
					t.Errorf("with the sides %v, the wall is wrong between %d and %d", sides, from, to)
				}
			}
		}
	}
}

func TestSidesThatAreNoNeighboursHaveNoWall(t *testing.T) {
	p, _ := Fit(Spec{W: 80, H: 12, Nodes: 4})
	if wall, ok := p.Divide([]int{0, 1, 0, 1}); ok || wall != nil {
		t.Errorf("the wall is %v", wall)
	}
}

func TestOnlyARingBesideItsLogsCanBeLow(t *testing.T) {
	for width, want := range map[int]bool{59: false, 60: true} {
		if _, ok := Fit(Spec{W: width, H: 7, Nodes: 3, Founders: 3}); ok != want {
			t.Errorf("seven rows of %d columns fit: %t", width, ok)
		}
	}
}

func TestTheLanesOfOneCornerShareNoCell(t *testing.T) {
	eachPlan(t, func(s Spec, p Plan) {
		for hub := 0; hub < s.Nodes && !p.HasRays(); hub++ {
			owners := map[spot]int{}
			for peer := range s.Nodes {
				if peer == hub {
					continue
				}
				for _, c := range append(p.Lane(hub, peer, false), p.Lane(peer, hub, false)...) {
					if owner, isTaken := owners[spot{c.X, c.Y}]; isTaken && (owner != peer || p.shape != pentagon) {
						t.Fatalf("%+v: the lanes between %d and %d meet another one at %v", s, hub, peer, c)
					}
					owners[spot{c.X, c.Y}] = peer
				}
			}
		}
	})
}

// In its frame, a pentagon has no row for a wall below its top box. Its sides then get letters.
func TestEachNodeCanBeWalledInAt80x24(t *testing.T) {
	for s, most := range map[Spec]int{{W: 80, H: 12}: SteadyNodes, {W: 78, H: 12, HasFrames: true}: SteadyNodes - 1} {
		for s.Nodes = 2; s.Nodes <= most; s.Nodes++ {
			for alone := range s.Nodes {
				s.Level = WithNumbers
				p, _ := Fit(s)
				sides := make([]int, s.Nodes)
				sides[alone] = 1
				if wall, ok := p.Divide(sides); !ok || wall == nil {
					t.Errorf("%+v: node %d has no wall", s, alone)
				}
			}
		}
	}
}
