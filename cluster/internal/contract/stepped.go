package contract

import (
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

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
		m.line = &view.Source{File: m.rd.Code.File, Line: int(e.Count)}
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
		m.sentByProgram(e.Subject.(*view.Ready).Messages)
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
	part := *e.Subject.(*view.Ready)
	if k := len(part.Entries); k > 0 && !m.isOfReady(part.Entries[k-1].Index) {
		part.Entries = nil
	}
	if e.Subject = &part; len(part.Entries) > 0 || e.SavedHardState() {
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
