package view

import (
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"
)

// Promotions lists the entries that make a learner a voter. Such an entry has the same bytes as one that adds a new voter,
// so only the configuration before it shows the difference. The list is immutable, and nil is empty.
type Promotions struct {
	// The entry Term/Index promotes Learner. Older has the rest of the list.
	Term, Index uint64
	Learner     NodeID
	Older       *Promotions
}

// Has reports whether the entry term/index promotes a node. It is the function for say.Printer.Promotes.
func (p *Promotions) Has(term, index, node uint64) bool {
	for ; p != nil; p = p.Older {
		if p.Term == term && p.Index == index && p.Learner == NodeID(node) {
			return true
		}
	}
	return false
}

// With adds the promotions in the next change that a node will apply. It returns p itself if there is no new one.
func (p *Promotions) With(n *Node) *Promotions {
	if n.Config == nil || len(n.Config.Learners) == 0 {
		return p
	}
	e := n.Log.Entry(n.Log.NextConfChange(n.Applied + 1))
	if e == nil {
		return p
	}
	cc, err := DecodeConfChange(e)
	if err != nil {
		return p
	}
	for _, c := range cc.AsV2().Changes {
		promotes := c.Type == raftpb.ConfChangeAddNode && slices.Contains(n.Config.Learners, NodeID(c.NodeID))
		if promotes && !p.Has(e.Term, e.Index, c.NodeID) {
			p = &Promotions{Term: e.Term, Index: e.Index, Learner: NodeID(c.NodeID), Older: p}
		}
	}
	return p
}

// Promotions returns the promotions up to the view's step. A recording has none.
func (v *View) Promotions() *Promotions {
	if v.Timing == nil {
		return nil
	}
	return v.Timing.Promotions
}
