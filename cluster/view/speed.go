package view

import (
	"cmp"
	"slices"

	"raftviz/cluster/say"
)

// This file describes the clock and the disk of a node.

// ClockPercent returns the speed of the node's clock. The cluster's clock has 100.
func (n *Node) ClockPercent() int { return 100 + int(n.ClockSkew) }

// HasOwnSpeed reports whether the node's clock differs, or its disk is slow. Its timers then do not say in which tick of
// the cluster it acts.
func (n *Node) HasOwnSpeed() bool { return n.ClockSkew != 0 || n.FsyncTicks > 0 || n.FsyncLeft > 0 }

// HasOwnSpeeds reports whether HasOwnSpeed is true of any node.
func (v *View) HasOwnSpeeds() bool { return slices.ContainsFunc(v.Nodes, (*Node).HasOwnSpeed) }

// DiskWaitTicks returns the ticks for which the node's Ready loop or its append thread still waits for a slow disk.
func (n *Node) DiskWaitTicks() int {
	if n.Threads != nil && n.Threads.Append.InFsync {
		return int(n.Threads.Append.StalledTicks)
	}
	return int(n.FsyncLeft)
}

// HasDueTick reports whether the schedule ticks the node before it does anything else: see TicksDue.
func (n *Node) HasDueTick() bool { return n.TicksDue > 0 && n.StalledTicks == 0 && n.FsyncLeft == 0 }

// MissesTick reports whether the step is a tick that a slow clock or a slow disk has kept from raft.
func (s *Step) MissesTick() bool { return len(s.Events) > 0 && s.Events[0].Kind == TickMissed }

// SayClock says how the node's clock differs, nil if it does not.
func (n *Node) SayClock() *say.Text {
	if n.ClockSkew == 0 {
		return nil
	}
	return sayClock(n.ID, n.ClockPercent())
}

// SayDisk says how long the node still waits for its disk, or else how slow that is. It returns nil for a usual disk.
func (n *Node) SayDisk() *say.Text {
	switch {
	case n.FsyncLeft > 0:
		return say.New("%v waits in %v for its slow disk, for %d more ticks", n.ID, cmp.Or(n.Stage, TriggerSnapshot), int(n.FsyncLeft))
	case n.DiskWaitTicks() > 0:
		return say.New("the append thread of %v waits for its slow disk, for %d more ticks", n.ID, n.DiskWaitTicks())
	case n.FsyncTicks > 0:
		return sayDisk(n.ID, int(n.FsyncTicks))
	}
	return nil
}

func sayClock(id NodeID, percent int) *say.Text {
	if percent == 0 {
		return say.New("the clock of %v is stopped", id)
	}
	return say.New("the clock of %v runs at %d%% of the usual speed", id, percent)
}

func sayDisk(id NodeID, ticks int) *say.Text {
	if id == 0 {
		return say.New("each fsync takes %d ticks on all nodes", ticks)
	}
	return say.New("each fsync of %v takes %d ticks", id, ticks)
}
