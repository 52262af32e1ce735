package nodestate

import (
	"cmp"
	"slices"

	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
)

// Disagreement says that only some running nodes have applied a change about one member: n4 is a voter for n3, but not yet for n1.
type Disagreement struct {
	// Member is 0 if they have the same members, but only the nodes in For are joint.
	Member view.NodeID
	// IsAboutLearner is set if the nodes agree that it does not vote.
	IsAboutLearner bool
	// For has the nodes for which it is a voter or a learner, and NotFor the others.
	For, NotFor []view.NodeID
	// IsAdded is set if the node that has applied most is one of For.
	IsAdded bool
	// lastLagging is the highest applied index of the nodes that have yet to switch.
	lastLagging uint64
}

// Disagreements returns the members of a change that only some nodes have applied. Those of the newest change are first.
// A node without a configuration has no part in them.
func (m *Members) Disagreements() (all []Disagreement) {
	var room [view.MaxNodes]*view.Node
	informed := room[:0]
	for _, n := range m.f.View().Nodes {
		isKnown := n.Config != nil && !n.Unknown.Has(view.FactConfig) && !n.Unobserved() && !n.IsRecorded()
		if n.Up && isKnown && len(n.Config.Voters) > 0 {
			informed = append(informed, n)
		}
	}
	for _, member := range m.f.View().Nodes {
		if d, ok := compareConfigs(informed, member.ID, (*view.Config).IsVoter); ok {
			all = append(all, d)
		} else if d, ok := compareConfigs(informed, member.ID, (*view.Config).Has); ok {
			d.IsAboutLearner = true
			all = append(all, d)
		}
	}
	if all != nil {
		slices.SortStableFunc(all, func(a, b Disagreement) int { return cmp.Compare(b.lastLagging, a.lastLagging) })
		return all
	}
	if d, ok := compareConfigs(informed, 0, func(c *view.Config, _ view.NodeID) bool { return c.Joint() }); ok {
		return []Disagreement{d}
	}
	return nil
}

// Format names the difference, with fewer words if that helps it into width columns. list writes some nodes.
func (d Disagreement) Format(f *frame.Frame, list func([]view.NodeID) string, width int) string {
	with, without := list(d.For), list(d.NotFor)
	text := d.formatWhole(f, with, without)
	if grid.Width(text) <= width || d.Member == 0 || d.IsAboutLearner {
		return text
	}
	if !d.IsAdded {
		if still := f.F("%v still a voter for %s, not for %s", d.Member, with, without); grid.Width(still) <= width {
			return still
		}
	}
	if text := f.F("%v is a voter for %s, not for %s", d.Member, with, without); grid.Width(text) <= width {
		return text
	}
	return f.F("%v: voter for %s, not for %s", d.Member, with, without)
}

func (d Disagreement) formatWhole(f *frame.Frame, with, without string) string {
	switch {
	case d.Member == 0:
		return f.F("joint for %s, not for %s", with, without)
	case d.IsAdded && d.IsAboutLearner:
		return f.F("%v is a learner for %s, not yet for %s", d.Member, with, without)
	case d.IsAdded:
		return f.F("%v is a voter for %s, not yet for %s", d.Member, with, without)
	case d.IsAboutLearner:
		return f.F("%v is still a learner for %s, not for %s", d.Member, with, without)
	}
	return f.F("%v is still a voter for %s, not for %s", d.Member, with, without)
}

// compareConfigs reports whether only some nodes give a member a place.
func compareConfigs(nodes []*view.Node, member view.NodeID, hasPlace func(*view.Config, view.NodeID) bool) (d Disagreement, ok bool) {
	for _, n := range nodes {
		ok = ok || hasPlace(n.Config, member) != hasPlace(nodes[0].Config, member)
	}
	if !ok {
		return d, false
	}
	newest := nodes[0]
	for _, n := range nodes {
		if hasPlace(n.Config, member) {
			d.For = append(d.For, n.ID)
		} else {
			d.NotFor = append(d.NotFor, n.ID)
		}
		if n.Applied > newest.Applied {
			newest = n
		}
	}
	d.Member, d.IsAdded = member, hasPlace(newest.Config, member)
	for _, n := range nodes {
		if hasPlace(n.Config, member) != d.IsAdded {
			d.lastLagging = max(d.lastLagging, n.Applied)
		}
	}
	return d, true
}
