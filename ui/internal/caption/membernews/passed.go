// Package membernews tells what has happened to the members in the steps that a key has passed. The Ready or the tick at which
// the key stops would not show it.
package membernews

import (
	"cmp"
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/explain/notation"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/ui/internal/caption/ticksummary"
	"raftviz/ui/internal/code/differences"
)

// SinceReady returns the sentences about the members for the steps between two Readies: after step `from`, up to step `to`.
// The function step returns the steps from oldest on.
func SinceReady(step func(int) *view.Step, oldest, from, to int) []*say.Text {
	return tellPassed(step, oldest, from, to, false)
}

// InSteps is SinceReady for steps whose Readies have no captions of their own, such as those of a tick.
func InSteps(step func(int) *view.Step, oldest, from, to int) []*say.Text {
	return tellPassed(step, oldest, from, to, true)
}

func tellPassed(step func(int) *view.Step, oldest, from, to int, includesReadies bool) []*say.Text {
	var switches []configSwitch
	var course, surprises []*say.Text
	for at := from + 1; at <= to; at++ {
		before, s := &step(at-1).View, step(at)
		sw, hasSwitched := findSwitch(before, s)
		if hasSwitched {
			switches = append(switches, sw)
		}
		if hasSwitched && includesReadies {
			course = append(course, sw.committedChange())
		}
		if e := FindAutoLeave(before, s); e != nil && includesReadies {
			course = append(course, say.New("The configuration was joint."), SayAutoLeave(s.Node, e))
		}
		if e := s.Refusal(); e != nil && e.ReplacedChange() && includesReadies {
			surprises = append(surprises, ticksummary.SayReplacedChange(s, e))
		}
		surprises = append(surprises, ignoredSnapshot(before, s), skippedIn(s))
		if hadOwnCaption := includesReadies && s.Kind == view.KindControl; !hadOwnCaption {
			surprises = append(surprises, tellDifference(step, oldest, at))
		}
	}
	all := slices.Concat(course, tellSwitches(switches, &step(to).View), firstOf(surprises))
	return slices.DeleteFunc(all, func(t *say.Text) bool { return t == nil })
}

// firstOf keeps the first text of each format, because each node skips the same change, and a leader repeats its snapshot.
func firstOf(texts []*say.Text) (kept []*say.Text) {
	for _, t := range texts {
		if t != nil && !slices.ContainsFunc(kept, func(k *say.Text) bool { return k.Format == t.Format }) {
			kept = append(kept, t)
		}
	}
	return kept
}

// ignoredSnapshot says why a node has not installed the snapshot that it has got in a step (raft.restore). It returns nil
// for other steps.
func ignoredSnapshot(before *view.View, s *view.Step) *say.Text {
	m, was, n := s.Message, before.Node(s.Node), s.View.Node(s.Node)
	if s.Kind != view.KindDeliver || m == nil || m.Snapshot == nil {
		return nil
	}
	if m.To != s.Node || !hasKnownConfig(was) || !hasKnownConfig(n) {
		return nil
	}
	switch sent := m.Snapshot; {
	case m.Term < was.Term:
		return say.New("%v has ignored a snapshot of the older term %d.", n.ID, m.Term)
	case sent.Index <= was.Commit:
		return say.New("%v has ignored the snapshot at index %d, because it has committed that index.", n.ID, sent.Index)
	case n.Log.Compacted == sent.Index:
		return nil
	case !sent.Config.Has(n.ID):
		return say.New("%v has ignored the snapshot, because its ConfState %v lacks %v.", n.ID, &sent.Config, n.ID)
	case was.Log.Term(sent.Index) == sent.Term:
		return say.New("%v has ignored the snapshot at index %d, because it has that entry. It only commits it.", n.ID, sent.Index)
	}
	return nil
}

// skippedIn tells about a committed change that a node has not applied in a step, nil for none.
func skippedIn(s *view.Step) *say.Text {
	i := slices.IndexFunc(s.Events, func(e view.Event) bool { return e.Kind == view.ConfigRejected })
	if i < 0 {
		return nil
	}
	return SaySkipped(s, &s.Events[i])
}

// SaySkipped returns the sentence for a ConfigRejected event of a step, nil if its entry cannot be decoded.
func SaySkipped(s *view.Step, e *view.Event) *say.Text {
	skipped := e.Entry()
	cc, err := view.DecodeConfChange(skipped)
	if err != nil {
		return nil
	}
	reason := cmp.Or(lossOfLastVoter(s.View.Node(e.Node).Config, cc.AsV2()), e.Reason)
	return say.New("%v has skipped %q: %s.", e.Node, notation.Writer{}.SayContent(skipped), reason)
}

// lossOfLastVoter says that a configuration would have no voter after a change. It returns nil if one is left.
func lossOfLastVoter(c *view.Config, cc raftpb.ConfChangeV2) *say.Text {
	voters, removes := slices.Clone(c.Voters), false
	for _, single := range cc.Changes {
		switch id := view.NodeID(single.NodeID); single.Type {
		case raftpb.ConfChangeAddNode:
			voters = append(voters, id)
		case raftpb.ConfChangeRemoveNode, raftpb.ConfChangeAddLearnerNode:
			voters = slices.DeleteFunc(voters, func(voter view.NodeID) bool { return voter == id })
			removes = single.Type == raftpb.ConfChangeRemoveNode
		}
	}
	switch {
	case len(voters) > 0:
		return nil
	case removes:
		return say.New("the last voter cannot be removed")
	}
	return say.New("the last voter must stay a voter")
}

// tellDifference tells of a step after which raftexample would go another way, nil for other steps. It reads no step before
// `oldest`.
func tellDifference(step func(int) *view.Step, oldest, at int) *say.Text {
	switch id := step(at).Node; {
	case differences.SurvivesRemoval(step, at):
		return say.New("%v has applied its own removal, and runs on because the same Ready adds it again. raftexample would end here.", id)
	case differences.KeepsCommitOfSnapshot(step, oldest, at):
		return say.New("%v keeps the snapshot that it has received, because the lab has fsynced its commit index. raftexample would lose it.", id)
	}
	return nil
}
