// Package story says in one or two short sentences what happens in a cluster: an election, a put, a crash. A
// newcomer reads them while the cluster plays, and while they step.
//
// A line depends only on the recorded steps, not on an expected course. So it is the same when the user looks
// at the step again, and the user may do anything in between.
package story

import (
	"cmp"
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/moment"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/cluster/why"
	"raftviz/ui/summary"
)

// Line is what the story says at a step.
type Line struct {
	// Text is nil if nothing is worth telling.
	Text *say.Text
	// Ended is set if nothing new happens until the user does something.
	Ended bool
	// began is the step in which the told part of the story began.
	began int
}

func ongoing(began int, text *say.Text) Line { return Line{Text: text, began: began} }

func ended(began int, text *say.Text) Line { return Line{Text: text, Ended: true, began: began} }

// teller has what the lines depend on. lead is nil while no leader reaches a majority.
type teller struct {
	step func(int) *view.Step
	past *summary.Summary
	at   int
	*view.View
	lead *view.Node
}

// At returns the line for a step. The function step returns the recorded steps, and past has the facts about them.
func At(step func(int) *view.Step, past *summary.Summary, at int) Line {
	t := &teller{step: step, past: past, at: at, View: &step(at).View}
	if len(t.Violations) > 0 {
		return Line{}
	}
	l := t.course()
	if text := Taken(step(at)); text != nil {
		l.Text = text
	} else if text := t.snapshot(); text != nil {
		l.Text, l.Ended = text, false
	}
	return l
}

// course tells the most important thing that goes on in the cluster. It sets t.lead.
func (t *teller) course() Line {
	available := why.AvailabilityOf(t.View)
	switch {
	case available.State == why.Leaderless:
		return t.election()
	case available.State == why.QuorumLost:
		return t.noMajority(available.Node)
	case available.State != why.Available:
		return Line{}
	}
	t.lead = t.Node(available.Node)
	told := t.crash()
	if told.Text != nil && told.began == t.at {
		return told
	}
	for _, part := range []func() Line{t.newLeader, t.put, t.change, t.restart, t.cut, t.heal} {
		if l := part(); l.Text != nil && (told.Text == nil || l.before(told)) {
			told = l
		}
	}
	return told
}

// before reports whether l is told instead of other: the newest part that has not ended, or else the newest one.
func (l Line) before(other Line) bool {
	if l.Ended != other.Ended {
		return other.Ended
	}
	return l.began > other.began
}

// last returns the newest event of a kind in the last step with a moment, nil if there is none.
func (t *teller) last(m moment.Kind, kinds ...view.EventKind) (e *view.Event, step int) {
	step, ok := t.past.Last(m, t.at)
	if !ok {
		return nil, 0
	}
	events := t.step(step).Events
	for i := range events {
		if slices.Contains(kinds, events[i].Kind) {
			return &events[i], step
		}
	}
	return nil, 0
}

// reached reports whether a node is a member that is up, and the leader reaches it.
func (t *teller) reached(n *view.Node) bool {
	return n.Up && t.lead.Config.Has(n.ID) && t.Links.Between(t.lead.ID, n.ID) == nil && t.Links.Between(n.ID, t.lead.ID) == nil
}

// apart returns the members that are up, but that the leader does not reach.
func (t *teller) apart() []view.NodeID {
	return t.Where(func(n *view.Node) bool { return n.Up && t.lead.Config.Has(n.ID) && !t.reached(n) })
}

// everywhere reports whether a condition holds for each node that the leader reaches.
func (t *teller) everywhere(holds func(*view.Node) bool) bool {
	return !slices.ContainsFunc(t.Nodes, func(n *view.Node) bool { return t.reached(n) && !holds(n) })
}

// caughtUp reports whether a node has applied all entries that were committed after a step.
func (t *teller) caughtUp(n *view.Node, step int) bool {
	return !slices.ContainsFunc(t.step(step).View.Nodes, func(other *view.Node) bool { return other.Commit > n.Applied })
}

// nextElection says who ends the time without a leader.
const nextElection say.Word = "The node whose election timeout ends first asks for votes."

// election tells how the nodes that reach a majority get a new leader.
func (t *teller) election() Line {
	if l := t.restart(); l.Text != nil && l.began == t.at {
		return l
	}
	var missing, stale *view.Node
	for _, n := range t.Nodes {
		switch lead := t.Node(n.Lead); {
		case !n.Up:
		case n.Role == view.Candidate || n.Role == view.PreCandidate:
			return ongoing(t.at, t.votes(n))
		case n.Role == view.Leader:
			stale = n
		case lead != nil && !lead.Up:
			missing = lead
		}
	}
	switch {
	case stale != nil:
		if o := t.lastPut(); o != nil && o.Node == stale.ID && o.FateAt(t.at) == summary.Pending {
			return ongoing(t.at, say.New("%s waits: %v reaches no majority, so it cannot commit. The others get no heartbeat. %s", written(o), stale.ID, nextElection))
		}
		return ongoing(t.at, say.New("%v reaches no majority, and the others get no heartbeat from it. %s", stale.ID, nextElection))
	case missing != nil:
		return ongoing(t.at, say.New("%v is down, and the others wait for its heartbeat. %s", missing.ID, nextElection))
	}
	return ongoing(t.at, say.New("Nobody leads. %s", nextElection))
}

// votes says how far a candidate has come.
func (t *teller) votes(candidate *view.Node) *say.Text {
	votes := t.Where(func(n *view.Node) bool { return n.Vote == candidate.ID && n.Term == candidate.Term })
	members := len(candidate.Config.Voters)
	if len(votes) < 2 || candidate.Config.Joint() {
		return say.New("%v has heard from no leader for too long, and asks the others for their votes.", candidate.ID)
	}
	if majority := members/2 + 1; len(votes) < majority {
		return say.New("%d of %d members have voted for %v. It needs %d votes.", len(votes), members, candidate.ID, majority)
	}
	return say.New("%d of %d members have voted for %v. It leads when their answers arrive.", len(votes), members, candidate.ID)
}

// noMajority tells that nothing can be committed. node reaches the most nodes, 0 if no node is up.
func (t *teller) noMajority(node view.NodeID) Line {
	if node == 0 {
		return ended(t.at, say.New("No node is up."))
	}
	if o := t.lastPut(); o != nil && o.FateAt(t.at) == summary.Pending {
		return ended(t.at, say.New("%s waits: no node reaches a majority, so nothing can be committed.", written(o)))
	}
	return ended(t.at, say.New("No node reaches a majority. So nobody can be elected, and nothing can be committed."))
}

// newLeader tells about the leader until its first entry is committed.
func (t *teller) newLeader() Line {
	_, began := t.last(moment.Elected, view.RoleChanged)
	switch {
	case began == 0:
		return Line{}
	case t.lead.Log.Term(t.lead.Commit) < t.lead.Term && t.oldPutOnMajority() != nil:
		return ongoing(began, say.New("A majority has %s, but %v must not commit it yet, because it comes from an older term. First an entry of its own term must be on a majority.",
			written(t.oldPutOnMajority()), t.lead.ID))
	case t.lead.Log.Term(t.lead.Commit) < t.lead.Term:
		return ongoing(began, say.New("%v has a majority of the votes, and leads. It sends the others an empty entry.", t.lead.ID))
	case len(t.Leaders()) > 1:
		stale := t.Node(t.Leaders()[0])
		if stale == t.lead {
			stale = t.Node(t.Leaders()[1])
		}
		return ended(began, say.New("%v leads term %d, and its first entry is committed. %v does not know that, and still leads term %d.",
			t.lead.ID, t.lead.Term, stale.ID, stale.Term))
	}
	return ended(began, say.New("%v leads, and its first entry is committed.", t.lead.ID))
}

// change tells about a change of the members.
func (t *teller) change() Line {
	if i := t.lead.Log.NextConfChange(t.lead.Applied + 1); i > 0 {
		if cc, err := view.DecodeConfChange(t.lead.Log.Entry(i)); err == nil {
			if t.lead.Commit >= i {
				return ongoing(t.at, say.New("A majority has saved the entry %q, so it is committed. Each node changes its list of members when it applies the entry.", view.SayConfChange(cc)))
			}
			return ongoing(t.at, say.New("%v has the entry %q. The change takes effect when the entry is committed and applied.", t.lead.ID, view.SayConfChange(cc)))
		}
	}
	e, began := t.last(moment.Configured, view.ConfigChanged)
	if e == nil {
		return Line{}
	}
	cc, err := view.DecodeConfChange(e.Subject.(*raftpb.Entry))
	if err != nil || len(cc.AsV2().Changes) != 1 {
		return Line{}
	}
	id := view.NodeID(cc.AsV2().Changes[0].NodeID)
	switch n := t.Node(id); {
	case !t.lead.Config.Has(id) && !t.everywhere(func(n *view.Node) bool { return !n.Config.Has(id) }):
		return ongoing(began, say.New("%v has applied the change, and sends %v no new entries. The other members still have to apply it.", t.lead.ID, id))
	case !t.lead.Config.Has(id):
		return ended(began, say.New("%v is no member any more. The others count their majority without it.", id))
	case n == nil || !t.reached(n):
		return Line{}
	case !t.caughtUp(n, began):
		return ongoing(began, say.New("%v is a member now. %v sends it the entries that it does not have.", id, t.lead.ID))
	}
	return ended(began, say.New("%v has joined, and has all entries.", id))
}

// restart tells about the last node that was restarted, until it has caught up.
func (t *teller) restart() Line {
	e, began := t.last(moment.Restarted, view.Started)
	if e == nil || !t.Node(e.Node).Up {
		return Line{}
	}
	n := t.Node(e.Node)
	heard := n.Lead != 0 || n.Term > t.step(began).View.Node(n.ID).Term
	switch {
	case heard && t.caughtUp(n, began):
		return ended(began, cmp.Or(t.caughtUpBy(n.ID, began), say.New("%v has caught up: it has applied all committed entries.", n.ID)))
	case n.Role == view.Leader:
		return Line{}
	case n.Lead != 0:
		return ongoing(began, say.New("%v has heard from the leader. Now it learns which entries are committed, and applies them.", n.ID))
	case n.Log.Entry(n.Log.Last()) != nil:
		return ongoing(began, say.New("%v has read its log from its disk, up to %s. It does not know the leader until it gets a message.",
			n.ID, view.SayEntry(n.Log.Entry(n.Log.Last()))))
	default:
		return ongoing(began, say.New("%v runs again. It does not know the leader until it gets a message.", n.ID))
	}
}

// crash tells about the last crash, if the others go on.
func (t *teller) crash() Line {
	e, began := t.last(moment.Crashed, view.Crashed, view.Stopped)
	if e == nil || t.Node(e.Node).Up {
		return Line{}
	}
	if stage := t.step(began - 1).View.Node(e.Node).CrashAt; stage != view.NoStage {
		return ended(began, say.New("%v has crashed before its stage %v. The others are a majority, and %v still leads.", e.Node, stage, t.lead.ID))
	}
	return ended(began, say.New("%v is down. The others are a majority, and %v still leads.", e.Node, t.lead.ID))
}

// cut tells about a node that the leader does not reach any more, if the others go on.
func (t *teller) cut() Line {
	e, began := t.last(moment.Faulted, view.LinksChanged)
	apart := t.apart()
	if e == nil || len(apart) == 0 {
		return Line{}
	}
	return ended(began, say.New("%v and %v cannot reach each other. %v still reaches a majority, and leads.", t.lead.ID, apart[0], t.lead.ID))
}

// heal tells how the logs become the same again after the links were repaired.
func (t *teller) heal() Line {
	e, began := t.last(moment.Mended, view.LinksChanged)
	if e == nil || len(t.apart()) > 0 {
		return Line{}
	}
	together := len(t.Leaders()) == 1 && t.everywhere(func(n *view.Node) bool {
		last := t.lead.Log.Last()
		return t.caughtUp(n, began) && n.Log.Last() == last && n.Log.Term(last) == t.lead.Log.Term(last)
	})
	switch o := t.lastPut(); {
	case t.step(began).View.Term() > t.lead.Term:
		return ongoing(began, say.New("The nodes can reach one another again. One has asked for votes meanwhile, and has a higher term than %v. So there will be an election.", t.lead.ID))
	case together && o != nil && o.FateAt(t.at) == summary.Overwritten:
		return ended(began, say.New("All logs are the same again. %s is gone: it was never committed, and the entry of %v has taken its place.", written(o), t.lead.ID))
	case together:
		for _, n := range t.Nodes {
			if text := t.caughtUpBy(n.ID, began); text != nil && t.reached(n) {
				return ended(began, text)
			}
		}
		return ended(began, say.New("The nodes can reach one another again, and all logs are the same."))
	case len(t.Leaders()) > 1:
		return ongoing(began, say.New("The nodes can reach one another again. The leader with the lower term steps down when it gets a message from %v.", t.lead.ID))
	}
	return ongoing(began, say.New("The nodes can reach one another again. %v sends the others the entries that they do not have.", t.lead.ID))
}
