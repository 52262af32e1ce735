package summary

import (
	"cmp"
	"slices"
	"sort"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/history"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// Operation is a client's request with its result. It is a put, a linearizable read through
// ReadIndex, or a get from the store of one node.
type Operation struct {
	// Request includes the answer to a read.
	*view.Request
	// Asked is the step in which the client made the request. End is the step in which the
	// operation ended, 0 while Fate is Pending.
	Asked, End int
	Fate       Fate
	// Overwritten is the step from which a put is trace.Impossible, 0 for none: another entry is committed in its place,
	// or an entry of a later term before it.
	Overwritten int
	// Committed is the step in which the cluster has committed a put, 0 for none.
	Committed int
	// Term and Index are the log position of a committed put, or of the entry that has overwritten it.
	Term, Index uint64
	// AcknowledgedTerm and AcknowledgedIndex are the entry with which a put was acknowledged. They stay if it is overwritten.
	AcknowledgedTerm, AcknowledgedIndex uint64
	// Why says why the client got no answer. It is nil if they got one.
	Why *say.Text
	// Stale is set for a get or a read that returned an old value. It has the newest value, and a node that had
	// it: "n1 had x=2".
	Stale *say.Text
	// Status is the HTTP error with which a user's program has answered a Lost operation, 0 for none.
	Status int

	// late204 is the step in which a user's program has answered a put before its commit, if the put has hung until then.
	late204 int
	// applied is the applied index of the node that has answered a get or a read.
	applied uint64
	// forwarded is the number of MsgProps with a put that are on their way to a leader. A user can duplicate them.
	forwarded int
	// ownTerm and ownIndex are the first entry that a leader has appended for a put, 0/0 for none.
	ownTerm, ownIndex uint64
	// way is set for a put until it is committed, or until steps are missing.
	way *way
}

// Fate says how an operation has ended.
type Fate uint8

// The fates.
const (
	Pending Fate = iota
	Acknowledged
	// Lost means that the client gets no answer. The operation may still take effect.
	Lost
	// Refused means that raft dropped the proposal. It never takes effect.
	Refused
	// Overwritten means that a put conflicts with a committed entry. It never takes effect.
	Overwritten
)

var fateNames = [...]say.Word{"pending", "acknowledged", "lost", "refused", "overwritten"}

func (f Fate) String() string { return string(fateNames[f]) }

// In returns the fate in the language of the printer.
func (f Fate) In(p say.Printer) string { return fateNames[f].In(p) }

// FateAt returns the fate of the operation after a step. The step must not be before Asked.
func (o *Operation) FateAt(step int) Fate {
	switch {
	case o.Overwritten > 0 && step >= o.Overwritten:
		return Overwritten
	case step < o.End:
		return Pending
	}
	return o.Fate
}

// Outcome returns the fate of the operation after a step. If another entry was committed in the place of a
// put, it names that entry: "3/7 is committed instead". Nodes can still have the put in their logs then.
func (o *Operation) Outcome(step int) say.Sayer {
	if fate := o.FateAt(step); fate != Overwritten {
		return fate
	}
	conflict := view.SaySuperseded(o.Term, o.Index, o.ownIndex)
	if o.Fate == Acknowledged {
		return say.New("acknowledged, but %s", conflict)
	}
	return conflict
}

// OutcomeIn is Outcome for the step of a view. Of the committed entries that conflict with a put, Outcome names the first,
// and OutcomeIn the closest, as the logs and trace do.
func (o Operation) OutcomeIn(v *view.View) say.Sayer {
	if fate := o.FateIn(v); fate != Overwritten {
		return fate
	}
	if term, index := v.SupersededBy(o.ownTerm, o.ownIndex); index != 0 {
		o.Term, o.Index = term, index
	}
	return o.Outcome(v.Step)
}

// Reason says why the client has got no answer up to a step. It is nil if they have got one.
func (o *Operation) Reason(step int) *say.Text {
	if o.Fate == Lost && o.Committed > 0 && step >= o.Committed {
		return say.New("the put is committed")
	}
	return o.Why
}

// ReasonIn is Reason for the step of a view: see FateIn.
func (o *Operation) ReasonIn(v *view.View) *say.Text {
	switch {
	case o.FateAt(v.Step) != Pending && !o.Has204():
		return o.Reason(v.Step)
	case o.isGone(v):
		return say.New("no log or message has it")
	}
	return nil
}

// addOperation adds an operation if the event is its request. If the event is the end of an
// operation, addOperation records the result.
func (s *Summary) addOperation(kept *history.Kept, step int, e *view.Event) {
	r := e.Request()
	switch e.Kind {
	case view.Proposed:
		s.Operations = append(s.Operations, Operation{Request: r, Asked: step})
		if r.Kind == view.PutRequest {
			s.addPut(r, kept.Step(step), appended(kept, step, e.Node))
		}
	case view.Delivered:
		if m := e.Message(); m.Type == raftpb.MsgProp {
			s.addForwarded(kept.Step(step), m, appended(kept, step, m.To))
		}
	case view.Duplicated:
		for _, o := range s.putsIn(e.Message()) {
			o.forwarded++
		}
	case view.CommitAdvanced:
		s.decideAll(kept.Step(step))
	case view.SavedWAL:
		// The commit of a sole voter counts only when the entry is saved.
		if now := kept.Step(step); now.Committed.Index > kept.Step(step-1).Committed.Index {
			s.decideAll(now)
		}
	case view.Lost:
		s.loseProposal(kept.Step(step), e.Message(), e.Reason)
	case view.Dropped:
		s.loseProposal(kept.Step(step), e.Message(), say.New("a user dropped it"))
	case view.Got:
		s.Operations = append(s.Operations, Operation{Request: r, Asked: step, End: step, Fate: Acknowledged})
		s.markStale(kept, step, r)
	case view.Acknowledged:
		s.end(step, r, e, Acknowledged)
		s.markStale(kept, step, r)
	case view.Answered:
		s.noteLate204(step, r)
	case view.Abandoned:
		s.end(step, r, e, Lost)
	case view.Refused:
		s.refuse(kept, step, e)
	}
}

// refuse reads a Refused event. Raft refuses all requests of a step together, in that step. The other refusals are of
// forwarded puts, or not about requests.
func (s *Summary) refuse(kept *history.Kept, step int, e *view.Event) {
	if i, ok := s.AskedIn(step); ok && s.Operations[i].Node == e.Node {
		for _, o := range s.Operations[i:] {
			s.end(step, o.Request, e, Refused)
		}
	} else if m := kept.Step(step).Message; m != nil {
		s.loseProposal(kept.Step(step), m, e.Reason)
	}
}

// end records the result of an operation if it is still pending. After a violation of safety, an overwritten put can
// still be acknowledged.
func (s *Summary) end(step int, r *view.Request, e *view.Event, fate Fate) {
	i, ok := s.Find(r.Step, r.ID)
	if !ok || s.Operations[i].Fate != Pending && fate != Acknowledged {
		return
	}
	o := &s.Operations[i]
	o.Request, o.End, o.Fate = r, step, fate
	if fate == Acknowledged {
		o.Term, o.Index, o.AcknowledgedTerm, o.AcknowledgedIndex = e.Term, e.Index, e.Term, e.Index
		o.Overwritten, o.Why = 0, nil
		s.highestAcknowledged = max(s.highestAcknowledged, e.Index)
	} else {
		o.Why = e.Reason
	}
	if e.Kind == view.Abandoned {
		o.Status = e.HTTPStatus()
	}
}

// AskedIn returns the position in Operations of the first request that clients made in a step. ok is
// false if there was none. Only a step of a live cluster can have several.
func (s *Summary) AskedIn(step int) (i int, ok bool) { return s.Find(step, 0) }

// Find returns the position in Operations of the request with an ID that a client made in a step. ok is false if
// there was none. The ID 0 stands for the first request of the step.
func (s *Summary) Find(step int, id uint64) (i int, ok bool) {
	return sort.Find(len(s.Operations), func(i int) int {
		if asked := s.Operations[i].Asked; asked != step || id == 0 {
			return step - asked
		}
		return cmp.Compare(id, s.Operations[i].ID)
	})
}

// Refusal is a configuration change that failed.
type Refusal struct {
	Step int
	// Node refused the change, or did not apply it.
	Node view.NodeID
	// Change describes the change. It is nil if another node proposed it, or if it was already
	// committed, because the step does not say then which change it was.
	Change *say.Text
	// Index is the index of the change if it was committed, but could not be applied. Otherwise,
	// it is 0.
	Index uint64
	// Why says why the change failed.
	Why *say.Text
}

// addRefusal adds the refusal that an event reports.
func (s *Summary) addRefusal(kept *history.Kept, step int, e *view.Event) {
	r := Refusal{Step: step, Node: e.Node, Why: e.Reason}
	switch e.Kind {
	case view.ConfigRejected:
		r.Index = e.Index
	case view.Refused:
		events := kept.Step(step).Events
		if i := slices.IndexFunc(events, func(e view.Event) bool { return e.Kind == view.ConfigProposed }); i >= 0 {
			r.Change = events[i].Reason
		}
		if r.Change == nil && !e.ReplacedChange() {
			return // not a configuration change
		}
	default:
		return
	}
	s.Refusals = append(s.Refusals, r)
}
