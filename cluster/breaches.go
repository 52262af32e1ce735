package cluster

import (
	"cmp"
	"fmt"
	"raftviz/cluster/rule"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// Breaches returns the breaches of the Ready contract up to step number `at`: for each node the first one of each
// obligation. The caller must not change them. It is safe to call at any time.
func (l *Lab) Breaches(at int) []*view.Breach { return l.recorder.history.Breaches(at) }

// Overdue says that a node has had enough time for rule.AdvanceEach or rule.ApplyConfChanges, or has run for this time
// without rule.Tick. If the obligation is open, the next step has a breach.
func (r *Recording) Overdue(id view.NodeID, o rule.Obligation, waited fmt.Stringer) {
	r.recorder.contract.Overdue(id, o, waited)
}

// checkContract adds the breaches of the current step. They do not end the command.
func (r *recorder) checkContract(s *view.Step) {
	for _, b := range r.contract.Check(s) {
		b.Step, b.Source = s.Step, cmp.Or(b.Source, s.Source())
		if r.line.File != "" && (s.Kind == view.KindTake || s.Kind == view.KindStage && !s.Stage.InStart()) {
			b.Source = new(r.line)
		}
		r.history.AddBreach(b)
		r.emit(view.Event{Kind: view.Breached, Node: b.Node, Index: uint64(b.Ready), Reason: say.New("%s", b)})
	}
}
