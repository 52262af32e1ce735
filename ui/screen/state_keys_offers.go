package screen

import (
	"cmp"
	"slices"

	"raftviz/cluster/command"
	"raftviz/cluster/explain/why"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/internal/pane/offer"
	"raftviz/ui/screen/keyaction"
	"raftviz/ui/screen/viewer"
)

// This file says why a key can do nothing, keeps the screen from offering it, and names the key that helps.

// offers reports whether the screen may propose the key of an action now.
func (km *Keymap) offers(m *State, id keyaction.ID) bool { return km.Row(id).Offered(m) }

// Offered reports whether the screen may propose the key now.
func (b *Binding) Offered(m *State) bool {
	return b.WhyNot(m) == "" && WorksHere(&m.Viewer, b.Command) && (b.offeredIf == nil || b.offeredIf(m))
}

func canPut(m *State) bool { return !offer.Put(m.Viewer.View()).Exists() }
func canCampaign(m *State) bool {
	return !offer.Campaign(m.Viewer.View(), m.Viewer.Selected()).Exists()
}
func canSnapshot(m *State) bool { return !SnapshotObstacle(&m.Viewer, m.Viewer.Selected()).Exists() }
func canTickAll(m *State) bool  { return m.Viewer.View().ClientNode() != 0 }
func canUndo(m *State) bool     { return m.Viewer.State().CanUndo }

func isMemberDown(m *State) bool {
	down, _ := NodeToRestart(&m.Viewer)
	return down != 0
}

func canChangeMembers(m *State) bool {
	return !offer.Change(m.Viewer.View()).Exists() || !offer.LeaveJoint(m.Viewer.View()).Exists()
}

func canStep(m *State) bool {
	return m.replays() || slices.ContainsFunc(m.Viewer.View().Nodes, func(n *view.Node) bool { return n.Up || n.Starting() })
}

func canTick(m *State) bool {
	return !offer.Node(m.Viewer.View(), m.Viewer.Selected()).Exists() && m.Viewer.Node().FsyncLeft == 0
}

func canRunStage(m *State) bool {
	n := m.Viewer.Node()
	return n != nil && (n.StalledTicks == 0 && n.FsyncLeft == 0 || n.BusyLane() != view.NoLane)
}

func canDeliver(m *State) bool {
	v := m.Viewer.View()
	return !m.Viewer.ClusterRuns() && !slices.ContainsFunc(v.Messages, func(f view.InFlight) bool {
		return f.ID == selectedMessage(&m.Viewer) && v.Node(f.To) != nil && v.Node(f.To).StalledTicks > 0
	})
}

// remedy names the key that helps after raft has refused the request of a command, "" for none.
func (out Outcome) remedy(m *State) string {
	s := m.Viewer.Step(out.First)
	v := &s.View
	switch e := &s.Events[0]; {
	case e.Kind == view.Campaigned:
		return m.Remedy(offer.Campaign(v, s.Node))
	case e.Kind == view.TransferStarted:
		return m.Remedy(offer.Transfer(v, e.Peer))
	case out.Spec.Does(command.TakesSnapshot):
		return m.Remedy(offer.Snapshot(v, s.Node))
	case e.Kind == view.ConfigProposed && !offer.NamesRemovedNode(v, e):
		return m.Remedy(offer.Change(v))
	case s.Kind == view.KindRequest:
		return m.Remedy(offer.Put(v))
	}
	return ""
}

// Remedy names the key that helps with an obstacle, "" for none.
func (m *State) Remedy(o offer.Obstacle) string {
	switch o.Remedy {
	case offer.Work, offer.Wait, offer.Elect, offer.Finish:
		return m.HowToGoOn(o.Remedy)
	case offer.Write:
		if put := offer.Put(m.Viewer.View()); put.Exists() {
			return m.Remedy(put)
		}
		return m.F("%s puts a key", m.Keys.Of(keyaction.Put))
	case offer.ChangeConfig:
		return m.F("%s and then J leaves it", m.Keys.Of(keyaction.Members))
	case offer.OtherNode:
		if _, isMenu := m.Overlay.(*Menu); isMenu {
			return m.F("%s selects another node", m.Keys.Of(keyaction.MenuNextNode))
		}
		return m.F("%s selects another node", m.Keys.Of(keyaction.NextNode))
	}
	return ""
}

// HowToGoOn names the key for a remedy that needs steps. Without a majority, steps alone do not help.
func (m *State) HowToGoOn(r offer.Remedy) string {
	switch {
	case r == offer.Work && !m.Viewer.Playing():
		return m.F("%s runs the pending Readies", m.Keys.Of(keyaction.Settle))
	case m.needsRestart():
		return m.HowToRestart()
	case offer.NeedsHealing(m.Viewer.View()):
		return m.F("%s and then %s heals the network", m.Keys.Of(keyaction.Faults), m.Keys.OfHeal())
	case m.Viewer.Playing() && r == offer.Elect:
		return m.T("try again when a node leads")
	case m.Viewer.Playing() || !canStep(m):
		return ""
	case r == offer.Elect && m.Keys.offers(m, keyaction.Campaign) && len(why.Candidates(m.Viewer.View())) == 0 && m.Viewer.Node().Role == view.Follower:
		return m.F("%s starts an election", m.Keys.Of(keyaction.Campaign))
	}
	return m.F("%s runs the cluster", m.Keys.Of(keyaction.Play))
}

// needsRestart reports whether too many voters are down for a majority.
func (m *State) needsRestart() bool {
	v := m.Viewer.View()
	return isMemberDown(m) && !offer.HasMajority(v, func(_, to view.NodeID) bool { return v.Node(to) != nil && !v.Node(to).Down() })
}

// HowToRestart names the keys that restart a node, "" if the mode forbids that.
func (m *State) HowToRestart() string {
	if !m.Keys.Allows(m, keyaction.Restart.Name()) {
		return ""
	}
	id, isClear := NodeToRestart(&m.Viewer)
	if !isClear && m.mustSelect(id) {
		return m.F("select %v with %s, and %s restarts it", id, m.Keys.Of(keyaction.NextNode), m.Keys.Of(keyaction.Restart))
	}
	return m.F("%s restarts %v", m.Keys.Of(keyaction.Restart), id)
}

// mustSelect reports whether the user must select a node before a key acts on it. It is false for 0, and on a touch screen,
// where each node has its own menu.
func (m *State) mustSelect(id view.NodeID) bool {
	return id != 0 && id != m.Viewer.Selected() && !m.appearance.touch
}

// RemedyFromDialog is remedy while a dialog takes the keys. closes is the action that closes the dialog.
func (m *State) RemedyFromDialog(o offer.Obstacle, closes keyaction.ID) string {
	text := m.Remedy(o)
	if text == "" || o.Remedy == offer.OtherNode {
		return text
	}
	return m.F("after %s, %s", m.Keys.Of(closes), text)
}

// Unless returns "" if the condition holds, else the text why.
func Unless(holds bool, why string) string {
	if holds {
		return ""
	}
	return why
}

// WhyBusy returns why no command can start, "" if none is running.
func WhyBusy(m *State) string {
	if m.running == nil {
		return ""
	}
	return m.F("a command is running; %s stops it", m.Keys.Of(keyaction.Leave))
}

// WhyNoChange returns why no command can change the cluster now, "" if one can. A live cluster can
// be changed only at its newest step.
func WhyNoChange(m *State) string { return cmp.Or(whyUnchangeable(m), WhyBusy(m)) }

// whyNoPut is WhyNoChange for the form of a put, whose command can wait for the keys before it.
func whyNoPut(m *State) string { return cmp.Or(whyUnchangeable(m), whyBusyWithOther(m)) }

// whyUnchangeable returns why no command can change the cluster at the shown step, "" if one can.
func whyUnchangeable(m *State) string {
	if why := whyFixed(m); why != "" {
		return why
	}
	if m.mode.Traits().RealTime && m.Viewer.Past() {
		return m.F("this is step %d; a live cluster changes only at its newest step, %s shows it", m.Viewer.At(), m.Keys.Of(keyaction.Leave))
	}
	return ""
}

// whyNoStep returns why the key "step" can do nothing now, "" if it can. While the screen plays, this key
// pauses it.
func whyNoStep(m *State) string {
	if m.Viewer.Playing() || m.replays() {
		return WhyBusy(m)
	}
	return WhyNoChange(m)
}

// whyRealTime returns why the speed cannot change, "" if it can.
func whyRealTime(m *State) string {
	return Unless(!m.mode.Traits().RealTime || m.Viewer.Past(), m.T("a live cluster runs in real time"))
}

// whyNotUp returns why the selected node is not up, "" if it is.
func whyNotUp(m *State) string {
	if why := whyNotRunning(m); why != "" || m.Viewer.Node().Up {
		return why
	}
	return m.F("%v is still starting; %s runs the next step", m.Viewer.Selected(), m.Keys.Of(keyaction.Step))
}

// whyNotRunning returns why the process of the selected node does not run, "" if it does. The node can be
// starting.
func whyNotRunning(m *State) string { return WhyStopped(m, m.Viewer.Selected()) }

// WhyStopped is whyNotRunning for any node.
func WhyStopped(m *State, id view.NodeID) string {
	switch n := m.Viewer.View().Node(id); {
	case n == nil:
		return m.F("there is no %v", id)
	case n.Remote:
		return m.F("%v runs in another process", n.ID)
	case n.Up || n.Starting():
		return ""
	case n.Removed:
		return m.F("%v was removed", id)
	case !m.Keys.Allows(m, keyaction.Restart.Name()):
		return m.F("%v is down", id)
	}
	return m.F("%v is down; %s restarts it", id, m.Keys.Of(keyaction.Restart))
}

// whyNoRestart returns why the key restarts no node, "" if it restarts one.
func whyNoRestart(m *State) string {
	down, isClear := targetOfRestart(&m.Viewer)
	if down == 0 {
		return m.T("no node is down")
	}
	return Unless(isClear, m.F("%v is selected; select %v with %s first", m.Viewer.Selected(), down, m.Keys.Of(keyaction.NextNode)))
}

// whyNoReady returns why the selected node has no Ready to process, "" if it has one.
func whyNoReady(m *State) string { return WhyNoReadyOn(m, m.Viewer.Selected()) }

// WhyNoReadyOn is whyNoReady for any node.
func WhyNoReadyOn(m *State, id view.NodeID) string {
	if n := m.Viewer.View().Node(id); n != nil && n.Threads != nil && (n.BusyLane() != view.NoLane || n.HasResponses()) {
		return ""
	}
	if why := WhyStopped(m, id); why != "" {
		return why
	}
	if n := m.Viewer.View().Node(id); n.Ready == nil && !n.ReadyWaiting {
		return m.F("%v has no Ready; %s runs the next step", n.ID, m.Keys.Of(keyaction.Step))
	}
	return ""
}

// WhyNoMessage returns why no message is selected, "" if one is.
func WhyNoMessage(m *State) string {
	return Unless(selectedMessage(&m.Viewer) != 0, m.T("no message is in flight"))
}

func whyNotInLogs(m *State) string {
	if m.Viewer.Pane() != frame.LogsPane {
		return m.F("this key works only in the logs; %s shows them", m.Keys.Of(keyaction.View(frame.LogsPage)))
	}
	return ""
}

// WhyNoOlder returns why the screen can show no older step, "" if it can.
func WhyNoOlder(m *State) string {
	switch m.Viewer.At() {
	case 0:
		return m.T("this is the first step")
	case m.Viewer.Oldest():
		return m.T("this is the oldest step that is kept")
	}
	return ""
}

// whyNoNewer returns why the screen can show no newer step, "" if it can.
func whyNoNewer(m *State) string { return Unless(m.Viewer.Past(), m.T("this is the newest step")) }

func whyNoViolation(m *State) string {
	if found := m.Lookups.Verdict(&m.Viewer); found != nil && len(found.Violations) > 0 {
		return Unless(violation(&m.Viewer) != nil, m.T("a read is wrong; :check explains it"))
	}
	return Unless(violation(&m.Viewer) != nil, m.T("no property is violated"))
}

// WorksHere reports false if the command of a key or of a menu does not work with the user's program. Of a line that is not
// complete, only the name counts.
func WorksHere(v *viewer.Viewer, line command.Line) bool {
	if !v.RunsProgram() || line.Spec == nil {
		return true
	}
	c, err := line.Command()
	if err != nil {
		c = command.Command{Spec: line.Spec}
	}
	return c.CheckProgram() == nil || v.RunsExample() && c.Spec.Does(command.TakesSnapshot)
}

// SnapshotObstacle returns the obstacle for a snapshot on a node.
func SnapshotObstacle(v *viewer.Viewer, id view.NodeID) offer.Obstacle {
	if !v.RunsExample() {
		return offer.Snapshot(v.View(), id)
	}
	if o := offer.Node(v.View(), id); o.Exists() {
		return o
	}
	return offer.Put(v.View())
}

// IsAvailable reports whether the user can use a binding in this session.
func (b *Binding) IsAvailable(m *State) bool {
	return len(b.keys) > 0 && !b.Impossible(m) && b.isReached(m)
}

// isReached reports whether the first key of a binding usually runs its action.
func (b *Binding) isReached(m *State) bool {
	if !m.HasLesson() {
		return b.Place == OnMain || b.Place == InProgram
	}
	return b.Place == OnLesson || !slices.Contains(m.Keys.Row(keyaction.LessonNext).keys, b.keys[0])
}

// WhyNoLines returns why no walk is possible, "" if one is.
func WhyNoLines(m *State) string {
	return Unless(m.Viewer.RecordsLines(), m.T("these nodes do not record their lines"))
}

// whyNoTicks returns why the steps have no ticks, "" if they have some.
func whyNoTicks(m *State) string {
	if !m.Viewer.View().IsRecorded() {
		return ""
	}
	return m.F("the files have no ticks; %s and %s show their steps", m.Keys.Of(keyaction.Back), m.Keys.Of(keyaction.Forward))
}

// whyNoReadies returns why the steps have no Readies, "" if they can have some.
func whyNoReadies(m *State) string {
	lacks := m.Viewer.Recorded() && m.Viewer.Report().Unknown.Has(view.FactReady)
	return Unless(!lacks, m.T("the files have no Readies"))
}

// whyBusyWithOther is WhyBusy, unless the running command goes to a Ready or to a tick.
func whyBusyWithOther(m *State) string {
	if m.running != nil && (m.running.line.GoesByReady() || m.running.line.GoesByTick()) {
		return ""
	}
	return WhyBusy(m)
}

// searchesProgram reports whether a key asks the question about the user's program. It then works in each view.
func (b *Binding) searchesProgram(m *State) bool {
	return b.ID == keyaction.WhatBreaks && m.Viewer.RunsProgram()
}

// whyNoReport returns why there is no report, "" if there is one.
func whyNoReport(m *State) string {
	return Unless(m.Viewer.Recorded(), m.T("only recordings of real clusters have a report"))
}

// nameKeyForReady names the key that goes to the next Ready, or to the previous one if by is -1. People try the keys for
// matches, because n is "next" in delve. It returns "" if that key does nothing.
func nameKeyForReady(m *State, by int) string {
	switch {
	case by > 0 && m.Keys.offers(m, keyaction.NextReady):
		return m.F("%s goes to the next Ready", m.Keys.Of(keyaction.NextReady))
	case by < 0 && m.Keys.offers(m, keyaction.PreviousReady):
		return m.F("%s goes to the previous Ready", m.Keys.Of(keyaction.PreviousReady))
	}
	return ""
}
