package ready

import (
	"cmp"
	"path/filepath"
	"slices"
	"strings"

	"raftviz/cluster/view"
	"raftviz/ui/frame"
)

// This file has what differs for a user's own loop in Go. It can call a stage several times, each with a part of a field.

// lastTaken returns the node's last Ready as it was taken, also from before a restart. It returns nil if none is known.
func (v *readyView) lastTaken() *view.Ready {
	for i := v.ReadyAt(); i >= max(v.Oldest, v.ReadyAt()-frame.LookBack); i-- {
		if s := v.Step(i); s.Kind == view.KindTake && s.Node == v.ReadyNode() {
			for _, e := range s.Events {
				if rd := e.Ready(); rd != nil {
					return rd
				}
			}
		}
	}
	return v.rd
}

// awaitsOtherLoop reports whether the node has got another loop since it took its last Ready, and the pane cannot show that
// loop yet. The pane knows a user's file only from a Ready that has run it. rd is the result of lastTaken.
func (v codeView) awaitsOtherLoop(rd *view.Ready) bool {
	change := v.loopChangeSinceTake()
	if change == nil || v.node == nil {
		return false
	}
	hasGotFile := !change.IsRepair() && !v.node.Loop.Own
	showsFile := rd != nil && rd.Code != nil
	return hasGotFile || showsFile || v.loopOfCode() != v.node.Loop
}

// loopChangeSinceTake returns the last event that has set the node's loop since it took its last Ready, nil for none.
func (v codeView) loopChangeSinceTake() *view.Event {
	for i := v.At; i >= max(v.Oldest, v.At-frame.LookBack); i-- {
		s := v.Step(i)
		if s.Kind == view.KindTake && s.Node == v.ReadyNode() {
			break
		}
		if e := eventOf(s, view.LoopChanged); e != nil && (s.Node == 0 || s.Node == v.ReadyNode()) {
			return e
		}
	}
	return nil
}

// ownListing returns the user's file, with a mark for each call. rd is the result of lastTaken, and has Code.
func (v codeView) ownListing(rd *view.Ready, l listing) listing {
	l.file = filepath.Base(rd.Code.File)
	l.title = l.file
	marks, present := v.ownMarks(rd)
	for i, text := range strings.Split(strings.TrimRight(*rd.Code.Text, "\n"), "\n") {
		r := codeRow{number: i + 1, text: text, isPresent: i+1 == present}
		r.state, r.hasMark = marks[r.number]
		l.rows = append(l.rows, r)
	}
	return l
}

// ownMarks returns the states of the lines in the user's file, and the present line.
func (v codeView) ownMarks(rd *view.Ready) (marks map[int]state, present int) {
	code, chosen := rd.Code, v.chosen()
	marks = map[int]state{}
	if chosen == view.NoStage && v.node != nil && v.node.Up {
		marks[code.Waits] = next
	}
	if chosen == view.NoStage || len(code.Calls) != len(rd.Plan) {
		return marks, code.Waits
	}
	ran := v.callsRun(rd.Plan)
	for i, line := range slices.Backward(code.Calls) { // of several calls in one line, the next one counts
		s := v.stateOfCall(rd.Plan, i)
		if s == done {
			s = cmp.Or(marks[line], done)
		}
		marks[line] = s
		if rd.Plan[i] == chosen && (i >= ran || present == 0) {
			present = line
		}
	}
	return marks, cmp.Or(present, code.Waits)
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
