package safety

import (
	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// leaderCompleteness checks that "if a log entry is committed in a given term, then that entry
// will be present in the logs of the leaders for all higher-numbered terms" (Raft figure 3, section
// 5.4). A leader of a lower term can be elected later, and does not need the entry.
type leaderCompleteness struct {
	// commits has the first commit at each index. If a leader lacks the entry, the commit is
	// removed after the violation was reported. Then the next commit at this index takes its place.
	commits byIndex[commit]
	// last is the highest index of a committed entry, 0 for none.
	last uint64
	// missed has the first commit at each index that a reported leader lacks.
	missed byIndex[commit]
}

// commit is an entry that was committed.
type commit struct {
	entry *raftpb.Entry
	// node is the first node that committed it. term is the term of this node in that step.
	node view.NodeID
	term uint64
	step int
}

// committed checks an entry that node n has committed in the step.
func (p *leaderCompleteness) committed(c *Checker, n *view.Node, e *raftpb.Entry) {
	if _, ok := lookUp(p.commits, e.Index); ok {
		return
	}
	k := commit{e, n.ID, n.Term, c.now.Step}
	above := c.leaders.above(n.Term)
	for i := range above {
		if !holds(above[i].log, e) {
			p.report(c, &above[i], k)
			p.miss(k)
			return
		}
	}
	setAt(p.commits, e.Index, k)
	p.last = max(p.last, e.Index)
}

// elected checks a new leader. It returns the first index at which the leader lacks an entry that
// was committed in a lower term, 0 for none. If the leader's log has the last of these entries, it
// has all of them, because of log matching.
func (p *leaderCompleteness) elected(c *Checker, n *view.Node) (lacks uint64) {
	last := p.required(n, p.last)
	if last == 0 || holds(n.Log, valueAt(p.commits, last).entry) {
		return 0
	}
	for i := last; i > 0; i = p.required(n, i-1) {
		if !holds(n.Log, valueAt(p.commits, i).entry) {
			lacks = i
		}
	}
	p.report(c, &leader{node: n.ID, term: n.Term, step: c.now.Step}, valueAt(p.commits, lacks))
	for i := last; i >= lacks; i = p.required(n, i-1) {
		p.miss(valueAt(p.commits, i))
		deleteAt(p.commits, i)
	}
	return lacks
}

func (p *leaderCompleteness) miss(k commit) {
	if _, isKnown := lookUp(p.missed, k.entry.Index); !isKnown {
		setAt(p.missed, k.entry.Index, k)
	}
}

// required returns the highest index, up to the given one, at which n must have an entry
// because it was committed in a lower term. It returns 0 if there is none, or if n has
// compacted it.
func (p *leaderCompleteness) required(n *view.Node, index uint64) uint64 {
	for ; index > n.Log.Compacted; index-- {
		if k, ok := lookUp(p.commits, index); ok && k.term < n.Term {
			return index
		}
	}
	return 0
}

// report reports a leader once, with the first entry that it lacks.
func (p *leaderCompleteness) report(c *Checker, l *leader, k commit) {
	if l.lacks {
		return
	}
	l.lacks = true
	c.report(view.Violation{
		Property: view.LeaderCompleteness, Nodes: nodesOf(k.node, l.node), Term: l.term, Index: k.entry.Index, Steps: [2]int{min(k.step, l.step)},
		Text: say.New("%v leads term %d without %s, which %v had committed in term %d", l.node, l.term, view.SayEntry(k.entry), k.node, k.term),
	})
}
