package session

import (
	"sync"

	"raftviz/cluster/breakpoint"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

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

func describeBreakpoint(number int, t trigger) breakpoint.Breakpoint {
	b := breakpoint.Breakpoint{Number: number, Text: t.String(), Command: t.noun()}
	switch t := t.(type) {
	case onPoint:
		b.Point = t.Point
	case onVariable:
		b.Variable = t.Variable
	case onChange:
		b.Watch = &watchedValue{expression: onChange{t.Fresh()}}
	}
	return b
}

// Breakpoints returns the breakpoints and watches, in the order of their numbers.
func (s *Session) Breakpoints() []breakpoint.Breakpoint {
	return say.Each(s.breakpoints.set, s.describe)
}

func (s *Session) describe(p *numberedTrigger) breakpoint.Breakpoint {
	b := p.description
	if b.Variable != nil && s.Lab() != nil {
		b.Watch = watchedVariable{onVariable{b.Variable}, s.Lab()}
	}
	return b
}

func (w *watchedValue) Value(s *view.Step) say.Sayer {
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.step != s {
		w.step, w.value = s, say.New("%s", w.expression.read(nil, s).shown(0))
	}
	return w.value
}

func (w *watchedValue) HasChanged(before, s *view.Step) bool {
	w.mu.Lock()
	defer w.mu.Unlock()
	if x := w.expression; w.compared != s {
		w.compared, w.hasChanged = s, x.reason(x.read(nil, before), x.read(nil, s)) != nil
	}
	return w.hasChanged
}
