package readycause

import (
	"cmp"
	"slices"

	"raftviz/cluster/history"
	"raftviz/cluster/internal/raftcalls"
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
		write(&l, f.NoReadyYet(id))
	case endsWithout:
		write(&l, noReady)
		l.Linef("the previous Ready of %v was #%d, in step %d; other calls had filled it:", id, filling.Ready.Number, filling.Taken)
		write(&l, f.notesOfFilling(filling, ""))
	default:
		l.Append(f.sayFilling(filling))
		write(&l, f.ForNextReady(id))
		write(&l, noReady)
	}
	return &l
}

// NoReadyYet returns a note if a node has had no Ready since its start.
func (f Finder) NoReadyYet(id view.NodeID) []Note {
	if f.unobserved(id) != nil || ofWaiting(f.h, f.at, id, 1) != nil || ofReady(f.h, f.at, id, 0, 1) != nil {
		return nil
	}
	n, note := f.h.Step(f.at).View.Node(id), remark(say.New("%v has no Ready, and no kept step since its start has taken one", id))
	switch {
	case !n.Up || n.HidesApplying() || n.Applied < n.Commit:
	case n.Commit > 0 && n.Disk.Snapshot == n.Commit:
		note.Details = []say.Sayer{say.New("it has nothing to replay: its snapshot at index %d covers all entries that it knows as committed", n.Commit)}
	default:
		note.Details = []say.Sayer{say.New("it has no entries to apply: its commit index is %d, and it has applied index %d", n.Commit, n.Applied)}
	}
	return []Note{note}
}

// ForNextReady returns the calls that a node has made while its Ready is in progress, and that have added to the next one.
func (f Finder) ForNextReady(id view.NodeID) []Note {
	if f.unobserved(id) != nil {
		return nil
	}
	rd := f.h.Step(f.at).View.Node(id).Ready
	if rd == nil || rd.Async || rd.IsStart() {
		return nil
	}
	var links []Link
	previous := takeSearch{h: f.h, node: id, next: f.at}
	for step, c := range f.h.Since(f.at - recentSteps).CallsBefore(f.at + 1) {
		if previous.since(step) {
			break
		}
		if isInput := f.h.Step(step).Kind != view.KindStage; c.Node == id && isInput && c.Added != (raftcalls.Added{}) {
			links = append(links, Link{Part: Part{Step: step, Call: c}})
		}
	}
	if links == nil {
		return nil
	}
	slices.Reverse(links)
	heading := remark(say.New("these calls wait for the next Ready, which raft gives only after the Advance of #%d:", rd.Number))
	return append([]Note{heading}, f.notesOfLinks(links...)...)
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
// finder's step comes first if the command was only about that node, and has started it or has led to no Ready.
func (f Finder) actingNode() view.NodeID {
	s := f.h.Step(f.at)
	if f.isCommandOfOneNode() && (s.Kind == view.KindStart || f.lastFruitless(s.Node) != nil) {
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

// isCommandOfOneNode reports whether one node has made all steps of the last command.
func (f Finder) isCommandOfOneNode() bool {
	last := f.h.Step(f.at)
	for at := f.at - 1; at >= f.h.Oldest() && f.h.Step(at).Command == last.Command; at-- {
		if f.h.Step(at).Node != last.Node {
			return false
		}
	}
	return last.Node != 0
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
	if waiting := ofWaiting(f.h, f.at, id, allParts); waiting != nil {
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
