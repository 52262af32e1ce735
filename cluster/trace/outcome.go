package trace

import (
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/rule"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// outcome says where the put is, and whether a waiting client can still get its answer.
func (p *put) outcome(v *view.View) *say.Text {
	state, n := p.withQueues(v, p.state(v)), v.Node(p.story.Request.Node)
	if !p.waits() || n == nil || !n.Up {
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

// state says whether the put is committed, and if not, where it is.
func (p *put) state(v *view.View) *say.Text {
	switch committed := p.committed(v); {
	case len(committed) == 1:
		return say.New("%v is committed", committed[0])
	case len(committed) > 1:
		return say.New("it is committed %d times, as %s; the application must skip repeated proposals itself", len(committed), say.Join(committed, ", "))
	}
	var entries []raftpb.Entry
	for _, entry := range p.story.Entries {
		if where := p.pending(v, entry); where != nil {
			return where
		}
		entries = append(entries, entry.raw())
	}
	if fate, term, index := FateOf(v, entries, p.route.open()); fate == Impossible {
		return say.New("%v can never be committed, because %d/%d is committed", p.story.Entries[0], term, index)
	}
	if p.route.open() {
		return say.New("it is on its way to a leader")
	}
	if len(p.story.Entries) > 0 {
		return say.New("no log has it any more")
	}
	return say.New("no leader has appended it to its log")
}

// pending says where an entry is that is not committed. It returns nil if the entry can never be committed.
func (p *put) pending(v *view.View, entry *Entry) *say.Text {
	if entry.fate(v) == Impossible && !p.unsafe {
		return nil
	}
	if holders := v.Where(entry.inLogOf); len(holders) > 0 {
		return say.New("%v is not committed, but it is in the log of %s", entry, say.Join(holders, ", "))
	}
	if m := entry.message(v); m != nil {
		return say.New("%v is in no log, but the message #%d %v->%v MsgApp still has it", entry, m.ID, m.From, m.To)
	}
	if removing := v.Where(entry.isBeingRemoved); len(removing) > 0 {
		return say.New("%v is in no log, but %v has not saved its removal yet", entry, removing[0])
	}
	if unknown := v.Where((*view.Node).Unobserved); len(unknown) > 0 {
		return say.New("%v is in no known log; the log of %s is not known", entry, say.Join(unknown, ", "))
	}
	return nil
}

// message returns a MsgApp with the entry that is in flight, or that a node is about to send. It returns nil for none.
func (e *Entry) message(v *view.View) *view.Message {
	has := func(m *view.Message) bool { return m.Type == raftpb.MsgApp && e.isOneOf(m.Entries) }
	for _, f := range v.Messages {
		if has(f.Message) {
			return f.Message
		}
	}
	for _, n := range v.Nodes {
		if !slices.Contains(n.StagesLeft(), view.Send) {
			continue
		}
		if i := slices.IndexFunc(n.Ready.Messages, has); i >= 0 {
			return n.Ready.Messages[i]
		}
	}
	return nil
}

// isBeingRemoved reports whether the entry can come back from a node whose log does not have it any more: from its WAL
// after a crash, or in a message of its next Ready.
func (e *Entry) isBeingRemoved(n *view.Node) bool {
	i := slices.IndexFunc(e.Copies, func(c *Copy) bool { return c.Node == n.ID })
	isQueued := n.QueuedFor(view.SaveWAL, func(rd *view.Ready) bool { return e.isOneOf(rd.Entries) }) != nil
	hasLeftover := i >= 0 && (e.Copies[i].inWAL || e.Copies[i].justRemoved || isQueued)
	return n.Up && hasLeftover
}
