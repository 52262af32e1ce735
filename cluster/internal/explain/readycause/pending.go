package readycause

import (
	"slices"

	"raftviz/cluster/history"
	"raftviz/cluster/internal/lab/raftcalls"
	"raftviz/cluster/view"
)

// Pending is what led from an earlier step to a later one: a message that was in flight, a Ready that was not finished, or a
// timer. The zero value means that the calls do not show it.
type Pending struct {
	Message *view.Message
	// Node has the Ready or the timer.
	Node view.NodeID
	// Ready is the number of the Ready, 0 if it is not taken yet.
	Ready int
	// Timer is ElectionTick or LeaderTick for a timer, else Unknown.
	Timer Origin
}

// PendingAt follows the calls back from a step to what was pending after the earlier step `from`. If the step works on a
// Ready, it follows the entry at index, or the reads if index is 0.
func PendingAt(h *history.Kept, from, step int, index uint64) Pending {
	if from < h.Oldest() {
		return Pending{}
	}
	w, then := walk{h: h}, &h.Step(from).View
	link := lastLink(h, h.Step(step), index)
	for ; link != nil && link.Step > from; link = w.before(link) {
		m := inputOf(h, &link.Part).message
		if m != nil && slices.ContainsFunc(then.Messages, func(f view.InFlight) bool { return f.ID == m.ID }) {
			return Pending{Message: m}
		}
	}
	switch {
	case link != nil && link.KeptUntil == 0:
		return readyAfter(h, from, link)
	case w.Origin == ElectionTick || w.Origin == LeaderTick:
		return Pending{Node: w.Node, Timer: w.Origin}
	}
	return Pending{}
}

// lastLink returns the call that a step has made, or the one whose result it has processed. It is nil for other steps.
func lastLink(h *history.Kept, s *view.Step, index uint64) *Link {
	if s.Kind == view.KindDeliver {
		return &Link{Part: Part{Step: s.Step, Call: raftcalls.Call{Node: s.Message.To, Method: raftcalls.Step}}}
	}
	rd := takenIn(s)
	if rd == nil {
		rd = workedOn(h, s)
	}
	if rd == nil {
		return nil
	}
	f := OfReady(h, s.Step, s.Node, rd.Number)
	if f == nil || len(f.Parts) == 0 {
		return nil
	}
	for _, p := range slices.Backward(f.Parts) {
		bringsEntry := p.applied.has(index) || p.saved.has(index) || p.Snapshot
		confirmsRead := index == 0 && p.Reads > 0
		if bringsEntry || confirmsRead {
			return &Link{Part: p}
		}
	}
	return &Link{Part: f.Parts[len(f.Parts)-1]}
}

// readyAfter returns the Ready in which the result of a call is after the step `from`.
func readyAfter(h *history.Kept, from int, l *Link) Pending {
	n := h.Step(from).View.Node(l.Call.Node)
	if n == nil {
		return Pending{}
	}
	for step := l.Step + 1; step <= from; step++ {
		s := h.Step(step)
		if rd := takenIn(s); rd != nil && s.Node == n.ID {
			if isUnfinished(n, rd) {
				return Pending{Node: n.ID, Ready: rd.Number}
			}
			break // raft has kept the result for a later Ready
		}
	}
	if n.ReadyWaiting || n.Ready != nil {
		return Pending{Node: n.ID}
	}
	return Pending{}
}

// isUnfinished reports whether a node has stages of a Ready left, or raft has yet to get its responses.
func isUnfinished(n *view.Node, rd *view.Ready) bool {
	if n.Kind == view.SteppedProgram {
		return n.Ready != nil && n.Ready.Number == rd.Number
	}
	if len(n.StagesLeftOf(rd)) > 0 {
		return true
	}
	if n.Threads != nil {
		for _, r := range n.Threads.Responses {
			if r.Ready == rd {
				return true
			}
		}
	}
	return false
}
