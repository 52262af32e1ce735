package screen

import (
	"raftviz/cluster/command"
	"raftviz/cluster/view"
)

// This file decides when the screen keeps a Ready that did something, instead of the heartbeats after it.

// notePace notes whether a command has run past heartbeats, or has led the user to one. before is the step that was shown
// before it. A request or a fault says neither.
func (v *viewer) notePace(out Outcome, before int) {
	s := v.trace.step(v.at)
	isNeighbour := v.at == before+1 || v.at == before-1
	switch {
	case v.play.On() || v.clusterRuns() && !v.Past():
		v.skimmed = true
	case v.at == before:
	case out.isOneStep(), out.Spec.Does(command.RunsStages, command.RunsReady), v.Past():
		v.skimmed = false
	case s.Kind.IsWork() || s.Kind == view.KindTick:
		v.skimmed = !isNeighbour
	}
}

// skims reports whether the user does not follow single heartbeats. The text of a lesson can be about one.
func (v *viewer) skims() bool { return (v.skimmed || v.playing()) && !v.hasLesson() }

// keptReady returns the steps of the Ready that the screen shows instead of a node's heartbeats, nil for none.
func (v *viewer) keptReady(id view.NodeID) []*view.Step {
	n := v.view().Node(id)
	if !v.skims() || v.recorded() || n == nil || !n.Up || hasNews(n) {
		return nil
	}
	if isBusy := n.Ready != nil || n.ReadyWaiting; isBusy && !v.playing() { // the keys for stages act on that Ready
		return nil
	}
	return v.summary.ReadyBeforeHeartbeats(id, v.at)
}

// hasNews reports whether a node is stalled, or has more than messages in the Ready that waits.
func hasNews(n *view.Node) bool {
	if n.StalledLane() != view.NoLane {
		return true
	}
	w := n.Waiting
	if w == nil {
		return false
	}
	changesState := w.Soft || w.Hard || w.Snapshot
	return changesState || w.Entries+w.Committed > 0 || w.Reads > 0
}

// nodeBeforeHeartbeats returns the node with the newest kept Ready if the cluster is idle, and else the node that acts.
func (v *viewer) nodeBeforeHeartbeats(acting view.NodeID) view.NodeID {
	newest := v.keptReady(acting)
	if newest == nil || len(v.summary.IdleIn(v.at, v.at)) == 0 {
		return acting
	}
	if v.mode.Traits().realTime && v.keptReady(v.selected) != nil { // a pause does not change the box
		return v.selected
	}
	for _, n := range v.view().Nodes {
		if steps := v.keptReady(n.ID); steps != nil && steps[0].Step > newest[0].Step {
			newest = steps
		}
	}
	return newest[0].Node
}
