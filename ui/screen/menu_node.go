package screen

import (
	"cmp"
	"fmt"
	"slices"

	"raftviz/cluster"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/ui/internal/pane/offer"
)

// This file has the menus whose items act on the selected node.

func openNodeMenu(title say.Word, items func(m *Model) []Item) Action {
	possible := func(m *Model) []Item { return possibleItems(m, items(m)) }
	return func(m *Model) { m.OpenMenu(Menu{Title: m.Say(title), Items: possible, aboutNode: true}) }
}

// moveNode selects the next node for the items, or the previous one if by is -1.
func (me *Menu) moveNode(m *Model, by int) {
	if me.aboutNode {
		m.Viewer.SelectByHand(neighbour(&m.Viewer, by))
		m.Status.ShowNote(m.F("%v selected", m.Viewer.Selected())) // an older note can name another node
	}
}

// faultItems returns the faults of the selected node, of the network, and of single messages, under headings.
func faultItems(m *Model) []Item { return groupedFaultsOf(m, m.Viewer.Selected()) }

// messageFaultKey chooses the faults of single messages.
const messageFaultKey = "o"

// faultsOf returns the faults for a touch screen, which has its own menu for messages.
func faultsOf(m *Model, id view.NodeID) []Item {
	return slices.DeleteFunc(groupedFaultsOf(m, id), func(it Item) bool { return it.IsHeading || it.Key == messageFaultKey })
}

func groupedFaultsOf(m *Model, id view.NodeID) []Item {
	ofMessage := Item{Key: messageFaultKey, Does: m.T("drop or delay one message"), Line: "drop ", Complete: true, disabled: whyNoMessage(m)}
	ofMessage.Act = func(m *Model) { messagesMenu(m).Act(m) }
	n, l := m.Viewer.View().Node(id), m.Viewer.View().Links
	peers, cut := linkEndings(m.Viewer.View(), id)
	stages, writing := crashStages(m.Viewer.State().Settings), say.Each(cluster.WritingStages(), view.Stage.String)
	word, stalled := m.Viewer.View().Word(id), offer.Node(m.Viewer.View(), id)
	up, down := Unless(n == nil || !n.Up && !n.Starting(), m.T("it is up")), Unless(n != nil && n.Up, m.T("it is down"))
	if n != nil && n.Remote {
		up = m.T("it runs in another process")
		down = up
	}
	realTime := Unless(!m.mode.Traits().realTime, m.T("this works only in the lab"))
	uncut := Unless(len(cut) > 0, m.T("no link is cut"))
	whole := Unless(l.IsDisturbed(), m.T("no link has a fault"))
	return []Item{
		{Does: m.Within("faults", "common"), IsHeading: true},
		{Key: "i", Does: m.F("isolate %v from all others", id), Line: "isolate " + word, onNode: true},
		{Key: "c", Does: m.F("crash %v now", id), Line: "crash " + word, disabled: down, onNode: true},
		{Key: "R", Does: m.F("restart %v from its disk", id), Line: "restart " + word, disabled: up, onNode: true},
		{Key: "p", Does: m.T("partition the network"), Line: "partition ", Complete: true, groupLine: partitionLine},
		{Key: "h", Does: m.T("heal every link and partition"), Line: "heal", disabled: whole},
		needSnapshotItem(m),
		{Does: m.Within("faults", "network"), IsHeading: true},
		{Key: "x", Does: m.T("cut one direction of a link"), Line: "cut " + word + "->", Complete: true, endings: peers, onNode: true},
		{Key: "m", Does: m.T("mend a cut link"), Line: "mend ", Complete: true, endings: cut, disabled: uncut},
		{Key: "l", Does: m.T("make all links slow or lossy"), Line: "link all ", Complete: true, endings: []string{"delay=1", "delay=1..4", "delay=15", "loss=20%"}},
		ofMessage,
		{Does: m.Within("faults", "time"), IsHeading: true},
		m.unlessObstacle(stalled, Item{Key: "z", Does: m.F("stall %v for some ticks", id), Line: "stall " + word + " ", Complete: true, endings: tickCounts, disabled: down, onNode: true}),
		m.unlessObstacle(stalled, Item{Key: "t", Does: m.F("set %v's election timeout", id), Line: "timeout " + word + " ", Complete: true, endings: timeouts(m.Viewer.State().Settings), disabled: down, onNode: true}),
		{Key: "C", Does: m.F("make %v's clock slow or fast", id), Line: "clock " + word + " ", Complete: true, endings: clockSpeeds, disabled: realTime, onNode: true},
		{Does: m.Within("faults", "process and disk"), IsHeading: true},
		{Key: "a", Does: m.F("crash %v before a stage", id), Line: "crash " + word + " at ", Complete: true, endings: stages, disabled: down, onNode: true},
		{Key: "w", Does: m.F("cut the power of %v's machine", id), Line: "crash " + word + " power", disabled: down, onNode: true},
		{Key: "e", Does: m.F("empty %v's disk", id), Line: "wipe " + word, disabled: up, onNode: true},
		m.unlessObstacle(m.snapshotObstacle(id), Item{Key: "s", Does: m.F("snapshot and compact %v", id), Line: "snapshot " + word, disabled: down, onNode: true}),
		{Key: "K", Does: m.F("restart %v with its store on disk", id), Line: "restart " + word + " applied=", Complete: true, endings: appliedIndexes(n), disabled: cmp.Or(realTime, up), onNode: true},
		{Key: "d", Does: m.F("make %v's disk fail in a stage", id), Line: "fail-disk " + word + " at ", Complete: true, endings: writing, disabled: down, onNode: true},
		{Key: "D", Does: m.F("make %v's disk slow", id), Line: "slow-disk " + word + " ", Complete: true, endings: append(slices.Clip(tickCounts), "0"), disabled: realTime, onNode: true},
		{Does: m.Within("faults", "rules"), IsHeading: true},
		{Key: "v", Does: m.F("make %v break a rule", id), Line: "violate ", Complete: true, Act: openRules(m.F("rules for %v", id), id), onNode: true},
		{Key: "V", Does: m.T("make all nodes break a rule"), Line: "violate ", Complete: true, Act: openRules(m.T("rules for all nodes"), 0)},
	}
}

// appliedIndexes returns values of Config.Applied for a node that is down: the store's index, 0, the commit index on its disk,
// and the index after that one. n can be nil.
func appliedIndexes(n *view.Node) []string {
	if n == nil || n.Commit == 0 {
		return []string{"store", "0"}
	}
	return []string{"store", "0", fmt.Sprint(n.Commit), fmt.Sprint(n.Commit + 1)}
}
