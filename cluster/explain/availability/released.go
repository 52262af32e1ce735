package availability

import (
	"slices"

	"raftviz/cluster/nodefacts"
	"raftviz/cluster/view"
)

// ReleasedAvailable returns the earlier meanings of the condition "available" in a lab, newest first. The sessions of
// these releases need them, because they do not say how many steps each "until" has made.
func ReleasedAvailable() []func(*view.View) bool {
	return []func(*view.View) bool{availableIn040, availableIn030}
}

// availableIn040 is also true while uncommitted entries fill MaxUncommittedEntriesSize.
func availableIn040(v *view.View) bool {
	soon := outlookOf(v)
	soon.ignoresUncommitted = true
	return slices.ContainsFunc(v.Leaders(), func(id view.NodeID) bool { return soon.canCommit(v.Node(id)) })
}

// availableIn030 is true if the links connect a leader with a majority that runs and sends.
func availableIn030(v *view.View) bool {
	sends := func(n *view.Node) bool { return n != nil && !n.Down() && n.Loop.Has(view.Send) }
	return slices.ContainsFunc(v.Leaders(), func(leader view.NodeID) bool {
		return !nodefacts.QuorumOf(v.Node(leader).Config, func(id view.NodeID) bool {
			isLinked := v.Links.Between(leader, id) == nil && v.Links.Between(id, leader) == nil
			return id == leader || isLinked && sends(v.Node(leader)) && sends(v.Node(id))
		}).Lost()
	})
}
