package safety

import (
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/kv"
)

// durability checks that no acknowledged write is lost. A client gets its answer when its entry
// is committed and applied (Raft section 8). A quorum has every committed entry, and so has every
// later leader (sections 5.3 and 5.4). An acknowledged write is lost as soon as one of these is
// true:
//
//   - A member has lost it from its log, and the members that lack it are now a quorum. They can
//     elect a leader without it, but the check does not wait for that. For a node that is down,
//     the log is what a restart would read from its disk.
//   - A leader of a later term was elected without it.
//   - A node has committed or applied another entry in its place.
//
// A write that was acknowledged too early is not lost while a member has it, because it can still
// reach a quorum.
type durability struct {
	// acks are the acknowledged writes by index, without the lost ones.
	acks byIndex[ack]
	// last is the highest index of an acknowledged write.
	last uint64
	// early has the indices of writes that were acknowledged before any node had committed
	// them. A leader without them does not violate leader completeness.
	early []uint64
	// lostCommit is the result of Checker.LostCommit.
	lostCommit *view.Violation
}

// ack is a write that was acknowledged.
type ack struct {
	entry *raftpb.Entry
	// request lacks a large value, which the entry has too.
	request *view.Request
	// term is the term of the node that acknowledged it, and step the step of the answer.
	term uint64
	step int
}

// largeValueBytes is the size from which an ack keeps no second copy of its value.
const largeValueBytes = 1 << 10

func withoutLargeValue(r *view.Request) *view.Request {
	if len(r.Value) < largeValueBytes {
		return r
	}
	short := *r
	short.Value = ""
	return &short
}

// wholeRequest returns the request with its value.
func (a ack) wholeRequest() *view.Request {
	whole := *a.request
	if put, err := kv.Decode(a.entry.Data); err == nil && whole.Value == "" && put.ID == whole.ID {
		whole.Value = put.Val
	}
	return &whole
}

// acknowledged checks a put that was applied and acknowledged.
func (p *durability) acknowledged(c *Checker, e *view.Event, r *view.Request) {
	entry := c.log(e.Node).Entry(e.Index)
	if entry == nil {
		return // it was never in the node's log, so another property was violated before
	}
	a := ack{entry, withoutLargeValue(r), c.now.Node(e.Node).Term, c.now.Step}
	setAt(p.acks, e.Index, a)
	p.last = max(p.last, e.Index)
	k, committed := lookUp(c.completeness.commits, e.Index)
	if committed && !same(k.entry, entry) {
		p.lost(c, a, k.node, 0, k.step, say.New("%v had committed %s in its place", k.node, view.SayEntry(k.entry)))
		return
	}
	for _, l := range c.leaders.above(a.term) {
		if !holds(l.log, entry) {
			p.lost(c, a, l.node, l.term, l.step, say.New("%v leads term %d without it", l.node, l.term))
			return
		}
	}
	if !committed {
		p.early = append(p.early, e.Index)
	}
}

// elected checks a new leader. lacks is the first index at which the leader lacks an entry that
// was committed in a lower term, 0 for none. Before that index, only writes that were acknowledged
// too early can be missing.
func (p *durability) elected(c *Checker, n *view.Node, lacks uint64) {
	p.early = slices.DeleteFunc(p.early, func(i uint64) bool {
		_, committed := lookUp(c.completeness.commits, i)
		return committed
	})
	indices := slices.Clone(p.early)
	for i := lacks; lacks > 0 && i <= p.last; i++ {
		indices = append(indices, i)
	}
	slices.Sort(indices)
	first, more := p.take(indices, func(a ack) bool { return a.term < n.Term && !holds(n.Log, a.entry) })
	if first.entry != nil {
		p.lost(c, first, n.ID, n.Term, c.now.Step, say.New("%v was elected leader of term %d without it%s", n.ID, n.Term, more))
	}
}

// truncated checks a node that has lost or overwritten the entries of its log `was` from an index on.
func (p *durability) truncated(c *Checker, n *view.Node, was *view.Log, from uint64) {
	var indices []uint64
	for i := max(from, n.Log.First()); i <= min(was.Last(), p.last); i++ {
		indices = append(indices, i)
	}
	first, more := p.take(indices, func(a ack) bool { return !holds(n.Log, a.entry) && c.quorumLacks(a.entry) })
	if first.entry != nil {
		p.lost(c, first, n.ID, 0, c.now.Step, say.New("%v has lost it%s, so a quorum lacks it now", n.ID, more))
	} else if n.Up && len(c.deviations) > 0 { // a crash can lose the entries of the bootstrap, which does no harm
		c.checkCommittedKept(n, was, from)
	}
}

// checkCommittedKept reports a committed entry that n has lost in the step, if a quorum lacks it now. No client need
// wait for the entry. Without this check, the harm of a deviation would appear only at the next election.
func (c *Checker) checkCommittedKept(n *view.Node, was *view.Log, from uint64) {
	if v := c.firstLost(c.completeness.commits, n, was, from); v != nil {
		c.report(*v)
	} else if v := c.firstLost(c.completeness.missed, n, was, from); v != nil && c.durability.lostCommit == nil {
		v.Cause = c.deviations.causeOf(v)
		c.durability.lostCommit = v
	}
}

// firstLost returns the violation for the first of some commits that n has lost and a quorum lacks, nil for none.
func (c *Checker) firstLost(commits byIndex[commit], n *view.Node, was *view.Log, from uint64) *view.Violation {
	for i := max(from, n.Log.First()); i <= was.Last(); i++ {
		k, isCommitted := lookUp(commits, i)
		isLost := isCommitted && holds(was, k.entry) && !holds(n.Log, k.entry)
		if isLost && c.quorumLacks(k.entry) {
			return &view.Violation{
				Property: view.Durability, Nodes: nodesOf(k.node, n.ID), Index: i, Steps: [2]int{k.step, c.now.Step},
				Text: say.New("%v had committed %s, and %v has lost it, so a quorum lacks it now", k.node, view.SayEntry(k.entry), n.ID),
			}
		}
	}
	return nil
}

// LostCommit returns the first violation of durability up to a step that follows from a reported leader without a committed
// entry, nil for none. Check does not return it, because saved sessions run on in that step.
func (c *Checker) LostCommit(at int) *view.Violation {
	if v := c.durability.lostCommit; v != nil && v.Steps[1] <= at {
		return v
	}
	return nil
}

// take removes the acknowledged writes at these indices that are lost. It returns the first of
// them, the zero ack for none, and a text with the number of the others.
func (p *durability) take(indices []uint64, lost func(ack) bool) (first ack, more *say.Text) {
	count := 0
	for _, i := range indices {
		a, ok := lookUp(p.acks, i)
		if !ok || !lost(a) {
			continue
		}
		deleteAt(p.acks, i)
		if count++; count == 1 {
			first = a
		} else {
			more = say.New(" and %d more", count-1)
		}
	}
	return first, more
}

// replaced checks an entry that node id has committed or applied. how is the format of the
// violation's text. Its arguments are the node and the entry.
func (p *durability) replaced(c *Checker, id view.NodeID, e *raftpb.Entry, how string) {
	if a, ok := lookUp(p.acks, e.Index); ok && !same(a.entry, e) {
		p.lost(c, a, id, 0, c.now.Step, say.New(how, id, view.SayEntry(e)))
	}
}

// lost reports that write a is lost, because of something that node id did in step `step`. how
// describes this. term is set if the node is a leader without the write, and 0 otherwise.
func (p *durability) lost(c *Checker, a ack, id view.NodeID, term uint64, step int, how *say.Text) {
	deleteAt(p.acks, a.entry.Index)
	c.report(view.Violation{
		Property: view.Durability, Nodes: nodesOf(a.request.Node, id), Term: term, Index: a.entry.Index, Steps: [2]int{min(a.step, step)},
		Text: say.New("%v was acknowledged at %d/%d, and %s", a.wholeRequest(), a.entry.Term, a.entry.Index, how),
	})
}
