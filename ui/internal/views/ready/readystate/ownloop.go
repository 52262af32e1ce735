package readystate

import (
	"raftviz/cluster/view"
	"raftviz/ui/frame"
)

// This file has what differs for a user's own loop or program. It can call a stage several times, each with a part of a field.

// LastTaken returns the node's last Ready as it was taken, also from before a restart. It returns nil if none is known.
func (v *Shown) LastTaken() *view.Ready {
	for i := v.ReadyAt(); i >= max(v.Oldest, v.ReadyAt()-frame.LookBack); i-- {
		if s := v.Step(i); s.Kind == view.KindTake && s.Node == v.ReadyNode() {
			for _, e := range s.Events {
				if rd := e.Ready(); rd != nil {
					return rd
				}
			}
		}
	}
	return v.Value
}

// CallsRun returns the number of calls in the shown Ready's plan that have run.
func (v *Shown) CallsRun(plan []view.Stage) int {
	if v.InProgress() {
		return len(plan) - len(v.Owner.StagesLeft())
	}
	return len(v.Ready) - 1
}

// StateOfCall returns the state of call i in the shown Ready's plan.
func (v *Shown) StateOfCall(plan []view.Stage, i int) State {
	switch ran := v.CallsRun(plan); {
	case i == ran-1 && v.StateOf(plan[i]) == Failed:
		return Failed
	case i < ran:
		return Done
	case !v.InProgress():
		return v.NotRun()
	case i == ran:
		return Next
	}
	return ToCome
}

// knowsCalls reports whether a loop in Go runs the shown Ready, and the frame has all its steps so far.
func (v *Shown) knowsCalls() bool {
	return v.Value.Code != nil && v.Taken != nil && v.Taken.Ready != nil
}

// Plan returns all stages of the Ready. The Plan in a later step lacks the finished calls of the current stage.
func (v *Shown) Plan() []view.Stage {
	if v.knowsCalls() {
		return v.Taken.Ready.Plan
	}
	return v.Value.Plan
}

// StateAt returns the state of a place in the plan.
func (v *Shown) StateAt(i int) State {
	if v.Value.Code != nil {
		return v.StateOfCall(v.Plan(), i)
	}
	return v.StateOf(v.Value.Plan[i])
}

// StepAt returns the step that ran a place in the plan, nil if it is not known.
func (v *Shown) StepAt(i int) *view.Step {
	if v.knowsCalls() && i+1 < len(v.Ready) {
		return v.Ready[i+1]
	}
	return v.Ran[v.Plan()[i]]
}

// Interruption returns the statement in which or before which a program has ended. line is 0 if it has finished its Ready.
func (v *Shown) Interruption() (line int, s State) {
	if v.Owner.Kind != view.SteppedProgram || v.Owner.Up || len(v.Ready) == 0 {
		return 0, Done
	}
	last := v.Ready[len(v.Ready)-1]
	if rd := last.View.Node(last.Node).Ready; rd != nil {
		return rd.Code.Next(), v.NotRun()
	}
	switch ran := EventOf(last, view.RanStatement); {
	case ran != nil && EventOf(last, view.Crashed) != nil:
		return ran.Line(), Lost
	case ran == nil || !stopped(last):
		return 0, Done
	case v.NotRun() == Needless:
		return ran.Line(), Done
	default:
		return ran.Line(), Failed
	}
}
