package trace

import (
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/view"
)

// put follows a put, or a change of the members, into the logs.
type put struct {
	*tracer
	// unsafe is set if a node has broken a rule, has had its own Ready loop, or has lost its disk. Raft's guarantees
	// need not hold then.
	unsafe bool
	// isIn reports whether an entry has the proposal. The entry can be nil.
	isIn func(*raftpb.Entry) bool
}

func (p *put) carries(m *view.Message) bool { return m.Type == raftpb.MsgProp && p.entryIn(m) != nil }

// entryIn returns the entry of a message that has the put, nil for none.
func (p *put) entryIn(m *view.Message) *raftpb.Entry {
	for i := range m.Entries {
		if p.isIn(&m.Entries[i]) {
			return &m.Entries[i]
		}
	}
	return nil
}

// received finds out whether raft has appended the put, or will forward it.
func (p *put) received(step int, n *view.Node, m *view.Message, events []view.Event) {
	if m == nil && p.story.OfProgram {
		p.route.heldBy = n.ID
		return
	}
	if n.Role != view.Leader {
		p.route.queued[n.ID] = true
		return
	}
	count := len(events) // the step has an event for each put of a client
	if m != nil {
		count = len(m.Entries)
	}
	for i := range min(uint64(count), n.Log.Last()) {
		if e := n.Log.Entry(n.Log.Last() - i); p.isIn(e) {
			p.appended(step, n, e)
			return
		}
	}
}

// appended handles the step in which a leader has appended an entry with the put.
func (p *put) appended(step int, n *view.Node, e *raftpb.Entry) {
	p.addEntry(e)
	p.story.Entries[len(p.story.Entries)-1].untakenBy = n.ID
	if p.story.Entries[0].is(e) {
		p.tell(step, "%v appended it to its log as %d/%d", n.ID, e.Term, e.Index)
	} else {
		p.tell(step, "%v appended it again, as %d/%d: raft does not recognize a repeated proposal", n.ID, e.Term, e.Index)
	}
}

// addEntry adds an entry with the put to the story, unless it is there already.
func (p *put) addEntry(e *raftpb.Entry) {
	if !slices.ContainsFunc(p.story.Entries, func(known *Entry) bool { return known.is(e) }) {
		p.story.Entries = append(p.story.Entries, &Entry{Term: e.Term, Index: e.Index, data: e.Data})
	}
}

func (p *put) event(step int, e *view.Event) {
	if e.Node != 0 && e.Node == p.route.heldBy {
		p.followHeld(step, e)
	}
	switch e.Kind {
	case view.Delivered:
		p.fromRemote(step, e.Message())
	case view.Ignored:
		p.ignored(step, e)
	case view.Advanced, view.GotResponses:
		p.droppedLeave(step, e.Node)
	}
	for _, entry := range p.story.Entries {
		p.inLogs(step, e, entry)
	}
}

// fromRemote looks for the put in a MsgApp of another process. The steps of that process are unknown, or can come later.
func (p *put) fromRemote(step int, m *view.Message) {
	if m.Type != raftpb.MsgApp || len(p.story.Entries) > 0 {
		return
	}
	e, from := p.entryIn(m), p.node(step, m.From)
	if e == nil || from == nil || !from.Remote {
		return
	}
	p.addEntry(e)
	if from.Unobserved() {
		clear(p.route.flying) // no step will show the arrival of the MsgProp
	}
}

// ignored tells that a node has ignored a message that would have given it the put.
func (p *put) ignored(step int, e *view.Event) {
	m := e.Message()
	missed := func(entry *Entry) bool {
		inSnapshot := m.Snapshot != nil && m.Snapshot.Index >= entry.Index && entry.committed(&p.h.Step(step).View)
		n := p.node(step, e.Node)
		return (inSnapshot || entry.isOneOf(m.Entries)) && !entry.inLogOf(n) && n.Commit < entry.Index
	}
	if slices.ContainsFunc(p.story.Entries, missed) {
		p.tellIgnored(step, e)
	}
}
