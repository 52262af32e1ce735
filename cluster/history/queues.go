package history

import (
	"slices"
	"sort"

	"raftviz/cluster/internal/raftcalls"
	"raftviz/cluster/view"
)

// This file keeps the values of the Readies that wait. In each step they would cost too much memory. The step that takes a
// Ready has them all, so the history needs a copy only while that step is missing, or far away.

// maxWaitSteps is the number of steps that Queues searches for the step that takes a Ready.
const maxWaitSteps = 1024

// wait is a Ready that has waited from the step first on, and no longer in the step end.
type wait struct {
	raftcalls.Queues
	first, end int
}

// AddQueues notes the queues of the next step. They must not change before Append.
func (h *History) AddQueues(all []raftcalls.Queues) { h.newQueues = all }

// followQueues updates the waits for a new step.
func (h *History) followQueues(s *view.Step) {
	for _, q := range h.newQueues {
		i := slices.IndexFunc(h.waiting, func(w wait) bool { return w.Node == q.Node })
		switch {
		case i < 0:
			h.waiting = append(h.waiting, wait{Queues: q, first: s.Step})
		case h.waiting[i].isPrefixOf(&q):
			h.waiting[i].Queues = q
		default:
			h.endWait(&h.waiting[i], s)
			h.waiting[i] = wait{Queues: q, first: s.Step}
		}
	}
	h.newQueues = nil
	for i := len(h.waiting) - 1; i >= 0; i-- {
		w := &h.waiting[i]
		if n := s.View.Node(w.Node); n == nil || n.Waiting == nil || w.isTakenIn(s) {
			h.endWait(w, s)
			h.waiting = slices.Delete(h.waiting, i, i+1)
		}
	}
}

// isPrefixOf reports whether later queues still have all values of w. A newer snapshot replaces an older one.
func (w *wait) isPrefixOf(q *raftcalls.Queues) bool {
	return w.Ready == q.Ready && (w.Snapshot == nil || w.Snapshot == q.Snapshot)
}

func (w *wait) isTakenIn(s *view.Step) bool {
	rd := takenIn(s, w.Node)
	return rd != nil && rd.Number == w.Ready
}

// endWait keeps the values of a wait, unless Queues finds them in the step s.
func (h *History) endWait(w *wait, s *view.Step) {
	if w.end = s.Step; w.OfProgram || !w.isTakenIn(s) || w.end-w.first > maxWaitSteps {
		h.waited = append(h.waited, *w)
	}
}

// endedUpTo returns the number of the kept waits that have ended up to a step.
func (h *History) endedUpTo(step int) int {
	return sort.Search(len(h.waited), func(i int) bool { return h.waited[i].end > step })
}

// takenIn returns the Ready that a node takes in a step, nil for none.
func takenIn(s *view.Step, id view.NodeID) *view.Ready {
	if s.Node != id {
		return nil
	}
	for i := range s.Events {
		if s.Events[i].Kind == view.Took {
			return s.Events[i].Ready()
		}
	}
	return nil
}

// Queues returns where the values of the Ready are that waits on a node after a step: in raft's queues, or in the Ready that
// the node has taken later. Both can have further values. Both are nil if the values are unknown.
func (h *History) Queues(id view.NodeID, at int) (*raftcalls.Queues, *view.Ready) {
	h.mu.Lock()
	defer h.mu.Unlock()
	for _, waits := range [...][]wait{h.waiting, h.waited[h.endedUpTo(at):]} {
		if i := slices.IndexFunc(waits, func(w wait) bool { return w.Node == id && w.first <= at }); i >= 0 {
			return new(waits[i].Queues), nil
		}
	}
	for step := at + 1; step < min(h.kept.end, at+1+maxWaitSteps); step++ {
		s := h.kept.Step(step)
		if rd := takenIn(s, id); rd != nil {
			return nil, rd
		}
		if n := s.View.Node(id); n == nil || n.Waiting == nil {
			break
		}
	}
	return nil, nil
}

// QueuesOfProgram returns the queues of the newest Ready with a number that a user's program has taken up to a step, nil for none.
func (h *History) QueuesOfProgram(id view.NodeID, number, at int) *raftcalls.Queues {
	h.mu.Lock()
	defer h.mu.Unlock()
	for _, w := range slices.Backward(h.waited[:h.endedUpTo(at)]) {
		if w.Node == id && w.Ready == number {
			return &w.Queues
		}
	}
	return nil
}
