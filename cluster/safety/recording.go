package safety

import (
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// recording checks the nodes of a recording. The checks for a lab do not work there, because some facts are unknown,
// and because there is no event for each applied entry. A recording can have millions of entries, so this type compares
// the logs of the nodes, and stores nothing for each entry.
//
// It checks election safety, log matching, leader completeness and state machine safety. It also checks two rules that
// a node breaks if it loses its files or is restored from an old copy:
//
//   - A node votes for at most one candidate in a term (Raft figure 2).
//   - The commit index in its files never decreases.
//
// A lab does not need checks for these two rules, because its other checks find the consequences.
type recording struct {
	votes map[voteKey]vote
	// saved has the steps in which entries came into the log of each node.
	saved map[view.NodeID][]saved
	// reported has the differences between two nodes that were reported already. Most of their later entries differ
	// too.
	reported map[reportKey]bool
}

// voteKey identifies the vote of a node in a term.
type voteKey struct {
	node view.NodeID
	term uint64
}

type vote struct {
	candidate view.NodeID
	step      int
}

// saved is a step in which the entries first..last came into a log.
type saved struct {
	first, last uint64
	step        int
}

type reportKey struct {
	property view.Property
	a, b     view.NodeID
}

// changed checks a node that the step changed. was is the node before the step.
func (p *recording) changed(c *Checker, was, n *view.Node) {
	if leads(n) && !(leads(was) && was.Term == n.Term) && !(n.Unknown.Foreign() && n.Unknown.Has(view.FactTerm)) {
		p.elected(c, n)
	}
	if n.Unknown.Has(view.FactLog | view.FactDisk) {
		return
	}
	if n.Disk.Vote != 0 {
		p.voted(c, n.ID, n.Disk.Term, n.Disk.Vote)
	}
	if was.Disk != nil && n.Disk.Commit < was.Disk.Commit {
		c.report(view.Violation{
			Property: view.CommitMonotonicity, Nodes: []view.NodeID{n.ID}, Term: n.Disk.Term, Index: was.Disk.Commit, Steps: [2]int{c.now.Step - 1},
			Text: say.New("%v had saved the commit index %d, and then saved %d", n.ID, was.Disk.Commit, n.Disk.Commit),
		})
	}
	from := n.Log.Last() + 1
	if n.Log != was.Log {
		from = n.Log.DiffersAt(was.Log)
	}
	if from <= n.Log.Last() {
		p.saved[n.ID] = append(p.saved[n.ID], saved{from, n.Log.Last(), c.now.Step})
	}
	for _, other := range c.now.Nodes {
		if other != n && !other.Unobserved() && !other.Unknown.Has(view.FactLog) {
			p.compare(c, n, other, min(from, was.Commit+1))
		}
	}
}

// compare checks that the logs of two nodes agree from an index on.
func (p *recording) compare(c *Checker, n, other *view.Node, from uint64) {
	for i := max(from, n.Log.First(), other.Log.First()); i <= min(n.Log.Last(), other.Log.Last()); i++ {
		a, b := other.Log.Entry(i), n.Log.Entry(i)
		switch {
		case same(a, b):
		case i <= min(n.Commit, other.Commit):
			p.reportDifference(c, view.StateMachineSafety, other, n, i, "%v committed %s, but %v committed %s at the same index")
		case a.Term == b.Term:
			p.reportDifference(c, view.LogMatching, other, n, i, "%v has %s, but %v has %s with the same term and index")
		}
	}
}

// reportDifference reports that the entries of two nodes at an index differ. The arguments of format are node a, its
// entry, node b and its entry.
func (p *recording) reportDifference(c *Checker, property view.Property, a, b *view.Node, index uint64, format string) {
	nodes := nodesOf(a.ID, b.ID)
	d := reportKey{property, nodes[0], nodes[1]}
	if p.reported[d] {
		return
	}
	p.reported[d] = true
	c.report(view.Violation{
		Property: property, Nodes: nodes, Term: b.Log.Term(index), Index: index, Steps: [2]int{p.savedIn(a.ID, index)},
		Text: say.New(format, a.ID, view.SayEntry(a.Log.Entry(index)), b.ID, view.SayEntry(b.Log.Entry(index))),
	})
}

// savedIn returns the step in which the entry at an index came into a node's log.
func (p *recording) savedIn(id view.NodeID, index uint64) int {
	for _, s := range slices.Backward(p.saved[id]) {
		if s.first <= index && index <= s.last {
			return s.step
		}
	}
	return 0
}

// elected checks that a node that became leader in the step has all entries that were committed in lower terms.
func (p *recording) elected(c *Checker, n *view.Node) {
	c.checkOnlyLeader(n)
	c.leaders.add(leader{node: n.ID, term: n.Term, step: c.now.Step, log: n.Log})
	if n.Unknown.Has(view.FactLog) {
		return
	}
	for _, other := range c.now.Nodes {
		if other.Unobserved() || other.Unknown.Has(view.FactLog) || other.Term > n.Term {
			continue
		}
		lacks := uint64(0)
		for i := lastCommittedBelow(other, n.Term); i >= other.Log.First() && !holds(n.Log, other.Log.Entry(i)); i-- {
			lacks = i
		}
		if lacks == 0 {
			continue
		}
		c.report(view.Violation{
			Property: view.LeaderCompleteness, Nodes: nodesOf(other.ID, n.ID), Term: n.Term, Index: lacks, Steps: [2]int{p.savedIn(other.ID, lacks)},
			Text: say.New("%v leads term %d without %s, which %v has committed", n.ID, n.Term, view.SayEntry(other.Log.Entry(lacks)), other.ID),
		})
		return
	}
}

// lastCommittedBelow returns the index of the node's last committed entry with a term below the given one. A leader appends
// the entries of its own term after its election, but the merged files of several nodes can have them before it.
func lastCommittedBelow(n *view.Node, term uint64) uint64 {
	last := min(n.Commit, n.Log.Last())
	for last >= n.Log.First() && n.Log.Term(last) >= term {
		last--
	}
	return last
}

// event checks the votes in an event.
func (p *recording) event(c *Checker, e *view.Event) {
	foreign := func() bool { n := c.now.Node(e.Node); return n != nil && n.Unknown.Foreign() }
	switch e.Kind {
	case view.Voted:
		// A candidate votes for itself before it saves this vote, so a crash can undo it. The vote is final when the
		// candidate asks other nodes for their votes. The same holds for each vote in a Ready of another program.
		if e.Peer != e.Node && !foreign() {
			p.voted(c, e.Node, e.Term, e.Peer)
		}
	case view.Sent:
		for _, m := range e.Ready().Messages {
			if m.Type == raftpb.MsgVote {
				p.voted(c, m.From, m.Term, m.From)
			} else if m.Type == raftpb.MsgVoteResp && !m.Reject && foreign() {
				p.voted(c, m.From, m.Term, m.To)
			}
		}
	}
}

// voted checks that a node votes for only one candidate in a term.
func (p *recording) voted(c *Checker, id view.NodeID, term uint64, candidate view.NodeID) {
	first, again := p.votes[voteKey{id, term}]
	if again && first.candidate == candidate {
		return
	}
	p.votes[voteKey{id, term}] = vote{candidate, c.now.Step}
	if again {
		c.report(view.Violation{
			Property: view.SingleVote, Nodes: []view.NodeID{id}, Term: term, Steps: [2]int{first.step},
			Text: say.New("%v voted for %v and for %v in term %d", id, first.candidate, candidate, term),
		})
	}
}
