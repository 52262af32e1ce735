package readycause

import (
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/history"
	"raftviz/cluster/internal/raftcalls"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// fate says what has become of a message until the finder's step. A kept step must have the message.
func (f Finder) fate(number int) Note {
	for _, m := range f.h.Step(f.at).Messages {
		if m.ID == number {
			return remark(say.New("it is in flight to %v, %s", m.To, m.WhenDue()))
		}
	}
	step, e := f.lastMove(number)
	switch {
	case e == nil: // only an event that quotes the message is kept
	case e.Kind == view.Delivered:
		return f.delivery(step, e.Node)
	case e.Kind == view.Dropped:
		return Note{Step: step, Heading: say.New("a command dropped it in step %d", step)}
	case e.Kind == view.Lost:
		return Note{Step: step, Heading: say.New("it was lost in step %d: %s", step, e.Reason)}
	case e.Kind == view.Took:
		return f.unsent(step, e.Ready(), messageIn(e, number))
	}
	return remark(say.New("it is not known whether it arrived"))
}

// lastMove returns the last event that moves a message, nil for none. One step can send a message and lose it.
func (f Finder) lastMove(number int) (int, *view.Event) {
	for step := f.at; step >= f.h.Oldest(); step-- {
		events := f.h.Step(step).Events
		for i := range slices.Backward(events) {
			if moves(&events[i], number) {
				return step, &events[i]
			}
		}
	}
	return 0, nil
}

// moves reports whether an event takes the message with a number from raft, sends it, or ends its way.
func moves(e *view.Event, number int) bool {
	switch e.Kind {
	case view.Took, view.Delivered, view.Dropped, view.Lost:
		return messageIn(e, number) != nil
	}
	return slices.ContainsFunc(e.SentMessages(), func(m *view.Message) bool { return m.ID == number })
}

// delivery says what the receiver has done with the message of a step.
func (f Finder) delivery(step int, to view.NodeID) Note {
	n := Note{Step: step, Heading: say.New("%v received it in step %d", to, step)}
	p := Part{Step: step, Call: raftcalls.Call{Node: to}}
	if step > f.h.Oldest() {
		n.Details = append(n.Details, sayChanges(f.h, &p))
	}
	for _, c := range f.h.Since(step).CallsBefore(step + 1) {
		if c.Node == to {
			p.Unnumbered = append(c.Messages.All(), p.Unnumbered...)
		}
	}
	n.Details = withoutNil(slices.Concat(n.Details, sayReasons(f.h, &p), []say.Sayer{sayAdded(&p)}, sayLacks(f.h, &p)))
	return n
}

// unsent is fate for a message that has not reached the network. A step has taken it with a Ready.
func (f Finder) unsent(taken int, rd *view.Ready, m *view.Message) Note {
	holder := f.h.Step(taken).Node // a forwarded request has another node in From
	for step := taken; step <= f.at; step++ {
		s := f.h.Step(step)
		sender := s.View.Node(holder)
		switch {
		case sender.Unobserved():
			return remark(say.New("it is not known whether it arrived"))
		case !sender.Up:
			return Note{Step: step, Heading: say.New("it was lost in step %d, when %v went down", step, holder)}
		case m.To == holder && getsOwnResponses(s, holder, rd):
			return Note{Step: step, Heading: say.New("%v gave it to its own raft in step %d", holder, step)}
		case !rd.Async && sender.Ready == nil:
			return Note{Step: step, Heading: say.New("%v ended Ready #%d in step %d, and did not send it", holder, rd.Number, step)}
		}
	}
	waits := remark(say.New("it still waits on %v, in Ready #%d", holder, rd.Number))
	v := &f.h.Step(f.at).View
	stall := v.Exchange(holder, holder)
	if waitsForSave := !slices.Contains(rd.Messages, m); waitsForSave {
		stall = v.Promise(holder, holder)
	}
	if stall.Exists() {
		waits.Details = []say.Sayer{stall.Text()}
	}
	return waits
}

// getsOwnResponses reports whether a step gives a node's raft the responses of its append thread for a Ready.
func getsOwnResponses(s *view.Step, id view.NodeID, rd *view.Ready) bool {
	return s.Node == id && slices.ContainsFunc(s.Events, func(e view.Event) bool {
		return e.Kind == view.GotResponses && e.Lane() == view.AppendLane && e.Index == uint64(rd.Number)
	})
}

// sayMissedAppend names the MsgApp that should have continued the log of a node which rejects a later one in a step. It
// returns nil if the leader's last such message was neither lost nor overtaken.
func sayMissedAppend(h *history.Kept, step int, r *view.Rejection) say.Sayer {
	next := r.OwnIndex + 1
	continuesLog := func(m *view.Message) bool {
		isOfThisLeader := m.Type == raftpb.MsgApp && m.Term == r.Term
		return isOfThisLeader && m.To == r.Node && entriesOf(m.Entries).has(next)
	}
	for _, m := range h.Step(step).Messages {
		if continuesLog(m.Message) {
			return say.New("MsgApp #%d had index %d, but was still in flight", m.ID, next)
		}
	}
	end, e := h.Last(step, func(_ int, e *view.Event) bool {
		m := e.Message()
		return m != nil && continuesLog(m)
	})
	if e != nil && (e.Kind == view.Lost || e.Kind == view.Dropped) {
		return say.New("MsgApp #%d had index %d, but was lost in step %d", e.Message().ID, next, end)
	}
	return nil
}
