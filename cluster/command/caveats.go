package command

import (
	"slices"

	"raftviz/cluster"
	"raftviz/cluster/rule"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// Caveat says what a command has not done in its first step, although a user would expect it. It returns nil for nothing.
// No event has this text. It is safe to call at any time.
func Caveat(l *cluster.Lab, step int) *say.Text {
	s := l.Step(step)
	isSnapshot := func(e view.Event) bool { return e.Kind == view.TriggeredSnapshot }
	switch {
	case s.Kind == view.KindMember: // other requests have an event, or usually wait
		for _, h := range l.Processes().HangingRequests(step) {
			if h.Step == step {
				return h.Text
			}
		}
	case s.Kind == view.KindControl && slices.ContainsFunc(s.Events, isSnapshot):
		n := s.View.Node(s.Node)
		if faults := faultsOfLoopSnapshot(n); faults != nil {
			return say.New(`%v has taken this snapshot outside the Ready loop, so it ignores %s. For a snapshot in the loop, run "fill %d", and then put a key`,
				n.ID, say.Join(faults, " and "), l.Settings().Snapshot)
		}
	}
	return nil
}

// faultsOfLoopSnapshot returns the mistakes of a node that act on the stage trigger-snapshot, but not on the command "snapshot".
func faultsOfLoopSnapshot(n *view.Node) (faults []*say.Text) {
	stages := n.Loop.Stages()
	trigger := slices.Index(stages, view.TriggerSnapshot)
	if trigger < 0 {
		return nil
	}
	if n.Broken.Has(rule.SnapshotBeforeApply) {
		faults = append(faults, say.New("%v", rule.SnapshotBeforeApply))
	} else if trigger < slices.Index(stages, view.Publish) {
		faults = append(faults, say.New("the order of the loop"))
	}
	return faults
}
