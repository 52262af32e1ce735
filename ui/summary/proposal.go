package summary

import (
	"bytes"
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/history"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/kv"
)

// proposal is a log entry with a put. id is the ID of the request.
type proposal struct {
	id uint64
	*raftpb.Entry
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
func (s *Summary) addPut(r *view.Request, step int, entries []raftpb.Entry) {
	if s.putSteps == nil {
		s.putSteps = map[uint64]int{}
	}
	s.putSteps[r.ID] = step
	first, _ := s.AskedIn(step)
	if i := len(s.Operations) - 1 - first; i < len(entries) {
		s.proposals = append(s.proposals, proposal{r.ID, &entries[i]})
	} else {
		s.Operations[len(s.Operations)-1].forwarded = 1
	}
}

// addForwarded notes the entries that a leader has appended for a MsgProp.
func (s *Summary) addForwarded(entries []raftpb.Entry) {
	for i := range entries {
		if o := s.putIn(&entries[i]); o != nil {
			o.forwarded--
			s.proposals = append(s.proposals, proposal{o.ID, &entries[i]})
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
	p, err := kv.Decode(e.Data)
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

// undecided reports whether a put can still commit: it has an entry at an index that is not committed, or it is on its
// way to a leader.
func (s *Summary) undecided(o *Operation) bool {
	return o.forwarded > 0 || slices.ContainsFunc(s.proposals, func(p proposal) bool { return p.id == o.ID })
}

// decide is called when the cluster may have committed entries. It finds the puts that are committed, and those that can
// no longer commit, because other entries were committed in their places.
func (s *Summary) decide(step *view.Step) {
	var replaced []proposal
	open := s.proposals[:0]
	for _, p := range s.proposals {
		if p.Index > step.Committed.Index || hasTwinCommitted(&step.View, p.Entry) {
			open = append(open, p)
			continue
		}
		switch o, term := s.put(p.id), step.CommittedTerm(p.Index); {
		case o == nil || o.Committed > 0 || term == 0:
		case term == p.Term:
			o.Committed, o.Term, o.Index = step.View.Step, p.Term, p.Index
		default:
			replaced = append(replaced, p)
		}
	}
	s.proposals = open
	for _, p := range replaced {
		o := s.put(p.id)
		if o.Committed > 0 || s.undecided(o) {
			continue // a duplicate of it is committed, or can still commit
		}
		o.Overwritten, o.Term, o.Index = step.View.Step, step.CommittedTerm(p.Index), p.Index
		if o.Fate == Pending {
			o.End, o.Fate = step.View.Step, Overwritten
		}
	}
}

// hasTwinCommitted reports whether nodes have committed an entry with the term and the index of e, but only with other
// data. This is possible after a broken rule or a lost disk, and e can then still commit too.
func hasTwinCommitted(v *view.View, e *raftpb.Entry) (twin bool) {
	for _, n := range v.Nodes {
		if own := n.Log.Entry(e.Index); own != nil && own.Term == e.Term && n.Commit >= e.Index {
			if bytes.Equal(own.Data, e.Data) {
				return false
			}
			twin = true
		}
	}
	return twin
}

// loseProposal is called when a message was lost. If a node has forwarded puts with it, they are lost too,
// because raft does not send them again.
func (s *Summary) loseProposal(step *view.Step, m *view.Message, why *say.Text) {
	for _, o := range s.putsIn(m) {
		o.forwarded--
		if o.Fate == Pending && o.Committed == 0 && !s.undecided(o) {
			o.End, o.Fate, o.Why = step.View.Step, Lost, say.New("#%d %v->%v %v: %s", m.ID, m.From, m.To, m.Type, why)
		}
	}
}
