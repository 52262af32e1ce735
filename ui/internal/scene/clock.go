package scene

import (
	"fmt"
	"strings"

	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/paint"
)

// clock returns the cluster's clock for the header: "tick 7". It adds the ticks that single nodes have got since the clock
// has moved: "tick 7 (n1 +2)".
func clock(f *frame.Frame) []paint.Piece {
	ps := []paint.Piece{paint.Label(f.T("tick ")), paint.In(paint.Strong, fmt.Sprint(f.View().Tick))}
	extra, isExact := extraTicks(f)
	var counts []string
	for _, n := range f.View().Nodes {
		switch {
		case extra[n.ID] == 0 || n.Remote:
		case isExact:
			counts = append(counts, fmt.Sprintf("%s +%d", f.Node(n.ID), extra[n.ID]))
		default:
			counts = append(counts, f.Node(n.ID)+" +…")
		}
	}
	const maxNamed = 2
	if len(counts) > maxNamed {
		counts = append(counts[:maxNamed], "…")
	}
	if counts == nil || f.Lesson != nil { // a lesson ticks single nodes to set its scene
		return ps
	}
	return append(ps, paint.Label(" ("+strings.Join(counts, ", ")+")"))
}

// extraTicks counts the ticks of each node that belong to no round, since the clock has moved. isExact is false if that is too
// long ago.
func extraTicks(f *frame.Frame) (counts map[view.NodeID]int, isExact bool) {
	counts = map[view.NodeID]int{}
	at := f.At
	for ; at > max(f.Oldest, f.At-frame.LookBack); at-- {
		s, before := f.Step(at), f.Step(at-1)
		if s.Tick != before.Tick {
			return counts, true
		}
		if s.Kind == view.KindTick && s.Timing != nil && s.Timing.Ticked == before.Timing.Ticked {
			counts[s.Node]++
		}
	}
	return counts, at == 0
}
