package codepane

import (
	"cmp"
	"path/filepath"
	"slices"
	"strings"

	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/internal/views/ready/readystate"
)

// This file shows the file of a user's own loop in Go.

// awaitsOtherLoop reports whether the node has got another loop since it took its last Ready, and the pane cannot show that
// loop yet. The pane knows a user's file only from a Ready that has run it. rd is the result of LastTaken.
func (v codeView) awaitsOtherLoop(rd *view.Ready) bool {
	change := v.loopChangeSinceTake()
	if change == nil || v.Owner == nil {
		return false
	}
	hasGotFile := !change.IsRepair() && !v.Owner.Loop.Own
	showsFile := rd != nil && rd.Code != nil
	return hasGotFile || showsFile || v.loopOfCode() != v.Owner.Loop
}

// loopChangeSinceTake returns the last event that has set the node's loop since it took its last Ready, nil for none.
func (v codeView) loopChangeSinceTake() *view.Event {
	for i := v.At; i >= max(v.Oldest, v.At-frame.LookBack); i-- {
		s := v.Step(i)
		if s.Kind == view.KindTake && s.Node == v.ReadyNode() {
			break
		}
		if e := readystate.EventOf(s, view.LoopChanged); e != nil && (s.Node == 0 || s.Node == v.ReadyNode()) {
			return e
		}
	}
	return nil
}

// ownListing returns the user's file, with a mark for each call. rd is the result of LastTaken, and has Code.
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
func (v codeView) ownMarks(rd *view.Ready) (marks map[int]readystate.State, present int) {
	code, chosen := rd.Code, v.chosen()
	marks = map[int]readystate.State{}
	if chosen == view.NoStage && v.Owner != nil && v.Owner.Up {
		marks[code.Waits] = readystate.Next
	}
	if chosen == view.NoStage || len(code.Calls) != len(rd.Plan) {
		return marks, code.Waits
	}
	ran := v.CallsRun(rd.Plan)
	for i, line := range slices.Backward(code.Calls) { // of several calls in one line, the next one counts
		s := v.StateOfCall(rd.Plan, i)
		if s == readystate.Done {
			s = cmp.Or(marks[line], readystate.Done)
		}
		marks[line] = s
		if rd.Plan[i] == chosen && (i >= ran || present == 0) {
			present = line
		}
	}
	return marks, cmp.Or(present, code.Waits)
}
