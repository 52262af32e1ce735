package screen

import (
	"fmt"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/ui/internal/offer"
)

// This file has the menus whose items act on the selected node.

func openNodeMenu(title say.Word, items func(m *Model) []item) action {
	return func(m *Model) { m.overlay = &menu{title: m.Say(title), items: items, aboutNode: true} }
}

// choosesNode reports whether such a menu is open.
func (m *Model) choosesNode() bool {
	me, ok := m.overlay.(*menu)
	return ok && me.aboutNode
}

// moveNode selects the next node for the items, or the previous one if by is -1. It does not pin the node.
func (me *menu) moveNode(m *Model, by int) {
	if me.aboutNode {
		m.selected = m.neighbour(by)
	}
}

// memberItems returns the menu of membership changes. They add a node with the lowest ID that was
// never used, or change the selected node.
func memberItems(m *Model) []item { return changesOf(m, m.selected) }

func changesOf(m *Model, id view.NodeID) []item {
	v := m.view()
	word, change := v.Word(id), offer.Change(v)
	free, unused := view.NodeID(view.MaxNodes), v.Unused()
	if len(unused) > 0 {
		free = unused[0]
	}
	full := unless(len(unused) > 0, m.T("all nine nodes have been used"))
	return []item{
		m.unlessObstacle(change, item{key: "a", does: m.F("add %v as a voter", free), line: fmt.Sprintf("add %d", free), disabled: full}),
		m.unlessObstacle(change, item{key: "l", does: m.F("add %v as a learner", free), line: fmt.Sprintf("add %d learner", free), disabled: full}),
		m.unlessObstacle(offer.Promote(v, id), item{key: "p", does: m.F("promote %v to a voter", id), line: "promote " + word, onNode: true}),
		m.unlessObstacle(offer.Remove(v, id), item{key: "r", does: m.F("remove %v", id), line: "remove " + word, onNode: true}),
		m.unlessObstacle(offer.Transfer(v, id), item{key: "t", does: m.F("transfer leadership to %v", id), line: "transfer " + word, onNode: true}),
		m.unlessObstacle(change, item{key: "c", does: m.T("change several members at once"), line: "change ", complete: true}),
		m.unlessObstacle(offer.LeaveJoint(v), item{key: "J", does: m.T("leave the joint configuration"), line: "leave-joint"}),
	}
}

// faultItems returns the faults of the selected node and of the network.
func faultItems(m *Model) []item { return faultsOf(m, m.selected) }

func faultsOf(m *Model, id view.NodeID) []item {
	n, l := m.view().Node(id), m.view().Links
	peers, cut := linkEndings(m.view(), id)
	stages := say.Each(view.Stages(), view.Stage.String)
	word, stalled := m.view().Word(id), offer.Node(m.view(), id)
	up, down := unless(n == nil || !n.Up && !n.Starting(), m.T("it is up")), unless(n != nil && n.Up, m.T("it is down"))
	if n != nil && n.Remote {
		up = m.T("it runs in another process")
		down = up
	}
	uncut := unless(len(cut) > 0, m.T("no link is cut"))
	whole := unless(l != nil && len(l.Cut)+len(l.Groups)+len(l.Rules) > 0, m.T("no link has a fault"))
	return []item{
		{key: "i", does: m.F("isolate %v from all others", id), line: "isolate " + word, onNode: true},
		{key: "p", does: m.T("partition the network"), line: "partition ", complete: true, groupLine: partitionLine},
		{key: "x", does: m.T("cut one direction of a link"), line: "cut " + word + "->", complete: true, endings: peers, onNode: true},
		{key: "m", does: m.T("mend a cut link"), line: "mend ", complete: true, endings: cut, disabled: uncut},
		{key: "h", does: m.T("heal every link and partition"), line: "heal", disabled: whole},
		{key: "l", does: m.T("delay or lose messages"), line: "link all ", complete: true, endings: []string{"delay=1", "delay=1..4", "loss=20%"}},
		{key: "c", does: m.F("crash %v now", id), line: "crash " + word, disabled: down, onNode: true},
		{key: "a", does: m.F("crash %v before a stage", id), line: "crash " + word + " at ", complete: true, endings: stages, disabled: down, onNode: true},
		{key: "w", does: m.F("cut the power of %v's machine", id), line: "crash " + word + " power", disabled: down, onNode: true},
		m.unlessObstacle(stalled, item{key: "z", does: m.F("stall %v for some ticks", id), line: "stall " + word + " ", complete: true, endings: tickCounts, disabled: down, onNode: true}),
		{key: "e", does: m.F("empty %v's disk", id), line: "wipe " + word, disabled: up, onNode: true},
		{key: "R", does: m.F("restart %v from its disk", id), line: "restart " + word, disabled: up, onNode: true},
		{key: "d", does: m.F("make %v's disk fail in a stage", id), line: "fail-disk " + word + " at ", complete: true, endings: stages, disabled: down, onNode: true},
		m.unlessObstacle(stalled, item{key: "t", does: m.F("set %v's election timeout", id), line: "timeout " + word + " ", complete: true, endings: tickCounts, disabled: down, onNode: true}),
		m.unlessObstacle(offer.Snapshot(m.view(), id), item{key: "s", does: m.F("snapshot and compact %v", id), line: "snapshot " + word, disabled: down, onNode: true}),
		{key: "v", does: m.F("make %v break a rule", id), line: "violate ", complete: true, act: openRules(m.F("rules for %v", id), id), onNode: true},
		{key: "V", does: m.T("make all nodes break a rule"), line: "violate ", complete: true, act: openRules(m.T("rules for all nodes"), 0)},
	}
}
