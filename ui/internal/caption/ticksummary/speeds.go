package ticksummary

import (
	"slices"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// This file has the sentences about slow disks, and about clocks that differ. Their times are in the cluster's ticks.

// DiskWait says how long a node still waits for its disk, nil if it does not. n can be nil.
func DiskWait(n *view.Node) *say.Text {
	if n == nil || n.DiskWaitTicks() == 0 || n.StalledTicks > 0 {
		return nil
	}
	if hasUnsavedVote := n.Vote != 0 && n.Lead == 0 && (n.Disk.Term != n.Term || n.Disk.Vote != n.Vote); hasUnsavedVote {
		return say.New("%v has not saved its vote: it waits for its disk for %d more ticks.", n.ID, n.DiskWaitTicks())
	}
	return say.New("%v waits for its disk for %d more ticks.", n.ID, n.DiskWaitTicks())
}

// DiskWaits returns the DiskWait of each node that has one. A leader's comes first.
func DiskWaits(v *view.View) (all []*say.Text) {
	for _, n := range v.Nodes {
		switch text := DiskWait(n); {
		case text == nil:
		case leads(n):
			all = slices.Insert(all, 0, text)
		default:
			all = append(all, text)
		}
	}
	return all
}

// slowClock names a slow clock that delays the leader's heartbeats, or an election.
func (s *Summary) slowClock() *say.Text {
	for _, r := range s.Rows {
		n := r.Now
		isAwaited := leads(n) && !r.SentHeartbeats || n.Up && s.After.Leader() == 0
		switch {
		case n.ClockSkew >= 0 || !isAwaited:
		case n.ClockPercent() == 0:
			return say.New("The clock of %v is stopped.", n.ID)
		default:
			return say.New("The clock of %v runs at %d%%.", n.ID, n.ClockPercent())
		}
	}
	return nil
}

// ticksToTimeout returns the ticks that the election timer of a node needs. Its clock must run. The result is an upper
// bound if that clock differs, because a part of its next tick can have passed.
func ticksToTimeout(n *view.Node) int {
	own := int(max(n.ElectionTimeout-n.ElectionElapsed, 1))
	return (100*own + n.ClockPercent() - 1) / n.ClockPercent()
}
