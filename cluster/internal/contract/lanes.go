package contract

import (
	"raftviz/cluster/rule"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// This file checks a node of raftviz with AsyncStorageWrites. Its lanes work on different Readies. process.work is that
// of the append thread, and process.changes are those of the apply thread. Raft's lane sends nothing that needs a save.

// hasLanes reports whether the node had storage threads before the step.
func (m *member) hasLanes() bool { return m.before != nil && m.before.Threads != nil }

// eventInLane is event for a node with lanes.
func (m *member) eventInLane(s *view.Step, e *view.Event) {
	if s.Kind != view.KindStage || s.Node != m.id {
		return
	}
	lane := s.Stage.Lane()
	switch rd, _ := m.before.Work(lane); lane {
	case view.AppendLane:
		m.eventInAppendThread(rd, s, e)
	case view.ApplyLane:
		m.eventInApplyThread(rd, e)
	}
}

func (m *member) eventInAppendThread(rd *view.Ready, s *view.Step, e *view.Event) {
	if m.rd != rd {
		m.beginToSave(rd)
	}
	switch e.Kind {
	case view.SavedSnapshot, view.SavedWAL, view.AppliedSnapshot, view.AppendedStorage, view.Sent:
		m.eventInReady(s, e)
	case view.Responded:
		if what := m.unsaved(^uint64(0), true); what != nil {
			m.breach(rule.SaveBeforeRespond, say.New("its append thread responded before it saved %s", what))
		}
	}
}

func (m *member) eventInApplyThread(rd *view.Ready, e *view.Event) {
	switch e.Kind {
	case view.Published:
		m.changes = nil
		m.awaitChanges(rd, e.Index-uint64(e.EntryCount())) // a kept store has the entries before these
	case view.Applied:
		index := e.Entry().Index
		if index < m.lastInThread {
			m.breachIn(rd.Number, rule.ApplyInOrder, say.New("it applied index %d before index %d", m.lastInThread, index))
		}
		m.lastInThread = index
	case view.ConfigChanged, view.ConfigRejected:
		m.appliedChange(e)
	case view.TriggeredSnapshot:
		if e.Index > m.now.Applied {
			m.breachIn(rd.Number, rule.SnapshotApplied, say.New("it took a snapshot at index %d, but had applied only index %d", e.Index, m.now.Applied))
		}
	case view.Responded:
		if len(m.changes) > 0 {
			m.breachIn(rd.Number, rule.ApplyConfChanges, say.New("it did not call ApplyConfChange for %s", view.SayEntry(m.changes[0].entry)))
		}
	}
}

// saveObligation returns the obligation that a node breaches if it does not make a Ready durable.
func (m *member) saveObligation() rule.Obligation {
	if m.hasLanes() {
		return rule.SaveBeforeRespond
	}
	return rule.SaveBeforeAdvance
}
