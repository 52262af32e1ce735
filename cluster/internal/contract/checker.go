// Package contract checks that nodes meet the obligations of the Ready contract: see rule.Obligation. It reads the
// events of steps, so the same checks serve the lab, loops in Go and recordings of other programs.
//
// A node of raftviz has an event for all that it does. In a recording, a missing event proves nothing.
package contract

import (
	"fmt"
	"slices"

	"raftviz/cluster/raftlog"
	"raftviz/cluster/rule"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// Checker checks the steps of a cluster in order. It reports the first breach of each obligation by each node. The zero
// value is ready to use.
type Checker struct {
	members []*member
	found   []*view.Breach
	// decisions has the changes of the members that a stepped program has applied or rejected.
	decisions        map[raftlog.Position]decision
	hasAppliedChange bool
}

// member is what the checker knows about a node.
type member struct {
	checker  *Checker
	id       view.NodeID
	reported []rule.Obligation
	// now is the node after the step, and before the node after its last earlier step with an event.
	now, before *view.Node
	// promised has what the node has told others. It outlives the process.
	promised promises
	// candidacy is its last election that began with an unsaved vote. It also outlives the process.
	candidacy candidacy
	// line is the statement of a stepped program that has run last, nil for other nodes.
	line *view.Source
	process
}

// Check checks the next step and returns its breaches, without Step. Only those of a stepped program have a Source.
// Nodes in other processes are checked there.
func (c *Checker) Check(s *view.Step) []*view.Breach {
	for i := range s.Events {
		e := &s.Events[i]
		if n := s.View.Node(e.Node); n != nil && !n.Remote {
			m := c.member(n.ID)
			if m.now != n {
				m.before, m.now = m.now, n
			}
			m.event(s, e)
		}
	}
	if s.Kind == view.KindTake || s.Kind == view.KindStage {
		n := s.View.Node(s.Node)
		hasEndedReady := n != nil && n.Up && n.Ready == nil
		if hasEndedReady && isUsualLoop(n) && !hasStoppedRaft(n) {
			c.member(n.ID).finished()
		}
	}
	found := c.found
	c.found = nil
	return found
}

// isUsualLoop reports whether a node runs in this process or is stepped by it, and has one loop for the whole Ready.
func isUsualLoop(n *view.Node) bool { return !n.IsRecorded() && !n.Remote && n.Threads == nil }

// Overdue says that a node has had enough time for AdvanceEach, ApplyInOrder or ApplyConfChanges, or has run for this time without a
// Tick. If the obligation is open, the next Check returns a breach.
func (c *Checker) Overdue(id view.NodeID, o rule.Obligation, waited fmt.Stringer) {
	switch m := c.member(id); {
	case o == rule.AdvanceEach && len(m.open) > 0:
		m.breachIn(m.open[0], o, say.New("its storage threads have not answered after %v", waited))
	case o == rule.ApplyInOrder && m.now != nil:
		m.breachIn(0, o, say.New("it has not applied the committed index %d after %v", m.nextToApply(m.now.Commit), waited))
	case o == rule.AdvanceEach && m.rd != nil && !m.advanced:
		m.breach(o, say.New("it has not called Advance after %v", waited))
	case o == rule.ApplyConfChanges && len(m.changes) > 0:
		m.breachIn(m.changes[0].ready, o, say.New("it has not called ApplyConfChange for %s after %v", view.SayEntry(m.changes[0].entry), waited))
	case o == rule.Tick:
		m.breachIn(0, o, say.New("it has not called Tick in %v", waited))
	}
}

func (c *Checker) member(id view.NodeID) *member {
	for _, m := range c.members {
		if m.id == id {
			return m
		}
	}
	m := &member{checker: c, id: id}
	c.members = append(c.members, m)
	return m
}

// event passes an event of the node to the check that needs it.
func (m *member) event(s *view.Step, e *view.Event) {
	if m.hasLanes() {
		m.eventInLane(s, e)
		return
	}
	switch e.Kind {
	case view.Watched, view.Wiped: // steps are missing, or a user has removed the files
		m.process, m.promised, m.candidacy = process{}, promises{}, candidacy{}
	case view.Started:
		m.started(e)
		m.checkOwnVote()
	case view.Took:
		m.took(e.Ready())
	case view.RoleChanged:
		if e.Became(view.Leader) {
			m.elected(e.Term)
		}
	}
	if m.rd != nil && m.stepped() {
		m.eventOfProgram(s, e)
	} else if m.rd != nil {
		m.eventInReady(s, e)
	}
}

// eventInReady is event for a node that has taken a Ready.
func (m *member) eventInReady(s *view.Step, e *view.Event) {
	switch e.Kind {
	case view.SavedSnapshot:
		m.snapshotUnsaved = m.snapshotUnsaved && !e.WroteSnapshotFile()
	case view.SavedWAL:
		m.savedWAL(e)
	case view.AppliedSnapshot:
		m.snapshotUnapplied, m.applied = false, e.Index
	case view.AppendedStorage:
		m.appendedStorage(e)
	case view.Sent:
		m.sent(e)
	case view.Published:
		m.published(e)
	case view.Applied:
		m.appliedEntry(e.Entry())
	case view.ConfigChanged, view.ConfigSwitched, view.ConfigRejected:
		m.appliedChange(e)
	case view.CommitAdvanced:
		m.committed(e.Index)
	case view.TriggeredSnapshot:
		m.tookSnapshot(e.Index)
	case view.Advanced:
		if m.rd.Async {
			m.answered(int(e.Index))
		} else {
			m.advance()
		}
	case view.Ended:
		m.ended = true
	case view.Stopped:
		if s.Kind == view.KindControl && e.StopCause() == view.StoppedByFailure {
			m.checkAppended(m.applied) // of a user's commands, only a snapshot needs the Storage
		}
		m.stoppedIn(s.Stage)
	}
}

// recorded reports whether the node is in a recording of another program.
func (m *member) recorded() bool { return m.now.IsRecorded() }

// breach reports a breach in the current Ready.
func (m *member) breach(o rule.Obligation, text *say.Text) { m.breachIn(m.rd.Number, o, text) }

func (m *member) breachIn(ready int, o rule.Obligation, text *say.Text) {
	if !slices.Contains(m.reported, o) {
		m.reported = append(m.reported, o)
		m.checker.found = append(m.checker.found, &view.Breach{Obligation: o, Node: m.id, Ready: ready, Source: m.line, Text: text})
	}
}
