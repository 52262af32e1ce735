package session

import (
	"sync"

	"raftviz/cluster/internal/input/stoppoint"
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
	case onChange:
		b.watch = &watchedValue{expression: onChange{t.Fresh()}}
	}
	return b
}

// Breakpoints returns the breakpoints and watches, in the order of their numbers.
func (s *Session) Breakpoints() []Breakpoint {
	return say.Each(s.breakpoints.set, func(p *breakpoint) Breakpoint { return p.description })
}

// IsWatch reports whether b has a value.
func (b Breakpoint) IsWatch() bool { return b.watch != nil }

// At returns Text, and for a watch also its value in a step: "leader = 3". A long value is cut.
func (b Breakpoint) At(s *view.Step) *say.Text {
	if value := b.Value(s); value != nil {
		return say.New("%s = %s", b.Text, value)
	}
	return say.New("%s", b.Text)
}

// Value returns the value of a watch in a step, and nil for a breakpoint.
func (b Breakpoint) Value(s *view.Step) say.Sayer {
	w := b.watch
	if w == nil {
		return nil
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.step != s {
		w.step, w.value = s, say.New("%s", w.expression.read(s).shown(0))
	}
	return w.value
}

// HasChanged reports whether a watch has another value in a step than in the step before it. It is false for a breakpoint.
func (b Breakpoint) HasChanged(before, s *view.Step) bool {
	w := b.watch
	if w == nil {
		return false
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	if x := w.expression; w.compared != s {
		w.compared, w.hasChanged = s, x.reason(x.read(before), x.read(s)) != nil
	}
	return w.hasChanged
}
