package session

import (
	"sync"

	"raftviz/cluster"
	"raftviz/cluster/internal/stoppoint"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// Breakpoint describes a breakpoint or a watch for a screen. It is safe for concurrent use, also while a command runs.
type Breakpoint struct {
	Number int
	// Text is the argument of its command.
	Text string
	// Point is nil for a condition, a kind of event or a watch.
	Point *stoppoint.Point
	watch *watchedValue
	noun  say.Word
	// variable is nil unless a watch is for a variable of a program. lab has its values.
	variable *stoppoint.Variable
	lab      *cluster.Lab
}

// watchedValue has its own copy of an expression, and keeps its value in one step.
type watchedValue struct {
	mu         sync.Mutex
	expression onChange
	step       *view.Step
	value      say.Sayer
	// hasChanged is the result of HasChanged for the step compared.
	compared   *view.Step
	hasChanged bool
}

func describeBreakpoint(number int, t trigger) Breakpoint {
	b := Breakpoint{Number: number, Text: t.String(), noun: t.noun()}
	switch t := t.(type) {
	case onPoint:
		b.Point = t.Point
	case onVariable:
		b.variable = t.Variable
	case onChange:
		b.watch = &watchedValue{expression: onChange{t.Fresh()}}
	}
	return b
}

// Breakpoints returns the breakpoints and watches, in the order of their numbers.
func (s *Session) Breakpoints() []Breakpoint {
	return say.Each(s.breakpoints.set, s.describe)
}

func (s *Session) describe(p *breakpoint) Breakpoint {
	b := p.description
	if b.variable != nil {
		b.lab = s.Lab()
	}
	return b
}

// IsWatch reports whether b has a value.
func (b Breakpoint) IsWatch() bool { return b.watch != nil || b.variable != nil }

// At returns Text, and for a watch also its value in a step: "leader = 3". A long value is cut.
func (b Breakpoint) At(s *view.Step) *say.Text {
	if value := b.Value(s); value != nil {
		return say.New("%s = %s", b.Text, value)
	}
	return say.New("%s", b.Text)
}

// Value returns the value of a watch in a step, and nil for a breakpoint.
func (b Breakpoint) Value(s *view.Step) say.Sayer {
	if b.lab != nil {
		return b.valueOfVariable(s)
	}
	w := b.watch
	if w == nil {
		return nil
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.step != s {
		w.step, w.value = s, say.New("%s", w.expression.read(nil, s).shown(0))
	}
	return w.value
}

// HasChanged reports whether a watch has another value in a step than in the step before it. It is false for a breakpoint.
func (b Breakpoint) HasChanged(before, s *view.Step) bool {
	if b.lab != nil {
		return onVariable{b.variable}.read(b.lab, s).hits != nil
	}
	w := b.watch
	if w == nil {
		return false
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	if x := w.expression; w.compared != s {
		w.compared, w.hasChanged = s, x.reason(x.read(nil, before), x.read(nil, s)) != nil
	}
	return w.hasChanged
}
