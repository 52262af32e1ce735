package screen

import (
	"fmt"

	"raftviz/cluster/command"
	"raftviz/cluster/view"
	"raftviz/ui/internal/caption/subject"
	"raftviz/ui/internal/pane/offer"
	"raftviz/ui/screen/keyaction"
)

// This file has what differs in "raftviz debug raftexample". raftviz knows when that program takes a snapshot, so the keys for a
// snapshot propose enough entries.

// snapshotObstacle returns the obstacle for a snapshot on a node.
func (m *Model) snapshotObstacle(id view.NodeID) offer.Obstacle {
	if !m.Viewer.RunsExample() {
		return offer.Snapshot(m.Viewer.View(), id)
	}
	if o := offer.Node(m.Viewer.View(), id); o.Exists() {
		return o
	}
	return offer.Put(m.Viewer.View())
}

// titleOfExample adds the values of raftexample's two variables to its name, if the user has set them. In a narrow header, they
// replace the name.
func (m *Model) titleOfExample(name string) string {
	const widthForBoth = 130
	t := m.Viewer.Lab().Processes().Thresholds
	switch values := fmt.Sprintf("snapshot=%d catchup=%d", t.Snapshot, t.CatchUp); {
	case !t.AreSet():
		return name
	case m.width < widthForBoth:
		return values
	default:
		return name + " " + values
	}
}

// entriesToFill returns the number of new entries after which raftexample has taken a snapshot, and has compacted all older ones.
func (m *Model) entriesToFill() int {
	if t := m.Viewer.Lab().Processes().Thresholds; t.AreSet() {
		return int(max(t.Snapshot, t.CatchUp)) + 1
	}
	return m.Viewer.Lab().Program().Example.SnapshotEntries
}

// fillLines returns the commands after which raftexample has taken a snapshot on a node, and has compacted an index. The node can be
// "leader".
func fillLines(m *Model, node string, index uint64) []string {
	return []string{
		fmt.Sprint("fill ", m.entriesToFill()),
		fmt.Sprintf("until node(%s).first > %d within %d", node, index, ticksToWait(m)),
	}
}

// exampleSnapshotNode returns the node that a line asks for a snapshot, if the nodes are raftexample. Otherwise it returns 0.
func (m *Model) exampleSnapshotNode(line command.Line) view.NodeID {
	if !m.Viewer.RunsExample() {
		return 0
	}
	c, err := parseWithNames(m, line)
	if err != nil || !c.Spec.Does(command.TakesSnapshot) {
		return 0
	}
	return c.Args.Node("N")
}

// fillUntilSnapshot takes the place of the command "snapshot". One undo takes back its commands.
func fillUntilSnapshot(m *Model, id view.NodeID) {
	if o := m.snapshotObstacle(id); o.Exists() {
		m.Status.ShowError(m.Status.Join(m.Say(o.Why), m.remedy(o)))
		return
	}
	m.Pause()
	next := m.Viewer.View().Node(m.Viewer.View().ClientNode()).Log.Last() + 1
	runPlan(m, fillLines(m, fmt.Sprint(uint64(id)), next), func(m *Model) {
		entries := m.entriesToFill()
		m.Viewer.ShowTicks(false)
		m.Viewer.SelectNode(id)
		m.Status.Clear()
		m.Status.Explain(subject.Sentences(
			m.F("raftexample needs %d entries for a snapshot, so raftviz has proposed no-op entries.", entries),
			m.F("The log of %v now begins at index %d.", id, m.Viewer.View().Node(id).Log.First()),
			m.F("%s shows the lines.", m.Keys.Of(keyaction.NextLine))))
	})
}
