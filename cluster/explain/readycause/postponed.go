package readycause

import (
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/internal/raftcalls"
	"raftviz/cluster/view"
)

// A leader keeps a read or a transfer until a later call lets it go on. That call queues the message, but its input can
// belong to another request. So the chain continues at the call that has brought the kept request.

// postponed returns the call that has brought the request for which a link has queued its message. isPostponed is false
// if the link's own input leads there. request is nil if its step is not kept.
func (w *walk) postponed(l *Link) (request *Link, isPostponed bool) {
	if len(l.Messages) == 0 || l.Call.Type == raftpb.MsgReadIndex {
		return nil, false
	}
	switch m := l.Messages[0]; m.Type {
	case raftpb.MsgTimeoutNow:
		if l.Call.Type == raftpb.MsgAppResp {
			return w.transferRequest(l, m.To), true
		}
	case raftpb.MsgHeartbeat:
		if context := releasedRead(w.h.Step(l.Step), m); context != "" {
			return w.readRequest(l, context), true
		}
	case raftpb.MsgReadIndexResp:
		request = w.readRequest(l, string(m.Entries[0].Data))
		return request, request == nil || !w.inputLeadsTo(l, request.Step)
	}
	return nil, false
}

// inputLeadsTo reports whether the chain of the message that a link has got passes a step.
func (w *walk) inputLeadsTo(l *Link, step int) bool {
	m := inputOf(w.h, &l.Part).message
	if m == nil {
		return false
	}
	c := OfMessage(w.h, l.Step, m.ID)
	return c != nil && slices.ContainsFunc(c.Links, func(earlier Link) bool { return earlier.Step == step })
}

// transferRequest returns the call that has made a node the transferee of the link's leader.
func (w *walk) transferRequest(l *Link, to view.NodeID) *Link {
	for step := l.Step - 1; step > w.h.Oldest(); step-- {
		if w.h.Step(step-1).View.Node(l.Call.Node).Transferee == to {
			continue
		}
		call := raftcalls.Call{Node: l.Call.Node, Method: raftcalls.TransferLeader}
		if w.h.Step(step).Kind == view.KindDeliver {
			call.Method, call.Type = raftcalls.Step, raftpb.MsgTransferLeader
		}
		return &Link{Part: Part{Step: step, Call: call}, KeptUntil: l.Step}
	}
	return nil
}

// releasedRead returns the context of the read for which a step has queued a heartbeat, "" for none.
func releasedRead(s *view.Step, heartbeat *view.Message) string {
	for i := range s.Events {
		e := &s.Events[i]
		if e.Kind != view.ReadIndexed {
			continue
		}
		hasItsNumber := e.ReadNumber() != 0 && e.ReadNumber() == heartbeat.ReadNumber()
		if hasItsNumber || e.ReadContext() == heartbeat.Context {
			return e.ReadContext()
		}
	}
	return ""
}

// readRequest returns the call that has brought a read to the link's leader.
func (w *walk) readRequest(l *Link, context string) *Link {
	step, e := w.h.Last(l.Step, func(step int, e *view.Event) bool {
		keepsRead := e.Kind == view.ReadPostponed || e.Kind == view.ReadIndexed && bringsRead(w.h.Step(step))
		return keepsRead && e.Node == l.Call.Node && e.ReadContext() == context
	})
	if e == nil {
		return nil
	}
	call := raftcalls.Call{Node: e.Node, Method: raftcalls.Step, Type: raftpb.MsgReadIndex}
	return &Link{Part: Part{Step: step, Call: call}, KeptUntil: l.Step}
}

func bringsRead(s *view.Step) bool {
	return s.Kind == view.KindRequest || s.Kind == view.KindDeliver && s.Message.Type == raftpb.MsgReadIndex
}
