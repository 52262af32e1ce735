package summary

import (
	"slices"

	"raftviz/cluster/view"
)

// nodeWork follows the Readies of a node, to know which one came before its heartbeats.
type nodeWork struct {
	// steps belong to the last Ready with more than heartbeats. The first one has taken it.
	steps []*view.Step
	// onlyHeartbeats describes the last Ready of all. counted is set when that one has been counted as a round: a
	// recording can have a step for each of its messages.
	onlyHeartbeats, counted bool
	// rests has each change of the result of ReadyBeforeHeartbeats.
	rests []rest
}

// rest has the steps of the Ready that only heartbeats have followed, from the step `since` on. ready is nil for none.
type rest struct {
	since int
	ready []*view.Step
}

func (r rest) step() int { return r.since }

// ReadyBeforeHeartbeats returns the steps of a node's last Ready with more than heartbeats, even if the cluster has dropped
// them. It returns nil unless the node has taken a Ready with only heartbeats since, up to a step.
func (s *Summary) ReadyBeforeHeartbeats(id view.NodeID, step int) []*view.Step {
	if work := s.work[id]; work != nil {
		return last(work.rests, step).ready
	}
	return nil
}

func (s *Summary) workOf(id view.NodeID) *nodeWork {
	work := s.work[id]
	if work == nil {
		if s.work == nil {
			s.work = map[view.NodeID]*nodeWork{}
		}
		work = &nodeWork{}
		s.work[id] = work
	}
	return work
}

func worksOnReady(step *view.Step) bool { return step.Kind.IsWork() && step.Kind != view.KindDeliver }

// add reads a step of the node.
func (w *nodeWork) add(step, before *view.Step) {
	switch {
	case step.Kind == view.KindStart || step.Stage.InStart():
		w.wake(step)
	case step.NewReady() != nil:
		w.wake(step)
		w.steps = append(w.steps, step)
	case step.Kind == view.KindTake:
		if !w.onlyHeartbeats {
			w.rest(step)
		}
		w.onlyHeartbeats, w.counted = true, false
	case w.continuesIn(step, before):
		w.steps = append(w.steps, step)
		if w.onlyHeartbeats { // a storage thread was slower than the heartbeats
			w.rest(step)
		}
	}
}

// continuesIn reports whether a step works on the Ready of w.steps.
func (w *nodeWork) continuesIn(step, before *view.Step) bool {
	if len(w.steps) == 0 || !worksOnReady(step) {
		return false
	}
	if rd := step.AsyncReady(&before.View); rd != nil {
		return rd.Number == w.steps[0].NewReady().Number
	}
	return !w.onlyHeartbeats
}

func (w *nodeWork) rest(step *view.Step) {
	if len(w.steps) > 0 {
		w.rests = append(w.rests, rest{step.Step, slices.Clone(w.steps)})
	}
}

func (w *nodeWork) wake(step *view.Step) {
	if w.onlyHeartbeats {
		w.rests = append(w.rests, rest{since: step.Step})
	}
	clear(w.steps)
	w.steps, w.onlyHeartbeats = w.steps[:0], false
}

// forget removes the rests that have ended before step oldest.
func (w *nodeWork) forget(oldest int) {
	w.rests = slices.Delete(w.rests, 0, max(len(upTo(w.rests, oldest))-1, 0))
}
