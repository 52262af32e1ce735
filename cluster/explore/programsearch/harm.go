package programsearch

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"

	"raftviz/cluster"
	"raftviz/cluster/explain/harmstory"
	"raftviz/cluster/explore/internal/engine"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// This file says what can go wrong in a run of a user's program, and which findings are the same bug.

// harmKind is a kind of finding in a user's program.
type harmKind uint8

const (
	violatedProperty harmKind = iota + 1
	wrongStore                // a comparison has failed
	stoppedNode
	removalPanic // a node has panicked after its own removal
	stuckLoop    // a statement of the loop does not end
	laggingNode  // the members do not catch up, although no fault is left
	noAnswer     // a request does not succeed, although no fault is left
	handlerPanic // net/http has recovered from a panic
	onlyBreach   // the Ready contract is breached, without a harm so far
)

// finding is a harm in one run.
type finding struct {
	Seed uint64
	// Property is the violated one, or NoProperty. Node has the harm, and can be 0.
	Property view.Property
	Node     view.NodeID
	// Lines are the commands of the run, and steps is the number of its steps.
	Lines []string
	steps int

	kind harmKind
	// detail is the harm in words. Two findings of a kind are alike if it differs only in numbers.
	detail *say.Text
	// subject replaces detail in that comparison, "" for none.
	subject string
	// check is the last line of the script. It is "" if the line with the harm fails by itself.
	check string
	// isExplained is set if a mistake outside of the Ready contract is known to have caused it.
	isExplained bool
	// cause is the key of that mistake, if raft shows it.
	cause string
	// needsAllLines is set if a correct program could fail a shorter script, as a pop waits without the push before it.
	needsAllLines bool
	// hasGap is set if that mistake is in a transport.
	hasGap bool
	// lab has the steps of the run. It is closed.
	lab *cluster.Lab
	// ends has the number of steps after each line.
	ends []int
}

// harmNames has the values of Bug.Kind that are not the name of a property or of an obligation.
var harmNames = map[harmKind]string{
	stoppedNode: "node-failure", removalPanic: "node-failure",
	stuckLoop: "stuck-loop", laggingNode: "no-recovery", noAnswer: "no-answer", handlerPanic: "handler-panic",
}

// name returns the value of Bug.Kind.
func (f *finding) name() string {
	if f.kind == onlyBreach {
		return f.breachBefore().Obligation.String()
	}
	return cmp.Or(harmNames[f.kind], f.Property.String())
}

// like reports whether another finding, which can be nil, shows the same harm.
func (f *finding) like(other *finding) bool {
	return other != nil && f.signature() == other.signature()
}

// signature is equal for findings that are alike.
func (f *finding) signature() string {
	return fmt.Sprint(f.kind, f.Property, cmp.Or(f.cause, f.subject, withoutNumbers(f.detail)))
}

// sourceLine matches a place in the program.
var sourceLine = regexp.MustCompile(`\.go:\d+`)

// withoutNumbers is equal for sentences that differ only in nodes, indexes and terms, and name the same lines.
func withoutNumbers(t *say.Text) string {
	text := t.String()
	return fmt.Sprint(engine.WithoutNumbers(text), sourceLine.FindAllString(text, -1))
}

// bugKey is equal for the findings that count as one bug. One mistake can do several harms, so a known cause or a breach that
// comes before a harm stands for it. Wrong values are told apart by their part of the store, and by where it has come from.
func (f *finding) bugKey() string {
	if b := f.breachBefore(); b != nil {
		return keyOf(b)
	}
	switch {
	case f.kind == wrongStore && f.comparison().FirstWrong().Overlap == nil:
		return fmt.Sprintln(partOf(f.comparison().FirstWrong()), f.originOfStore(), f.hasMovedClock())
	case f.Property == view.Linearizability && f.originOfStore() != onlyEntries:
		return fmt.Sprintln(keysOfPuts, f.originOfStore(), false)
	}
	return cmp.Or(f.cause, f.signature())
}

// keysOfPuts is the part of a store that the search's own puts write.
const keysOfPuts = "puts"

// partOf returns a key for the part of a store that a row shows. GET /item/1 and GET /item/2 show the same part.
func partOf(row *view.ComparedRow) string {
	if slices.Contains(usualKeys, row.Key) || row.Key == lastKey || row.Logged != nil {
		return keysOfPuts
	}
	return engine.WithoutNumbers(row.Request)
}

func (f *finding) hasMovedClock() bool { return f.lab.Processes().Debuggee.LaterSeconds > 0 }

// breachBefore returns the breach of a run that can have led to its harm, nil for none.
func (f *finding) breachBefore() *view.Breach {
	switch {
	case f.isExplained || f.kind == wrongStore:
		return nil
	case f.kind == onlyBreach:
		return f.run().Breaches[0]
	}
	return f.run().Cause()
}

// keyOf is equal for the breaches of one obligation in one line.
func keyOf(b *view.Breach) string { return fmt.Sprint(b.Obligation, b.Source) }

// gravity is higher for a harm that says more about a breach.
func (f *finding) gravity() int {
	switch f.kind {
	case onlyBreach:
		return 0
	case violatedProperty:
		return 2
	}
	return 1
}

// origin says where the store of a node has come from, besides the entries that it has applied since.
type origin uint8

const (
	onlyEntries origin = iota
	replayedLog
	ownSnapshot
	receivedSnapshot
)

func (o origin) hasSnapshot() bool { return o >= ownSnapshot }

// originOfStore returns the plainest origin among the nodes with a wrong value. A harm that needs no restart is not due to one.
func (f *finding) originOfStore() origin {
	return slices.Min(say.Each(f.wrongNodes(), f.originOf))
}

// wrongNodes returns the nodes whose answers are wrong, or else the node of the finding.
func (f *finding) wrongNodes() []view.NodeID {
	if f.kind == wrongStore {
		return f.comparison().FirstWrong().Wrong
	}
	return []view.NodeID{f.Node}
}

func (f *finding) comparison() *view.Comparison { return f.lab.Step(f.steps - 1).Timing.Compared }

func (f *finding) originOf(id view.NodeID) (o origin) {
	run := f.run()
	run.EachEvent(func(s *view.Step, e *view.Event) {
		switch {
		case e.Node != id:
		case run.IsRestart(s, e) && s.Node == id && s.View.Node(id).Log.Compacted > 0:
			o = ownSnapshot
		case run.IsRestart(s, e):
			o = replayedLog
		case harmstory.TakesSnapshot(e):
			o = receivedSnapshot
		}
	})
	return o
}
