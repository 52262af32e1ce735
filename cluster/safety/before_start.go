package safety

import (
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// beforeStart checks the writes that were committed before the first step. There are such writes if the nodes started
// from the files of a real cluster. The other checks do not find every loss of them: if a single node starts a new
// cluster, it can lead a lower term than that of a committed entry.
type beforeStart struct {
	// node is the node that knew the highest commit index. log is its log up to this index. It is nil if the nodes did
	// not start from such files.
	node view.NodeID
	log  *view.Log
	// findLoss compares log with that of a new leader.
	findLoss func(committed, kept *view.Log) Loss
}

// Loss is what a log lacks of the committed entries of another log.
type Loss struct {
	// Entries is the number of missing entries. Writes has those that write keys.
	Entries int
	Writes  view.Writes
	// AtLeast is set if more than Writes can be missing.
	AtLeast bool
}

// SetCommittedBefore says which entries were committed before the first step: all entries in log, which is from node.
// findLoss tells which of them another log lacks.
func (c *Checker) SetCommittedBefore(node view.NodeID, log *view.Log, findLoss func(committed, kept *view.Log) Loss) {
	c.beforeStart = beforeStart{node, log, findLoss}
}

// elected checks that a new leader has all these writes. It reports each lost write once.
func (p *beforeStart) elected(c *Checker, n *view.Node) {
	if p.log == nil {
		return
	}
	loss := p.findLoss(p.log, n.Log)
	if loss.Entries == 0 {
		return
	}
	first, lost := max(p.log.Last()+1-uint64(loss.Entries), p.log.First()), loss.Writes
	p.log = p.log.UpTo(first - 1)
	if lost.Count == 0 {
		return
	}
	count := say.New("%d writes", lost.Count)
	if lost.Count == 1 {
		count = say.New("1 write")
	}
	if loss.AtLeast {
		count = say.New("at least %v", count)
	}
	c.report(view.Violation{
		Property: view.Durability, Nodes: nodesOf(p.node, n.ID), Term: n.Term, Index: first,
		Text: say.New("%v leads term %d, but lacks %s from before the start, which %v had committed: %s", n.ID, n.Term, count, p.node, lost),
	})
}
