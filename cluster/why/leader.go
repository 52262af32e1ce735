package why

import (
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster"
	"raftviz/cluster/history"
	"raftviz/cluster/internal/trouble"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// Leader says who leads the cluster after step `at` and which voters the leader reaches, or why no
// node leads.
func Leader(h *history.Kept, at int, s cluster.Settings) say.Sayer {
	q := newQuestion(h, at, s)
	a := AvailabilityOf(q.v)
	if cause := clusterTrouble(q.v); cause != nil {
		q.Linef("%s", cause)
	}
	switch known := q.v.Node(q.v.KnownLeader()); {
	case recorded(q.v):
		q.recordedLeader()
	case q.leader != nil:
		q.leads(&a)
	case known != nil:
		q.Linef("%v leads term %d in another process; it is not known here which nodes it reaches", known.ID, known.Term)
	default:
		q.nobodyLeads(&a)
	}
	for _, text := range risks(q.v) {
		q.Linef("%s", text)
	}
	q.sayCause(trouble.At(h, at).ChangeOf(0))
	return &q.Lines
}

// Progress says in one sentence whether the cluster can commit entries after step `at`. If it
// cannot until somebody repairs it, the sentence also says since when.
func Progress(h *history.Kept, at int) say.Sayer {
	if cause := clusterTrouble(&h.Step(at).View); cause != nil {
		return say.New("%s; %s", cause, sayAvailability(h, at))
	}
	return sayAvailability(h, at)
}

func sayAvailability(h *history.Kept, at int) *say.Text {
	v := &h.Step(at).View
	a := AvailabilityOf(v)
	switch risks := risks(v); {
	case a.State == Available && len(risks) > 0:
		return say.New("%v leads and reaches a quorum, but %s", a.Node, say.Join(risks, "; "))
	case a.State == Available:
		return say.New("%v leads, and entries can be committed", a.Node)
	case a.State == Unknown:
		return say.New("not known, because it depends on nodes in other processes")
	case a.State.Lost() && !a.AwaitsChange():
		return a.sayLost(v, since(h, at))
	case a.State == Waiting && a.Cause != nil:
		return say.New("%s; new entries can be committed later, without a repair", a.Cause)
	case a.State == Waiting:
		return say.New("no node leads; stalled: %s", names(stalled(v), say.Word(" and ")))
	case a.Cause != nil:
		return a.Cause
	case len(a.Candidates) > 0:
		return say.New("an election is running, started by %s", names(a.Candidates, say.Word(" and ")))
	}
	return say.New("no node leads at this step")
}

// sayLost is the result of Progress for a State that is lost since a step.
func (a *Availability) sayLost(v *view.View, step int) *say.Text {
	switch {
	case a.held:
		return say.New("%s; its heartbeats keep the others from electing a new leader; this began in step %d", a.Cause, step)
	case a.State == Deadlocked && a.Cause != nil && !leaderQuorum(v, v.Node(v.Leader())).lost():
		return a.Cause
	case a.State == Deadlocked:
		return say.New("no leader can be elected; this began in step %d", step)
	case a.Node != 0:
		return say.New("quorum lost since step %d; unreachable: %s", step, names(a.Missing(), say.Word(" and ")))
	case slices.ContainsFunc(v.Nodes, runs):
		return say.New("quorum lost since step %d; no voter is left that can ask for votes", step)
	}
	return say.New("quorum lost since step %d; no node is up", step)
}

// runs reports whether a node is up or starting.
func runs(n *view.Node) bool { return n.Up || n.Starting() }

func stalled(v *view.View) []view.NodeID {
	return v.Where(func(n *view.Node) bool { return n.StalledLane() != view.NoLane })
}

// leads describes the leader: which voters it reaches, what could end its term, and who could
// replace it.
func (q *question) leads(a *Availability) {
	l := q.leader
	q.Linef("%v has led term %d since %s", l.ID, l.Term, q.moment(q.electedIn(l.ID)))
	q.noVoter(l)
	quorum := leaderQuorum(q.v, l)
	hindrance := outlookOf(q.v, commitTime(q.v)).hindrance(l)
	switch {
	case hindrance == nil:
		q.Linef("it reaches %s, so it can commit entries", quorum.sayReached())
	case l.StalledTicks > 0:
		q.sayReason(q.blocked(q.v.Obstacle(l.ID, l.ID)))
	case quorum.lost():
		q.Linef("it reaches %s, so it cannot commit entries:", quorum.sayReached())
		q.missing(q.v, l.ID, quorum.missing())
	case l.Transferee == 0 && (l.Removed || l.Config.Has(l.ID)): // other lines say these two
		q.Linef("%s", hindrance)
		q.missing(q.v, l.ID, slices.DeleteFunc(slices.Clone(members(l.Config)), func(id view.NodeID) bool { return !q.v.Exchange(l.ID, id).Lasting() }))
	}
	if a.State.Lost() && !a.AwaitsChange() {
		q.Linef("this began in %s", q.moment(since(q.h, q.at)))
	}
	if l.Config.Joint() && !l.Config.AutoLeave {
		q.Linef(`its configuration stays joint until "leave-joint" is proposed and applied`)
	}
	q.otherLeaders()
	q.transfers()
	if quorum.lost() && l.StalledTicks == 0 && q.later().Node(l.ID).Up {
		q.keepsLead()
	}
	q.unheard()
	q.stalledThreads(hindrance == nil)
	if hindrance == nil {
		q.successors()
	} else {
		q.prospects(a)
	}
}

// noVoter says that a leader is no voter any more, if this is so.
func (q *question) noVoter(l *view.Node) {
	switch {
	case isVoter(l.Config, l.ID):
		return
	case l.Learner:
		q.Linef("%v is a learner now, and still leads; it does not count itself in a quorum", l.ID)
	default:
		q.Linef("%v is not a member any more, and still leads; it drops all proposals", l.ID)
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
			q.Linef("%v leads term %d too", id, n.Term)
		default:
			q.Linef("%v still leads term %d, because it does not know term %d yet", id, n.Term, q.leader.Term)
		}
	}
}

// transfers says to which node the leader is transferring its leadership, if it does, and why its last transfer has
// failed.
func (q *question) transfers() {
	l := q.leader
	if l.Transferee != 0 {
		q.Linef("it is transferring its leadership to %v, and refuses proposals meanwhile, for at most %d more ticks", l.Transferee, quorumCheckIn(q.v, l))
	}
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

// keepsLead says how long a leader without a quorum stays leader.
func (q *question) keepsLead() {
	l, later := q.leader, q.later().Node(q.leader.ID)
	switch {
	case q.s.StepDown && !isVoter(later.Config, l.ID) && l.Log.Entry(later.Applied) != nil:
		q.Linef("%v steps down when it has applied %s (StepDownOnRemoval)", l.ID, entryOf(l, later.Applied))
	case q.s.CheckQuorum:
		q.Linef("CheckQuorum is on, so it steps down in %d ticks, unless it hears from a quorum or of a higher term before", stepDownIn(q.v, l))
	default:
		q.Linef("CheckQuorum is off, so it stays leader until it hears of a higher term")
	}
}

// unheard names the voters that get no heartbeats, or ignore them.
func (q *question) unheard() {
	for _, n := range q.v.Nodes {
		switch {
		case !mayCampaign(n) || n.Role == view.Leader || heardLeader(q.v, n) != nil:
		case q.v.Obstacle(q.leader.ID, n.ID).Kind == view.TermTooLow:
			q.Linef("%v is at term %d and ignores the leader", n.ID, n.Term)
		default:
			q.Linef("%v does not receive the leader's heartbeats", n.ID)
		}
	}
}

// risks returns the faults that Availability does not consider.
func risks(v *view.View) []*say.Text {
	if recorded(v) {
		return nil
	}
	return append(plannedFaults(v), unreliableLinks(v)...)
}

// plannedFaults names the faults that a user has planned. The other sentences do not consider them.
func plannedFaults(v *view.View) (texts []*say.Text) {
	for _, n := range v.Nodes {
		if runs(n) && n.CrashAt != view.NoStage {
			texts = append(texts, say.New("%v is set to crash before its next stage %v", n.ID, n.CrashAt))
		}
		if runs(n) && n.FailDiskAt != view.NoStage {
			texts = append(texts, say.New("the next write of %v in the stage %v is set to fail", n.ID, n.FailDiskAt))
		}
	}
	return texts
}

// unreliableLinks says that the network can make an election timeout end at any time, if this is so.
func unreliableLinks(v *view.View) (texts []*say.Text) {
	loss, delay := 0, 0
	for _, from := range v.Nodes {
		for _, to := range v.Nodes {
			if from == to || v.Obstacle(from.ID, to.ID).Lasting() {
				continue
			}
			if rule := v.Links.Rule(view.Link{From: from.ID, To: to.ID}); rule != nil {
				loss = max(loss, rule.LossPercent)
			}
			_, longest := delays(v, from.ID, to.ID)
			delay = max(delay, longest)
		}
	}
	if loss > 0 {
		texts = append(texts, say.New("links lose up to %d%% of their messages, so a request or its answer can be lost", loss))
	}
	if 2*delay >= timing(v).Election {
		texts = append(texts, say.New("messages take up to %d ticks, so an election timeout can end before an answer arrives", delay))
	}
	return texts
}

// names lists nodes, with the word `last` before the last one: "n1, n2 or n3".
func names(ids []view.NodeID, last say.Word) say.Sayer {
	if len(ids) < 2 {
		return say.Join(ids, "")
	}
	first, end := ids[:len(ids)-1], ids[len(ids)-1]
	return say.Join([]any{say.Join(first, ", "), end}, string(last))
}
