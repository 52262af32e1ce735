package story

import (
	"cmp"
	"slices"

	"raftviz/cluster/explain/moment"
	"raftviz/cluster/explain/why"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/ui/internal/summary"
)

// unconfirmed tells about a follower that has applied all committed entries, but whose answer the leader lacks. It returns
// nil for other nodes.
func (t *teller) unconfirmed(n *view.Node) *say.Text {
	isOtherMember := t.lead != nil && n != t.lead && t.lead.Config.Has(n.ID)
	if !isOtherMember || !seesApplying(n) || !t.caughtUp(n, t.at) || t.acknowledged(n, t.Committed.Index) {
		return nil
	}
	return say.New("%v has applied all committed entries, but %v does not know yet that it has them.", n.ID, t.lead.ID)
}

// restart tells about the last node that was restarted, until it has caught up. A store that hangs is more important than that.
func (t *teller) restart() Line {
	e, began := t.last(moment.Restarted, view.Started)
	if e == nil || !t.Node(e.Node).Up {
		return Line{}
	}
	n := t.Node(e.Node)
	l := t.catchUp(n, began)
	if n.WaitsForNil && n.Disk.Snapshot > 0 {
		l.Text, l.began = say.New("The restart of %v hangs: raft runs, but newKVStore takes each nil as \"load the snapshot\", and never returns.", n.ID), began
	}
	return l
}

// catchUp says how far a node has come since its restart in the step `began`.
func (t *teller) catchUp(n *view.Node, began int) Line {
	started := t.step(began).View.Node(n.ID)
	knowsLeader := t.lead != nil && n != t.lead && n.Lead == t.lead.ID
	switch {
	case n.Lead == 0 && n.Term == started.Term:
		cutOff := t.lead != nil && !t.reached(n)
		return Line{Text: cmp.Or(keptStore(t.step(began)), restarted(started)), Ended: cutOff, began: began}
	case t.caughtUp(n, t.at) && !seesApplying(n):
		return ended(began, say.New("%v has caught up: raft has given it all committed entries.", n.ID))
	case t.caughtUp(n, t.at):
		return ended(began, cmp.Or(t.unconfirmed(n), t.caughtUpBy(n.ID, began), say.New("%v has caught up: it has applied all committed entries.", n.ID)))
	case knowsLeader && t.follows(n) && !t.caughtUp(n, began):
		learns := say.New("%v has heard from the leader. Now it learns which entries are committed, and applies them.", n.ID)
		return ongoing(began, cmp.Or(t.needsSnapshot(n), learns))
	}
	return Line{}
}

// restarted tells about a node as it was after its start.
func restarted(n *view.Node) *say.Text {
	if last := n.Log.Entry(n.Log.Last()); last != nil && !n.Unknown.Has(view.FactDisk) {
		return say.New("%v has read its log from its disk, up to %s. It does not know the leader until it gets a message.", n.ID, entry(last))
	}
	return say.New("%v runs again. It does not know the leader until it gets a message.", n.ID)
}

// cut tells about a member that is up and does not answer the leader, if the others go on.
func (t *teller) cut() Line {
	began, faulted := t.past.Last(moment.Faulted, t.at)
	lead := t.lead.ID
	silent := t.Where(func(n *view.Node) bool { return n.Up && t.lead.Config.Has(n.ID) && !t.reached(n) })
	if !faulted || silent == nil {
		return Line{}
	}
	if len(silent) > 1 {
		text := say.New("%v gets no answer from %s. It still reaches a majority, and leads.", lead, list(silent))
		return Line{Text: text, Ended: !slices.ContainsFunc(silent, t.willDisrupt), began: began}
	}
	n := t.Node(silent[0])
	if t.Obstacle(lead, n.ID).Lasting() && t.Obstacle(n.ID, lead).Lasting() {
		return ended(began, say.New("%v and %v cannot reach each other. %v still reaches a majority, and leads.", lead, n.ID, lead))
	}
	o := t.Exchange(lead, n.ID)
	text := say.New("%v gets no answer from %v: %s. %v still reaches a majority, and leads.", lead, n.ID, o.Text(), lead)
	return Line{Text: text, Ended: !t.willDisrupt(n.ID), began: began}
}

// willDisrupt reports whether a member ignores the leader's term, and is going to campaign.
func (t *teller) willDisrupt(id view.NodeID) bool {
	return t.Exchange(t.lead.ID, id).Kind == view.TermTooLow && why.TimesOut(t.View, t.Node(id))
}

// stalledThread tells about a storage thread that is stalled while its node runs, nil if there is none.
func (t *teller) stalledThread() *say.Text {
	n := t.first(func(n *view.Node) bool { return n.StalledLane() > view.RaftLane })
	if n == nil {
		return nil
	}
	return say.New("%v still leads, and a majority can save its entries, although %s.", t.lead.ID, n.SayStall(n.StalledLane()))
}

// connected reports whether the messages between all nodes that are up arrive.
func (t *teller) connected() bool {
	return t.all(func(from *view.Node) bool {
		return t.all(func(to *view.Node) bool { return !from.Up || !to.Up || !t.Obstacle(from.ID, to.ID).Lasting() })
	})
}

// heal tells how the logs become the same again after the links were repaired.
func (t *teller) heal() Line {
	e, began := t.last(moment.Mended, view.LinksChanged)
	if e == nil || !t.connected() {
		return Line{}
	}
	lead := t.lead
	disrupts := func(n *view.Node) bool { return n.Up && n.Term > lead.Term && why.TimesOut(t.View, n) }
	switch stale := t.staleLeader(); {
	case t.first(disrupts) != nil:
		return ongoing(began, say.New("The nodes can reach one another again. One has asked for votes meanwhile, and has a higher term than %v. So there will be an election.", lead.ID))
	case stale != nil && t.reached(stale):
		return ongoing(began, say.New("The nodes can reach one another again. The leader with the lower term steps down when it gets a message from %v.", lead.ID))
	case t.everywhere(t.hasLeadersLog):
		applied := t.everywhere(func(n *view.Node) bool { return t.caughtUp(n, began) })
		return Line{Text: t.together(began), Ended: applied, began: began}
	case t.everywhere(t.follows):
		return ongoing(began, say.New("The nodes can reach one another again. %v must send the others the entries that they do not have.", lead.ID))
	}
	return ended(began, say.New("The nodes can reach one another again, but their logs differ."))
}

// together says that the nodes which the leader reaches have its log again, after the links were repaired in a step.
func (t *teller) together(began int) *say.Text {
	same := t.all(t.hasLeadersLog)
	if o := t.lastPut(); same && o != nil && o.FateAt(t.at) == summary.Overwritten && o.Term == t.lead.Term {
		if t.lead.Log.Term(o.AppendedAt()) != t.lead.Term {
			return say.New("All logs are the same again. %s is gone: it was never committed.", written(o))
		}
		return say.New("All logs are the same again. %s is gone: it was never committed, and the entry of %v has taken its place.", written(o), t.lead.ID)
	}
	for _, n := range t.Nodes {
		if t.reached(n) && t.caughtUp(n, began) {
			if text := t.caughtUpBy(n.ID, began); text != nil {
				return cmp.Or(t.unconfirmed(n), text)
			}
		}
	}
	if same {
		return say.New("The nodes can reach one another again, and all logs are the same.")
	}
	return say.New("The nodes can reach one another again, and all members that answer %v have the same log.", t.lead.ID)
}
