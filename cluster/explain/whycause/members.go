package whycause

import (
	"fmt"
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/explain/trace"
	"raftviz/cluster/nodefacts"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// Removal returns the cause for a node that was removed, and has not learned this.
func (f Finder) Removal(n *view.Node) Cause {
	e := f.removedBy(n)
	if e == nil {
		return Cause{}
	}
	if f.isForced(e) {
		return f.RestartAlone()
	}
	c := Of(Removal, n.ID, say.New("%v was removed by %s, but has not applied its removal", n.ID, view.SayEntry(e)))
	if !n.Up && !f.isCounted(n.ID) {
		c.Text = say.New("%s; leave it down, because a removed node can disrupt the members", c.Text)
	}
	return c
}

// IsUnwanted reports whether a node was removed without knowing it, and the others do not need it.
func (f Finder) IsUnwanted(n *view.Node) bool { return !f.isCounted(n.ID) && f.removedBy(n) != nil }

// isCounted reports whether the leader has a node in its configuration. If there is no leader, any other running node counts.
func (f Finder) isCounted(id view.NodeID) bool {
	if f.leader != nil {
		return f.leader.Config.Has(id)
	}
	return slices.ContainsFunc(f.v.Nodes, func(n *view.Node) bool { return n.Up && n.ID != id && n.Config.Has(id) })
}

// removedBy returns the committed entry that has removed a node, nil if the node is a member or has applied its removal.
// Nodes apply old changes again after a restart, so the highest index counts, not the last step.
func (f Finder) removedBy(n *view.Node) (removal *raftpb.Entry) {
	var newest uint64
	var isOutside, knows bool
	f.h.Walk(0, func(step int, events []view.Event) bool {
		for i := range events {
			e := &events[i]
			if e.Kind != view.ConfigChanged {
				continue
			}
			entry, after := e.Entry(), f.h.Step(step).View.Node(e.Node)
			if entry.Index < newest || !after.Up || f.v.CommittedTerm(entry.Index) != entry.Term {
				continue
			}
			newest, isOutside = entry.Index, !after.Config.Has(n.ID)
			before := f.h.Step(step - 1).View.Node(e.Node)
			if nodefacts.Removes(entry, n.ID) || isOutside && leavesJointWith(entry, before, n.ID) {
				removal = entry
			}
			knows = isOutside && (knows || e.Node == n.ID)
		}
		return step < f.at
	})
	if !isOutside || knows || n.Removed {
		return nil
	}
	return removal
}

// leavesJointWith reports whether an entry ends the joint configuration of a node, in which another one is an outgoing voter.
func leavesJointWith(e *raftpb.Entry, n *view.Node, id view.NodeID) bool {
	cc, err := view.DecodeConfChange(e)
	isOutgoing := n != nil && n.Up && slices.Contains(n.Config.Outgoing, id)
	return isOutgoing && err == nil && cc.AsV2().LeaveJoint()
}

// joint returns the cause for a member of a joint configuration that raft does not end by itself.
func (f Finder) joint(n *view.Node) Cause {
	l := f.leader
	if l == nil || n.Config == nil || !n.Config.Joint() {
		return Cause{}
	}
	last := nodefacts.ConfigAfter(l, l.Log.Last())
	if !last.Joint() || last.AutoLeave {
		return Cause{}
	}
	leavesIn := func(c *view.Config) bool {
		return slices.Contains(c.Outgoing, n.ID) && !slices.Contains(c.Voters, n.ID)
	}
	if leavesIn(last) && leavesIn(n.Config) { // the node can still be in an older joint configuration
		return Of(Joint, 0, say.New("the change was explicit, so %v stays a voter until leave-joint is applied", n.ID))
	}
	return Of(Joint, 0, say.New("the change was explicit, so the configuration stays joint until leave-joint is applied"))
}

// unappliedChange returns the cause for a node that a committed change names, if a stall keeps the leader from applying it.
func (f Finder) unappliedChange(n *view.Node) Cause {
	l := f.leader
	if l == nil || l.StalledLane() == view.NoLane || l.HidesApplying() {
		return Cause{}
	}
	index := l.Log.NextConfChange(l.Applied + 1)
	if index == 0 || index > l.Commit {
		return Cause{}
	}
	e := l.Log.Entry(index)
	if cc, err := view.DecodeConfChange(e); err != nil || !names(cc, n.ID) {
		return Cause{}
	}
	return because(say.New("%s is committed, but leader %v has not applied it", view.SayEntry(e), l.ID)).and(stall(l))
}

// ChangeOf returns the fate of the last proposed change that names a node, unless it is committed. The node 0 stands for any.
func (f Finder) ChangeOf(id view.NodeID) Cause {
	step, proposed := f.h.Last(f.at, func(_ int, e *view.Event) bool {
		return e.Kind == view.ConfigProposed && (id == 0 || names(e.ProposedChange(), id))
	})
	if proposed == nil || f.v.IsRecorded() || f.isInEffect(proposed, step) {
		return Cause{}
	}
	story := trace.OfChange(f.h, step, f.at)
	switch {
	case story.Fate == trace.Open:
		return Of(Change, 0, say.New(`the change "%s" of step %d is not committed yet`, proposed.Reason, step)).and(f.OfStory(story))
	case !story.Fate.IsLost():
		return Cause{}
	}
	c := Of(Change, 0, say.New(`the change "%s" of step %d has failed, and raft does not repeat it; %s`, proposed.Reason, step, f.endOf(story)))
	if cc := proposed.ProposedChange(); cc != nil && f.canRepeat(cc, step) {
		c.Repair = []string{commandOf(cc)}
	}
	return c
}

// names reports whether a change has a node. The change can be nil.
func names(change raftpb.ConfChangeI, id view.NodeID) bool {
	return change != nil && slices.ContainsFunc(change.AsV2().Changes, func(c raftpb.ConfChangeSingle) bool { return c.NodeID == uint64(id) })
}

// canRepeat reports whether the failed change of a step is still allowed.
func (f Finder) canRepeat(change raftpb.ConfChangeI, step int) bool {
	isSpent := func(n *view.Node) bool { return n.Removed && names(change, n.ID) }
	return f.h.Step(step).Refusal() == nil && !change.AsV2().LeaveJoint() && !slices.ContainsFunc(f.v.Nodes, isSpent)
}

// isInEffect reports whether a node has applied an equal change since a step, and no node had applied that entry before.
func (f Finder) isInEffect(proposed *view.Event, since int) bool {
	var applied uint64
	for _, n := range f.h.Step(since).Nodes {
		applied = max(applied, n.Applied)
	}
	_, e := f.h.Since(since).Last(f.at, func(_ int, e *view.Event) bool {
		entry := e.Entry()
		return e.Kind == view.ConfigChanged && entry.Index > applied && proposed.Proposes(entry)
	})
	return e != nil
}

// endOf says how a change was lost.
func (f Finder) endOf(s *trace.Story) *say.Text {
	for _, e := range s.Entries {
		if slices.ContainsFunc(f.v.Nodes, func(n *view.Node) bool { return n.Log.Term(e.Index) == e.Term }) {
			return s.Outcome
		}
	}
	return sayMoment(s.Moments[len(s.Moments)-1])
}

// changeSyntax has the command for each type of change, and its argument in the command "change".
var changeSyntax = map[raftpb.ConfChangeType]struct{ command, argument string }{
	raftpb.ConfChangeAddNode:        {"add %d", " +%d"},
	raftpb.ConfChangeAddLearnerNode: {"add %d learner", " ~%d"},
	raftpb.ConfChangeRemoveNode:     {"remove %d", " -%d"},
}

var transitionSyntax = map[raftpb.ConfChangeTransition]string{
	raftpb.ConfChangeTransitionJointExplicit: " explicit", raftpb.ConfChangeTransitionJointImplicit: " implicit",
}

// commandOf returns the command that proposes a change.
func commandOf(change raftpb.ConfChangeI) string {
	if c, ok := change.AsV1(); ok {
		return fmt.Sprintf(changeSyntax[c.Type].command, c.NodeID)
	}
	command := "change"
	for _, c := range change.AsV2().Changes {
		command += fmt.Sprintf(changeSyntax[c.Type].argument, c.NodeID)
	}
	return command + transitionSyntax[change.AsV2().Transition]
}
