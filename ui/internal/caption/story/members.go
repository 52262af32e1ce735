package story

import (
	"cmp"
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/explain/moment"
	"raftviz/cluster/explain/notation"
	"raftviz/cluster/nodefacts"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/ui/internal/caption/membernews"
	"raftviz/ui/internal/pane/notate"
	"raftviz/ui/internal/summary"
)

// change tells about the last change of the members.
func (t *teller) change() Line {
	if index := t.lead.Log.NextConfChange(t.lead.Applied + 1); index > 0 {
		return t.pendingChange(index)
	}
	e, began := t.last(moment.Configured, view.ConfigChanged)
	if e == nil {
		return Line{}
	}
	if t.step(began).View.Node(e.Node).Applied > t.lead.Log.Last() { // after "restart alone", it can be in another cluster
		return Line{}
	}
	if c := t.lead.Config; c.Joint() {
		return Line{Text: joint(c), Ended: !c.AutoLeave, began: began}
	}
	before := t.step(began - 1).View.Node(e.Node).Config
	for id := view.NodeID(1); id <= view.MaxNodes; id++ {
		if l := t.changeOf(id, before, began); l.Text != nil {
			return l
		}
	}
	return Line{}
}

// pendingChange tells about the change at an index of the leader's log, which the leader has not applied.
func (t *teller) pendingChange(index uint64) Line {
	e, l := t.lead.Log.Entry(index), Line{began: t.at}
	cc, err := view.DecodeConfChange(e)
	if err != nil {
		return l
	}
	change, takesEffect := notation.Writer{}.SayContent(e), t.foreseeable && nodefacts.CanApply(t.lead.Config, e)
	switch {
	case !seesApplying(t.lead):
		l.Text = say.New("%v has the entry %q in its log.", t.lead.ID, change)
	case addsVoterAgain(t.lead.Config, cc):
		l.Text = say.New("%v has the entry %q, although that node is a voter already.", t.lead.ID, change)
	case takesEffect && !t.committed(index):
		l.Text = say.New("%v has the entry %q. The change takes effect when the entry is committed and applied.", t.lead.ID, change)
	case takesEffect && t.savedByMajority(index):
		l.Text = say.New("A majority has saved the entry %q, so it is committed. Each node changes its list of members when it applies the entry.", change)
		l.committed = index
	default:
		l.Text = say.New("%v has the entry %q, and has not applied it yet.", t.lead.ID, change)
	}
	return l
}

// addsVoterAgain reports whether a change only adds a node that votes already. raft accepts it.
func addsVoterAgain(c *view.Config, cc raftpb.ConfChangeI) bool {
	single, isSingle := cc.AsV1()
	return isSingle && single.Type == raftpb.ConfChangeAddNode && slices.Contains(c.Voters, view.NodeID(single.NodeID))
}

// skippedChange tells about the newest committed change that a node has not applied. Each node skips it, also again after a
// restart, so the line begins with the first one.
func (t *teller) skippedChange() Line {
	var first summary.Refusal
	for _, r := range t.past.RefusalsUpTo(t.at) {
		if r.Index > first.Index {
			first = r
		}
	}
	if first.Index == 0 {
		return Line{}
	}
	s := t.step(first.Step)
	isIt := func(e view.Event) bool { return e.Kind == view.ConfigRejected && e.Index == first.Index }
	return ended(first.Step, membernews.SaySkipped(s, &s.Events[slices.IndexFunc(s.Events, isIt)]))
}

// joint tells about a joint configuration.
func joint(c *view.Config) *say.Text {
	const both say.Word = "Until the joint configuration ends, each decision needs a majority of the old voters and one of the new voters."
	for _, id := range c.Outgoing {
		switch {
		case slices.Contains(c.LearnersNext, id):
			return say.New("%v is being made a learner. %s", id, both)
		case !slices.Contains(c.Voters, id):
			return say.New("%v is being removed. %s", id, both)
		}
	}
	return say.New("%s", both)
}

// changeOf tells how the leader's configuration differs for a node from the one before the change, which began in a step.
func (t *teller) changeOf(id view.NodeID, before *view.Config, began int) Line {
	oldVoters := before.Voters
	if before.Joint() {
		oldVoters = before.Outgoing
	}
	now := t.lead.Config
	switch wasVoter, isVoter := slices.Contains(oldVoters, id), slices.Contains(now.Voters, id); {
	case before.Has(id) && !now.Has(id):
		return t.removed(id, began)
	case !before.Has(id) && now.Has(id):
		return t.added(id, began)
	case wasVoter && !isVoter:
		return ended(began, say.New("%v is a learner now. The leader does not count it in a majority.", id))
	case !wasVoter && isVoter:
		return ended(began, say.New("%v is a voter now. The leader counts it in a majority.", id))
	}
	return Line{}
}

// removed tells about a node that the leader has removed.
func (t *teller) removed(id view.NodeID, began int) Line {
	knows := func(n *view.Node) bool { return !n.Up || !t.lead.Config.Has(n.ID) || !n.Config.Has(id) }
	if t.all(knows) {
		return ended(began, say.New("%v is no member any more. The others count their majority without it.", id))
	}
	text := say.New("%v has applied the change, and sends %v no new entries. Other members still have to apply it.", t.lead.ID, id)
	return Line{Text: text, Ended: t.everywhere(knows), began: began}
}

// added tells about a new member until it has caught up.
func (t *teller) added(id view.NodeID, began int) Line {
	switch n := t.Node(id); {
	case n == nil || !t.reached(n):
	case t.caughtUp(n, began) && t.hasLeadersLog(n):
		return ended(began, cmp.Or(reusedID(n), t.unconfirmed(n), joined(n)))
	case !t.caughtUp(n, began) && t.follows(n):
		return ongoing(began, say.New("%v is a member now. %v must send it the entries that it does not have.", id, t.lead.ID))
	}
	return Line{}
}

// reusedID tells about a member that has applied its own removal before it was added again, nil for other nodes.
func reusedID(n *view.Node) *say.Text {
	for i := n.Log.ConfChangeIn(n.Log.First(), n.Applied); i != 0; i = n.Log.ConfChangeIn(i+1, n.Applied) {
		if e := n.Log.Entry(i); removes(e, n.ID) && n.Config.Has(n.ID) && seesApplying(n) {
			return say.New("%v has joined with a removed ID, which is unsafe. raftexample would end when it applies %s.", n.ID, entry(e))
		}
	}
	return nil
}

// ownRemoval tells about a leader whose next change removes it, nil for other leaders.
func ownRemoval(l *view.Node) *say.Text {
	index := l.Log.NextConfChange(l.Applied + 1)
	if index == 0 || !seesApplying(l) {
		return nil
	}
	e := l.Log.Entry(index)
	leavesAsOutgoing := l.Config.Joint() && !slices.Contains(slices.Concat(l.Config.Voters, l.Config.LearnersNext, l.Config.Learners), l.ID)
	if isRemoval := removes(e, l.ID) || leavesAsOutgoing; !isRemoval || !nodefacts.CanApply(l.Config, e) {
		return nil
	}
	return say.New("%v still leads, because it has not applied entry %s, which removes it.", l.ID, notate.Position(e.Term, e.Index))
}

// joined says what a new member has, once its log ends like the leader's.
func joined(n *view.Node) *say.Text {
	switch compacted := n.Log.First() - 1; compacted {
	case 0:
		return say.New("%v has joined, and has all entries.", n.ID)
	case n.Log.Last():
		return say.New("%v has joined: it has the snapshot at index %d, and no entries.", n.ID, compacted)
	default:
		return say.New("%v has joined: it has a snapshot, and the entries after index %d.", n.ID, compacted)
	}
}
