package traffic

import (
	"slices"
	"strings"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/ui/lang"
)

// Faults returns a text for each partition, cut link, and rule for delay and loss.
func Faults(in lang.Language, l *view.Links) (faults []string) {
	if l == nil {
		return nil
	}
	if len(l.Groups) > 0 {
		groups := say.Each(l.Groups, func(g []view.NodeID) string { return in.NodeList(g, " ") })
		if len(groups) == 1 {
			groups = append(groups, in.T("all others"))
		}
		faults = append(faults, in.F("partition %s", strings.Join(groups, " | ")))
	}
	for _, cut := range l.Cut {
		faults = append(faults, in.F("cut %v→%v", cut.From, cut.To))
	}
	for _, r := range l.Rules {
		fault := in.Node(r.From) + "→" + in.Node(r.To)
		if r.Link == (view.Link{}) {
			fault = in.T("all links")
		}
		if r.MaxDelay > 0 || r.LossPercent == 0 {
			fault += in.F(" delay %d..%d", r.MinDelay, r.MaxDelay)
		}
		if r.LossPercent > 0 {
			fault += in.F(" loss %d%%", r.LossPercent)
		}
		faults = append(faults, fault)
	}
	return faults
}

// IsOpen reports whether the network lets messages go from one node to another.
func IsOpen(l *view.Links, from, to view.NodeID) bool { return l.Between(from, to) == nil }

// Sides has a number for each node of a list. Two nodes have the same number if a chain of links joins them, each open in
// at least one direction.
type Sides []int

// SidesOf returns the sides of some nodes.
func SidesOf(l *view.Links, nodes []*view.Node) Sides {
	sides := make(Sides, len(nodes))
	if l == nil || len(l.Cut)+len(l.Groups) == 0 {
		return sides
	}
	for i, n := range nodes {
		sides[i] = i
		for k, other := range nodes[:i] {
			isLinked := func() bool { return IsOpen(l, n.ID, other.ID) || IsOpen(l, other.ID, n.ID) }
			if sides[k] != sides[i] && !hasLeft(n) && !hasLeft(other) && isLinked() {
				sides.join(sides[i], sides[k])
			}
		}
	}
	for i, n := range nodes {
		if hasLeft(n) {
			sides[i] = NoSide
		}
	}
	return sides
}

// NoSide is the side of a node that was removed and has stopped, while the network has a fault.
const NoSide = -1

func hasLeft(n *view.Node) bool { return n.Removed && !n.Up }

func (s Sides) join(side, into int) {
	for i := range s {
		if s[i] == side {
			s[i] = into
		}
	}
}

// IsSplitBefore reports whether no node before node i is on one side with node i or a later one.
func (s Sides) IsSplitBefore(i int) bool {
	hasSide := func(side int) bool { return side != NoSide }
	goesOn := func(side int) bool { return hasSide(side) && slices.Contains(s[i:], side) }
	return hasSide(s[i]) && slices.ContainsFunc(s[:i], hasSide) && !slices.ContainsFunc(s[:i], goesOn)
}
