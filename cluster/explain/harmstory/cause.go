package harmstory

import (
	"slices"

	"raftviz/cluster/rule"
	"raftviz/cluster/view"
)

// harmfulByCrash has the obligations that only protect against a crash of their node. If a node has breached several, the
// earlier one says more about the harm: a late save is harmless until a message or a client relies on it.
var harmfulByCrash = []rule.Obligation{rule.SaveBeforeSend, rule.SaveBeforeApply, rule.SaveInOrder, rule.SaveBeforeAdvance, rule.KeepPromises}

// Cause returns the breach that can have led to the harm, nil for none. If a node has stopped, its own breaches come first.
func (r Run) Cause() *view.Breach {
	if n := r.stopped(); n != nil {
		own := slices.DeleteFunc(slices.Clone(r.Breaches), func(b *view.Breach) bool { return b.Node != n.ID })
		if cause := r.causeAmong(own); cause != nil {
			return cause
		}
	}
	return r.causeAmong(r.Breaches)
}

// causeAmong returns the last breach before a crash that matters, or else the first one that needs no crash.
func (r Run) causeAmong(breaches []*view.Breach) *view.Breach {
	for _, o := range harmfulByCrash {
		if o == rule.SaveBeforeSend && r.FailsToStart() { // a start reads only the node's files
			continue
		}
		for _, b := range slices.Backward(breaches) {
			if b.Obligation == o && r.crashesAfter(b) {
				return b
			}
		}
	}
	i := slices.IndexFunc(breaches, func(b *view.Breach) bool { return !slices.Contains(harmfulByCrash, b.Obligation) })
	if i < 0 {
		return nil
	}
	if breaches[i].Obligation == rule.SnapshotApplied { // each node takes a wrong snapshot, but only some start from theirs
		isLoaded := func(b *view.Breach) bool { return b.Obligation == rule.SnapshotApplied && r.crashesAfter(b) }
		i = max(i, slices.IndexFunc(breaches, isLoaded))
	}
	return breaches[i]
}

func (r Run) crashesAfter(b *view.Breach) (crashes bool) {
	r.EachEvent(func(s *view.Step, e *view.Event) {
		crashes = crashes || e.Kind == view.Crashed && e.Node == b.Node && s.Step > b.Step
	})
	return crashes
}

// stopped returns the member that has stopped by itself, nil for none.
func (r Run) stopped() *view.Node {
	for _, n := range r.end().Nodes {
		if n.Failure != nil && !n.Removed {
			return n
		}
	}
	return nil
}

// FailsToStart reports whether the harm is that a node stops while it starts.
func (r Run) FailsToStart() bool { return r.stopped() != nil && r.end().Kind == view.KindStart }
