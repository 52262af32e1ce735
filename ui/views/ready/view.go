// Package ready draws a node's Ready: its fields, its stages, and the code of the stages.
package ready

import (
	"cmp"
	"slices"

	"raftviz/cluster/rule"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
)

// readyView has the Ready that is shown: the one that the selected node processes now, or the last
// one that it processed.
type readyView struct {
	*frame.Frame
	// rd is nil if there is no Ready to show.
	rd *view.Ready
	// node is the selected node at the step that is shown, nil if it does not exist. taken is the
	// same node when it took the Ready, nil if that step is not known.
	node, taken *view.Node
	// ran has the step that ran each stage, nil if the stage did not run or its step is not
	// known.
	ran [view.LoadStore + 1]*view.Step
}

func newReadyView(f *frame.Frame) *readyView {
	v := &readyView{Frame: f, rd: f.ShownReady(), node: f.View().Node(f.ReadyNode())}
	if f.Page == frame.ClusterPage && v.node != nil && v.node.ReadyWaiting && !f.InProgress() {
		v.rd = nil // the last Ready would look like the one that waits
	}
	for _, step := range f.Ready {
		if step.Kind == view.KindTake {
			v.taken = step.View.Node(f.ReadyNode())
		} else {
			v.ran[step.Stage] = step
		}
	}
	return v
}

// state is the state of one stage of the Ready.
type state uint8

const (
	skipped state = iota // the stage has nothing to do
	done
	next
	toCome
	lost // the stage did not run, because the node went down before it
	failed
)

// state returns the state of a stage. There must be a Ready.
func (v *readyView) state(s view.Stage) state {
	at := slices.Index(v.rd.Plan, s)
	switch {
	case at < 0:
		return skipped
	case v.ran[s] != nil && stopped(v.ran[s]):
		return failed
	case v.ran[s] != nil && !slices.Contains(v.node.StagesLeft(), s): // a loop in Go can call a stage again
		return done
	case !v.InProgress():
		return lost
	case s == v.node.Stage:
		return next
	case !slices.Contains(v.node.StagesLeft(), s):
		return done
	}
	return toCome
}

// stopped reports whether an error stopped the node in the step.
func stopped(s *view.Step) bool {
	return slices.ContainsFunc(s.Events, func(e view.Event) bool { return e.Kind == view.Stopped && e.Node == s.Node })
}

// current returns the first stage that is not done, or the last stage if all are. It
// returns NoStage if there is no Ready, or if the next Ready waits to be taken.
func (v *readyView) current() view.Stage {
	if v.rd == nil || !v.InProgress() && v.node != nil && v.node.ReadyWaiting {
		return view.NoStage
	}
	if v.InProgress() {
		return v.node.Stage
	}
	last := view.NoStage // it stays so if the node's loop had no stage for the Ready
	for _, s := range v.rd.Plan {
		if last = s; v.state(s) != done {
			break
		}
	}
	return last
}

// stoppedAt returns the first stage that is not done because the node went down. It returns
// NoStage if the node did not go down while it processed the Ready.
func (v *readyView) stoppedAt() view.Stage {
	if s := v.current(); s != view.NoStage && !v.InProgress() && v.state(s) != done {
		return s
	}
	return view.NoStage
}

// whyDown returns why the node went down, as the end of a sentence: "crashed".
func (v *readyView) whyDown() string {
	switch {
	case v.node.Failure != nil:
		return v.T("was stopped by an error")
	case v.node.Removed:
		return v.T("was removed and stopped")
	}
	return v.T("crashed")
}

// breaks reports whether the node broke a rule when it took the Ready. If that step is not known,
// it reports whether the node breaks the rule now.
func (v *readyView) breaks(r rule.Rule) bool { return cmp.Or(v.taken, v.node).Broken.Has(r) }

// loop returns the loop that the node had when it took the Ready. If that step is not known, it returns
// the loop that it has now.
func (v *readyView) loop() view.Loop {
	if n := cmp.Or(v.taken, v.node); n != nil {
		return n.Loop
	}
	return view.Loop{}
}
