package ringview

import (
	"slices"

	"raftviz/cluster/view"
	"raftviz/ui/grid"
	"raftviz/ui/internal/pane/nodestate"
	"raftviz/ui/internal/pane/ringlayout"
	"raftviz/ui/internal/pane/traffic"
	"raftviz/ui/paint"
)

// This file has the tags: a few words beside a node, about something that only some nodes have.

// sharedTag is a tag with the nodes that have it.
type sharedTag struct {
	paint.Piece
	owners []view.NodeID
}

// findTags returns the most important tag of each node in its slot. A node without one has the state of its client there. The
// other tags become notes.
func findTags(s *source, slots []ringlayout.Slot, clients []traffic.Client) (tags []label, rest []note) {
	cutOff, rest := findCutOff(s)
	tags = make([]label, len(s.nodes))
	var shared []sharedTag
	for i, n := range s.nodes {
		own := listTags(s, n, slices.Contains(cutOff, n.ID))
		if len(own) > 0 {
			tags[i] = fitTag(slots[i], own[0])
		}
		if tags[i].Text != "" {
			own = own[1:]
		}
		for _, tag := range own {
			at := slices.IndexFunc(shared, func(other sharedTag) bool { return other.Text == tag.Texts[0] })
			if at < 0 {
				at, shared = len(shared), append(shared, sharedTag{Piece: paint.In(tag.Style, tag.Texts[0])})
			}
			shared[at].owners = append(shared[at].owners, n.ID)
		}
	}
	for _, c := range clients {
		if i, w := s.indexOf(c.Node), (clientWriter{s}); i >= 0 && tags[i].Text == "" {
			tags[i] = fitTag(slots[i], nodestate.Notice{Style: w.styleOfTag(c), Texts: w.formatTags(c)})
		}
	}
	for _, tag := range shared {
		rest = append(rest, noteOf(tag.Style, s.formatNodes(tag.owners)+": "+tag.Text))
	}
	return tags, rest
}

// fitTag returns the longest text of a tag that fits in a slot. The label is empty if none does.
func fitTag(slot ringlayout.Slot, tag nodestate.Notice) label {
	for _, text := range tag.Texts {
		if width := grid.Width(text); width <= slot.W {
			return label{paint.In(tag.Style, text), slot.Place(width)}
		}
	}
	return label{}
}

// findCutOff returns the nodes that reach no quorum. A tag on all nodes would tell none of them apart, so they get a note then,
// unless a text tells of the partition.
func findCutOff(s *source) (ids []view.NodeID, all []note) {
	ids = traffic.CutOff(s.View())
	isConnected := func(n *view.Node) bool { return !n.Down() && !slices.Contains(ids, n.ID) }
	switch {
	case ids == nil || slices.ContainsFunc(s.nodes, isConnected):
		return ids, nil
	case s.hasText:
		return nil, nil
	}
	up := s.View().Where(func(n *view.Node) bool { return !n.Down() })
	return nil, []note{noteOf(paint.Bad, s.formatNodes(up)+": "+s.T("no quorum"))}
}

// listTags returns the tags of a node, the most important first.
func listTags(s *source, node *view.Node, isCutOff bool) (all []nodestate.Notice) {
	add := func(holds bool, style grid.Style, texts ...string) {
		if holds {
			all = append(all, nodestate.Notice{Style: style, Texts: slices.Clone(texts)})
		}
	}
	n := nodestate.Of(s.Frame, node)
	stall, membership := n.Stall(), s.members.Of(n.ID)
	add(isCutOff && !n.Down(), paint.Bad, s.T("cut off"))
	add(stall != nil, paint.Warn, stall...)
	add(membership.Leaves && !n.Removed, paint.Warn, s.T("leaving"))
	add(membership.IsOutside, paint.Warn, s.T("no member"))
	add(n.Removed && n.Up && !membership.IsOutside, paint.Warn, s.T("removed"))
	if s.isForBeginner || n.Unobserved() {
		return all
	}
	if n.Failure != nil {
		add(true, paint.Bad, s.Say(n.FailureText()))
	}
	all = append(all, n.Notices()...)
	isVotingFollower := isFollower(s.members.StateOf(node)) && membership.Votes && n.Log.Last() > 0 // other nodes show why they have no timer
	if isVotingFollower && !s.followsText {                                                         // the text does not explain the words
		why := n.NoCampaign()
		add(why != nil, paint.Dim, why...)
	}
	add(nodestate.IsPinned(s.Frame, n.ID), paint.Accent, s.T("pinned"))
	return all
}
