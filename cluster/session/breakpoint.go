package session

import (
	"errors"
	"slices"

	"raftviz/cluster"
	"raftviz/cluster/command"
	"raftviz/cluster/condition"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// Break is the error of a command that a breakpoint has ended.
type Break struct{ *say.Text }

func (b *Break) Error() string { return b.String() }

// breakpoints has the breakpoints of a session, in the order of their numbers.
type breakpoints struct {
	set []*breakpoint
	// last is the number of the newest breakpoint, which may be cleared.
	last int
}

type breakpoint struct {
	number int
	stop   command.Stop
	// held is set if the condition was true at the last step.
	held bool
}

// watch returns a function for Lab.Watch that returns a *Break at a breakpoint.
func (ps *breakpoints) watch(lab *cluster.Lab) func(step int) error {
	_ = ps.hit(lab.Step(lab.Len() - 1)) // a condition that is already true must first become false
	return func(step int) error { return ps.hit(lab.Step(step)) }
}

// hit returns a *Break for the first breakpoint that stops at a step, nil if none does. It must be called for each
// step, because a condition must have been false before.
func (ps *breakpoints) hit(s *view.Step) error {
	var first error
	for _, p := range ps.set {
		switch stops, err := p.stopsAt(s); {
		case first != nil:
		case errors.Is(err, condition.ErrLimit):
			first = &Break{say.New("breakpoint %d at step %d: %s", p.number, s.View.Step, err)}
		case stops:
			first = &Break{say.New("breakpoint %d at step %d: %s", p.number, s.View.Step, p.stop)}
		}
	}
	return first
}

// stopsAt reports whether the breakpoint stops at a step. A condition that cannot be evaluated, for example because
// an entry does not exist yet, is false.
func (p *breakpoint) stopsAt(s *view.Step) (stops bool, err error) {
	if p.stop.Condition == nil {
		return slices.ContainsFunc(s.Events, func(e view.Event) bool { return stopEvents[p.stop.Event](&s.View, &e) }), nil
	}
	before := p.held
	p.held, err = p.stop.Condition.Holds(&s.View)
	return p.held && !before, err
}

// stopEvents has a function for each of command.StopEvents. It reports whether an event is of this kind. v is the
// cluster after the event.
var stopEvents = map[string]func(v *view.View, e *view.Event) bool{
	command.Election:        func(_ *view.View, e *view.Event) bool { return e.Kind == view.RoleChanged && e.Subject == view.Leader },
	command.Acknowledgement: func(_ *view.View, e *view.Event) bool { return e.Kind == view.Acknowledged },
	// The leader commits an entry first. When the followers raise their commit index later, no new entry is committed.
	command.Commit: func(v *view.View, e *view.Event) bool {
		return e.Kind == view.CommitAdvanced && !slices.ContainsFunc(v.Nodes, func(n *view.Node) bool {
			return n.ID != e.Node && n.Commit >= e.Index
		})
	},
}

// watcher returns a function for Lab.Watch while a command runs. It calls the function given
// to Watch, then checks the breakpoints unless they are ignored.
func (s *Session) watcher(lab *cluster.Lab, ignoreBreakpoints bool) func(step int) error {
	hit := s.breakpoints.watch(lab)
	if ignoreBreakpoints && s.limits == nil {
		return s.watch
	}
	return func(step int) error {
		if err := s.limits.check(step); err != nil {
			return err
		}
		if s.watch != nil {
			if err := s.watch(step); err != nil {
				return err
			}
		}
		if ignoreBreakpoints {
			return nil
		}
		return hit(step)
	}
}

// maxGuestBreakpoints limits the conditions that are evaluated after each step of a guest.
const maxGuestBreakpoints = 10

// setBreakpoint runs the command "breakpoint".
func (s *Session) setBreakpoint(a command.Args) (say.Sayer, error) {
	ps := &s.breakpoints
	stop := a["COND"].(command.Stop)
	for _, p := range ps.set {
		if p.stop.String() == stop.String() {
			return nil, say.Errorf("breakpoint: breakpoint %d is the same; \"clear %[1]d\" removes it", p.number)
		}
	}
	if s.limits != nil && len(ps.set) >= maxGuestBreakpoints {
		return nil, say.Errorf("breakpoint: there are %d breakpoints, and no more are allowed here; \"clear\" removes them", len(ps.set))
	}
	if s.recorded() && stop.Condition != nil {
		if err := checkKnown(s.current, stop.Condition.Fresh()); err != nil {
			return nil, say.Errorf("breakpoint: %w", err)
		}
	}
	ps.last++
	p := &breakpoint{number: ps.last, stop: stop}
	ps.set = append(ps.set, p)
	return p.line(), nil
}

// checkKnown returns the error for an unknown value if a condition needs one at the end of a recording, and holds at no
// step. Such a breakpoint would never stop, which would prove nothing.
func checkKnown(b *branch, c *condition.Condition) error {
	_, unknown := c.Holds(&b.lab.Step(b.newest()).View)
	if !errors.Is(unknown, condition.ErrUnknown) {
		return nil
	}
	for i := b.lab.Oldest(); i < b.newest(); i++ {
		if holds, err := c.Holds(&b.lab.Step(i).View); holds || errors.Is(err, condition.ErrLimit) {
			return nil // it stops there
		}
	}
	return unknown
}

func (p *breakpoint) line() say.Sayer { return say.Line("breakpoint %d: %s", p.number, p.stop) }

// listBreakpoints runs the command "breakpoints".
func (s *Session) listBreakpoints(command.Args) (say.Sayer, error) {
	if len(s.breakpoints.set) == 0 {
		return say.Line("no breakpoint is set"), nil
	}
	var text say.Lines
	for _, p := range s.breakpoints.set {
		text.Append(p.line())
	}
	return &text, nil
}

// clearBreakpoints runs the command "clear".
func (s *Session) clearBreakpoints(a command.Args) (say.Sayer, error) {
	ps, number := &s.breakpoints, a.Int("NUMBER")
	kept := slices.DeleteFunc(slices.Clone(ps.set), func(p *breakpoint) bool { return number == 0 || p.number == number })
	if number != 0 && len(kept) == len(ps.set) {
		return nil, say.Errorf("clear: there is no breakpoint %d; %s", number, ps.numbers())
	}
	ps.set = kept
	return nil, nil
}

func (ps *breakpoints) numbers() *say.Text {
	if len(ps.set) == 0 {
		return say.New("none is set")
	}
	numbers := say.Each(ps.set, func(p *breakpoint) int { return p.number })
	return say.New("breakpoints are %s", say.Join(numbers, ", "))
}
