package view

import (
	"slices"

	"raftviz/cluster/say"
)

// Links are the rules of the network. The zero value and nil deliver all messages.
type Links struct {
	// Cut are the links that were cut one by one. They deliver nothing.
	Cut []Link
	// Groups are the groups of a partition, empty for no partition. Nodes in different groups
	// cannot reach each other. The nodes in no group are one more group.
	Groups [][]NodeID
	// Rules are the links with their own delay or loss. A rule for all links is the first.
	Rules []LinkRule
}

// Link is one direction between two nodes. The zero Link stands for all links.
type Link struct{ From, To NodeID }

// LinkRule is the delay and the loss of one link.
type LinkRule struct {
	Link
	// MinDelay and MaxDelay limit the random travel time of a message, in ticks.
	MinDelay, MaxDelay int
	// LossPercent of the messages are lost, 0..100.
	LossPercent int
}

// Between returns the reason why the network delivers no messages from one node to another: a cut link or
// a partition. It returns nil if there is no such reason.
func (l *Links) Between(from, to NodeID) *say.Text {
	switch {
	case l == nil:
		return nil
	case l.Severed(from, to):
		return sayCut(from, to)
	case l.group(from) != l.group(to):
		return sayPartitioned(from, to)
	}
	return nil
}

// Rule returns the rule of a link. If the link has none, Rule returns the rule for all links, or nil.
func (l *Links) Rule(link Link) *LinkRule {
	if l != nil {
		for i, r := range slices.Backward(l.Rules) { // a rule for all links is the first, so the loop finds it last
			if r.Link == link || r.Link == (Link{}) {
				return &l.Rules[i]
			}
		}
	}
	return nil
}

// IsDisturbed reports whether a link is cut, slow or lossy. l can be nil.
func (l *Links) IsDisturbed() bool { return l != nil && len(l.Cut)+len(l.Groups)+len(l.Rules) > 0 }

// Severed reports whether this link was cut. It ignores partitions.
func (l *Links) Severed(from, to NodeID) bool { return slices.Contains(l.Cut, Link{from, to}) }

// group returns the index of the group in Groups that has the node, -1 if no group has it.
func (l *Links) group(id NodeID) int {
	return slices.IndexFunc(l.Groups, func(g []NodeID) bool { return slices.Contains(g, id) })
}
