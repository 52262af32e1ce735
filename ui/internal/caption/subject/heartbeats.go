package subject

import (
	"slices"

	"raftviz/cluster/view"
	"raftviz/ui/internal/caption/ticksummary"
)

// This file decides when the screen keeps a Ready that did something, instead of the heartbeats after it.

// SkimmedAfter returns Choice.Skimmed after a command, which has begun at the step `before`. isSingle is set if the user has
// asked for just the shown step. A request or a fault changes nothing.
func (s Situation) SkimmedAfter(before int, isSingle bool) bool {
	kind := s.Kept.Step(s.At).Kind
	isNeighbour := s.At == before+1 || s.At == before-1
	switch {
	case s.Plays:
		return true
	case s.At == before:
	case isSingle:
		return false
	case kind.IsWork() || kind == view.KindTick:
		return !isNeighbour
	}
	return s.Skimmed
}

// skims reports whether the user does not follow single heartbeats. The text of a lesson can be about one.
func (s Situation) skims() bool { return (s.Skimmed || s.Plays || s.isAboutTick()) && !s.InLesson }

// keptReady returns the steps of the Ready that the screen shows instead of a node's heartbeats, nil for none.
func (s Situation) keptReady(id view.NodeID) []*view.Step {
	n := s.view().Node(id)
	if !s.skims() || s.Recorded || n == nil || !n.Up || hasNews(n) {
		return nil
	}
	if s.isAboutTick() && !s.Plays && s.hasOnlyHeartbeatsInTick(id) { // a user who goes by ticks asks what this one has done
		return nil
	}
	if isBusy := n.Ready != nil || n.ReadyWaiting; isBusy && !s.Plays { // the keys for stages act on that Ready
		return nil
	}
	return s.Summary.ReadyBeforeHeartbeats(id, s.At)
}

func (s Situation) hasOnlyHeartbeatsInTick(id view.NodeID) bool {
	return s.Tick.MainReady(id) == nil && slices.ContainsFunc(s.Tick.Readies, func(rd ticksummary.Ready) bool { return rd.Node == id })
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
func (s Situation) nodeBeforeHeartbeats(acting view.NodeID) view.NodeID {
	newest := s.keptReady(acting)
	if newest == nil || len(s.Summary.IdleIn(s.At, s.At)) == 0 {
		return acting
	}
	if s.Live && s.keptReady(s.Framed) != nil { // all nodes of an idle live cluster act at once
		return s.Framed
	}
	for _, n := range s.view().Nodes {
		if steps := s.keptReady(n.ID); steps != nil && steps[0].Step > newest[0].Step {
			newest = steps
		}
	}
	return newest[0].Node
}
