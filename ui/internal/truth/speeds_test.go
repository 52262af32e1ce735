package truth

import (
	"fmt"
	"slices"

	"raftviz/cluster/act"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// This file checks what is said about a clock that differs and a slow disk. It reads the commands, and not the view.

func init() {
	speakers = append(speakers, &speaker{
		name: "speeds", source: []string{"cluster/view/speed.go", "cluster/sim/host_ticks.go"}, steps: 1, speak: saySpeeds,
		checks: checks{
			"the clock of %v is stopped":                      fact(func(s *statement) bool { return s.clockOf(s.nodeID(0)) == 0 }),
			"the clock of %v runs at %d%% of the usual speed": fact(func(s *statement) bool { return s.clockOf(s.nodeID(0)) == s.int(1) }),
			"each fsync of %v takes %d ticks":                 fact(func(s *statement) bool { return s.fsyncOf(s.nodeID(0)) == s.int(1) }),
			"each fsync takes %d ticks on all nodes": fact(func(s *statement) bool {
				return every(s.v.Nodes, func(n *view.Node) bool { return s.fsyncOf(n.ID) == s.int(0) })
			}),
			"%v waits in %v for its slow disk, for %d more ticks":                prediction(func(s *statement) bool { return s.savesIn(s.nodeID(0), s.int(2)) }),
			"the append thread of %v waits for its slow disk, for %d more ticks": prediction(waitsForDisk),
			"its clock had not reached the next tick":                            fact(func(s *statement) bool { return s.clockOf(s.step(s.at).Node) < 100 }),
			"its Ready loop was waiting for the disk": fact(func(s *statement) bool {
				return slices.Contains(act.WritingStages(), s.v.Node(s.step(s.at).Node).Stage)
			}),
		}.and(wording(`%s: this needs raftviz's own nodes in virtual time; "stall" also works here`, "%s: %d is out of range; 0-%d is allowed")),
	})
}

func saySpeeds(m *moment) {
	m.listen(topic{asked: "the clocks and the disks"}, func() {
		for _, n := range m.v.Nodes {
			_, _ = n.SayClock().String(), n.SayDisk().String()
		}
		for _, e := range m.step(m.at).Events {
			say.English(e)
		}
	})
}

// lastArgument returns the number in the last command that has one of the formats, or else the usual one.
func (m *moment) lastArgument(usual int, formats ...string) int {
	for _, line := range m.script(m.at) {
		for _, format := range formats {
			_, _ = fmt.Sscanf(line, format, &usual) // other lines leave it unchanged
		}
	}
	return usual
}

func (m *moment) clockOf(id view.NodeID) int {
	return m.lastArgument(100, fmt.Sprintf("clock %d %%d", id))
}

func (m *moment) fsyncOf(id view.NodeID) int {
	return m.lastArgument(0, fmt.Sprintf("slow-disk %d %%d", id), "slow-disk all %d")
}

// savesIn reports whether a node runs its next stage, or that of its append thread, after exactly this number of its turns in a round of ticks.
func (m *moment) savesIn(id view.NodeID, ticks int) bool {
	b, turns := m.branch(), 0
	return b.until(ticks+1, func(v *view.View) bool {
		step := b.lab.Step(v.Step)
		if v.Step == m.at || step.Node != id {
			return false
		}
		if step.Kind == view.KindTick && !b.lab.Step(v.Step-1).View.Node(id).HasDueTick() {
			turns++
		}
		return step.Kind == view.KindStage && (!m.lab.Settings().Async || step.Stage.Lane() == view.AppendLane)
	}) && turns == ticks
}

// speedRowChecks has the checks of the words in a node's row in the box of a tick.
func speedRowChecks() checks {
	return checks{
		"clock %d%%":     fact(func(s *statement) bool { return s.clockOf(s.id) == s.int(0) }),
		"fsync: %d left": prediction(func(s *statement) bool { return s.savesIn(s.id, s.int(0)) }),
	}
}

func speedNoticeChecks() checks {
	waits := prediction(inBox(func(s *statement, n *view.Node) bool { return s.savesIn(n.ID, s.int(0)) }))
	return checks{
		"fsync: %d left":      waits,
		"fsync: %d":           waits,
		"clock %d%%":          fact(inBox(func(s *statement, n *view.Node) bool { return s.clockOf(n.ID) == s.int(0) })),
		"slow disk: %d ticks": fact(inBox(func(s *statement, n *view.Node) bool { return s.fsyncOf(n.ID) == s.int(0) })),
		"slow disk":           fact(inBox(func(s *statement, n *view.Node) bool { return s.fsyncOf(n.ID) > 0 })),
	}
}

// waitsForDisk checks that node 0 is in an fsync, which ends after the ticks in argument 1.
func waitsForDisk(s *statement) bool {
	return s.isInFsync(s.nodeID(0)) && s.savesIn(s.nodeID(0), s.int(1))
}

// isInFsync reports whether a node has begun to wait for its disk, and has not run that stage since.
func (m *moment) isInFsync(id view.NodeID) bool {
	s := &statement{moment: m}
	e, began := s.lastEvent(func(e *view.Event) bool { return e.Kind == view.FsyncBegan && e.Node == id })
	return e != nil && !s.anyStep(began+1, m.at, func(x *view.Step) bool {
		return x.Kind == view.KindStage && x.Node == id && e.Stage() == x.Stage || !x.View.Node(id).Up
	})
}

func speedCaptionChecks() checks {
	return checks{
		"%v waits for its disk for %d more ticks.": prediction(waitsForDisk),
		"%v has not saved its vote: it waits for its disk for %d more ticks.": prediction(func(s *statement) bool {
			n, b := s.node(0), s.branch()
			b.do("crash %d", n.ID)
			left := b.view().Node(n.ID)
			return waitsForDisk(s) && n.Vote != 0 && (left.Term != n.Term || left.Vote != n.Vote)
		}),
		"The clock of %v is stopped.":   fact(func(s *statement) bool { return s.clockOf(s.nodeID(0)) == 0 }),
		"The clock of %v runs at %d%%.": fact(func(s *statement) bool { return s.clockOf(s.nodeID(0)) == s.int(1) }),
		"%s With a clock at %d%%, the rest takes at most %d ticks.": prediction(func(s *statement) bool {
			return s.part(0).eachNode(0, func(n *view.Node) bool {
				own, _ := s.ticksUntilTimeout(n)
				suffice := func(ticks int) bool { return ticks*s.clockOf(n.ID) >= 100*own }
				return s.clockOf(n.ID) == s.int(1) && suffice(s.int(2)) && !suffice(s.int(2)-1)
			})
		}),
	}
}

// endedInFsyncAs checks that the campaign of node 0 has ended in step 1, while the nodes in argument 2 were in an fsync.
func endedInFsyncAs(role view.Role) func(s *statement) bool {
	return func(s *statement) bool {
		before := s.rewound(s.int(1) - 1)
		return before.v.Node(s.nodeID(0)).Role == role && s.step(s.int(1)).Node == s.nodeID(0) && every(s.nodeIDs(2), before.isInFsync)
	}
}

// tookClusterTicks checks that the cluster's ticks in argument 1 have contained the candidate's own ticks in the sentence before.
func tookClusterTicks(s *statement) bool {
	timeout, end := s.part(0), s.election()
	own := timeout.int(slices.IndexFunc(timeout.args, func(arg any) bool { _, isCount := arg.(int); return isCount }))
	ownSince := func(tick int) (ticks int) {
		for at := end.Step; at > 0 && s.step(at).Tick >= tick; at-- {
			if s.rewound(at).inStep(view.Ticked, s.starter().ID) != nil {
				ticks++
			}
		}
		return ticks
	}
	began := end.Tick - s.int(1)
	return ownSince(began+1) <= own && own <= ownSince(began)
}

// spentInSnapshot counts the turns of leader 0 in trigger-snapshot, since the candidate has last heard from it.
func spentInSnapshot(s *statement) bool {
	turns, id := 0, s.nodeID(0)
	heard := s.lastAccepted(s.starter().ID, s.election().Step, func(m *view.Message) bool { return m.From == id && replicates(m) })
	for at := heard; at < s.election().Step; at++ {
		if step := s.step(at); step.MissesTick() && step.Node == id && s.rewound(at).isInFsync(id) {
			began, _ := (&statement{moment: s.rewound(at)}).lastEvent(func(e *view.Event) bool { return e.Kind == view.FsyncBegan && e.Node == id })
			if began.Stage() == view.TriggerSnapshot {
				turns++
			}
		}
	}
	return turns == s.int(1)
}
