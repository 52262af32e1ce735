package why

import (
	"cmp"
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster"
	"raftviz/cluster/history"
	"raftviz/cluster/internal/nodefacts"
	"raftviz/cluster/internal/trouble"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// Leader says who leads the cluster after step `at` and which voters the leader reaches, or why no
// node leads.
func Leader(h *history.Kept, at int, s cluster.Settings) say.Sayer {
	q := newQuestion(h, at, s)
	if !q.v.RunsRaft() {
		return q.onlyObserved(q.observedLeaders)
	}
	if recorded(q.v) {
		q.recordedLeader()
		return &q.Lines
	}
	q.useRows()
	a, finder := AvailabilityOf(q.v), trouble.At(h, at)
	causes := append(q.obstacles(&a), finder.Risks()...)
	switch known := q.v.Node(q.v.KnownLeader()); {
	case q.leader != nil:
		q.leads(&a)
		causes = slices.Concat(causes, []trouble.Cause{finder.ChangeOf(0)}, finder.OfMembers())
	case known != nil:
		q.Linef("%v leads term %d in another process; it is not known here which nodes it reaches", known.ID, known.Term)
	default:
		q.nobodyLeads(&a)
	}
	for _, c := range append(causes, say.Each(q.v.Nodes, finder.Wipe)...) {
		q.sayCause(c)
	}
	return q.result()
}

// obstacles returns why the cluster cannot commit entries, the main cause first. A cause can be zero.
func (q *question) obstacles(a *Availability) []trouble.Cause {
	switch finder := trouble.At(q.h, q.at); {
	case a.State == Unknown, a.State == Available && (q.leader == nil || q.leader.ID == a.Node && q.leader.Commit == q.leader.Log.Last()):
		return nil
	case !slices.ContainsFunc(q.v.Nodes, runs):
		return []trouble.Cause{{Text: say.New("no node is up")}}
	case q.leader == nil:
		best, missing := BestConnected(q.v)
		if recorded(q.v) && len(missing) > 0 {
			return []trouble.Cause{{Text: q.v.Exchange(best, missing[0]).Text()}}
		}
		return []trouble.Cause{finder.OfNoLeader(best)}
	case nodefacts.LeaderQuorum(q.v, q.leader).Lost(), Unsaved(q.v, q.leader).Exists(), q.leader.Transferee != 0: // both say the same
		return []trouble.Cause{cmp.Or(finder.OfLeader(), trouble.Cause{Text: a.Cause})}
	default:
		return []trouble.Cause{finder.OfLeader(), {Text: q.presentCause(a)}}
	}
}

// presentCause returns the Cause of an estimate if it is a fact of this step, and nil if it is a prediction.
func (q *question) presentCause(a *Availability) *say.Text {
	l := q.leader
	if l == nil {
		return nil
	}
	refusesPuts := l.Transferee != 0 || !l.Config.Has(l.ID) || UncommittedIsFull(q.v, l) || RefusesPutsInStall(q.v, l) != view.NoLane
	lacksVoters := nodefacts.LeaderQuorum(q.v, l).Lost() || Unsaved(q.v, l).Exists()
	if l.StalledTicks > 0 || refusesPuts || lacksVoters || !nodefacts.Advances(l) {
		return a.Cause
	}
	return nil
}

// Progress says in one sentence whether a leader reaches a quorum after step `at`, and what hinders it. If the quorum is
// lost, the sentence also says since when.
func Progress(h *history.Kept, at int) say.Sayer {
	q := newQuestion(h, at, cluster.Settings{})
	if !q.v.RunsRaft() {
		return say.New("not estimated, because a rule of the algorithm was switched off")
	}
	a := AvailabilityOf(q.v)
	cause := cmp.Or(q.obstacles(&a)...).Text
	state := say.New("no node leads at this step")
	switch risks := trouble.At(h, at).Risks(); {
	case a.State == Available && len(risks) > 0:
		texts := say.Each(risks, func(c trouble.Cause) *say.Text { return c.Text })
		return say.New("%v leads and reaches a quorum, but %s", a.Node, say.Join(texts, "; "))
	case a.State == Available && q.v.Node(a.Node).Unobserved(): // only the estimate can say anything
		return say.New("%v leads, and entries can be committed", a.Node)
	case a.State == Available:
		return cmp.Or(cause, say.New("%v leads and reaches a quorum", a.Node))
	case a.State == Unknown:
		return say.New("not known, because it depends on nodes in other processes")
	case a.QuorumIsLost():
		state = q.sayLoss()
	case a.Cause != nil && Unanswered(q.v, q.leader).Exists():
		return a.Cause
	case q.presentCause(&a) != nil:
		state = a.Cause
	case q.leader != nil:
		return cmp.Or(cause, say.New("%v leads and reaches a quorum", q.leader.ID))
	case len(a.Candidates) > 0:
		state = say.New("an election is running, started by %s", names(a.Candidates, say.Word(" and ")))
	}
	if cause == nil || cause.String() == state.String() {
		return state
	}
	return say.New("%s; %s", cause, state)
}

// sayLoss says since when the quorum is lost. If elections have failed for days, it names the oldest step that it has compared.
func (q *question) sayLoss() *say.Text {
	const maxCompared = 20_000
	since, compared := q.at, 0
	for step := q.at; step >= q.h.Oldest() && compared < maxCompared; step-- {
		s := q.h.Step(step)
		if step > q.h.Oldest() && !slices.ContainsFunc(s.Events, Matters) {
			continue
		}
		if a := AvailabilityOf(&s.View); !a.QuorumIsLost() {
			break
		}
		since, compared = step, compared+1
	}
	if compared == maxCompared || since > 0 && since == q.h.Oldest() {
		return say.New("quorum lost since step %d or earlier: no voter reaches a majority", since)
	}
	return say.New("quorum lost since step %d: no voter reaches a majority", since)
}

// runs reports whether a node is up or starting.
func runs(n *view.Node) bool { return n.Up || n.Starting() }

// leads describes the leader: which voters it reaches, and what can end its term.
func (q *question) leads(a *Availability) {
	l := q.leader
	quorum := nodefacts.LeaderQuorum(q.v, l)
	isCutOff := quorum.Lost() && l.StalledTicks == 0
	switch {
	case isCutOff && mayGetQuorum(q.v, l):
		q.Linef("%v leads term %d, but reaches %s", l.ID, l.Term, quorum.SayReached())
	case isCutOff:
		q.Linef("%v leads term %d, but cannot commit: it reaches %s", l.ID, l.Term, quorum.SayReached())
	}
	q.Linef("%v has led term %d since %s", l.ID, l.Term, q.momentOf(q.electedIn(l.ID)))
	q.noVoter(l)
	switch {
	case isCutOff:
		for _, id := range quorum.Missing() {
			q.sayReason(q.v.Exchange(l.ID, id).Text())
		}
		q.absentees(quorum.Missing())
		q.keepsLead()
	case l.StalledTicks == 0:
		q.sayFirst(say.New("it reaches %s", quorum.SayReached()))
		if a.State.Lost() {
			q.absentees(nodefacts.AllVoters(l.Config))
		}
	}
	q.otherLeaders()
	q.transfers()
	q.failedTransfer()
	q.missedLeave()
	q.sayReason(cmp.Or(say.Each(l.Progress, q.unsentLeave)...))
	if a.QuorumIsLost() {
		q.Linef("%s", q.sayLoss())
		q.oldConfigurations(q.v.Where(func(n *view.Node) bool { return n.Role != view.Leader && nodefacts.NeedsQuorum(n) }))
	}
}

// mayGetQuorum reports whether a leader may reach a quorum when nodes have started, or when it has applied its changes.
func mayGetQuorum(v *view.View, l *view.Node) bool {
	mayAnswer := func(id view.NodeID) bool {
		o := v.Exchange(l.ID, id)
		return !o.Exists() || nodefacts.IsStartingNode(v, o)
	}
	return l.Config.Majority(mayAnswer) || nodefacts.ConfigAfter(l, l.Log.Last()).Majority(mayAnswer)
}

// noVoter says that a leader is no voter any more, if this is so.
func (q *question) noVoter(l *view.Node) {
	switch {
	case l.Config.IsVoter(l.ID):
		return
	case l.Learner:
		q.Linef("%v is a learner now, and still leads; it does not count itself in a quorum", l.ID)
	default:
		q.sayReason(say.New("%v is not a member any more, and still leads; it drops all proposals", l.ID))
	}
	switch {
	case l.Raft == view.Raft35:
		q.Linef("raft 3.5 does not make such a leader step down; from raft 3.6 on, StepDownOnRemoval does")
	case !q.s.StepDown:
		q.Linef("StepDownOnRemoval is off, so raft does not make such a leader step down")
	}
}

// otherLeaders names the leaders besides that of the highest term.
func (q *question) otherLeaders() {
	for _, id := range q.v.Leaders() {
		switch n := q.v.Node(id); {
		case n == q.leader:
		case n.Term == q.leader.Term:
			q.sayFirst(say.New("%v leads term %d too", id, n.Term))
		default:
			q.sayFirst(say.New("%v still leads term %d, because it does not know term %d yet", id, n.Term, q.leader.Term))
		}
	}
}

// transfers says to which node the leader is transferring its leadership, if it does.
func (q *question) transfers() {
	l := q.leader
	if l.Transferee != 0 {
		q.sayFirst(say.New("it is transferring its leadership to %v, and refuses proposals meanwhile, for at most %d more ticks",
			l.Transferee, nodefacts.QuorumCheckIn(q.v, l)))
	}
}

// missedLeave says that raft has not proposed the end of a joint configuration with auto-leave, if this is so.
func (q *question) missedLeave() {
	l := q.leader
	isDue := l.Config.AutoLeave && l.Log.NextConfChange(l.Applied+1) == 0 && l.RaftApplied() >= l.PendingConfIndex
	if !isDue || !MissedAutoLeave(l) {
		return
	}
	q.sayReason(say.New("its configuration is still joint: raft should leave it by itself, but the log has no entry for that"))
	if l.Raft != view.Raft35 {
		q.Linef("raft 3.7 drops its own proposal to leave during a transfer, and repeats it only when it applies the next entry")
	}
}

// failedTransfer says why the last transfer of the leader has failed, if it has.
func (q *question) failedTransfer() {
	l := q.leader
	began, e := q.h.Last(q.at, func(_ int, e *view.Event) bool {
		return e.Node == l.ID && (e.Kind == view.TransferStarted || became(e, l.ID, view.Leader))
	})
	if e == nil || e.Kind != view.TransferStarted {
		return
	}
	then := &q.h.Step(began).View
	if target := then.Node(then.Node(l.ID).Transferee); target != nil && target.Down() && l.Transferee == 0 {
		q.Linef("%v was down when the transfer to it began in %s", target.ID, q.moment(began))
	}
	q.recall(began, func(e *view.Event) bool {
		m, _ := e.Subject.(*view.Message)
		failed := e.Kind == view.Ignored || e.Kind == view.Lost || e.Kind == view.Dropped
		return failed && m.Type == raftpb.MsgTimeoutNow && m.From == l.ID
	})
	q.recall(began, func(e *view.Event) bool { return e.Kind == view.TransferAborted && e.Node == l.ID })
}

// keepsLead says whether a leader without a quorum steps down, and whose election timers it still resets.
func (q *question) keepsLead() {
	l := q.leader
	if !q.s.CheckQuorum {
		q.Linef("CheckQuorum is off, so it does not step down for lack of a quorum")
	} else {
		q.Linef("CheckQuorum is on, and its next check is due in %d ticks", nodefacts.QuorumCheckIn(q.v, l))
	}
	hears := func(n *view.Node) bool { return n.Up && n.StalledTicks == 0 && nodefacts.HearsHeartbeats(q.v, l, n) }
	if ids := q.v.Where(hears); len(ids) > 0 {
		q.Linef("its heartbeats still reach %s, and each one resets the election timer there", names(ids, say.Word(" and ")))
	}
}

// names lists nodes, with the word `last` before the last one: "n1, n2 or n3".
func names(ids []view.NodeID, last say.Word) say.Sayer {
	if len(ids) < 2 {
		return say.Join(ids, "")
	}
	first, end := ids[:len(ids)-1], ids[len(ids)-1]
	return say.Join([]any{say.Join(first, ", "), end}, string(last))
}
