package cause

import (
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
	if step < h.Oldest() {
		return Finder{}
	}
	return Finder{h, step}
}

// Note is one call in words.
type Note struct {
	// Step is the step of the call. It is NoStep for a note that names none.
	Step    int
	Heading say.Sayer
	Details []say.Sayer
}

// NoStep is the Step of a note about no call.
const NoStep = -1

func remark(text say.Sayer) Note { return Note{Step: NoStep, Heading: text} }

// unobserved says why the calls of a node are not known, nil if they are. The node 0 stands for the whole cluster.
func (f Finder) unobserved(id view.NodeID) say.Sayer {
	if f.h == nil {
		return say.New("earlier calls are not in the steps that are kept")
	}
	v := &f.h.Step(f.at).View
	if v.Timing == nil {
		return say.New("a recording does not show what each call into raft has added")
	}
	if n := v.Node(id); n != nil && n.Remote {
		return sayRemote(id)
	}
	return nil
}

// filling returns the filling of a Ready. nil stands for the one that waits.
func (f Finder) filling(id view.NodeID, rd *view.Ready) *Filling {
	switch {
	case f.unobserved(id) != nil:
		return nil
	case rd == nil:
		return OfWaiting(f.h, f.at, id)
	}
	return OfReady(f.h, f.at, id, rd.Number)
}

// Line names the last call that has filled a Ready, nil if none is among a number of steps. If rd is nil, it is the Ready
// that waits.
func (f Finder) Line(id view.NodeID, rd *view.Ready, steps int) say.Sayer {
	if f.h == nil {
		return nil
	}
	filling := At(f.h.Since(f.at-steps), f.at).filling(id, rd)
	if filling == nil || len(filling.Parts) == 0 {
		return nil
	}
	last := &filling.Parts[len(filling.Parts)-1]
	if len(filling.Parts) > 1 {
		return say.New("step %d, %s, and earlier calls", last.Step, sayCall(f.h, last))
	}
	return say.New("step %d, %s", last.Step, sayCall(f.h, last))
}

// Ready returns the calls that have filled a field of a Ready, or all its fields for "". If rd is nil, it is the Ready
// that waits.
func (f Finder) Ready(id view.NodeID, rd *view.Ready, field string) []Note {
	if why := f.unobserved(id); why != nil {
		return []Note{remark(why)}
	}
	if filling := f.filling(id, rd); filling != nil {
		return f.notesOfFilling(filling, field)
	}
	return nil
}

func (f Finder) notesOfFilling(filling *Filling, field string) []Note {
	parts := slices.DeleteFunc(filling.Parts, func(p Part) bool { return !p.fills(field) })
	notes := f.notes(len(parts), func(i int) *Link { return &Link{Part: parts[i]} })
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
	return f.notes(len(links), func(i int) *Link { return &links[i] })
}

// listedAtEachEnd limits a list of calls. A batch or a follower that catches up can have thousands.
const listedAtEachEnd = 20

// notes returns the notes of so many links.
func (f Finder) notes(count int, link func(i int) *Link) (notes []Note) {
	for i := 0; i < count; i++ {
		if between := count - 2*listedAtEachEnd; i == listedAtEachEnd && between > 1 {
			notes = append(notes, remark(say.New("… %d more calls", between)))
			i += between
		}
		l := link(i)
		heading, details := sayLink(f.h, l)
		notes = append(notes, Note{l.Step, heading, details})
	}
	return notes
}
