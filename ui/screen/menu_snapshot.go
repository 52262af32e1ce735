package screen

import (
	"fmt"
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/explain/moment"
	"raftviz/cluster/explain/why"
	"raftviz/cluster/session"
	"raftviz/cluster/view"
	"raftviz/ui/internal/caption/subject"
	"raftviz/ui/internal/pane/offer"
	"raftviz/ui/screen/keyaction"
)

// This file has the item of the menu "faults" that makes a follower need a snapshot.

// needSnapshotKey chooses the item in its menu.
const needSnapshotKey = "S"

// snapshotPlan has the commands that let a follower miss an entry, which the leader then compacts.
type snapshotPlan struct {
	follower, leader view.NodeID
	// index is that of the missed entry.
	index uint64
	lines []string
}

// planSnapshot returns the plan for the shown step, nil if no follower can be missing.
func planSnapshot(m *Model) *snapshotPlan {
	v := m.Viewer.View()
	leader := v.Node(v.Leader())
	follower := chooseSpareFollower(v, leader, m.Viewer.Selected())
	if follower == nil {
		return nil
	}
	p := &snapshotPlan{follower: follower.ID, leader: leader.ID, index: leader.Log.Last() + 1}
	word := v.Word(follower.ID)
	if follower.Up {
		p.lines = []string{"crash " + word}
	}
	within := ticksToWait(m)
	// The conditions name no node and no index by its number, so that they also hold in a run with other settings.
	compacting := []string{
		"put missed 1",
		fmt.Sprintf("until node(leader).raftApplied >= node(leader).last within %d", within),
		fmt.Sprintf("compact %s %d", v.Word(leader.ID), p.index),
	}
	if m.Viewer.RunsExample() {
		compacting = fillLines(m, "leader", p.index)
	}
	p.lines = append(append(p.lines, compacting...),
		"settle",
		"restart "+word,
		fmt.Sprintf(`until any(messages, #.type == "MsgSnap") within %d`, within))
	return p
}

// chooseSpareFollower returns a member without which the leader can commit, nil for none. It prefers one that is down
// already, and then the selected one. leader can be nil.
func chooseSpareFollower(v *view.View, leader *view.Node, selected view.NodeID) *view.Node {
	if leader == nil {
		return nil
	}
	follows := func(id view.NodeID) bool {
		return id == leader.ID || v.Node(id) != nil && why.Follows(v, leader, v.Node(id))
	}
	isSpare := func(n *view.Node) bool {
		isLinked := v.Links.Between(leader.ID, n.ID) == nil && v.Links.Between(n.ID, leader.ID) == nil
		canReturn := n.Down() && !n.Removed && isLinked && n.Term <= leader.Term
		isOtherMember, followsNow := n != leader && leader.Config.Has(n.ID), n.Up && follows(n.ID)
		isFollower := isOtherMember && (canReturn || followsNow)
		return isFollower && leader.Config.Majority(func(id view.NodeID) bool { return id != n.ID && follows(id) })
	}
	spare := slices.DeleteFunc(slices.Clone(v.Nodes), func(n *view.Node) bool { return !isSpare(n) })
	if len(spare) == 0 {
		return nil
	}
	if i := slices.IndexFunc(spare, (*view.Node).Down); i >= 0 {
		return spare[i]
	}
	if n := v.Node(selected); slices.Contains(spare, n) {
		return n
	}
	return spare[0]
}

// needSnapshotItem returns the item. Its line is the one command without which the plan cannot work.
func needSnapshotItem(m *Model) Item {
	it := Item{Key: needSnapshotKey, Does: m.T("make a follower need a snapshot"), Line: "compact ", Complete: true, Act: sendSnapshot}
	if m.Viewer.RunsExample() {
		it.Line = "fill "
	}
	it = it.disabledBy(Unless(!m.mode.Traits().realTime, m.T("this works only in the lab")))
	it = m.unlessObstacle(offer.Put(m.Viewer.View()), it)
	p := planSnapshot(m)
	switch {
	case it.disabled != "":
	case p == nil:
		it.disabled, it.remedy = m.T("no follower can be missing"), m.F("after %s, %s", m.Keys.Of(keyaction.MenuClose), howToSpareFollower(m))
	default:
		it.About = m.F("%v misses a put, %v compacts its log, and %v restarts", p.follower, p.leader, p.follower)
		if m.Viewer.RunsExample() {
			it.About = m.F("%v misses many entries, %v compacts its log, and %v restarts", p.follower, p.leader, p.follower)
		}
		for _, line := range p.lines {
			it = it.disabledBy(Unless(m.mode.WhyForbidden(m, line) == "", m.T("the task does not allow it")))
		}
	}
	return it
}

// howToSpareFollower names the key that gives the leader more followers than it needs.
func howToSpareFollower(m *Model) string {
	switch down, _ := nodeToRestart(&m.Viewer); {
	case m.Viewer.View().Links.IsDisturbed():
		return m.F("%s and then h heals the network", m.Keys.Of(keyaction.Faults))
	case down != 0:
		return m.howToRestart()
	}
	return m.F("%s adds a node", m.Keys.Of(keyaction.Members))
}

// sendSnapshot runs the plan. One undo takes back all its commands.
func sendSnapshot(m *Model) {
	if m.Status.Refuse(WhyBusy(m)) {
		return
	}
	m.Pause()
	p := planSnapshot(m)
	if p == nil { // the cluster has played on behind the menu of a touch screen
		m.Status.ShowError(m.T("no follower can be missing"))
		return
	}
	runPlan(m, p.lines, p.showNeed)
}

// runPlan runs the lines that are left, up to an error or a breakpoint. After the last one, it calls show.
func runPlan(m *Model, lines []string, show Action, options ...session.Option) {
	m.Begin(lines[0], func(out Outcome) {
		switch left := lines[1:]; {
		case out.Err != nil || m.problemOf(out) != "":
			m.report(out, 0)
			m.Status.Append(Unless(len(left) == 0, m.F("the rest of the scenario is cancelled; %s takes it all back", m.Keys.Of(keyaction.Undo))))
		case len(left) > 0:
			runPlan(m, left, show, session.Continued)
		case out.Made() == 0: // another snapshot is still in flight
			m.tell(m.Viewer.At())
		default:
			show(m)
		}
	}, append(options, session.ByKey, session.UntilFlood)...)
}

// showNeed selects the node that has sent the snapshot, and says why. The follower's log still lacks the entry.
func (p *snapshotPlan) showNeed(m *Model) {
	isForFollower := func(msg view.InFlight) bool { return msg.Type == raftpb.MsgSnap && msg.To == p.follower }
	if !slices.ContainsFunc(m.Viewer.View().Messages, isForFollower) { // another node needs a snapshot too, and gets it first
		m.tell(m.Viewer.At())
		return
	}
	m.Viewer.ShowTicks(false)
	m.Viewer.PinNode(0)
	m.Status.Clear()
	lack := m.F("%v was down and lacks entry %d (missed=1).", p.follower, p.index)
	if m.Viewer.RunsExample() { // its plan has no such put
		lack = m.F("%v was down and lacks entry %d.", p.follower, p.index)
	}
	m.Status.Explain(subject.Sentences(lack,
		m.F("%v has compacted it, so it sends a snapshot.", m.Viewer.Selected()),
		m.F("Press %s for the next Ready, or %s to undo all this.", m.Keys.Of(keyaction.NextReady), m.Keys.Of(keyaction.Undo))))
}

// offersSnapshot reports whether a caption may propose the item.
func offersSnapshot(m *Model) bool {
	it := needSnapshotItem(m)
	return m.offersKey(keyaction.Faults) && it.disabled == "" && m.worksHere(it.command())
}

// adviseAfterOwnSnapshot offers the item if the user has taken a snapshot, and no node has applied one since. It returns ""
// otherwise.
func adviseAfterOwnSnapshot(m *Model) string {
	last, exists := m.Viewer.Summary().Last(moment.Snapshotted, m.Viewer.At())
	if !exists || m.Viewer.Step(last).Kind != view.KindControl || !offersSnapshot(m) {
		return ""
	}
	return m.F("Press %s and then %s to have a snapshot sent.", m.Keys.Of(keyaction.Faults), needSnapshotKey)
}
