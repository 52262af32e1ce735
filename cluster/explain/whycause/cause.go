package whycause

import (
	"slices"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// Cause is a sentence about something that holds a node or an entry back. The zero value means that none is known.
type Cause struct {
	Text *say.Text
	// Fault is what the sentence names. Two sentences with the same Fault are one cause. It is zero for a sentence that has
	// parts, and for one that no other can repeat.
	Fault Fault
	// Repair has commands that may remove the fault. They are no advice until a replay has tried them.
	Repair []string
	// rank is 0 if it follows from the kind of the fault.
	rank Rank
	// isDelay is set if the fault need not prevent an answer: it only takes time or several tries, or has not struck yet.
	isDelay bool
	// parts has the causes that the text says. isList is set if they say all of it, so that each can have its own line.
	parts  []Cause
	isList bool
}

// Fault identifies a cause by its kind and its nodes. A kind that names no node exists once in a cluster.
type Fault struct {
	Kind       Kind
	Node, Peer view.NodeID
}

// Kind is a kind of Fault.
type Kind uint8

const (
	Down        Kind = iota + 1 // Node is down, or was never started
	Link                        // the link from Node to Peer is cut, or loses messages
	Partition                   // Node and Peer are partitioned. Node has the lower ID
	Message                     // a message between Node and Peer is late or lost. Node has the lower ID
	Stall                       // Node is stalled
	AppendStall                 // its append thread is stalled
	ApplyStall                  // its apply thread is stalled
	Loop                        // the Ready loop of Node is unusual, or has halted
	Planned                     // Node has a planned crash, or a write that is set to fail
	HigherTerm                  // Node ignores the lower term of Peer
	NewerLog                    // Node has a newer log than Peer
	Lease                       // Node ignores the candidate Peer within a lease
	Removal                     // Node has not learned of its removal
	LostFiles                   // Node has lost its files
	LostEntries                 // Node lacks entries that it has acknowledged
	Snapshot                    // Node waits for a snapshot that does not help it, or is not reported
	Change                      // a change of the members is not in effect
	Joint                       // the configuration is joint
	Transfer                    // the leader transfers its leadership
	Disruptor                   // a voter gets no heartbeats, while its requests for votes arrive
	NoLeader                    // no node leads
	Election                    // the node has begun an election with a higher term
	Quorum                      // Node lacks a quorum
	NoCampaign                  // Node cannot ask for votes
	Rules                       // Node breaks rules on purpose
	Alone                       // Node was restarted as the only member of a new cluster
	Clock                       // the clock of Node is slow, fast or stopped
	SlowDisk                    // the fsyncs of Node take time
)

// Of returns a cause that names a fault of one node. It is zero if the text is nil.
func Of(kind Kind, id view.NodeID, text *say.Text) Cause {
	return Between(kind, id, 0, text)
}

// Between is Of for a fault that concerns two nodes.
func Between(kind Kind, node, peer view.NodeID, text *say.Text) Cause {
	if text == nil {
		return Cause{}
	}
	if kind == Partition || kind == Message {
		node, peer = min(node, peer), max(node, peer)
	}
	return Cause{Text: text, Fault: Fault{kind, node, peer}}
}

// OfObstacle returns the cause for an obstacle in v.
func OfObstacle(v *view.View, o view.Obstacle) Cause {
	switch o.Kind {
	case view.LinkCut:
		return OfCut(v, o.From, o.To)
	case view.LinkLosesAll:
		return Between(Link, o.From, o.To, o.Text())
	case view.NodeMute:
		return Of(Loop, o.Node, o.Text())
	case view.TermTooLow:
		return Between(HigherTerm, o.To, o.From, o.Text())
	case view.NodeStalled:
		return Of(Stall, o.Node, o.Text())
	case view.AppendStalled:
		return Of(AppendStall, o.Node, o.Text())
	}
	return Of(Down, o.Node, o.Text())
}

// OfCut returns the cause for a link that is cut, or leads from one group of a partition to another.
func OfCut(v *view.View, from, to view.NodeID) Cause {
	if v.Links != nil && v.Links.Severed(from, to) {
		return Between(Link, from, to, v.Links.Between(from, to))
	}
	return Between(Partition, from, to, v.Links.Between(from, to))
}

// OfStall returns the cause for a stalled lane of a node.
func OfStall(n *view.Node, lane view.Lane) Cause {
	kinds := map[view.Lane]Kind{view.RaftLane: Stall, view.AppendLane: AppendStall, view.ApplyLane: ApplyStall}
	return Of(kinds[lane], n.ID, n.SayStall(lane))
}

// Group returns a cause whose text says several others. Zero parts are left out.
func Group(text *say.Text, parts ...Cause) Cause {
	parts = known(slices.Clone(parts))
	return Cause{Text: text, parts: parts}
}

// list is Group for a text that says no more than its parts.
func list(text *say.Text, parts ...Cause) Cause {
	c := Group(text, parts...)
	c.isList = true
	return c
}

// Parts returns the causes that the text of c says, nil if it is no Group.
func (c Cause) Parts() []Cause { return c.parts }

// Lines returns the known causes, with each list replaced by its parts.
func Lines(causes ...Cause) (all []Cause) {
	for _, c := range causes {
		switch {
		case c.isList:
			all = append(all, Lines(c.parts...)...)
		case c.Text != nil:
			all = append(all, c)
		}
	}
	return all
}

// Faults returns the faults that c and its parts name.
func (c Cause) Faults() (all []Fault) {
	if c.Fault.Kind != 0 {
		all = append(all, c.Fault)
	}
	for _, part := range c.parts {
		all = append(all, part.Faults()...)
	}
	return all
}

// First returns the first cause that is known.
func First(causes ...Cause) Cause {
	for _, c := range causes {
		if c.Text != nil {
			return c
		}
	}
	return Cause{}
}

func because(text *say.Text) Cause { return Cause{Text: text} }

// saying returns c with another sentence for the same fault.
func (c Cause) saying(text *say.Text) Cause {
	c.Text = text
	return c
}

// delaying marks a cause as one that need not prevent an answer.
func (c Cause) delaying() Cause {
	c.isDelay = true
	return c
}

// and joins two causes. Each can be zero.
func (c Cause) and(other Cause) Cause {
	switch {
	case c.Text == nil:
		return other
	case other.Text == nil:
		return c
	}
	return list(both(c.Text, other.Text), c, other)
}

func known(all []Cause) []Cause {
	return slices.DeleteFunc(all, func(c Cause) bool { return c.Text == nil })
}
