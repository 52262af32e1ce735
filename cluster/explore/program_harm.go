package explore

import (
	"cmp"
	"fmt"
	"slices"

	"raftviz/cluster"
	"raftviz/cluster/rule"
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
	stuckLoop    // a statement of the loop does not end
	laggingNode  // the members do not catch up, although no fault is left
	noAnswer     // a put or a read does not succeed, although no fault is left
	handlerPanic // net/http has recovered from a panic
	onlyBreach   // the Ready contract is breached, without a harm so far
)

// harm is what only the finding of a user's program has.
type harm struct {
	kind harmKind
	// detail is the harm in words. Two findings of a kind are alike if it differs only in numbers.
	detail *say.Text
	// subject replaces detail in that comparison, "" for none.
	subject string
	// check is the last line of the script. It is "" if the line with the harm fails by itself.
	check string
	// isExplained is set if a mistake outside of the Ready contract is known to have caused it.
	isExplained bool
	// hasGap is set if that mistake is in a transport.
	hasGap bool
	// lab has the steps of the run. It is closed.
	lab *cluster.Lab
	// ends has the number of steps after each line.
	ends []int
}

// harmNames has the results of Finding.Kind that are not the name of a property or of an obligation.
var harmNames = map[harmKind]string{
	stoppedNode: nodeFailure, stuckLoop: "stuck-loop", laggingNode: NoRecovery, noAnswer: "no-answer", handlerPanic: "handler-panic",
}

// signature is equal for findings that are alike.
func (f *Finding) signature() string {
	h := f.harm
	return fmt.Sprint(h.kind, f.Property, cmp.Or(h.subject, numbers.ReplaceAllString(h.detail.String(), "N")))
}

// bugKey is equal for the findings that count as one bug. One mistake can do several harms, so a breach that comes before a harm
// stands for it. Wrong values are told apart by what their node has gone through.
func (f *Finding) bugKey() string {
	if b := f.breachBefore(); b != nil {
		return keyOf(b)
	}
	isWrongValue := f.harm.kind == wrongStore || f.Property == view.Linearizability
	switch origin := f.originOfStore(); {
	case isWrongValue && origin.hasSnapshot():
		return "snapshot"
	case isWrongValue && origin == replayedLog:
		return "restart"
	case f.harm.kind == wrongStore:
		return "apply"
	}
	return f.signature()
}

// harmlessWithoutCrash has the obligations that only protect against a crash of their node.
var harmlessWithoutCrash = []rule.Obligation{rule.SaveBeforeSend, rule.SaveBeforeAdvance, rule.SaveInOrder, rule.SaveBeforeApply}

// breachBefore returns the first breach of a run that can have led to its harm, nil for none. If that breach is repeated,
// it returns the last one before a crash.
func (f *Finding) breachBefore() *view.Breach {
	h := f.harm
	if h.isExplained || h.kind == wrongStore {
		return nil
	}
	all := h.lab.Breaches(f.steps - 1)
	for _, b := range all {
		if h.kind == onlyBreach || !slices.Contains(harmlessWithoutCrash, b.Obligation) {
			return b
		}
		if f.crashesAfter(b) {
			return f.lastLike(b, all)
		}
	}
	return nil
}

// lastLike returns the last breach in the line of the first one that a crash of its node follows.
func (f *Finding) lastLike(first *view.Breach, all []*view.Breach) *view.Breach {
	for _, b := range slices.Backward(all) {
		if keyOf(b) == keyOf(first) && f.crashesAfter(b) {
			return b
		}
	}
	return first
}

// keyOf is equal for the breaches of one obligation in one line.
func keyOf(b *view.Breach) string { return fmt.Sprint(b.Obligation, b.Source) }

func (f *Finding) crashesAfter(b *view.Breach) (crashes bool) {
	f.eachEvent(func(s *view.Step, e *view.Event) {
		crashes = crashes || e.Kind == view.Crashed && e.Node == b.Node && s.Step > b.Step
	})
	return crashes
}

// eachEvent calls do for the events up to the harm.
func (f *Finding) eachEvent(do func(*view.Step, *view.Event)) {
	for step := range f.steps {
		s := f.harm.lab.Step(step)
		for i := range s.Events {
			do(s, &s.Events[i])
		}
	}
}

// gravity is higher for a harm that says more about a breach.
func (f *Finding) gravity() int {
	switch f.harm.kind {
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
func (f *Finding) originOfStore() origin {
	return slices.Min(say.Each(f.wrongNodes(), f.originOf))
}

// wrongNodes returns the nodes whose answers are wrong, or else the node of the finding.
func (f *Finding) wrongNodes() []view.NodeID {
	if f.harm.kind == wrongStore {
		return f.comparison().FirstWrong().Wrong
	}
	return []view.NodeID{f.Node}
}

func (f *Finding) comparison() *view.Comparison { return f.harm.lab.Step(f.steps - 1).Timing.Compared }

func (f *Finding) originOf(id view.NodeID) (o origin) {
	f.eachEvent(func(s *view.Step, e *view.Event) {
		switch {
		case e.Node != id:
		case f.isRestart(s, e) && s.Node == id && s.View.Node(id).Log.Compacted > 0:
			o = ownSnapshot
		case f.isRestart(s, e):
			o = replayedLog
		case takesSnapshot(e):
			o = receivedSnapshot
		}
	})
	return o
}

// isRestart reports whether an event starts a node that has run before.
func (f *Finding) isRestart(s *view.Step, e *view.Event) bool {
	return e.Kind == view.Started && s.Step > 0 && f.harm.lab.Step(s.Step-1).View.Node(e.Node) != nil
}

// takesSnapshot reports whether a node takes a Ready with the leader's snapshot.
func takesSnapshot(e *view.Event) bool {
	return e.Kind == view.Took && e.Subject.(*view.Ready).Snapshot != nil
}
