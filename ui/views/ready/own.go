package ready

import (
	"cmp"
	"slices"
	"strings"

	"raftviz/cluster/node"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
)

// This file has what differs for a user's own loop in Go. It can call a stage several times, each with a part of a field.

// lastTaken returns the node's last Ready as it was taken, also from before a restart. It returns nil if none is known.
func (v *readyView) lastTaken() *view.Ready {
	for i := v.ReadyAt(); i >= max(v.Oldest, v.ReadyAt()-frame.LookBack); i-- {
		if s := v.Step(i); s.Kind == view.KindTake && s.Node == v.ReadyNode() {
			for _, e := range s.Events {
				if rd, ok := e.Subject.(*view.Ready); ok {
					return rd
				}
			}
		}
	}
	return v.rd
}

// ownListing returns the user's file, with a mark for each call. rd is the result of lastTaken, and has Code.
func (v *readyView) ownListing(rd *view.Ready) listing {
	code := rd.Code
	lines := strings.Split(strings.TrimRight(*code.Text, "\n"), "\n")
	l := listing{node.Source{{File: code.File, First: 1, Lines: lines, Marked: code.Waits}}, map[int]state{}}
	v.mark(&l, view.NoStage, code.Waits)
	chosen := v.chosen()
	if chosen == view.NoStage || len(code.Calls) != len(rd.Plan) {
		return l
	}
	ran, present := v.callsRun(rd.Plan), 0
	for i, line := range slices.Backward(code.Calls) { // of several calls in one line, the next one counts
		s := v.stateOfCall(rd.Plan, i)
		if s == done {
			s = cmp.Or(l.marks[line], done)
		}
		l.marks[line] = s
		if rd.Plan[i] == chosen && (i >= ran || present == 0) {
			present = line
		}
	}
	l.Source[0].Marked = cmp.Or(present, code.Waits)
	return l
}

// callsRun returns the number of calls in the shown Ready's plan that have run.
func (v *readyView) callsRun(plan []view.Stage) int {
	if v.InProgress() {
		return len(plan) - len(v.node.StagesLeft())
	}
	return len(v.Ready) - 1
}

// stateOfCall returns the state of call i in the shown Ready's plan.
func (v *readyView) stateOfCall(plan []view.Stage, i int) state {
	switch ran := v.callsRun(plan); {
	case i == ran-1 && v.state(plan[i]) == failed:
		return failed
	case i < ran:
		return done
	case !v.InProgress():
		return v.notRun()
	case i == ran:
		return next
	}
	return toCome
}

// knowsCalls reports whether a loop in Go runs the shown Ready, and the frame has all its steps so far.
func (v *readyView) knowsCalls() bool {
	return v.rd.Code != nil && v.taken != nil && v.taken.Ready != nil
}

// plan returns all stages of the Ready. The Plan in a later step lacks the finished calls of the current stage.
func (v *readyView) plan() []view.Stage {
	if v.knowsCalls() {
		return v.taken.Ready.Plan
	}
	return v.rd.Plan
}

// stateAt returns the state of a place in the plan.
func (v *readyView) stateAt(i int) state {
	if v.rd.Code != nil {
		return v.stateOfCall(v.plan(), i)
	}
	return v.state(v.rd.Plan[i])
}

// stepAt returns the step that ran a place in the plan, nil if it is not known.
func (v *readyView) stepAt(i int) *view.Step {
	if v.knowsCalls() && i+1 < len(v.Ready) {
		return v.Ready[i+1]
	}
	return v.ran[v.plan()[i]]
}

// leftOut reports whether the calls for stage s that have run did not get all of a part.
func (v *readyView) leftOut(part view.ReadyPart, s view.Stage) bool {
	if v.rd.Code == nil || len(v.Ready) == 0 {
		return false
	}
	left := map[view.ReadyPart]int{
		view.PartHardState: 1, view.PartEntries: len(v.rd.Entries),
		view.PartMessages: len(v.rd.Messages), view.PartCommittedEntries: len(v.rd.CommittedEntries),
	}[part]
	for _, step := range v.Ready {
		for _, e := range step.Events {
			switch {
			case step.Stage != s:
			case part == view.PartHardState:
				if e.SavedHardState() {
					left--
				}
			case e.Kind == view.SavedWAL, e.Kind == view.AppendedStorage, e.Kind == view.Sent, e.Kind == view.Published:
				left -= int(e.Count)
			}
		}
	}
	return left > 0
}

// partState returns the state of stage s for one part of the Ready.
func (v *readyView) partState(part view.ReadyPart, s view.Stage) state {
	state := v.state(s)
	switch {
	case v.ran[s] == nil || state == failed:
		return state
	case !v.leftOut(part, s):
		return done
	case state == done:
		return skipped
	}
	return state
}
