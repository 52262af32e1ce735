// Package differences lists where a lab's node behaves differently from the code on the screen: the small node, and
// raftexample. The remarks on the screen and the tables in the manual come from this list.
//
// The tests run the same scripts in a lab and on both programs, and fail for a difference that is not listed.
package differences

import (
	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
)

// Program is a program whose code the screen shows, or a set of them.
type Program uint8

// The programs.
const (
	SmallNode Program = 1 << iota
	Raftexample
)

// row is one difference.
type row struct {
	name string
	// of has the programs that differ. alsoBeside has a program that does not, but whose code gets the remark too.
	of, alsoBeside Program
	// code says what the program would do, and is the remark on the screen. lab says what the lab does.
	code, lab say.Word
	// matters reports whether a step has the difference. It is nil if only the manual has the row.
	matters func(moment) bool
}

// Remark says what a program would do differently on a node, in the shown step or else in the node's shown Ready. It returns ""
// for nothing.
func Remark(f *frame.Frame, p Program, id view.NodeID) say.Word { return RemarkAt(f, p, id, f.At) }

// RemarkAt is Remark for a pane that still marks the call of an earlier step.
func RemarkAt(f *frame.Frame, p Program, id view.NodeID, at int) say.Word {
	if f.HasOpenQuestion { // it is about the lab's node
		return ""
	}
	found := firstRow(f, p, at, id)
	showsReady := id == f.ReadyNode() && (f.Step(f.At).Kind.IsWork() || f.InProgress())
	for i := len(f.Ready) - 1; showsReady && found == nil && i >= 0; i-- {
		found = firstRow(f, p, f.Ready[i].Step, id)
	}
	if found == nil {
		return ""
	}
	return found.code
}

// firstRow returns the first row for a program that matters for a node in a step, nil for none.
func firstRow(f *frame.Frame, p Program, at int, id view.NodeID) *row {
	if at <= f.Oldest || at > f.At || f.Settings.Async {
		return nil
	}
	m, ok := momentOf(f.Step, at, id, f.Settings.CatchUp)
	for i := range table {
		if r := &table[i]; ok && (r.of|r.alsoBeside)&p != 0 && r.matters != nil && r.matters(m) {
			return r
		}
	}
	return nil
}
