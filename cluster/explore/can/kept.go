package can

import (
	"slices"

	"raftviz/cluster/explore/internal/engine"
	"raftviz/cluster/view"
)

// userFaults are faults that a lab has when a question is asked. The zero value has none.
type userFaults struct {
	// nodes are down or stalled.
	nodes []view.NodeID
	// links is nil if the network has no fault.
	links *view.Links
}

func faultsOf(v *view.View) userFaults {
	f := userFaults{nodes: v.Where(func(n *view.Node) bool { return isOut(n) && !n.Removed && !n.Starting() })}
	if v.Links.IsDisturbed() {
		f.links = v.Links
	}
	return f
}

func isOut(n *view.Node) bool { return !n.Up || engine.IsStalled(n) }

// isBlocked reports whether a link is cut, or crosses a partition.
func isBlocked(l *view.Links, from, to view.NodeID) bool { return l.Between(from, to) != nil }

func (f userFaults) exist() bool { return len(f.nodes) > 0 || f.links != nil }

// endIn reports whether one of the faults has ended in a later view.
func (f userFaults) endIn(v *view.View) bool {
	worksAgain := func(id view.NodeID) bool { return !isOut(v.Node(id)) }
	return slices.ContainsFunc(f.nodes, worksAgain) || f.isMendedIn(v)
}

// isMendedIn reports whether a link works better in a later view.
func (f userFaults) isMendedIn(v *view.View) bool {
	if f.links == nil || f.links == v.Links {
		return false
	}
	for _, from := range v.Nodes {
		for _, to := range v.Nodes {
			link := view.Link{From: from.ID, To: to.ID}
			isOpen := !isBlocked(v.Links, from.ID, to.ID)
			if isOpen && (isBlocked(f.links, from.ID, to.ID) || isMilder(v.Links.Rule(link), f.links.Rule(link))) {
				return true
			}
		}
	}
	return false
}

// isMilder reports whether a link has less delay or loss than it had. Both rules can be nil.
func isMilder(now, was *view.LinkRule) bool {
	if was == nil {
		return false
	}
	if now == nil {
		now = &view.LinkRule{}
	}
	return now.MaxDelay < was.MaxDelay || now.LossPercent < was.LossPercent
}

// sideOf returns the index of a node's group in the user's partition, -1 if it is in none.
func (f userFaults) sideOf(id view.NodeID) int {
	if f.links == nil {
		return -1
	}
	return slices.IndexFunc(f.links.Groups, func(group []view.NodeID) bool { return slices.Contains(group, id) })
}
