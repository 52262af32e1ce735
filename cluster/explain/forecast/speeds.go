package forecast

import (
	"slices"

	"raftviz/cluster/explain/whycause"
	"raftviz/cluster/view"
)

// This file finds the clocks and the disks that make a wait longer.

// speedRepairs returns the commands that give each node the usual clock and disk.
func speedRepairs(v *view.View) (all []repair) {
	for _, n := range v.Nodes {
		if n.ClockSkew != 0 {
			all = append(all, repairOf("clock "+v.Word(n.ID)+" 100%", whycause.OfClock(n)))
		}
		if n.FsyncTicks > 0 {
			all = append(all, repairOf("slow-disk "+v.Word(n.ID)+" 0", whycause.OfDisk(n)))
		}
	}
	return all
}

// findSpeedups returns the speedRepairs that each end the wait sooner. If none does so alone, it returns some that do together.
func (s *search) findSpeedups(untouched outcome) []repair {
	all := speedRepairs(s.now())
	if len(all) == 0 || untouched.lasts && untouched.waited == 0 {
		return nil
	}
	helps := func(some ...repair) bool {
		o := s.try(slices.Concat(commandsIn(some), wait(0)), demand{patience: s.Ticks, needsLeader: s.Goal.isLeadership()})
		return o.lasts && (!untouched.lasts || o.waited < untouched.waited)
	}
	alone := slices.DeleteFunc(slices.Clone(all), func(r repair) bool { return !helps(r) })
	if len(alone) > 0 || len(all) == 1 || !helps(all...) {
		return alone
	}
	for i := len(all) - 1; i >= 0; i-- {
		if fewer := slices.Delete(slices.Clone(all), i, i+1); helps(fewer...) {
			all = fewer
		}
	}
	return all
}
