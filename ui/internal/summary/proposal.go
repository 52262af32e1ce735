package summary

import (
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/explain/trace"
	"raftviz/cluster/history"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/kv"
)

// proposal has the log entries of a put whose fate is open. id is the ID of the request.
type proposal struct {
	id      uint64
	entries []raftpb.Entry
}

// isAhead reports whether all entries follow the committed ones, in index and term. Most proposals are such, and need no
// decision yet.
func (p proposal) isAhead(c view.Committed) bool {
	return !slices.ContainsFunc(p.entries, func(e raftpb.Entry) bool { return e.Index <= c.Index || e.Term < c.Term(c.Index) })
}

// appended returns the entries that node id has appended to its log in a step, if it leads.
func appended(kept *history.Kept, step int, id view.NodeID) []raftpb.Entry {
	was, n := kept.Step(step-1).View.Node(id), kept.Step(step).View.Node(id)
	if was == nil || n == nil || n.Role != view.Leader || n.Log.Entry(was.Log.Last()+1) == nil {
		return nil
	}
	return n.Log.Slice(was.Log.Last()+1, int(n.Log.Last()-was.Log.Last()))
}

// addPut notes the newest operation, which is the put r. entries are those of all puts of its step, or none.
func (s *Summary) addPut(r *view.Request, step *view.Step, entries []raftpb.Entry) {
	if s.putSteps == nil {
		s.putSteps = map[uint64]int{}
	}
	s.putSteps[r.ID] = step.View.Step
	o := &s.Operations[len(s.Operations)-1]
	o.way = &way{}
	s.receive(r.Node, o)
	first, _ := s.AskedIn(step.View.Step)
	if i := len(s.Operations) - 1 - first; i < len(entries) {
		s.addEntry(step, o, entries[i:i+1])
	} else {
		o.forwarded = 1
	}
}

// addForwarded notes the entries that a leader has appended for the MsgProp m. Without entries, the receiver has refused
// it, or forwards it again.
func (s *Summary) addForwarded(step *view.Step, m *view.Message, entries []raftpb.Entry) {
	if len(entries) == 0 && !slices.ContainsFunc(step.Events, func(e view.Event) bool { return e.Kind == view.Refused }) {
		for _, o := range s.putsIn(m) {
			s.receive(m.To, o)
		}
	}
	for i := range entries {
		if o := s.putIn(&entries[i]); o != nil {
			o.forwarded--
			s.receive(m.To, o)
			s.addEntry(step, o, entries[i:i+1])
		}
	}
}

// put returns the put with an ID, nil if there is none.
func (s *Summary) put(id uint64) *Operation {
	if step, ok := s.putSteps[id]; ok {
		if i, ok := s.Find(step, id); ok {
			return &s.Operations[i]
		}
	}
	return nil
}

// putIn returns the operation whose put is in a log entry, nil if there is none.
func (s *Summary) putIn(e *raftpb.Entry) *Operation {
	p, err := kv.Peek(e.Data, 0)
	if err != nil || e.Type != raftpb.EntryNormal {
		return nil
	}
	return s.put(p.ID)
}

// putsIn returns the operations whose puts a message forwards.
func (s *Summary) putsIn(m *view.Message) (puts []*Operation) {
	if m.Type != raftpb.MsgProp {
		return nil
	}
	for i := range m.Entries {
		if o := s.putIn(&m.Entries[i]); o != nil {
			puts = append(puts, o)
		}
	}
	return puts
}

// addEntry notes the entry that a leader has appended for a put. A leader of an old term can append one that is
// impossible at once.
func (s *Summary) addEntry(step *view.Step, o *Operation, entry []raftpb.Entry) {
	if o.way != nil {
		o.way.entries = append(o.way.entries, entry...)
	}
	p := proposal{o.ID, entry}
	if o.ownIndex == 0 {
		o.ownTerm, o.ownIndex = entry[0].Term, entry[0].Index
	} else if i := slices.IndexFunc(s.proposals, func(p proposal) bool { return p.id == o.ID }); i >= 0 {
		p.entries = slices.Concat(s.proposals[i].entries, entry) // its MsgProp was duplicated
		s.proposals = slices.Delete(s.proposals, i, i+1)
	}
	if !s.decide(step, p) {
		s.proposals = append(s.proposals, p)
	}
}

// decideAll removes the proposals whose fate is not open any more.
func (s *Summary) decideAll(step *view.Step) {
	s.proposals = slices.DeleteFunc(s.proposals, func(p proposal) bool { return s.decide(step, p) })
}

// decide notes the fate of a put in its operation. It returns false while the fate is open.
func (s *Summary) decide(step *view.Step, p proposal) bool {
	if p.isAhead(step.Committed) {
		return false
	}
	o := s.put(p.id)
	if o == nil || o.Committed > 0 {
		return true
	}
	fate, term, index := trace.FateOf(&step.View, p.entries, o.forwarded > 0)
	switch fate {
	case trace.Committed:
		o.Committed, o.Term, o.Index = step.View.Step, term, index
		o.way = nil
	case trace.Impossible:
		o.Overwritten, o.Term, o.Index = step.View.Step, term, index
		if o.Fate == Pending {
			o.End, o.Fate = step.View.Step, Overwritten
		}
	}
	return fate != trace.Open
}

// loseProposal is called when a message was lost. If a node has forwarded puts with it, they are lost too,
// because raft does not send them again.
func (s *Summary) loseProposal(step *view.Step, m *view.Message, why *say.Text) {
	for _, o := range s.putsIn(m) {
		o.forwarded--
		if o.ownIndex > 0 {
			s.decideAll(step)
		} else if o.Fate == Pending && o.forwarded <= 0 {
			o.End, o.Fate, o.Why = step.View.Step, Lost, say.New("#%d %v->%v %v: %s", m.ID, m.From, m.To, m.Type, why)
		}
	}
}
