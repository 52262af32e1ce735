package session

import (
	"errors"
	"slices"

	"raftviz/cluster"
	"raftviz/cluster/breakpoint"
	"raftviz/cluster/command"
	"raftviz/cluster/condition"
	"raftviz/cluster/explain/readycause"
	"raftviz/cluster/internal/stoppoint"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// Break is the error of a command that a breakpoint has ended.
type Break struct{ *say.Text }

func (b *Break) Error() string { return b.String() }

// breakpoints has the breakpoints of a session, in the order of their numbers.
type breakpoints struct {
	set []*numberedTrigger
	// last is the number of the newest breakpoint, which may be cleared.
	last int
}

// numberedTrigger is a breakpoint or a watch.
type numberedTrigger struct {
	number int
	trigger
	description breakpoint.Breakpoint
	// last is what the trigger has read at the last step.
	last reading
}

// watch returns a function for Lab.Watch that returns a *Break at a breakpoint.
func (ps *breakpoints) watch(lab *cluster.Lab) func(step int) error {
	_ = ps.hit(lab, lab.Len()-1) // a condition that is already true must first become false
	return func(step int) error { return ps.hit(lab, step) }
}

// hit returns a *Break for the breakpoints that stop at a step, nil if none does. It must be called for each
// step, because a condition must have been false before.
func (ps *breakpoints) hit(lab *cluster.Lab, step int) error {
	s, st := lab.Step(step), stopTexts{}
	for _, p := range ps.set {
		before := p.last
		p.last = p.read(lab, s)
		st.add(p, p.stopAt(s, before, p.last))
	}
	return st.breakAt(lab, s)
}

// hitBackwards is like hit, but is called for the steps from newer to older ones.
func (ps *breakpoints) hitBackwards(lab *cluster.Lab, step int) error {
	earlier, s, st := lab.Step(step-1), lab.Step(step), stopTexts{}
	for _, p := range ps.set {
		after := p.last
		p.last = p.read(lab, earlier)
		st.add(p, p.stopAt(s, p.last, after))
	}
	return st.breakAt(lab, s)
}

// stopAt says why the breakpoint stops at a step, nil if it does not.
func (p *numberedTrigger) stopAt(s *view.Step, before, after reading) *say.Text {
	reason := p.reason(before, after)
	if errors.Is(after.err, condition.ErrLimit) {
		reason = say.New("%s", after.err)
	}
	if reason == nil {
		return nil
	}
	return say.New("%s %d at step %d: %s", p.noun(), p.number, s.View.Step, reason)
}

// stopTexts has the texts of the breakpoints that stop at one step.
type stopTexts struct {
	texts []*say.Text
	// lacksCause is set if a text has a value or an event, and not the place in a Ready at which a node stands.
	lacksCause bool
}

// add adds the text of a breakpoint, unless it is nil.
func (st *stopTexts) add(p *numberedTrigger, text *say.Text) {
	if text != nil {
		namesPlace := p.description.Point != nil || p.description.Variable != nil
		st.texts, st.lacksCause = append(st.texts, text), st.lacksCause || !namesPlace
	}
}

// breakAt returns a *Break with the texts, or nil if there is none. It adds the entries that the step has overwritten, because
// the picture no longer has them. After a watch, a condition or an event, it names the node, its call and the changed values.
func (st *stopTexts) breakAt(lab *cluster.Lab, s *view.Step) error {
	if len(st.texts) == 0 {
		return nil
	}
	texts := st.texts
	for _, e := range s.Events {
		if e.Kind == view.Overwrote {
			texts = append(texts, say.New("%s", e))
		}
	}
	if st.lacksCause {
		if cause := readycause.SayCauseOfStep(lab.Kept(), s.Step); cause != nil {
			texts = append(texts, cause)
		}
	}
	return &Break{say.New("%s", say.Join(texts, "; "))}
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
	stop := a["COND"].(command.Stop)
	if stop.Point != nil {
		return s.setPoint(stop.Point)
	}
	if stop.Condition == nil {
		return s.setEvent(stop.Event)
	}
	t := onCondition{stop.Condition}
	output, err := s.addBreakpoint(t)
	if doubt := s.holdsAlready(t); err == nil && doubt != nil {
		return say.Line("%s; %s", doubt, output), nil
	}
	return output, err
}

// setEvent sets a breakpoint at one of command.StopEvents. Its output names the similar events at which it does not stop.
func (s *Session) setEvent(event string) (say.Sayer, error) {
	output, err := s.addBreakpoint(onEvent(event))
	switch number := s.breakpoints.last; {
	case err != nil:
		return nil, err
	case event == command.Commit:
		return say.Line(`breakpoint %d: commit; it stops when the leader commits, not a follower; for that, try "watch node(%d).commit"`, number, s.anyFollower()), nil
	case event == command.Election:
		return say.Line(`breakpoint %d: election; it stops when a node wins, not when it campaigns; for that, try "breakpoint MsgVote"`, number), nil
	}
	return output, nil
}

// anyFollower returns a node that does not lead at the shown step, for an example. It is n1 if there is none.
func (s *Session) anyFollower() uint64 {
	if s.current != nil {
		for _, n := range s.View().Nodes {
			if n.Role != view.Leader {
				return uint64(n.ID)
			}
		}
	}
	return 1
}

// holdsAlready returns a warning if a condition holds at the shown step, and else nil.
func (s *Session) holdsAlready(t onCondition) *say.Text {
	if s.current == nil || !t.read(s.current.lab, s.current.lab.Step(s.At())).holds {
		return nil
	}
	return say.New("warning: the condition holds already, and stops a run only where it becomes true")
}

// setWatch runs the command "watch". Its output has the value at the shown step.
func (s *Session) setWatch(a command.Args) (say.Sayer, error) {
	if v, isVariable := a["EXPR"].(*stoppoint.Variable); isVariable {
		return s.watchVariable(v)
	}
	return s.addBreakpoint(onChange{a["EXPR"].(*condition.Expression)})
}

func (s *Session) addBreakpoint(t trigger) (say.Sayer, error) {
	ps, name := &s.breakpoints, string(t.noun())
	for _, p := range ps.set {
		if p.noun() == t.noun() && p.String() == t.String() {
			return nil, say.Errorf("%s: %s %d is the same; \"clear %[3]d\" removes it", name, p.noun(), p.number)
		}
	}
	if s.limits != nil && len(ps.set) >= maxGuestBreakpoints {
		return nil, say.Errorf("%s: there are %d breakpoints, and no more are allowed here; \"clear\" removes them", name, len(ps.set))
	}
	if s.recorded() {
		if err := checkKnown(s.current, t); err != nil {
			return nil, say.Errorf("%s: %w", name, err)
		}
	}
	ps.last++
	p := &numberedTrigger{number: ps.last, trigger: t, description: describeBreakpoint(ps.last, t)}
	ps.set = append(ps.set, p)
	return s.formatBreakpoint(p), nil
}

// checkKnown returns the error for an unknown value if a trigger needs one at the end of a recording, and stops at no
// step. Such a breakpoint would prove nothing.
func checkKnown(b *branch, t trigger) error {
	atEnd := t.read(b.lab, b.lab.Step(b.newest()))
	if !errors.Is(atEnd.err, condition.ErrUnknown) {
		return nil
	}
	for i := b.lab.Oldest(); i < b.newest(); i++ {
		if r := t.read(b.lab, b.lab.Step(i)); t.reason(atEnd, r) != nil || errors.Is(r.err, condition.ErrLimit) {
			return nil // it stops there
		}
	}
	return atEnd.err
}

// formatBreakpoint returns the line of a breakpoint, with the value of a watch at the shown step.
func (s *Session) formatBreakpoint(p *numberedTrigger) say.Sayer {
	if s.current == nil {
		return say.Line("%s %d: %s", p.noun(), p.number, p.String())
	}
	return say.Line("%s %d: %s", p.noun(), p.number, s.describe(p).At(s.current.lab.Step(s.At())))
}

// listBreakpoints runs the command "breakpoints".
func (s *Session) listBreakpoints(command.Args) (say.Sayer, error) {
	if len(s.breakpoints.set) == 0 {
		return say.Line("no breakpoint is set"), nil
	}
	var text say.Lines
	for _, p := range s.breakpoints.set {
		text.Append(s.formatBreakpoint(p))
	}
	return &text, nil
}

// clearBreakpoints runs the command "clear".
func (s *Session) clearBreakpoints(a command.Args) (say.Sayer, error) {
	ps, number := &s.breakpoints, a.Int("NUMBER")
	kept := slices.DeleteFunc(slices.Clone(ps.set), func(p *numberedTrigger) bool { return number == 0 || p.number == number })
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
	numbers := say.Each(ps.set, func(p *numberedTrigger) int { return p.number })
	return say.New("breakpoints are %s", say.Join(numbers, ", "))
}
