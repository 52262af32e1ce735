package safety

import (
	"maps"
	"math"
	"slices"

	"raftviz/cluster/view"
	"raftviz/kv"
)

// Forget removes old data, so that the Checker does not grow with the run. oldest is the oldest
// step that is kept. The Checker still finds each violation whose two steps are kept. It reports no
// false violations, because it treats an entry at a forgotten index as the first one there.
//
// An index is forgotten when a node has compacted it and no log has an entry there any more. That
// entry was committed. So a log can get an entry at this index again only in two ways: from an old
// message, which has the same entry, or from a leader that lacks the committed one. The check of
// leader completeness finds such a leader, because the newest committed entry is also missing in
// its log. Removed nodes do not count.
func (c *Checker) Forget(oldest *view.Step) {
	c.clients.forget(oldest)
	c.ForgetEntries(oldest)
}

// ForgetEntries is Forget, but keeps the clients' operations. So Linearizable still checks all of them.
func (c *Checker) ForgetEntries(oldest *view.Step) {
	forgetIndices(c.completeness.commits, c.gone)
	forgetIndices(c.completeness.missed, c.gone)
	forgetIndices(c.durability.acks, c.gone)
	c.durability.early = slices.DeleteFunc(c.durability.early, c.gone)
	forgetIndices(c.machines.entries, func(index uint64) bool { return c.gone(index) && !c.clients.needsEntry(index) })
	forgetIndices(c.machines.configs, c.gone)
	for term, first := range c.matching.first {
		if forgetIndices(first, c.gone); len(first) == 0 {
			delete(c.matching.first, term)
		}
	}
	// A later state machine is compared only with contents from steps that are kept.
	maps.DeleteFunc(c.machines.contents, func(_ uint64, k content) bool { return k.step < oldest.Step })
	term, entries := c.lowestTerms()
	maps.DeleteFunc(c.matching.reported, func(p pair, _ bool) bool { return p.term < entries })
	c.leaders.forget(term, oldest.Step)
}

// gone reports whether a node has compacted an index and no log has an entry there any more. An
// index above the end of all logs is not gone: its entry was lost, and the checks still need it.
func (c *Checker) gone(index uint64) bool {
	compacted := false
	for _, n := range c.now.Nodes {
		switch {
		case n.Unobserved() || n.Removed:
		case index < n.Log.Compacted:
			compacted = true
		case index <= n.Log.Last():
			return false
		}
	}
	return compacted
}

// lowestTerms returns the lowest term of all nodes, and the lowest term of all entries in logs.
func (c *Checker) lowestTerms() (term, entries uint64) {
	term, entries = math.MaxUint64, math.MaxUint64
	for _, n := range c.now.Nodes {
		if !n.Unobserved() && !n.Removed {
			term, entries = min(term, n.Term), min(entries, n.Log.CompactedTerm)
		}
	}
	return term, entries
}

// forget removes the leaders that were elected before step `oldest` in a term below `term`. term is
// the lowest term of all nodes. If a leader from before step `oldest` stays, forget replaces its log
// by the position of the last entry.
func (l *leaders) forget(term uint64, oldest int) {
	l.list = slices.DeleteFunc(l.list, func(e leader) bool { return e.step < oldest && e.term < term })
	for i := range l.list {
		if e := &l.list[i]; e.step < oldest {
			e.log = view.NewLog(e.log.Last(), e.log.Term(e.log.Last()))
		}
	}
}

// forget makes the registers begin with a later content, and removes the operations that are
// included in it. The new content is the store of the node that had applied most in the oldest
// step. Its applied index is X.
//
// Answered operations up to X are removed. This does not change the result as long as the order of
// the log explains every answer (register.inLogOrder). Operations without an answer are removed
// with the step of their request. If such a put takes effect after X, its entry stands for it: see
// unlistedPuts.
func (p *linearizability) forget(oldest *view.Step) {
	p.forgets = true
	for _, n := range oldest.Nodes {
		if n.Up && !n.Removed && n.Applied > p.applied {
			p.content, p.applied, p.forgotten = n.KV, n.Applied, n.Applied
		}
	}
	p.logs = slices.DeleteFunc(p.logs, func(l *view.Log) bool { return l.Last() <= p.applied })
	for o := range valuesOf(p.operations) {
		p.removeIncluded(o)
	}
	forgetIndices(p.operations, func(id uint64) bool {
		o := valueAt(p.operations, id)
		return o != nil && o.answered == 0 && o.request.Step < oldest.Step
	})
}

// needsEntry reports whether unlistedPuts needs the entry that was applied at an index.
func (p *linearizability) needsEntry(index uint64) bool { return p.forgets && index > p.applied }

// unlistedPuts returns the puts without an operation that were applied after p.content, in the order of the log.
func (p *linearizability) unlistedPuts(entries byIndex[applied]) (puts []kv.Put) {
	for a := range valuesOf(entries) {
		if a.entry == nil || !p.needsEntry(a.entry.Index) {
			continue
		}
		if put, err := kv.Decode(a.entry.Data); err == nil && valueAt(p.operations, put.ID) == nil {
			puts = append(puts, put)
		}
	}
	return puts
}

// removeIncluded removes an answered operation if its entry is already applied in p.content. But a
// put whose entry may come into the log again stays, as a put without an answer.
func (p *linearizability) removeIncluded(o *operation) {
	switch {
	case p.forgotten == 0 || o.answered == 0 || o.index > p.forgotten:
	case o.repeats != nil:
		*o = operation{request: o.request, repeats: o.repeats}
	default:
		deleteAt(p.operations, o.request.ID)
	}
}
