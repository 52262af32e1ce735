package traffic

import (
	"slices"

	"raftviz/cluster/view"
)

// CutOff returns the nodes that the network separates from a running node, and that reach no quorum of running voters. A
// node reaches another one if messages can go there and back, also by way of other nodes.
func CutOff(v *view.View) (ids []view.NodeID) {
	if v.Links == nil || len(v.Links.Cut)+len(v.Links.Groups) == 0 {
		return nil
	}
	routes := findRoutes(v)
	for i, n := range v.Nodes {
		var reached []*view.Node
		isSeparated := false
		for k, other := range v.Nodes {
			switch {
			case other.Down():
			case routes[i][k] && routes[k][i]:
				reached = append(reached, other)
			default:
				isSeparated = true
			}
		}
		if isSeparated && !hasLeft(n) && !mayHaveQuorum(reached) {
			ids = append(ids, n.ID)
		}
	}
	return ids
}

// findRoutes says for each pair of nodes whether open links lead from the first to the second, by way of running nodes.
func findRoutes(v *view.View) [][]bool {
	routes := make([][]bool, len(v.Nodes))
	for i, from := range v.Nodes {
		routes[i] = make([]bool, len(v.Nodes))
		for k, to := range v.Nodes {
			routes[i][k] = i == k || IsOpen(v.Links, from.ID, to.ID)
		}
	}
	for via, n := range v.Nodes {
		if n.Down() {
			continue
		}
		for _, from := range routes {
			for to := range from {
				from[to] = from[to] || from[via] && routes[via][to]
			}
		}
	}
	return routes
}

// mayHaveQuorum reports whether some nodes are a quorum in the configuration of one of them, or if one of these is unknown.
func mayHaveQuorum(nodes []*view.Node) bool {
	has := func(id view.NodeID) bool {
		return slices.ContainsFunc(nodes, func(n *view.Node) bool { return n.ID == id })
	}
	return slices.ContainsFunc(nodes, func(n *view.Node) bool {
		isUnknown := n.Config == nil || n.Unknown.Has(view.FactConfig)
		return isUnknown || len(n.Config.Voters) > 0 && n.Config.Majority(has)
	})
}
