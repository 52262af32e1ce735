package readycause

import (
	"slices"

	"raftviz/cluster/history"
	"raftviz/cluster/internal/raftcalls"
	"raftviz/cluster/view"
)

// Chain leads from a message back to the timeout, request or command that began it.
type Chain struct {
	// Links begins with the call that has queued the message. Each further link has made the input of the one before it.
	Links []Link
	// Origin says how the chain began, and Step and Node where. Step is 0 for Unknown and OtherProcess.
	Origin Origin
	Step   int
	Node   view.NodeID
}

// Link is one call of a chain. If the chain follows one of its messages, the Part has only that.
type Link struct {
	Part
	// Copy is the number of a duplicate that the step has made of the message. Such a link has no call.
	Copy int
	// Others is the number of earlier calls that have also added to the input of the link before. The chain follows only
	// the last one.
	Others int
	// KeptUntil is set if raft has kept the request of this call. It is the step of the link before, whose input has only
	// let the request go on.
	KeptUntil int
}

// Origin is the kind of the beginning of a chain.
type Origin uint8

const (
	Unknown      Origin = iota // no kept step has the next link
	OtherProcess               // the calls of the node are not observed
	ElectionTick               // a tick of a node that does not lead, or that steps down
	LeaderTick                 // any other tick
	Action                     // a request, a command or a start, which the events of the step describe
)

// OfMessage returns the chain of the message with a number, nil if no kept step up to at has that message.
func OfMessage(h *history.Kept, at, number int) *Chain {
	w := walk{h: h}
	next := w.message(at, number)
	if !w.hasSeen {
		return nil
	}
	for next != nil {
		w.Links = append(w.Links, *next)
		next = w.before(next)
	}
	return &w.Chain
}

// walk makes a chain. Its methods return the next link, or set the origin and return nil.
type walk struct {
	Chain
	h *history.Kept
	// hasSeen is set when a step has a message that was looked for.
	hasSeen bool
}

func (w *walk) end(o Origin, step int, id view.NodeID) *Link {
	w.Origin, w.Step, w.Node = o, step, id
	return nil
}

// message finds the step that has made a message.
func (w *walk) message(at, number int) *Link {
	var sender *view.Node
	for ; at >= w.h.Oldest(); at-- {
		s := w.h.Step(at)
		for i := range s.Events {
			e := &s.Events[i]
			m := messageIn(e, number)
			if m == nil {
				continue
			}
			w.hasSeen, sender = true, s.View.Node(m.From)
			switch {
			case e.Kind == view.Took:
				return w.queuing(s, e.Ready(), m)
			case e.Kind == view.SentByHand:
				return w.end(Action, at, e.Node)
			case m.ID != number:
				return &Link{Part: Part{Step: at, Messages: []*view.Message{m}}, Copy: number}
			}
		}
	}
	if sender != nil && sender.Remote {
		return w.end(OtherProcess, 0, sender.ID)
	}
	return nil
}

// messageIn returns the message with a number if an event has it, or the original if the event makes it as a duplicate.
func messageIn(e *view.Event, number int) *view.Message {
	if m := e.Message(); m != nil {
		if m.ID == number || e.Kind == view.Duplicated && e.CopyID() == number {
			return m
		}
	}
	if rd := e.Ready(); rd != nil {
		for _, m := range messagesOf(rd) {
			if m.ID == number {
				return m
			}
		}
	}
	return nil
}

// queuing finds the call that has queued a message of the Ready that a step has taken.
func (w *walk) queuing(s *view.Step, rd *view.Ready, m *view.Message) *Link {
	if n := s.View.Node(s.Node); n == nil || n.Remote {
		return w.end(OtherProcess, 0, m.From)
	}
	onlyMessages := content{messages: contentOf(rd).messages}
	for _, p := range fill(w.h, s.Step, Filling{Node: s.Node, Ready: rd}, onlyMessages, allParts).Parts {
		if slices.Contains(p.Messages, m) {
			return &Link{Part: Part{Step: p.Step, Call: p.Call, later: p.later, Messages: []*view.Message{m}}}
		}
	}
	return nil
}

// before finds the link that has made the input of another one.
func (w *walk) before(l *Link) *Link {
	if l.Copy != 0 {
		return w.message(l.Step, l.Messages[0].ID)
	}
	if request, isPostponed := w.postponed(l); isPostponed {
		return request
	}
	id, in := l.Call.Node, inputOf(w.h, &l.Part)
	switch {
	case in.message != nil:
		return w.message(l.Step, in.message.ID)
	case in.ready != nil:
		return lastOf(OfReady(w.h, l.Step, id, in.ready.Number), &l.Call, in)
	case l.Step == w.h.Oldest() && l.Step > 0: // the input is in the view before
		return nil
	case l.Call.Method != raftcalls.Tick:
		return w.end(Action, l.Step, id)
	case w.h.Step(l.Step-1).View.Node(id).Role == view.Leader && !l.Call.Soft:
		return w.end(LeaderTick, l.Step, id)
	}
	return w.end(ElectionTick, l.Step, id)
}

// lastOf returns the last call of a filling whose part a later call reports to raft.
func lastOf(f *Filling, c *raftcalls.Call, in input) *Link {
	if f == nil {
		return nil
	}
	reported := slices.DeleteFunc(slices.Clone(f.Parts), func(p Part) bool { return !reports(c, in, &p) })
	if len(reported) == 0 && !f.Incomplete {
		reported = f.Parts
	}
	if len(reported) == 0 {
		return nil
	}
	last := reported[len(reported)-1]
	last.Messages = nil // they are not a part of the report
	return &Link{Part: last, Others: len(reported) - 1}
}

// reports reports whether a call tells raft that a part of a Ready was saved or applied.
func reports(c *raftcalls.Call, in input, p *Part) bool {
	saved, applied := p.Entries.Len() > 0 || p.Snapshot, p.Committed.Len() > 0
	switch c.Method {
	case raftcalls.ApplyConfChange:
		return in.entry != nil && p.Committed.has(in.entry.Index)
	case raftcalls.StorageAppendResp:
		return saved
	case raftcalls.StorageApplyResp:
		return applied
	}
	return saved || applied || len(p.Unnumbered) > 0
}
