package viewer

import (
	"cmp"

	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/internal/caption/subject"
	"raftviz/ui/internal/caption/ticksummary"
)

// This file moves the heavy frame. Package subject has the rules.

// Selected returns the node with the heavy frame, on which the user acts.
func (s *selection) Selected() view.NodeID { return s.selected }

// Choice returns the selected node, and how it was selected.
func (s *selection) Choice() subject.Choice {
	return subject.Choice{
		Framed: s.selected, Pinned: s.pinned, Chosen: s.chosen, Asked: s.asked, Skimmed: s.skimmed,
		Row: s.tickRow, PastRowsAt: s.pastRowsAt, Page: s.page,
	}
}

// RestoreChoice returns to an earlier choice. A pinned node stays.
func (s *selection) RestoreChoice(c subject.Choice) {
	s.skimmed = c.Skimmed
	if !s.pinned {
		s.selected, s.chosen, s.asked = c.Framed, c.Chosen, c.Asked
	}
}

// MoveFrame moves the frame to a node, and keeps the pin and the user's choice.
func (s *selection) MoveFrame(id view.NodeID) { s.selected = id }

// SelectByRule moves the frame to the node that a rule has found, and ends the user's choice.
func (s *selection) SelectByRule(id view.NodeID) { s.selected, s.chosen = id, false }

// TogglePin pins the selected node or ends its pin, and reports whether it is pinned.
func (s *selection) TogglePin() bool {
	s.pinned = !s.pinned
	return s.pinned
}

// Node returns the selected node at the shown step, nil if the cluster has no such node.
func (v *Viewer) Node() *view.Node { return v.View().Node(v.selected) }

// SelectNode moves the frame to a node. A pin on another node ends.
func (s *selection) SelectNode(id view.NodeID) {
	s.selected, s.pinned, s.asked = id, s.pinned && id == s.selected, 0
}

// SelectByHand is SelectNode for a choice of the user. The frame stays there until they step.
func (s *selection) SelectByHand(id view.NodeID) {
	s.SelectNode(id)
	s.chosen, s.tickRow = true, 0
}

// PinNode selects a node and pins it. With 0, it ends the pin, and selects the node that has acted last.
func (v *Viewer) PinNode(id view.NodeID) {
	v.selected, v.pinned = cmp.Or(id, v.selected), id != 0
	v.SelectActingNode()
}

// SelectActingNode selects the node that has acted last, unless a node is pinned.
func (v *Viewer) SelectActingNode() { v.selected, v.chosen = v.Situation().Acting(), false }

// SelectRow selects the node of a row of the table of Readies, if it has one. The user then sees each heartbeat.
func (s *selection) SelectRow(row frame.Item) {
	if row.Node != 0 {
		s.SelectNode(row.Node)
	}
	s.skimmed = false
}

// SelectTickRow highlights a Ready in the table of the tick, and selects its node.
func (s *selection) SelectTickRow(rd ticksummary.Ready) {
	s.SelectByHand(rd.Node)
	s.tickRow = rd.Step
}

// ShowTickEnd scrolls the table of the tick to its end, or back to its highlighted Ready.
func (v *Viewer) ShowTickEnd(shows bool) {
	v.pastRowsAt = 0
	if shows {
		v.pastRowsAt = v.At()
	}
}

// NotePace notes whether the way from the step `before` has passed heartbeats. isSingle is set if the user has asked for
// the shown step itself.
func (v *Viewer) NotePace(before int, isSingle bool) {
	v.skimmed = v.Situation().SkimmedAfter(before, isSingle)
}

// leaveIfRemoved moves the frame away from a node that has left the cluster, because no key can act on it.
func (v *Viewer) leaveIfRemoved(n *view.Node) {
	if n.Removed && !n.Up {
		v.SelectByRule(cmp.Or(v.View().ClientNode(), n.ID))
	}
}

// Follow moves the frame after a command that has made a number of steps, from step first on. stepped is set if it has made
// or shown other steps, and endsChoice if the user then wants to see who acts.
func (v *Viewer) Follow(first, made int, stepped, endsChoice bool) {
	if stepped && endsChoice {
		v.chosen = false
	}
	if stepped {
		v.asked = 0
	}
	if n := v.Node(); stepped && n != nil && !v.pinned {
		v.leaveIfRemoved(n)
	}
	switch {
	case v.chosen && made > 0:
		v.asked = cmp.Or(v.Situation().AskedIn(first), v.Situation().BesideDownNode())
	case !stepped:
	case v.chosen:
		v.asked = v.Situation().BesideDownNode()
	case made == 0:
		v.selected = v.Situation().AfterLook()
	default:
		v.selected = v.Situation().AfterSteps(first)
	}
}
