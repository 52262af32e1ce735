package view

import (
	"slices"

	"raftviz/cluster/say"
)

// Property is a safety property.
type Property uint8

// The first five properties are those of figure 3 in the Raft paper. Durability means that no
// acknowledged put is lost. Linearizability means that clients see the cluster as one copy of the
// data. SingleVote means that a member votes for one candidate in a term, and CommitMonotonicity that
// its saved commit index never goes back. These two are checked only in recordings.
const (
	NoProperty Property = iota
	ElectionSafety
	LeaderAppendOnly
	LogMatching
	LeaderCompleteness
	StateMachineSafety
	Durability
	Linearizability
	SingleVote
	CommitMonotonicity
	endOfProperties
)

var propertyNames = [...]string{"", "election-safety", "leader-append-only", "log-matching", "leader-completeness",
	"state-machine-safety", "durability", "linearizability", "single-vote", "commit-monotonicity"}

func (p Property) String() string { return propertyNames[p] }

// OnlyRecorded reports whether the property is checked only in recordings.
func (p Property) OnlyRecorded() bool { return p == SingleVote || p == CommitMonotonicity }

// Properties returns all properties, without NoProperty. The caller owns the slice.
func Properties() []Property { return upTo(endOfProperties - 1) }

// PropertyNames returns the names of all properties. The caller must not change the slice.
func PropertyNames() []string { return propertyNames[1:] }

// Violation describes one case in which a safety property was violated. It is immutable.
type Violation struct {
	Property Property
	// Nodes are the nodes concerned, by number.
	Nodes []NodeID
	// Term and Index are the place in the log, 0 if they do not apply.
	Term, Index uint64
	// Steps are the two steps that contradict each other, the earlier one first. The second one
	// is the step in which the violation was found, or the step that answered the read.
	Steps [2]int
	// Text describes the violation: "n1 and n3 both lead term 2".
	Text *say.Text
	// Cause says why the property was violated without a mistake in a Ready loop, nil if the steps show no such cause.
	// It begins with a short name of the cause, because a screen may cut it off.
	Cause *say.Text
}

func (v *Violation) In(p say.Printer) string {
	return v.WithCause(say.New("%v is violated: %s (steps %d and %d)", v.Property, v.Text, v.Steps[0], v.Steps[1])).In(p)
}

// WithCause returns a sentence about the violation, followed by its Cause if it has one.
func (v *Violation) WithCause(sentence *say.Text) *say.Text {
	if v.Cause == nil {
		return sentence
	}
	return say.New("%s. Cause: %s", sentence, v.Cause)
}

func (v *Violation) String() string { return v.In(say.Printer{}) }

// Violated returns the properties that have been violated so far, each once, in the order of their
// first violation.
func (v *View) Violated() []Property {
	var list []Property
	for _, found := range v.Violations {
		if !slices.Contains(list, found.Property) {
			list = append(list, found.Property)
		}
	}
	return list
}

// Timeout is the error of a wait if the condition did not hold within a number of ticks.
type Timeout struct{ *say.Text }

// TimeoutAfter returns a *Timeout.
func TimeoutAfter(ticks int) error { return &Timeout{say.New("did not hold within %d ticks", ticks)} }

func (t *Timeout) Error() string { return t.String() }
