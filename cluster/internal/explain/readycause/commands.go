package readycause

import (
	"cmp"
	"raftviz/cluster/history"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// WhyReady returns the output of "why ready" after a step. The node must exist. 0 stands for the one that has acted last.
func WhyReady(h *history.Kept, at int, id view.NodeID) say.Sayer {
	f := At(h, at)
	if id == 0 && f.unobserved(0) == nil {
		id = f.actingNode()
	}
	if why := f.unobserved(id); why != nil {
		return say.Line("%s", why)
	}
	var l say.Lines
	filling, noReady := f.current(id), f.NoReady(id)
	endsWithout := noReady != nil && noReady[0].Step == h.BeforeArrivals(at) && !hasWork(h.Step(at).View.Node(id))
	switch {
	case filling == nil:
		write(&l, noReady)
		sayNoReadyYet(&l, h.Step(at).View.Node(id))
	case endsWithout:
		write(&l, noReady)
		l.Linef("the previous Ready of %v was #%d, in step %d; other calls had filled it:", id, filling.Ready.Number, filling.Taken)
		write(&l, f.notesOfFilling(filling, ""))
	default:
		l.Append(f.sayFilling(filling))
		write(&l, noReady)
	}
	return &l
}

// sayNoReadyYet answers for a node that has taken no Ready since its start.
func sayNoReadyYet(l *say.Lines, n *view.Node) {
	l.Linef("%v has no Ready, and no kept step since its start has taken one", n.ID)
	if n.Up && !n.HidesApplying() && n.Applied >= n.Commit {
		l.Linef("  %s", say.New("it has no entries to apply: its commit index is %d, and it has applied index %d", n.Commit, n.Applied))
	}
}

// WhyNumberedReady is WhyReady for the node's Ready with a number.
func WhyNumberedReady(h *history.Kept, at int, id view.NodeID, number int) say.Sayer {
	f := At(h, at)
	if why := f.unobserved(id); why != nil {
		return say.Line("%s", why)
	}
	filling := OfReady(h, at, id, number)
	if filling == nil {
		return say.Line("no kept step since the start of %v has taken its Ready #%d", id, number)
	}
	return f.sayFilling(filling)
}

func (f Finder) sayFilling(filling *Filling) say.Sayer {
	var l say.Lines
	if id := filling.Node; filling.Taken == 0 {
		l.Linef("a Ready waits on %v; these calls into raft have filled it:", id)
	} else {
		l.Linef("%v took Ready #%d in step %d; these calls into raft had filled it:", id, filling.Ready.Number, filling.Taken)
	}
	write(&l, f.notesOfFilling(filling, ""))
	return &l
}

// actingNode returns the node of the last step that has worked on a Ready, or has left one waiting. The node of the
// finder's step comes first if that step was a command of its own, which has led to no Ready.
func (f Finder) actingNode() view.NodeID {
	s := f.h.Step(f.at)
	if isAlone := s.Command != f.h.Step(f.at-1).Command; isAlone && s.Node != 0 && f.lastFruitless(s.Node) != nil {
		return s.Node
	}
	for at := f.at; at >= f.h.Oldest(); at-- {
		s := f.h.Step(at)
		if n := s.View.Node(s.Node); n != nil && (s.Kind.IsWork() || n.ReadyWaiting) {
			return n.ID
		}
	}
	return f.h.Step(f.at).Nodes[0].ID
}

// current returns the filling of the Ready whose stage the step has run. Without one, it is that of the Ready that waits on
// the node, or else of its last one.
func (f Finder) current(id view.NodeID) *Filling {
	s := f.h.Step(f.at)
	if s.Node == id && s.Kind == view.KindStage && s.Stage != view.Advance {
		if rd := workedOn(f.h, s); rd != nil {
			return OfReady(f.h, f.at, id, rd.Number)
		}
	}
	if waiting := OfWaiting(f.h, f.at, id); waiting != nil {
		return waiting
	}
	return OfReady(f.h, f.at, id, 0)
}

// StackHint names the step whose stack explains the Ready that a step has taken or processed, nil for none.
func StackHint(h *history.Kept, at int) say.Sayer {
	s := h.Step(at)
	rd := cmp.Or(takenIn(s), workedOn(h, s))
	if rd == nil {
		return nil
	}
	f := OfReady(h, at, s.Node, rd.Number)
	if f == nil || len(f.Parts) == 0 {
		return nil
	}
	return say.New("for the last call that filled Ready #%d, try: stack %d", rd.Number, f.Parts[len(f.Parts)-1].Step)
}

// Explanation has the parts of the output of "why message".
type Explanation struct {
	// Summary says what began the message, and what became of it.
	Summary say.Lines
	// Sender is the call that has made the message, nil for none. Calls lists all that have led to it.
	Sender *say.Text
	Calls  say.Lines
}

// WhyMessage explains a message after a step.
func WhyMessage(h *history.Kept, at, number int) (*Explanation, error) {
	f, e := At(h, at), &Explanation{}
	if why := f.unobserved(0); why != nil {
		e.Summary.Linef("%s", why)
		return e, nil
	}
	c := OfMessage(h, at, number)
	if c == nil {
		return nil, say.Errorf(`why: steps %d-%d have no message #%d; "show messages" and "show ready N" have the numbers`, h.Oldest(), at, number)
	}
	e.Summary.Linef("message #%d: %s", number, sayOrigin(h, c))
	write(&e.Summary, []Note{f.fate(number)})
	if notes := f.notesOfLinks(c.Links...); len(notes) > 0 {
		e.Sender = say.New("%s", say.Join(append([]say.Sayer{notes[0].Heading}, notes[0].Details...), "; "))
		e.Calls.Linef("these calls have led to it, the newest first:")
		write(&e.Calls, notes)
	}
	return e, nil
}

func write(l *say.Lines, notes []Note) {
	for _, n := range notes {
		l.Linef("%s", n.Heading)
		for _, detail := range n.Details {
			l.Linef("  %s", detail)
		}
	}
}
