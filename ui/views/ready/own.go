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
	ran := len(v.Ready) - 1
	if v.InProgress() {
		ran = len(rd.Plan) - len(v.node.StagesLeft())
	}
	present := 0
	for i, line := range slices.Backward(code.Calls) { // of several calls in one line, the next one counts
		s := toCome
		switch {
		case i == ran-1 && v.state(rd.Plan[i]) == failed:
			s = failed
		case i < ran:
			s = cmp.Or(l.marks[line], done)
		case !v.InProgress():
			s = v.notRun()
		case i == ran:
			s = next
		}
		l.marks[line] = s
		if rd.Plan[i] == chosen && (i >= ran || present == 0) {
			present = line
		}
	}
	l.Source[0].Marked = cmp.Or(present, code.Waits)
	return l
}

// leftOut reports whether the calls for stage s that have run did not get all of a part.
func (v *readyView) leftOut(part string, s view.Stage) bool {
	if v.rd.Code == nil || len(v.Ready) == 0 {
		return false
	}
	left := map[string]int{"HardState": 1, "Entries": len(v.rd.Entries), "Messages": len(v.rd.Messages), "CommittedEntries": len(v.rd.CommittedEntries)}[part]
	for _, step := range v.Ready {
		for _, e := range step.Events {
			switch {
			case step.Stage != s:
			case part == "HardState":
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
func (v *readyView) partState(part string, s view.Stage) state {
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
