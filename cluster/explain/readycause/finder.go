package readycause

import (
	"cmp"
	"slices"

	"raftviz/cluster/history"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// Finder answers questions about causes at one step. The zero value finds nothing.
type Finder struct {
	h  *history.Kept
	at int
}

// At returns the finder for a step.
func At(h *history.Kept, step int) Finder {
	if h == nil || step < h.Oldest() || step >= h.Len() {
		return Finder{}
	}
	return Finder{h, step}
}

// At returns the finder for another step.
func (f Finder) At(step int) Finder { return At(f.h, step) }

// Note is one call in words.
type Note struct {
	// Step is the step of the call. It is negative for a note that names none.
	Step    int
	Heading say.Sayer
	Details []say.Sayer
}

func remark(text say.Sayer) Note { return Note{Step: -1, Heading: text} }

// unobserved says why the calls of a node are not known, nil if they are. The node 0 stands for the whole cluster.
func (f Finder) unobserved(id view.NodeID) say.Sayer {
	if f.h == nil {
		return say.New("earlier calls are not in the steps that are kept")
	}
	v := &f.h.Step(f.at).View
	if v.IsRecorded() {
		return say.New("a recording does not show what each call into raft has added")
	}
	if n := v.Node(id); n != nil && n.Remote {
		return sayRemote(id)
	}
	return nil
}

// filling returns the filling of a Ready. nil stands for the one that waits.
func (f Finder) filling(id view.NodeID, rd *view.Ready) *Filling {
	return f.lastParts(id, rd, allParts)
}

// lastParts returns the filling of a Ready, with only the newest count parts.
func (f Finder) lastParts(id view.NodeID, rd *view.Ready, count int) *Filling {
	switch {
	case f.unobserved(id) != nil:
		return nil
	case rd == nil:
		return ofWaiting(f.h, f.at, id, count)
	}
	return ofReady(f.h, f.at, id, rd.Number, count)
}

// Line names the last call that has filled a Ready, in several forms from the longest one on. It searches a number of
// steps, and returns no form if they have no such call. If rd is nil, it is the Ready that waits. Each form has the text of
// SayLastCall.
func (f Finder) Line(id view.NodeID, rd *view.Ready, steps int) []say.Sayer {
	last, isOnly := f.findLastCall(id, rd, steps)
	if last == nil {
		return nil
	}
	call := sayInTitle(f.h, last)
	forms := []say.Sayer{say.New("%s in step %d", call, last.Step), call}
	if m := inputOf(f.h, last).message; m != nil {
		forms = slices.Insert(forms, 0, say.Sayer(say.New("%s in step %d", say.New("%s (#%d)", call, m.ID), last.Step)))
	}
	return say.Each(forms, func(form say.Sayer) say.Sayer {
		if isOnly {
			return say.New("cause: %s", form)
		}
		return say.New("last cause: %s", form)
	})
}

// BriefLine is Line without the numbers of steps and messages.
func (f Finder) BriefLine(id view.NodeID, rd *view.Ready, steps int) []say.Sayer {
	forms := f.Line(id, rd, steps)
	return forms[max(len(forms)-1, 0):]
}

// findLastCall returns nil if no call is known. isOnly is set if no other call can have added to the Ready.
func (f Finder) findLastCall(id view.NodeID, rd *view.Ready, steps int) (last *Part, isOnly bool) {
	if f.h == nil {
		return nil, false
	}
	filling := At(f.h.Since(f.at-steps), f.at).lastParts(id, rd, 2) // the second one only says that there are more
	if filling == nil || len(filling.Parts) == 0 {
		return nil, false
	}
	return &filling.Parts[len(filling.Parts)-1], len(filling.Parts) == 1 && !filling.Incomplete
}

// SayLastCall returns the call of Line, without the word "cause". It begins with "…" if earlier calls can have added to the
// Ready too. It is nil if no call is known.
func SayLastCall(f Finder, id view.NodeID, rd *view.Ready, steps int) say.Sayer {
	last, isOnly := f.findLastCall(id, rd, steps)
	if last == nil {
		return nil
	}
	call := sayInTitle(f.h, last)
	if isOnly {
		return call
	}
	return say.Func(func(p say.Printer) string { return "… " + call.In(p) })
}

// searchedParts limits the search for a message among the puts of a batch.
const searchedParts = 64

// LastMessage returns the last message from another node that has added to a Ready, and the step of its delivery. It
// searches a number of steps, and returns nil if they have no such message. If rd is nil, it is the Ready that waits.
func (f Finder) LastMessage(id view.NodeID, rd *view.Ready, steps int) (m *view.Message, step int) {
	if f.h == nil {
		return nil, 0
	}
	filling := At(f.h.Since(f.at-steps), f.at).lastParts(id, rd, searchedParts)
	if filling == nil {
		return nil, 0
	}
	for _, p := range slices.Backward(filling.Parts) {
		if m := inputOf(f.h, &p).message; m != nil && m.From != m.To {
			return m, p.Step
		}
	}
	return nil, 0
}

// Ready returns the calls that have filled a field of a Ready, or all its fields for "".
func (f Finder) Ready(id view.NodeID, rd *view.Ready, field string) []Note {
	if why := f.unobserved(id); why != nil {
		return []Note{remark(why)}
	}
	if filling := f.filling(id, rd); filling != nil {
		return f.notesOfFilling(filling, view.ReadyPart(field))
	}
	return nil
}

// EntryOfReady returns the call that has added the entry at an index to the field Entries or CommittedEntries.
func (f Finder) EntryOfReady(id view.NodeID, rd *view.Ready, field string, index uint64) []Note {
	filling := f.filling(id, rd)
	if filling == nil {
		return nil
	}
	filling.Parts = slices.DeleteFunc(filling.Parts, func(p Part) bool {
		if view.ReadyPart(field) == view.PartEntries {
			return !p.Entries.has(index)
		}
		return !p.Committed.has(index)
	})
	return f.notesOfFilling(filling, view.ReadyPart(field))
}

// Step returns the causes of the message or the Ready that the step has processed.
func (f Finder) Step() []Note {
	if f.unobserved(0) != nil {
		return nil
	}
	s := f.h.Step(f.at)
	if s.Message != nil {
		return f.Message(s.Message.ID)
	}
	if rd := cmp.Or(takenIn(s), workedOn(f.h, s)); rd != nil {
		return f.Ready(s.Node, rd, "")
	}
	return nil
}

func (f Finder) notesOfFilling(filling *Filling, field view.ReadyPart) []Note {
	parts := slices.DeleteFunc(filling.Parts, func(p Part) bool { return !p.fills(field) })
	notes := f.Notes(len(parts), func(i int) *Link { return &Link{Part: parts[i]} })
	if filling.Incomplete {
		notes = slices.Insert(notes, 0, remark(say.New("earlier calls are not in the steps that are kept")))
	}
	return notes
}

// Message returns the call that has queued a message, and the beginning of its chain.
func (f Finder) Message(number int) []Note {
	if why := f.unobserved(0); why != nil {
		return []Note{remark(why)}
	}
	c := OfMessage(f.h, f.at, number)
	if c == nil {
		return nil
	}
	return append(f.notesOfLinks(c.Links[:min(len(c.Links), 1)]...), remark(sayOrigin(f.h, c)))
}

// Entry returns the call that has appended an entry to the log of a running node, none if it is not known.
func (f Finder) Entry(id view.NodeID, index uint64) []Note {
	if f.unobserved(id) != nil {
		return nil
	}
	if n := f.h.Step(f.at).View.Node(id); n != nil && n.Up && n.Log.Entry(index) != nil {
		if p, ok := ofEntry(f.h, f.at, id, n.Log.Entry(index)); ok {
			return f.notesOfLinks(Link{Part: p})
		}
	}
	return nil
}

func (f Finder) notesOfLinks(links ...Link) []Note {
	return f.Notes(len(links), func(i int) *Link { return &links[i] })
}

// listedAtEachEnd limits a list of calls. A batch or a follower that catches up can have thousands.
const listedAtEachEnd = 20

// Notes returns the notes of so many links.
func (f Finder) Notes(count int, link func(i int) *Link) (notes []Note) {
	for i := 0; i < count; i++ {
		if between := count - 2*listedAtEachEnd; i == listedAtEachEnd && between > 1 {
			notes = append(notes, remark(say.New("… %d more calls", between)))
			i += between
		}
		l := link(i)
		heading, details := sayLink(f.h, l, i == 0 || notes[len(notes)-1].Step != l.Step)
		notes = append(notes, Note{l.Step, heading, details})
	}
	return notes
}
