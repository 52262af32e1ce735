package debuggee

import (
	"slices"

	"raftviz/cluster/debuggee/wire"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// transports has what is known about the rafthttp of each node. raftviz carries the messages, so it must itself refuse those
// that rafthttp would not carry.
type transports struct {
	// setups has the setup of each node's last process.
	setups map[view.NodeID]wire.Transport
	// gaps are in the order of their steps.
	gaps []gap
}

// gap is a mistake in the transports of two nodes that has lost a message.
type gap struct {
	cause gapCause
	nodes [2]view.NodeID
	// step has the first such message.
	step int
	why  *say.Text
}

type gapCause uint8

const (
	lacksPeer gapCause = iota
	otherCluster
	lacksHandlers
)

// mismatch returns the reason why two transports cannot connect, nil if they can or if one is not known yet. One handler is
// enough, because the node without one opens the streams to the other, and posts its own messages.
func (t *transports) mismatch(a, b view.NodeID) *gap {
	a, b = min(a, b), max(a, b)
	ofA, knowsA := t.setups[a]
	ofB, knowsB := t.setups[b]
	g := &gap{nodes: [2]view.NodeID{a, b}}
	switch {
	case !knowsA || !knowsB:
		return nil
	case ofA.ClusterID != ofB.ClusterID:
		g.cause, g.why = otherCluster, say.New("the transport of %v has the ClusterID %#x, but that of %v has %#x", a, ofA.ClusterID, b, ofB.ClusterID)
	case !ofA.HasHandler && !ofB.HasHandler:
		g.cause, g.why = lacksHandlers, say.New("nobody serves the transports of %v and %v, because the program has not called Handler", a, b)
	default:
		return nil
	}
	return g
}

// Refusal returns why the transports of its sender and its receiver lose a message, nil if they do not.
func (c *Cluster) Refusal(m *view.Message) *say.Text {
	g := c.mismatch(m.From, m.To)
	if g == nil {
		return nil
	}
	c.noteGap(*g)
	return g.why
}

// Unsent returns why the transport of a process has dropped a message, nil if it has sent it.
func (p *Process) Unsent(s *wire.Sent) *say.Text {
	to := view.NodeID(s.Message.To)
	switch {
	case s.IsPaused:
		return SayPaused(p.id, to)
	case s.HasPeer:
		return nil
	}
	why := say.New("the transport of %v has no peer %v", p.id, to)
	p.noteGap(gap{cause: lacksPeer, nodes: [2]view.NodeID{p.id, to}, why: why})
	return why
}

// SayPaused is the reason for a message that is lost after Pause or CutPeer.
func SayPaused(id, peer view.NodeID) *say.Text {
	return say.New("the transport of %v has paused its peer %v", id, peer)
}

func (c *Cluster) noteGap(g gap) {
	if !slices.ContainsFunc(c.gaps, func(known gap) bool { return known.cause == g.cause && known.nodes == g.nodes }) {
		g.step = c.step
		c.gaps = append(c.gaps, g)
	}
}

// Gaps returns a sentence for each mistake that has lost messages between two members up to a step. A correct program also
// drops the messages to a node that it has removed.
func (t *transports) Gaps(at int, isMember func(view.NodeID) bool) (all []*say.Text) {
	for _, g := range t.gaps {
		if g.step <= at && isMember(g.nodes[0]) && isMember(g.nodes[1]) {
			all = append(all, say.New("%s; step %d has the first lost message", g.why, g.step))
		}
	}
	return all
}

// connected returns the nodes with which the transport of a process could have a connection.
func (p *Process) connected() (all []uint64) {
	for _, id := range p.Reaches(p.id) {
		if p.mismatch(p.id, id) == nil {
			all = append(all, uint64(id))
		}
	}
	return all
}
