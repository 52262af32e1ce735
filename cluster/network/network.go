// Package network is the lab's simulated network. It has the messages in flight, and the links with
// their delay and loss.
//
// It does not know whether a receiver is up. Delay and loss depend only on the seed and on the
// number of the message.
package network

import (
	"slices"

	"go.etcd.io/etcd/raft/v3"
	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/internal/random"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// Network has the messages in flight and the links. Views share the slices and the Links that it
// returns, so it replaces them and never changes them.
type Network struct {
	seed uint64
	// delay is the delay, in ticks, of a link without a rule.
	delay int
	// wire is set in a live cluster: see UseWire.
	wire     bool
	inFlight []view.InFlight
	// transit has the Transits that are not zero, by the number of the message. It is empty in
	// virtual time.
	transit map[int]Transit
	links   *view.Links
}

// Transit has what only a live cluster knows about a message in flight.
type Transit struct {
	// Sender is the node that will send the message over TCP when its delay is over, 0 for none. If
	// Sender only forwards the message, the message has another node in From.
	Sender view.NodeID
	// Arrived is the message that came in over TCP, nil before that.
	Arrived *raftpb.Message
}

// These constants are the last argument of random.Below. They make the random numbers for the loss
// and the delay of a message independent.
const (
	drawLoss = iota
	drawDelay
)

// New returns a network in which no link is cut and no message is lost.
func New(seed uint64, delayTicks int) *Network {
	return &Network{seed: seed, delay: delayTicks, links: &view.Links{}, transit: map[int]Transit{}}
}

// UseWire makes Send mark messages without a delay as due at view.OnWire: they travel over TCP.
func (n *Network) UseWire() { n.wire = true }

// InFlight returns the messages in flight, oldest first.
func (n *Network) InFlight() []view.InFlight { return n.inFlight }

// Links returns the state of the links. A change of the links does not affect messages that are
// already in flight.
func (n *Network) Links() *view.Links { return n.links }

// Send sends m at a tick. `by` is the sender. If the sender only forwards m, m.From is another
// node. If m is lost, lost is the reason, and reported says whether the sender's transport notices
// the loss. Otherwise lost is nil.
func (n *Network) Send(by view.NodeID, m *view.Message, tick int) (lost *say.Text, reported bool) {
	if lost = n.links.Between(by, m.To); lost != nil {
		return lost, true
	}
	rule := n.rule(view.Link{From: by, To: m.To})
	if random.Below(100, n.seed, uint64(m.ID), drawLoss) < rule.LossPercent {
		return view.SayLossy(by, m.To, rule.LossPercent), false
	}
	delay := rule.MinDelay + random.Below(rule.MaxDelay-rule.MinDelay+1, n.seed, uint64(m.ID), drawDelay)
	due := tick + delay
	if n.wire && delay == 0 {
		due = view.OnWire
	}
	n.Put(m, tick, due)
	return nil, false
}

// rule returns the delay and the loss of a link. A link without a rule has the default delay and no
// loss.
func (n *Network) rule(link view.Link) view.LinkRule {
	rule := view.LinkRule{MinDelay: n.delay, MaxDelay: n.delay}
	if r := n.links.Rule(link); r != nil {
		rule = *r
	}
	rule.Link = link
	return rule
}

// Put adds a message to those in flight, even if its link loses messages. due is a tick or
// view.OnWire.
func (n *Network) Put(m *view.Message, tick, due int) {
	n.inFlight = append(n.inFlight, view.InFlight{Message: m, Sent: int32(tick), Due: int32(due)})
}

// Duplicate adds a copy of the i-th message in flight, with the number id.
func (n *Network) Duplicate(i, id, tick int) {
	f := n.inFlight[i]
	m := *f.Message
	m.ID = id
	n.Put(&m, tick, int(f.Due))
	n.SetTransit(id, n.transit[f.ID])
}

// Transit returns the Transit of message number id. It is zero unless the message waits for the end
// of a delay, a pause or a stall in a live cluster.
func (n *Network) Transit(id int) Transit { return n.transit[id] }

// SetTransit replaces the Transit of message number id.
func (n *Network) SetTransit(id int, t Transit) {
	if t == (Transit{}) {
		delete(n.transit, id)
	} else {
		n.transit[id] = t
	}
}

// Remove removes the i-th message in flight and returns it.
func (n *Network) Remove(i int) view.InFlight {
	f := n.inFlight[i]
	delete(n.transit, f.ID)
	if i == 0 {
		n.inFlight = n.inFlight[1:] // the usual case, which needs no copy
	} else {
		n.inFlight = slices.Concat(n.inFlight[:i], n.inFlight[i+1:])
	}
	return f
}

// Postpone sets when the i-th message in flight is due: at a tick, or view.OnWire.
func (n *Network) Postpone(i, due int) {
	n.inFlight = slices.Clone(n.inFlight)
	n.inFlight[i].Due = int32(due)
}

// SetRule sets the delay and the loss of a link. The rule for the zero Link applies to all links
// and replaces all earlier rules. A rule that changes nothing is not kept.
func (n *Network) SetRule(rule view.LinkRule) {
	n.change(func(l *view.Links) {
		l.Rules = slices.DeleteFunc(slices.Clone(l.Rules), func(r view.LinkRule) bool {
			return r.Link == rule.Link || rule.Link == (view.Link{})
		})
	})
	if n.rule(rule.Link) != rule {
		n.change(func(l *view.Links) { l.Rules = append(slices.Clip(l.Rules), rule) })
	}
}

// Cut makes a link lose all messages, in this direction only.
func (n *Network) Cut(link view.Link) {
	if !n.links.Severed(link.From, link.To) {
		n.change(func(l *view.Links) { l.Cut = append(slices.Clip(l.Cut), link) })
	}
}

// Mend undoes Cut.
func (n *Network) Mend(link view.Link) {
	n.change(func(l *view.Links) {
		l.Cut = slices.DeleteFunc(slices.Clone(l.Cut), func(c view.Link) bool { return c == link })
	})
}

// Partition divides the nodes into groups that cannot reach one another, and replaces the partition
// before it. Nodes that are not in groups form one more group.
func (n *Network) Partition(groups [][]view.NodeID) {
	n.change(func(l *view.Links) { l.Groups = groups })
}

// Isolate moves a node into a group of its own. The other groups stay as they are.
func (n *Network) Isolate(id view.NodeID) {
	var groups [][]view.NodeID
	for _, g := range n.links.Groups {
		rest := slices.DeleteFunc(slices.Clone(g), func(other view.NodeID) bool { return other == id })
		if len(rest) > 0 {
			groups = append(groups, rest)
		}
	}
	n.Partition(append(groups, []view.NodeID{id}))
}

// Heal mends all links, ends the partition, and removes all rules.
func (n *Network) Heal() { n.links = &view.Links{} }

// change replaces the Links with a changed copy.
func (n *Network) change(f func(*view.Links)) {
	links := *n.links
	f(&links)
	n.links = &links
}

// Report is a report from the transport of node From to the raft of that node. If Snapshot is set,
// Status says whether a snapshot has reached Peer. Otherwise the report says that Peer is
// unreachable.
type Report struct {
	From, Peer view.NodeID
	Snapshot   bool
	Status     raft.SnapshotStatus
}
