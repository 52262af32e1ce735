package summary

import (
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/explain/trace"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// way has the facts about an uncommitted put that trace.IsGone needs besides a view. Only a put that is shown is searched
// for, because thousands can wait in a live cluster.
type way struct {
	// entries are those that leaders have appended for the put.
	entries []raftpb.Entry
	// untaken counts the times that raft has received the put, and has not put it into a Ready yet. taken is the last step
	// that has lowered the count.
	untaken, taken int
}

// receive notes that the raft of a node has got a put.
func (s *Summary) receive(id view.NodeID, o *Operation) {
	if o.way == nil {
		return
	}
	if s.untaken == nil {
		s.untaken = map[view.NodeID][]*way{}
	}
	o.way.untaken++
	s.untaken[id] = append(s.untaken[id], o.way)
}

// followWays notes the events after which a view shows all puts of a node, and the first one that voids Raft's guarantees.
func (s *Summary) followWays(step int, e *view.Event) {
	switch e.Kind {
	case view.Took, view.Crashed, view.Stopped, view.Ended:
		for _, w := range s.untaken[e.Node] {
			w.untaken, w.taken = w.untaken-1, step
		}
		delete(s.untaken, e.Node)
	}
	if s.unsafe == 0 && e.Kind.VoidsGuarantees() {
		s.unsafe = step
	}
}

// isGone reports whether a put was never committed, and nothing in a view has it any more.
func (o *Operation) isGone(v *view.View) bool {
	w := o.way
	return w != nil && w.untaken == 0 && w.taken <= v.Step && trace.IsGone(v, o.Request, w.entries)
}

// FateIn is FateAt for the step of a view. It also finds a put that was lost without an event of its own.
func (o *Operation) FateIn(v *view.View) Fate {
	fate := o.FateAt(v.Step)
	if fate == Pending && o.isGone(v) {
		return Lost
	}
	return fate
}

// FateOfPut returns the fate that trace.Story has for a put at the step of a view. It is unknown if the request is not kept.
func (s *Summary) FateOfPut(v *view.View, r *view.Request) trace.Fate {
	i, ok := s.Find(r.Step, r.ID)
	if !ok {
		return trace.Unknown
	}
	o, fate := &s.Operations[i], trace.Open
	appendedElsewhere := o.ownIndex == 0 && o.FateAt(v.Step) == Acknowledged
	switch {
	case o.Committed > 0 && o.Committed <= v.Step, appendedElsewhere:
		return trace.Committed
	case o.FateAt(v.Step) == Overwritten:
		fate = trace.Impossible
	case o.way == nil && o.Committed == 0:
		return trace.Unknown
	}
	return fate.Given(v, o.isGone(v), s.unsafe > 0 && s.unsafe <= v.Step)
}

// OutcomeOf is Operation.OutcomeIn, but it also says if the client has its 204.
func (s *Summary) OutcomeOf(v *view.View, o *Operation) say.Sayer {
	if !o.Has204() && !s.HasLate204(o.Request, v.Step) {
		return o.OutcomeIn(v)
	}
	answered := s.FateOfPut(v, o.Request).After204()
	if o.FateAt(v.Step) == Overwritten {
		return say.New("%s: %s", answered, o.OutcomeIn(v))
	}
	return answered
}

// HasAnsweredRead reports whether a linearizable read has got its answer up to a step.
func (s *Summary) HasAnsweredRead(step int) bool {
	return slices.ContainsFunc(s.OperationsUpTo(step), func(o Operation) bool { return o.Kind == view.ReadRequest && o.FateAt(step) == Acknowledged })
}

// AppendedAt returns the index of the first entry that a leader has appended for a put, 0 for none.
func (o *Operation) AppendedAt() uint64 { return o.ownIndex }

// Has204 reports whether the client of a put has got its answer without waiting.
func (o *Operation) Has204() bool { return o.NoWait && o.Fate != Refused }

// HasLate204 reports whether a put that has hung in a user's program has got its answer up to a step, before its commit.
// From then on it is like one with NoWait.
func (s *Summary) HasLate204(r *view.Request, step int) bool {
	if !s.hasLate204 {
		return false
	}
	i, ok := s.Find(r.Step, r.ID)
	return ok && 0 < s.Operations[i].late204 && s.Operations[i].late204 <= step
}

// noteLate204 reads the subject of an Answered event, which is nil unless a put has got its answer before the commit.
func (s *Summary) noteLate204(step int, r *view.Request) {
	if r == nil || r.NoWait {
		return
	}
	if i, ok := s.Find(r.Step, r.ID); ok {
		s.Operations[i].late204, s.hasLate204 = step, true
	}
}
