package trace

import (
	"cmp"
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/internal/entryfate"
	"raftviz/cluster/nodefacts"
	"raftviz/cluster/rule"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// outcome says where the put is, and whether a waiting client can still get its answer.
func (p *put) outcome(v *view.View) *say.Text {
	state, n := p.withQueues(v, p.state(v)), v.Node(p.story.Request.Node)
	p.story.Fate = p.fate(v)
	if p.unknownEntry(v) != nil {
		return state
	}
	if p.story.Request.NoWait && p.answered || p.hasLate204 {
		return say.New("%s: %s", p.story.Fate.After204(), state)
	}
	if !p.waits() || n == nil || !n.Up || p.story.OfProgram {
		return state
	}
	canApply := func(entry *Entry) bool { return p.canApply(v, n, entry) }
	switch {
	case p.route.open() || slices.ContainsFunc(p.story.Entries, canApply):
		return say.New("%s; the client waits for %v to apply it", state, n.ID)
	case len(p.committed(v)) > 0:
		return say.New("%s; %v got it in a snapshot and never applies the entry, so the client gets no answer", state, n.ID)
	}
	return say.New("%s; the put will never be acknowledged", state)
}

// fate returns the value for Story.Fate.
func (p *put) fate(v *view.View) Fate {
	switch committed := p.committed(v); {
	case p.isUnsaved(v, committed):
		return Open
	case len(committed) > 0:
		return Committed
	}
	result, _, _ := FateOf(v, p.entries(), p.route.open())
	isUntaken := slices.ContainsFunc(p.story.Entries, func(e *Entry) bool { return e.untakenBy != 0 })
	return result.Given(v, !p.route.open() && !isUntaken && isGone(v, p.isIn, p.entries()), p.unsafe)
}

func (p *put) entries() []raftpb.Entry { return say.Each(p.story.Entries, (*Entry).raw) }

// withQueues adds to a state the nodes whose storage threads have yet to save or to apply an entry of the put.
func (p *put) withQueues(v *view.View, state *say.Text) *say.Text {
	queuedOn := func(stage view.Stage, entries func(*view.Ready) []raftpb.Entry) []view.NodeID {
		hasPut := func(rd *view.Ready) bool {
			return slices.ContainsFunc(p.story.Entries, func(e *Entry) bool { return e.isOneOf(entries(rd)) })
		}
		return v.Where(func(n *view.Node) bool { return n.QueuedFor(stage, hasPut) != nil })
	}
	if ids := queuedOn(view.SaveWAL, func(rd *view.Ready) []raftpb.Entry { return rd.Entries }); len(ids) > 0 {
		state = say.New("%s; it is in the append queue of %s", state, say.Join(ids, ", "))
	}
	if ids := queuedOn(view.Publish, func(rd *view.Ready) []raftpb.Entry { return rd.CommittedEntries }); len(ids) > 0 {
		state = say.New("%s; it is in the apply queue of %s", state, say.Join(ids, ", "))
	}
	return state
}

// canApply reports whether node n can still apply an entry without a restart, which would end the request.
func (p *put) canApply(v *view.View, n *view.Node, entry *Entry) bool {
	if slices.Contains(n.StagesLeft(), view.Publish) {
		appliesEarly := n.Broken.Has(rule.ApplyBeforeCommit) || n.Broken.Has(rule.ApplyUncommittedEntries)
		if appliesEarly || entry.isOneOf(n.Ready.CommittedEntries) {
			return true
		}
	}
	if entry.committed(v) {
		return n.Log.Compacted < entry.Index
	}
	return p.pending(v, entry) != nil
}

// committed returns the committed entries of the put.
func (p *put) committed(v *view.View) []*Entry {
	return slices.DeleteFunc(slices.Clone(p.story.Entries), func(e *Entry) bool { return !e.committed(v) })
}

// isUnsaved reports whether a crash can still undo the commit of a put's entries. The only voter of raft 3.5 commits an
// entry before it saves it. A recording, which has no request, need not show that.
func (p *put) isUnsaved(v *view.View, committed []*Entry) bool {
	return (p.story.Request != nil || p.isOfChange()) && len(committed) > 0 && committed[0].Index > v.Committed.Index
}

// state says whether the put is committed, and if not, where it is.
func (p *put) state(v *view.View) *say.Text {
	switch committed := p.committed(v); {
	case p.isUnsaved(v, committed):
		return say.New("the leader counts %v as committed, but has not saved it yet", committed[0])
	case len(committed) == 1:
		return say.New("%v is committed", committed[0])
	case len(committed) > 1:
		return say.New("it is committed %d times, as %s; the application must skip repeated proposals itself", len(committed), say.Join(committed, ", "))
	}
	if entry := p.unknownEntry(v); entry != nil {
		return say.New("it is not known whether %v is committed: %s", entry, nodefacts.SayDropped(v))
	}
	result, term, index := FateOf(v, p.entries(), p.route.open())
	for _, entry := range p.story.Entries {
		switch where := p.pending(v, entry); {
		case where != nil && result == Impossible:
			return say.New("%s; its commit would violate safety, because %d/%d is committed", where, term, index)
		case where != nil:
			return where
		}
	}
	if result == Impossible {
		return say.New("%v can never be committed, because %d/%d is committed", p.story.Entries[0], term, index)
	}
	if p.route.heldBy != 0 {
		return say.New("%v has got the request, but no log or Ready has had it yet", p.route.heldBy)
	}
	if p.route.open() {
		return cmp.Or(p.route.sayDiskWait(v), say.New("it is on its way to a leader"))
	}
	if len(p.story.Entries) > 0 {
		return say.New("no log has it any more")
	}
	return say.New("no leader has appended it to its log")
}

// unknownEntry returns an entry of an uncommitted put about which the logs prove nothing, nil for none.
func (p *put) unknownEntry(v *view.View) *Entry {
	i := slices.IndexFunc(p.story.Entries, func(e *Entry) bool { return e.verdict(v).Reason == entryfate.DroppedEntries })
	if i < 0 || len(p.committed(v)) > 0 {
		return nil
	}
	return p.story.Entries[i]
}

// pending says where an entry is that is not committed. It returns nil if the entry can never be committed.
func (p *put) pending(v *view.View, entry *Entry) *say.Text {
	if entry.verdict(v).Fate == entryfate.Lost && !p.unsafe {
		return nil
	}
	return entry.whereabouts(v)
}
