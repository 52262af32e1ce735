package subject

import (
	"cmp"
	"math"

	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/internal/views/inside"
)

// This file says to which node the heavy frame goes.

// Acting returns the node that has acted last, unless another one is pinned.
func (s Situation) Acting() view.NodeID {
	if s.Pinned {
		return s.Framed
	}
	return s.actingSince(s.Oldest)
}

// AfterLook returns the framed node after the user has gone to a step that existed already.
func (s Situation) AfterLook() view.NodeID {
	if s.Pinned || s.Plays {
		return s.Framed
	}
	if s.isAboutTick() {
		return s.frameOfTick()
	}
	if id := s.nodeOf(s.ownStep()); id != 0 {
		return id
	}
	return s.actingSince(s.Oldest)
}

// AfterSteps returns the framed node after a command has made the steps from `first` to the shown one. If they all belong
// to one node, the frame goes there, so that the next key acts on the same node.
func (s Situation) AfterSteps(first int) view.NodeID {
	if s.Pinned || s.Plays {
		return s.Framed
	}
	first = max(first, s.Oldest)
	only := s.onlyNode(first, max(first, s.ownStep().Step))
	if s.isAboutTick() {
		return s.frameOfTick()
	}
	return cmp.Or(only, s.actingSince(first))
}

// BesideDownNode returns Choice.Asked after the user has gone to a tick: the node of its news if the chosen one is down, else 0.
func (s Situation) BesideDownNode() view.NodeID {
	if n := s.view().Node(s.Framed); !s.isAboutTick() || n == nil || !n.Down() {
		return 0
	}
	return s.nodeOfTick()
}

// AskedIn returns Choice.Asked after a command that has made its first step in `first`.
func (s Situation) AskedIn(first int) view.NodeID {
	step := s.Kept.Step(max(first, s.Oldest))
	if step.Kind != view.KindRequest && step.Kind != view.KindMember {
		return 0
	}
	return s.nodeOf(step)
}

// AtPause returns the framed node after a cluster has stopped playing. It is the node that the screen was about.
func (s Situation) AtPause() view.NodeID {
	s.Plays = true
	return s.Node()
}

// ToRestart returns the node that a restart is meant for: the framed node if it is down, or else the first one that is
// down. It is 0 if none is. isClear is false if the user must choose between several.
func ToRestart(v *view.View, framed view.NodeID) (id view.NodeID, isClear bool) {
	down, peer := 0, v.Node(v.ClientNode())
	for _, n := range v.Nodes {
		switch {
		case n.Up || n.Remote || n.Removed || n.Starting():
		case peer != nil && peer.Config.Has(peer.ID) && !peer.Config.Has(n.ID) && n.Log.Last() > 0: // it was removed while it was down
		case n.ID == framed:
			return n.ID, true
		default:
			id = cmp.Or(id, n.ID)
			down++
		}
	}
	return id, down == 1
}

// BeforePlaying returns the leader, or else the node whose election timeout ends first. It is for a screen that begins to
// play before the user could choose a node.
func (s Situation) BeforePlaying() view.NodeID {
	v := s.view()
	id := cmp.Or(v.ClientNode(), s.Framed)
	if v.Leader() != 0 {
		return id
	}
	least := int32(math.MaxInt32)
	for _, n := range v.Nodes {
		left := n.ElectionTimeout - n.ElectionElapsed
		if n.Role == view.Candidate || n.Role == view.PreCandidate {
			left = 0
		}
		if n.ElectionTimeout > 0 && !n.Learner && left < least { // the timeout is 0 if the node is down or its timers are unknown
			id, least = n.ID, left
		}
	}
	return id
}

// onlyNode returns the node that has made all the steps first..last, 0 if there is none.
func (s Situation) onlyNode(first, last int) view.NodeID {
	id := s.nodeOf(s.Kept.Step(last))
	for i := first; i < last; i++ {
		if s.Kept.Step(i).Node != id {
			return 0
		}
	}
	return id
}

// actingSince returns the node that has acted last in the steps from `first` to the shown one, or else the framed node.
// A tick without an effect does not count, and neither do the heartbeats that the screen skims.
func (s Situation) actingSince(first int) view.NodeID {
	if step := s.Kept.Step(s.At); s.Page == frame.InsidePage && step.Kind != view.KindTick && inside.Acts(step) {
		return step.Node // the view also shows starts, stops and reads, which have no Ready
	}
	if id := frame.ActingNode(s.Kept.Step, first, s.At); id != 0 {
		return s.nodeBeforeHeartbeats(id)
	}
	return s.Framed
}
