package why

import (
	"slices"

	"raftviz/cluster/explain/whycause"
	"raftviz/cluster/nodefacts"
	"raftviz/cluster/rule"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// This file decides which of the present faults matter to a question.

// sayConditions adds faults that are not known to hold the subject back. Only those of one node are in the short answer.
func (q *question) sayConditions(id view.NodeID, conditions []whycause.Cause) {
	isOwn := func(f whycause.Fault) bool { return f.Node == id && f.Peer == 0 }
	for _, c := range whycause.Lines(conditions...) {
		rank := whycause.Aside
		if slices.ContainsFunc(c.Faults(), isOwn) {
			rank = whycause.Background
		}
		q.sayRanked(rank, c)
	}
}

// conditionsOfElection adds the faults of a cluster without a leader. The main cause has those that prevent a quorum.
func (q *question) conditionsOfElection() {
	for _, c := range q.finder().ConditionsOfVoters() {
		switch f := c.Fault; {
		case f.Kind == whycause.Removal && q.v.Node(f.Node).Up, f.Kind == whycause.Alone:
			q.sayCause(c)
		case f.Kind == whycause.ApplyStall && q.isRefusedCampaign(q.v.Node(f.Node)):
			q.sayCause(c)
		case (f.Kind == whycause.SlowDisk || f.Kind == whycause.AppendStall) && q.v.Node(f.Node).DiskWaitTicks() > 0:
			q.sayCause(c)
		case f.Kind == whycause.Planned, f.Kind == whycause.Loop:
			q.sayRanked(whycause.Background, c)
		default:
			q.sayRanked(whycause.Aside, c)
		}
	}
}

// withReasonOfStop returns a cause that also says why its node is down, if a plain restart may not help.
func (q *question) withReasonOfStop(c whycause.Cause) whycause.Cause {
	n := q.v.Node(c.Fault.Node)
	if c.Fault.Kind != whycause.Down || n == nil || !n.Down() {
		return c
	}
	c.Text = whycause.First(q.finder().ReusedID(n), q.failureOf(n), c).Text
	return c
}

// failureOf returns the cause for a node that has stopped with an error.
func (q *question) failureOf(n *view.Node) whycause.Cause {
	if n.Failure == nil {
		return whycause.Cause{}
	}
	hasSameError := func(other *view.Node) bool {
		return other.Down() && other.Failure != nil && other.FailureText().String() == n.FailureText().String()
	}
	if first := q.v.Where(hasSameError)[0]; first != n.ID {
		return whycause.Of(whycause.Down, n.ID, say.New("%v stopped with the same error as %v", n.ID, first))
	}
	return whycause.Of(whycause.Down, n.ID, say.New("%v stopped by itself: %s", n.ID, n.FailureText()))
}

// brokenRules names the rules that the node breaks, and its Ready loop if this is not the usual one. They are causes only if
// they explain the node's state, and if that matters to the question.
func (q *question) brokenRules(stateMatters bool) {
	n, rank := q.n, whycause.Aside
	if stateMatters {
		rank = whycause.Effect
	}
	if stateMatters && q.rows != nil {
		q.sayCause(q.rulesInEffect(n))
	}
	concernsOnlyLeaders := n.Broken.Without(rule.NoReportSnapshot) == 0
	if n.Broken != 0 && (n.Role == view.Leader || !concernsOnlyLeaders) {
		q.Linef("%v has this fault on purpose: %v", n.ID, n.Broken)
	}
	if loop := n.Loop; loop != (view.Loop{}) && loop != view.EmptyLoop {
		q.Linef("its Ready loop has only these stages, in this order: %s", say.Join(loop.Stages(), ", "))
	}
	q.sayRanked(rank, whycause.Cause{Text: n.LoopGap()})
}

// rulesInEffect names the broken rules whose effect a node shows now.
func (q *question) rulesInEffect(n *view.Node) whycause.Cause {
	var shown rule.Set
	for _, r := range n.Broken.Rules() {
		if q.showsEffect(n, r) {
			shown = shown.With(r)
		}
	}
	return whycause.OfRules(n.ID, shown)
}

// showsEffect is false for the rules about sending snapshots, because the causes of a snapshot name them.
func (q *question) showsEffect(n *view.Node, r rule.Rule) bool {
	switch r {
	case rule.WaitForNil:
		return n.WaitsForNil && q.index == 0
	case rule.ForgetHardState:
		return len(whycause.WithoutMembers(n)) > 0 && n.Log.Last() > 0
	case rule.DropConfChangeApply:
		return n.Up && (len(n.Config.Voters) == 0 || q.leader != nil && !sameVoters(n.Config, q.leader.Config))
	case rule.ApplyBeforeCommit, rule.ApplyUncommittedEntries:
		return n.Applied > n.Commit
	case rule.NoFsync, rule.SendBeforeSave, rule.RespondBeforeSave:
		return q.leader != nil && nodefacts.LostAcknowledged(q.leader, n)
	case rule.SkipAdvance:
		return n.Up
	}
	return false
}
