package view

import (
	"raftviz/cluster/rule"
	"raftviz/cluster/say"
)

// Breach is a case in which a node has not met an obligation of the Ready contract. Unlike a Violation, it need not have
// done harm. It is immutable.
type Breach struct {
	Obligation rule.Obligation
	Node       NodeID
	// Ready is the number of the Ready, 0 for none. Step is the step in which the breach was found.
	Ready, Step int
	// Source is the line of a loop in Go, or the place in a recording. It is nil for none.
	Source *Source
	// Text says what the node did: "it sent its vote for n1 before it saved the HardState".
	Text *say.Text
}

func (b *Breach) In(p say.Printer) string {
	text := say.New("%v breached %v: %s", b.Node, b.Obligation, b.Text)
	if b.Ready > 0 {
		text = say.New("%v breached %v in Ready #%d: %s", b.Node, b.Obligation, b.Ready, b.Text)
	}
	if b.Source != nil {
		text = say.New("%s (%s)", text, b.Source.String())
	}
	return text.In(p)
}

func (b *Breach) String() string { return b.In(say.Printer{}) }
