package screen

import (
	"cmp"
	"math"

	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/views/inside"
)

// This file decides which node is selected. That node has the heavy frame, and keys act on it.
//
//	the user               the frame                         the Ready box
//	runs or shows steps    goes to the node that acts        that node
//	chooses a node         goes there, until the next step   that node
//	lets the cluster play  stays, also at the pause          the node that acts
//	pins the node          stays                             that node

// selectNode moves the frame to a node. A pin on another node ends.
func (s *selection) selectNode(id view.NodeID) {
	s.selected, s.pinned = id, s.pinned && id == s.selected
}

// PinNode selects a node and pins it. With 0, it ends the pin, and selects the node that has acted last.
func (v *viewer) PinNode(id view.NodeID) {
	v.selected, v.pinned = cmp.Or(id, v.selected), id != 0
	v.SelectActingNode()
}

// SelectActingNode selects the node that has acted last, unless a node is pinned.
func (v *viewer) SelectActingNode() {
	if !v.pinned {
		v.selected = v.actingNode(v.trace.oldest)
	}
}

// follow moves the frame after a command. If all its steps belong to one node, the frame goes there, so that the next key
// acts on the same node.
func (v *viewer) follow(out Outcome) {
	switch {
	case !out.stepped || v.pinned || v.playing():
	case out.Made() == 0:
		shown := v.trace.kept.BeforeArrivals(v.at)
		v.selected = cmp.Or(v.onlyNode(shown, shown), v.actingNode(v.trace.oldest))
	default:
		first := max(out.First, v.trace.oldest)
		last := max(first, v.trace.kept.BeforeArrivals(v.at))
		v.selected = cmp.Or(v.onlyNode(first, last), v.actingNode(first))
	}
}

// onlyNode returns the node that has made all the steps first..last, 0 if there is none.
func (v *viewer) onlyNode(first, last int) view.NodeID {
	n := v.view().Node(v.trace.step(last).Node)
	if n == nil || n.Unobserved() {
		return 0
	}
	for i := first; i < last; i++ {
		if v.trace.step(i).Node != n.ID {
			return 0
		}
	}
	return n.ID
}

// actingNode returns the node that has acted last in the steps from `since` to the shown one, or else the selected node.
// A tick without an effect does not count, and neither do the heartbeats that the screen skims.
func (v *viewer) actingNode(since int) view.NodeID {
	if s := v.trace.step(v.at); v.page == frame.InsidePage && s.Kind != view.KindTick && inside.Acts(s) {
		return s.Node // the view also shows starts, stops and reads, which have no Ready
	}
	if id := frame.ActingNode(v.trace.step, since, v.at); id != 0 {
		return v.nodeBeforeHeartbeats(id)
	}
	return v.selected
}

// readyNode returns the node whose Ready is shown: the selected one, or the one that acts while the cluster plays. The
// files of a cluster that plays do not follow its steps, so their view stays with the selected node.
func (v *viewer) readyNode() view.NodeID {
	plays := v.playing() || v.inTransit || v.mode.Traits().CopiesPlay
	if !plays || v.pinned || v.page == frame.DiskPage {
		return v.selected
	}
	return v.actingNode(v.trace.oldest)
}

// selectLeader selects the leader, or else the node whose election timeout ends first. It is for a screen that begins
// to play before the user could choose a node.
func (s *selection) selectLeader(v *view.View) {
	s.selected = cmp.Or(v.ClientNode(), s.selected)
	if v.Leader() != 0 {
		return
	}
	least := int32(math.MaxInt32)
	for _, n := range v.Nodes {
		left := n.ElectionTimeout - n.ElectionElapsed
		if n.Role == view.Candidate || n.Role == view.PreCandidate {
			left = 0
		}
		if n.ElectionTimeout > 0 && !n.Learner && left < least { // the timeout is 0 if the node is down or its timers are unknown
			s.selected, least = n.ID, left
		}
	}
}
