package nodefacts

import (
	"slices"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// This file has the facts about Advance, which a Ready loop can lack.

func Advances(n *view.Node) bool { return !n.Loop.Own || n.Loop.Has(view.Advance) }

// LastAdvanced returns raft's applied index after the node's current Ready. If the loop has no Advance, raft 3.5 returns
// the committed entries after this index in each Ready. The current Ready can still have the stages of an earlier loop.
func LastAdvanced(n *view.Node) uint64 {
	if rd := n.Ready; rd != nil && len(rd.CommittedEntries) > 0 && slices.Contains(rd.Plan, view.Advance) {
		return rd.CommittedEntries[len(rd.CommittedEntries)-1].Index
	}
	return n.RaftApplied()
}

// OwesAdvance reports whether raft 3.7 waits for the Advance of an earlier Ready. It panics at the next one.
func OwesAdvance(n *view.Node) bool { return n.Waiting != nil && n.Waiting.Unadvanced > 0 }

// CountsItself reports whether raft counts a node's own vote and its own entries. raft 3.7 does that only in Advance.
func CountsItself(n *view.Node) bool { return n.Raft == view.Raft35 || Advances(n) }

// Halt says why a user's program processes no further Ready: it has stopped its node, its loop waits in Propose, or it has
// ended a Ready without Advance. The last can also happen to a node with LoopAsCode. Halt returns nil otherwise.
func Halt(n *view.Node) *say.Text {
	switch w := n.Waiting; {
	case w == nil || n.ReadyWaiting || n.Kind != view.SteppedProgram && !w.Withheld:
		return nil
	case w.StoppedAt != nil:
		return say.New("%v has called Stop at %s, so raft gives it no Ready and takes no message", n.ID, w.StoppedAt.String())
	case w.BlockedAt != nil:
		return say.New("the Ready loop of %v waits in Propose at %s, so it takes no Ready until raft knows a leader", n.ID, w.BlockedAt.String())
	}
	return say.New("%v has not called Advance for its last Ready, so raft gives it no new one", n.ID)
}

// HasDropped reports whether a node's raft has dropped entries or a snapshot: see view.Timing.Dropper.
func HasDropped(v *view.View) bool { return !v.IsRecorded() && v.Timing.Dropper != 0 }

// SayDropped explains that raft may have dropped entries. Call it only if HasDropped is true.
func SayDropped(v *view.View) *say.Text {
	return say.New("%v has called Advance before its storage had all of a Ready, so raft may have dropped entries", v.Timing.Dropper)
}

// IsExplainable reports whether conclusions from Raft's rules and from the logs hold in a view.
func IsExplainable(v *view.View) bool { return v.RunsRaft() && !HasDropped(v) }
