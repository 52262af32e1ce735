package safety

import (
	"raftviz/cluster/repair"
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
}

// SetCommittedBefore says which entries were committed before the first step: all entries in log, which is from node.
func (c *Checker) SetCommittedBefore(node view.NodeID, log *view.Log) {
	c.beforeStart = beforeStart{node, log}
}

// elected checks that a new leader has all these writes. It reports each lost write once.
func (p *beforeStart) elected(c *Checker, n *view.Node) {
	if p.log == nil {
		return
	}
	loss := repair.Lost([]repair.Source{{ID: p.node, Log: p.log, Committed: p.log.Last()}}, n.Log)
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
	if loss.AtLeast() {
		count = say.New("at least %v", count)
	}
	c.report(view.Violation{
		Property: view.Durability, Nodes: nodesOf(p.node, n.ID), Term: n.Term, Index: first,
		Text: say.New("%v leads term %d, but lacks %s from before the start, which %v had committed: %s", n.ID, n.Term, count, p.node, lost),
	})
}
