package truth

import (
	"fmt"
	"slices"

	"raftviz/cluster"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// This file checks what is said about a clock that differs and a slow disk. It reads the commands, and not the view.

func init() {
	speakers = append(speakers, &speaker{
		name: "speeds", source: []string{"cluster/view/speed.go", "cluster/clocks.go"}, steps: 1, speak: saySpeeds,
		checks: checks{
			"the clock of %v is stopped":                      fact(func(s *statement) bool { return s.clockOf(s.nodeID(0)) == 0 }),
			"the clock of %v runs at %d%% of the usual speed": fact(func(s *statement) bool { return s.clockOf(s.nodeID(0)) == s.int(1) }),
			"each fsync of %v takes %d ticks":                 fact(func(s *statement) bool { return s.fsyncOf(s.nodeID(0)) == s.int(1) }),
			"each fsync takes %d ticks on all nodes": fact(func(s *statement) bool {
				return every(s.v.Nodes, func(n *view.Node) bool { return s.fsyncOf(n.ID) == s.int(0) })
			}),
			"%v waits in %v for its slow disk, for %d more ticks": prediction(func(s *statement) bool { return s.savesIn(s.nodeID(0), s.int(2)) }),
			"its clock had not reached the next tick":             fact(func(s *statement) bool { return s.clockOf(s.step(s.at).Node) < 100 }),
			"its Ready loop was waiting for the disk": fact(func(s *statement) bool {
				return slices.Contains(cluster.WritingStages(), s.v.Node(s.step(s.at).Node).Stage)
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

// savesIn reports whether a node runs its next stage after exactly this number of its turns in a round of ticks.
func (m *moment) savesIn(id view.NodeID, ticks int) bool {
	b, turns := m.branch(), 0
	return b.until(ticks+1, func(v *view.View) bool {
		step := b.lab.Step(v.Step)
		if v.Step == m.at || step.Node != id {
			return false
		}
		if step.Kind == view.KindTick {
			turns++
		}
		return step.Kind == view.KindStage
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
		"clock %d%%":          fact(inBox(func(s *statement, n *view.Node) bool { return s.clockOf(n.ID) == s.int(0) })),
		"slow disk: %d ticks": fact(inBox(func(s *statement, n *view.Node) bool { return s.fsyncOf(n.ID) == s.int(0) })),
		"slow disk":           fact(inBox(func(s *statement, n *view.Node) bool { return s.fsyncOf(n.ID) > 0 })),
	}
}
