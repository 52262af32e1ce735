package cluster

import "raftviz/cluster/explain/exact"

type (
	// ExactReadies gives each Ready as raft has returned it. The zero value knows only what a step has.
	ExactReadies = exact.Source
	// ExactReady is a Ready with Go's names and raft's values.
	ExactReady = exact.Ready
	// ExactRow has some of its fields, and a gloss.
	ExactRow = exact.Row
	// ExactRows are the rows of one Ready.
	ExactRows = exact.Rows
	// ExactField is a name and a value in a row.
	ExactField = exact.Field
	// ExactFold says how much the rows leave out.
	ExactFold = exact.Fold
)

// Some levels of ExactFold, in rising order.
const (
	ExactWhole          = exact.FoldNothing
	ExactWithoutRepeats = exact.FoldRepeats
	ExactShortest       = exact.FoldEmpty
)

// ExactReadies returns the source of the lab's exact Readies. Its methods are safe to call at any time.
func (l *Lab) ExactReadies() ExactReadies {
	if l.processes == nil {
		return exact.NewSource(l.recorder.History, nil)
	}
	return exact.NewSource(l.recorder.History, l.processes.cluster.RealData)
}
