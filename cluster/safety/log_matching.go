package safety

import (
	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// logMatching checks that "if two logs contain an entry with the same index and term, then the logs
// are identical in all entries up through the given index" (Raft figure 3, section 5.3).
//
// By induction it is enough to compare two things for entries with the same index and term: the
// entries themselves, and the terms of the entries before them. So each entry that comes into a log
// is compared with the first one at its position. For a node that is down, the log is what a
// restart would read from its disk.
type logMatching struct {
	// first has the first entries of each term.
	first map[uint64]byIndex[firstEntry]
	// reported has the pairs of nodes whose logs were reported to differ in a term. Most of their
	// later entries in this term differ too, and are not reported.
	reported map[pair]bool
}

// firstEntry is the first entry that any log had at a position.
type firstEntry struct {
	entry *raftpb.Entry
	// before is the term of the entry before it.
	before uint64
	step   int
}

type pair struct {
	a, b view.NodeID
	term uint64
}

// check checks the entries of n's log from an index on.
func (p *logMatching) check(c *Checker, n *view.Node, from uint64) {
	for i := from; i <= n.Log.Last(); i++ {
		e, before := n.Log.Entry(i), n.Log.Term(i-1)
		first, ok := lookUp(p.first[e.Term], i)
		if ok && first.before == before && same(first.entry, e) {
			continue
		}
		other := view.NodeID(0)
		if ok {
			other = differing(c, n, e, before)
		}
		if other != 0 {
			p.report(c, n, other, first.step, e)
			continue
		}
		// No log has the first entry any more, so the two entries were never in logs at the same
		// time. This is no violation: the only voter of a cluster can lose an entry that it has not
		// saved, and append another one in the same term.
		if p.first[e.Term] == nil {
			p.first[e.Term] = byIndex[firstEntry]{}
		}
		setAt(p.first[e.Term], i, firstEntry{e, before, c.now.Step})
	}
}

// differing returns another node whose log contradicts that of n at the position of e: its entry is
// not equal to e, or the entry before it has another term than `before`. It returns 0 for none. A removed
// node that is down does not count: no member gets messages of it.
func differing(c *Checker, n *view.Node, e *raftpb.Entry, before uint64) view.NodeID {
	for _, other := range c.now.Nodes {
		log := c.log(other.ID)
		theirs := log.Entry(e.Index)
		if other.ID != n.ID && !(other.Removed && !other.Up) && theirs != nil && theirs.Term == e.Term && !(same(theirs, e) && log.Term(e.Index-1) == before) {
			return other.ID
		}
	}
	return 0
}

func (p *logMatching) report(c *Checker, n *view.Node, other view.NodeID, step int, e *raftpb.Entry) {
	nodes := pair{min(n.ID, other), max(n.ID, other), e.Term}
	if p.reported[nodes] {
		return
	}
	p.reported[nodes] = true
	log := c.log(other)
	theirs := log.Entry(e.Index)
	text := say.New("%v has %s, but %v has %s with the same term and index", other, view.SayEntry(theirs), n.ID, view.SayEntry(e))
	if same(theirs, e) {
		text = say.New("%v and %v have the same %s, but the entries before it have terms %d and %d", other, n.ID, view.SayEntry(e),
			log.Term(e.Index-1), n.Log.Term(e.Index-1))
	}
	c.report(view.Violation{Property: view.LogMatching, Nodes: []view.NodeID{nodes.a, nodes.b}, Term: e.Term, Index: e.Index, Steps: [2]int{step}, Text: text})
}

// firstSeen returns the step in which a log first had an entry at e's position.
func (p *logMatching) firstSeen(e *raftpb.Entry) int { return valueAt(p.first[e.Term], e.Index).step }
