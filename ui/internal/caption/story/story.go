// Package story says in one or two short sentences what happens in a cluster: an election, a put, a crash. A
// newcomer reads them while the cluster plays, and while they step.
//
// A line depends only on the recorded steps, not on an expected course. So it is the same when the user looks
// at the step again, and the user may do anything in between. The facts come from the packages view and why. Each
// sentence has a check in ui/internal/truth.
package story

import (
	"cmp"
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/explain/moment"
	"raftviz/cluster/explain/why"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/ui/internal/summary"
)

// Line is what the story says at a step.
type Line struct {
	// Text is nil if nothing is worth telling.
	Text *say.Text
	// Ended is set if the last answer has arrived, and nothing new happens until the user does something. It is also
	// set in the step of a crash.
	Ended bool
	// Heartbeats is for a reader who knows Text already. It is nil unless the leader has begun a round of heartbeats since
	// the line ended.
	Heartbeats *say.Text
	// Event is a change of role, a commit or an unusual read in this very step, nil if there is none or if Text tells it.
	Event *say.Text
	// began is the step in which the told part of the story began.
	began int
	// tellsRoleOf is the node whose role Text tells, and committed the index whose commit it tells. Both are 0 for none.
	tellsRoleOf view.NodeID
	committed   uint64
}

func ongoing(began int, text *say.Text) Line { return Line{Text: text, began: began} }

func ended(began int, text *say.Text) Line { return Line{Text: text, Ended: true, began: began} }

// teller has what the lines depend on.
type teller struct {
	step func(int) *view.Step
	past *summary.Summary
	at   int
	*view.View
	// lead is the leader that nothing hinders, nil for none.
	lead *view.Node
	// foreseeable is set if no node has departed from the usual Ready loop or speed, and nothing challenges the
	// leader. Only then does the story say what a node does next.
	foreseeable bool
	// live is set for a live cluster. There a client can have its answer before its put is committed.
	live bool
}

// At returns the line for a step. The function step returns the recorded steps, and past has the facts about them.
func At(step func(int) *view.Step, past *summary.Summary, at int) Line {
	t := newTeller(step, past, at)
	l := t.line()
	l.Heartbeats, l.Event = t.heartbeats(l), t.headline(l)
	return l
}

// Live returns the text for a step of a live cluster, nil for none. It has the heartbeats as soon as there are some,
// because the news are old when a user pauses such a cluster. It says nothing if a node runs in another process: that node
// is not paused, and its steps can be missing.
func Live(step func(int) *view.Step, past *summary.Summary, at int) *say.Text {
	t := newTeller(step, past, at)
	if t.first(func(n *view.Node) bool { return n.Remote }) != nil {
		return nil
	}
	t.live = true
	l := t.line()
	return cmp.Or(t.heartbeats(l), l.Text)
}

// lookBack limits the steps that a line reads. An election or a round of heartbeats has far fewer, unless a user stops
// the clock.
const lookBack = 1000

func newTeller(step func(int) *view.Step, past *summary.Summary, at int) *teller {
	return &teller{step: step, past: past, at: at, View: &step(at).View}
}

// line returns the line without its heartbeats.
func (t *teller) line() Line {
	if len(t.Violations) > 0 {
		return Line{}
	}
	if !t.RunsRaft() {
		return ongoing(t.at, t.deviation())
	}
	l := t.withCrash(t.course())
	if text := Taken(t.step(t.at)); text != nil {
		l = Line{Text: text, Ended: l.Ended, began: l.began}
	} else if text := t.snapshot(); text != nil && !t.isCrash() {
		l = ongoing(l.began, text)
	}
	return l
}

// deviation repeats what a node has decided against Raft in this step, nil for nothing.
func (t *teller) deviation() *say.Text {
	for _, e := range t.step(t.at).Events {
		if e.Kind == view.Deviated {
			return say.New("%s.", e.Reason)
		}
	}
	return nil
}

// isUnusual reports whether a node breaks a rule or has its own Ready loop.
func isUnusual(n *view.Node) bool {
	return n.Broken != 0 || n.Loop.Own || n.Kind == view.SteppedProgram
}

// seesApplying reports whether the steps say what a node has applied. Otherwise Node.Applied is only raft's index.
func seesApplying(n *view.Node) bool { return !n.Unknown.Has(view.FactApplied) }

// course tells the most important thing that goes on in the cluster. It sets t.lead.
func (t *teller) course() Line {
	s := why.StandingOf(t.View)
	switch {
	case s.Unknown:
		return Line{}
	case s.QuorumLost:
		return ended(t.at, t.noQuorum())
	case s.Leader == 0, t.isAskedToGiveWay(t.Node(s.Leader)):
		return t.election(s)
	}
	t.lead = t.Node(s.Leader)
	t.foreseeable = t.hasUsualLoops() && !t.HasOwnSpeeds() && !t.isChallenged()
	told := t.crash()
	if told.Text != nil && told.began == t.at {
		return told
	}
	for _, part := range []func() Line{t.newLeader, t.put, t.read, t.change, t.skippedChange, t.restart, t.heal, t.cut} {
		if l := part(); l.Text != nil && (told.Text == nil || l.before(told)) {
			told = l
		}
	}
	if stall := t.stalledThread(); stall != nil && (told.Text == nil || told.Ended) {
		return ongoing(t.at, stall)
	}
	told.Ended = told.Ended && t.atRest() && t.stalled() == nil // a stall ends by itself
	return told
}

func (t *teller) hasUsualLoops() bool {
	return !t.past.LoopChangedUpTo(t.at) && t.first(isUnusual) == nil
}

// isChallenged reports whether a message in flight, or a node that reaches the leader, asks for a later term.
func (t *teller) isChallenged() bool {
	lead := t.lead
	isRival := func(n *view.Node) bool {
		asksForLaterTerm := n.Role == view.PreCandidate || n.Term > lead.Term
		return n.Up && asksForLaterTerm && !t.Obstacle(n.ID, lead.ID).Lasting()
	}
	endsTerm := func(m view.InFlight) bool { return m.Term > lead.Term || m.Type == raftpb.MsgTimeoutNow }
	return t.first(isRival) != nil || slices.ContainsFunc(t.Messages, endsTerm)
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

// reached reports whether a node is a member that answers the leader.
func (t *teller) reached(n *view.Node) bool {
	return t.lead.Config.Has(n.ID) && !t.Exchange(t.lead.ID, n.ID).Exists()
}

// follows reports whether a node is going to get, save and apply the leader's entries.
func (t *teller) follows(n *view.Node) bool { return t.foreseeable && why.Follows(t.View, t.lead, n) }

// hasFollower reports whether another node follows the leader.
func (t *teller) hasFollower() bool {
	return t.first(func(n *view.Node) bool { return n != t.lead && t.follows(n) }) != nil
}

// first returns the first node for which a condition holds, nil for none.
func (t *teller) first(holds func(*view.Node) bool) *view.Node {
	if i := slices.IndexFunc(t.Nodes, holds); i >= 0 {
		return t.Nodes[i]
	}
	return nil
}

// list returns "n1", "n1 and n2" or "n1, n2, n3".
func list(ids []view.NodeID) say.Sayer {
	if len(ids) == 2 {
		return say.Join(ids, " and ")
	}
	return say.Join(ids, ", ")
}

// all reports whether a condition holds for each node.
func (t *teller) all(holds func(*view.Node) bool) bool {
	return t.first(func(n *view.Node) bool { return !holds(n) }) == nil
}

// everywhere reports whether a condition holds for each node that the leader reaches.
func (t *teller) everywhere(holds func(*view.Node) bool) bool {
	return t.all(func(n *view.Node) bool { return !t.reached(n) || holds(n) })
}

// stalled returns a node with a stalled lane, nil for none.
func (t *teller) stalled() *view.Node {
	return t.first(func(n *view.Node) bool { return n.Up && n.StalledLane() != view.NoLane })
}

// caughtUp reports whether a node has applied all entries that were committed after a step.
func (t *teller) caughtUp(n *view.Node, step int) bool {
	return n.Applied >= t.step(step).Committed.Index
}

// committed reports whether the leader's entry at an index is committed. A sole voter advances its commit index before it
// has saved the entry, so that index is not enough.
func (t *teller) committed(index uint64) bool {
	return index <= t.Committed.Index && t.IsCommitted(t.lead, index)
}

// has reports whether a node has the leader's entry at an index, in its log or in its snapshot. n can be nil.
func (t *teller) has(n *view.Node, index uint64) bool {
	if n == nil || n.Unknown.Has(view.FactLog) || index > n.Log.Last() {
		return false
	}
	return n.Log.Term(index) == t.lead.Log.Term(index) || t.committed(index) && t.IsCommitted(n, index)
}

// savedByMajority reports whether a majority has the leader's entry at an index on its disks.
func (t *teller) savedByMajority(index uint64) bool {
	return t.lead.Config.Majority(func(id view.NodeID) bool { return t.has(t.Node(id), index) && t.Node(id).Saved() >= index })
}

// hasLeadersLog reports whether a node's log ends with the same entry as that of the leader.
func (t *teller) hasLeadersLog(n *view.Node) bool {
	return n.Log.Last() == t.lead.Log.Last() && t.has(n, n.Log.Last())
}
