package screen

import (
	"cmp"

	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/screen/keyaction"
)

// This file has the reasons why a key can do nothing.

// Unless returns "" if the condition holds, else the text why.
func Unless(holds bool, why string) string {
	if holds {
		return ""
	}
	return why
}

// WhyBusy returns why no command can start, "" if none is running.
func WhyBusy(m *Model) string {
	if m.running == nil {
		return ""
	}
	return m.F("a command is running; %s stops it", m.KeyOf(keyaction.Leave))
}

// whyNoChange returns why no command can change the cluster now, "" if one can. A live cluster can
// be changed only at its newest step.
func whyNoChange(m *Model) string { return cmp.Or(whyUnchangeable(m), WhyBusy(m)) }

// whyNoPut is whyNoChange for the form of a put, whose command can wait for the keys before it.
func whyNoPut(m *Model) string { return cmp.Or(whyUnchangeable(m), whyBusyWithOther(m)) }

// whyUnchangeable returns why no command can change the cluster at the shown step, "" if one can.
func whyUnchangeable(m *Model) string {
	if why := whyFixed(m); why != "" {
		return why
	}
	if m.mode.Traits().realTime && m.Past() {
		return m.F("this is step %d; a live cluster changes only at its newest step, %s shows it", m.at, m.KeyOf(keyaction.Leave))
	}
	return ""
}

// whyNoStep returns why the key "step" can do nothing now, "" if it can. While the screen plays, this key
// pauses it.
func whyNoStep(m *Model) string {
	if m.playing() || m.replays() {
		return WhyBusy(m)
	}
	return whyNoChange(m)
}

// whyRealTime returns why the speed cannot change, "" if it can.
func whyRealTime(m *Model) string {
	return Unless(!m.mode.Traits().realTime || m.Past(), m.T("a live cluster runs in real time"))
}

// whyNoNode returns why no command can act on a node, "" if this process runs the node.
func whyNoNode(m *Model, id view.NodeID) string {
	switch n := m.view().Node(id); {
	case n == nil:
		return m.F("there is no %v", id)
	case n.Remote:
		return m.F("%v runs in another process", n.ID)
	}
	return ""
}

// whyNotUp returns why the selected node is not up, "" if it is.
func whyNotUp(m *Model) string {
	if why := whyNotRunning(m); why != "" || m.node().Up {
		return why
	}
	return m.F("%v is still starting; %s runs the next step", m.selected, m.KeyOf(keyaction.Step))
}

// whyNotRunning returns why the process of the selected node does not run, "" if it does. The node can be
// starting.
func whyNotRunning(m *Model) string { return whyStopped(m, m.selected) }

func whyStopped(m *Model, id view.NodeID) string {
	n := m.view().Node(id)
	if why := whyNoNode(m, id); why != "" || n.Up || n.Starting() {
		return why
	}
	if n.Removed {
		return m.F("%v was removed", id)
	}
	if !m.Allows(keyaction.Restart.Name()) {
		return m.F("%v is down", id)
	}
	return m.F("%v is down; %s restarts it", id, m.KeyOf(keyaction.Restart))
}

// whyNoRestart returns why the key restarts no node, "" if it restarts one.
func whyNoRestart(m *Model) string {
	down, isClear := m.targetOfRestart()
	if down == 0 {
		return m.T("no node is down")
	}
	return Unless(isClear, m.F("%v is selected; select %v with %s first", m.selected, down, m.KeyOf(keyaction.NextNode)))
}

// whyNoReady returns why the selected node has no Ready to process, "" if it has one.
func whyNoReady(m *Model) string { return whyNoReadyOn(m, m.selected) }

func whyNoReadyOn(m *Model, id view.NodeID) string {
	if n := m.view().Node(id); n != nil && n.Threads != nil && (n.BusyLane() != view.NoLane || n.HasResponses()) {
		return ""
	}
	if why := whyStopped(m, id); why != "" {
		return why
	}
	if n := m.view().Node(id); n.Ready == nil && !n.ReadyWaiting {
		return m.F("%v has no Ready; %s runs the next step", n.ID, m.KeyOf(keyaction.Step))
	}
	return ""
}

func whyNoMessage(m *Model) string { return Unless(m.message() != 0, m.T("no message is in flight")) }

func whyNotInLogs(m *Model) string {
	if m.pane() != frame.LogsPane {
		return m.F("this key works only in the logs; %s shows them", m.KeyOf(keyaction.View(frame.LogsPage)))
	}
	return ""
}

// WhyNoOlder returns why the screen can show no older step, "" if it can.
func WhyNoOlder(m *Model) string {
	switch m.at {
	case 0:
		return m.T("this is the first step")
	case m.trace.oldest:
		return m.T("this is the oldest step that is kept")
	}
	return ""
}

// WhyNoNewer returns why the screen can show no newer step, "" if it can.
func WhyNoNewer(m *Model) string { return Unless(m.Past(), m.T("this is the newest step")) }

func whyNoViolation(m *Model) string {
	if found := m.shownVerdict(); found != nil && len(found.Violations) > 0 {
		return Unless(m.violation() != nil, m.T("a read is wrong; :check explains it"))
	}
	return Unless(m.violation() != nil, m.T("no property is violated"))
}
