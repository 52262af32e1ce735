package contract

import (
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/raftlog"
	"raftviz/cluster/rule"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// stepped reports whether the node is a user's program in a lab. It has an event for all that it does, except for applying.
func (m *member) stepped() bool { return m.now.Kind == view.SteppedProgram }

// eventOfProgram is eventInReady for such a node. Its calls can have any arguments.
func (m *member) eventOfProgram(s *view.Step, e *view.Event) {
	switch e.Kind {
	case view.RanStatement:
		m.line = &view.Source{File: m.rd.Code.File, Line: e.Line()}
	case view.SavedSnapshot: // the WAL syncs this record
		m.snapshotUnsaved, m.commitUnsynced = m.snapshotUnsaved && e.Index != m.rd.Snapshot.Index, false
	case view.SavedWAL:
		m.savedByProgram(*e)
	case view.AppendedStorage:
		if m.isOfReady(e.Index) {
			m.appendedStorage(e)
		}
	case view.Sent:
		m.sent(e)
		m.sentByProgram(e.Ready().Messages)
	case view.ConfigChanged, view.ConfigRejected:
		m.decidedByProgram(e)
		m.appliedChange(e)
	case view.Stopped, view.ConfigSwitched:
	default:
		m.eventInReady(s, e)
	}
}

// isOfReady reports whether the Ready has an entry to save at an index.
func (w *work) isOfReady(index uint64) bool {
	es := w.rd.Entries
	return len(es) > 0 && es[0].Index <= index && index <= es[len(es)-1].Index
}

func (m *member) savedByProgram(e view.Event) {
	m.commitUnsynced = !e.Synced && m.rd.Snapshot != nil
	part := *e.Ready()
	if k := len(part.Entries); k > 0 && !m.isOfReady(part.Entries[k-1].Index) {
		part.Entries = nil
	}
	e.SetSubject(&part)
	if len(part.Entries) > 0 || e.SavedHardState() {
		m.savedWAL(&e)
	}
}

// sentByProgram checks the acknowledgement of a snapshot. A restart uses a snapshot only up to the commit index in the WAL.
func (m *member) sentByProgram(sent []*view.Message) {
	for _, x := range sent {
		switch {
		case x.Type == raftpb.MsgSnap: // it is a copy of the Ready's message
			m.unsent = slices.DeleteFunc(m.unsent, func(other *view.Message) bool { return other.ID == x.ID })
		case x.Type == raftpb.MsgAppResp && !x.Reject && m.commitUnsynced && x.Index >= m.rd.Snapshot.Index:
			m.breach(rule.SaveBeforeSend, say.New("it acknowledged %s before an fsync of its commit index, which wal.Save only buffers", m.saySnapshot()))
		}
	}
}

// decision says what the first node has done with a committed change of the members.
type decision struct {
	node      view.NodeID
	isApplied bool
}

// decidedByProgram checks that all nodes apply a change, or that all reject it. raft lets a program reject any change
// (Node.ApplyConfChange). But a program that has never applied one has forgotten the call.
func (m *member) decidedByProgram(e *view.Event) {
	c, entry := m.checker, e.Entry()
	at, own := raftlog.At(entry.Term, entry.Index), decision{m.id, e.Kind == view.ConfigChanged}
	first, isDecided := c.decisions[at]
	switch {
	case isDecided && own.isApplied && !first.isApplied:
		m.breach(rule.ApplyConfChanges, say.New("it applied %s, which %v has rejected", view.SayEntry(entry), first.node))
	case isDecided && !own.isApplied && first.isApplied:
		m.breach(rule.ApplyConfChanges, say.New("it rejected %s, which %v has applied", view.SayEntry(entry), first.node))
	case e.RejectedByProgram() && !c.hasAppliedChange:
		m.breach(rule.ApplyConfChanges, say.New("it did not call ApplyConfChange for %s", view.SayEntry(entry)))
	}
	c.hasAppliedChange = c.hasAppliedChange || own.isApplied
	if c.decisions == nil {
		c.decisions = map[raftlog.Position]decision{}
	}
	if !isDecided {
		c.decisions[at] = own
	}
}

// hasStoppedRaft reports whether a stepped program has called Node.Stop. Its later calls have no events.
func hasStoppedRaft(n *view.Node) bool { return n.Waiting != nil && n.Waiting.StoppedAt != nil }
