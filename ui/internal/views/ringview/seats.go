package ringview

import (
	"cmp"
	"slices"
	"sort"

	"raftviz/cluster/view"
	"raftviz/ui/internal/pane/ringlayout"
)

// seatByArrival gives the seats to the nodes in the order in which they have joined. So a node with a low ID that joins late
// takes no seat from another one.
func (p *picture) seatByArrival() {
	joined, isSpread := len(p.nodes)-p.Settings.Nodes, len(p.nodes) > ringlayout.SteadyNodes
	if joined < 2 || isSpread || p.Recorded() || len(p.nodes) != len(p.plan.Boxes) { // a recording has the order of the names
		return
	}
	arrivals, order := make([]int, len(p.nodes)), make([]int, len(p.nodes))
	for i, n := range p.nodes {
		arrivals[i], order[i] = p.findArrival(n.ID), i
	}
	slices.SortStableFunc(order, func(a, b int) int { return cmp.Compare(arrivals[a], arrivals[b]) })
	seats := slices.Clone(p.plan.Boxes)
	for seat, i := range order {
		p.plan.Boxes[i] = seats[seat]
	}
}

// findArrival returns the first kept step that has a node.
func (p *picture) findArrival(id view.NodeID) int {
	has := func(offset int) bool { return p.Step(p.Oldest+offset).View.Node(id) != nil }
	if has(0) {
		return p.Oldest
	}
	return p.Oldest + sort.Search(p.At-p.Oldest, has)
}
