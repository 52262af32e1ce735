package session

import (
	"cmp"

	"raftviz/cluster/command"
	"raftviz/cluster/say"
	"raftviz/cluster/walltime"
)

// back runs the command "back". It stops at the oldest step that is kept.
func (s *Session) back(a command.Args) (say.Sayer, error) {
	b := s.current
	switch oldest := b.lab.Oldest(); {
	case b.at() > oldest:
		b.show(max(oldest, b.at()-a.Int("STEPS")))
	case oldest > 0:
		return nil, say.Errorf(`back: step %d is the oldest that is kept; "forward" and "goto" show later steps`, oldest)
	default:
		return nil, say.Errorf(`back: step 0 is the first; "forward" and "goto" show later steps`)
	}
	return s.where(), nil
}

// forward runs the command "forward". It stops at the newest step, and at a breakpoint.
func (s *Session) forward(a command.Args) (say.Sayer, error) {
	b := s.current
	switch {
	case b.shown < 0 && b.lab.Recorded():
		return nil, say.Errorf(`forward: step %d is the last one of the recording`, b.newest())
	case b.shown < 0:
		return nil, say.Errorf(`forward: step %d is the newest; the command "step" makes another one`, b.newest())
	}
	err := s.forwardTo(min(b.at()+a.Int("STEPS"), b.newest()))
	return s.where(), err
}

// goTo runs the command "goto".
func (s *Session) goTo(a command.Args) (say.Sayer, error) {
	b, to := s.current, a["STEP"].(command.Moment)
	if to.Time.Text != "" {
		return s.goToTime(to.Time)
	}
	if to.IsTick {
		return s.goToTick(to.Step)
	}
	if to.Step == command.Newest {
		b.shown = -1
		return s.where(), nil
	}
	if err := b.checkStep("goto", to.Step); err != nil {
		return nil, err
	}
	b.show(to.Step)
	return s.where(), nil
}

// goToTime shows the first step that is not before a wall-clock time. If it is a second later or more, the output says
// so.
func (s *Session) goToTime(m walltime.Moment) (say.Sayer, error) {
	b := s.current
	step, at, err := b.stepAt(m)
	if err != nil {
		return nil, err
	}
	b.show(step)
	if then := b.lab.Step(step).Time(); then-at >= walltime.Second {
		return say.Line("%s; nothing happened at %s, and the next step is at %s", s.position(), m.Text, walltime.Clock(then)), nil
	}
	return s.where(), nil
}

// stepAt returns the number of the first step that is not before a wall-clock time, and that time.
func (b *branch) stepAt(m walltime.Moment) (step int, at int64, err error) {
	// The clocks of different hosts differ, so the first step need not have the lowest time.
	var first, last int64
	for i := b.lab.Oldest(); i <= b.newest(); i++ {
		if at := b.lab.Step(i).Time(); at != 0 {
			first, last = min(cmp.Or(first, at), at), max(last, at)
		}
	}
	if last == 0 {
		return 0, 0, say.Errorf("goto: the steps have no wall-clock times; only a recording has them; give the number of a step")
	}
	at = m.Within(first, last, cmp.Or(b.lab.Step(b.at()).Time(), first))
	for i := b.lab.Oldest(); i <= b.newest(); i++ {
		if b.lab.Step(i).Time() >= at {
			return i, at, nil
		}
	}
	return 0, 0, say.Errorf("goto: %s is after the end; the recording is from %s to %s", m.Text, walltime.String(first), walltime.String(last))
}

// past reports whether the shown step is older than the newest one.
func (s *Session) past() bool { return s.current != nil && s.current.shown >= 0 }

// Position is an output that only says which step is shown. A screen that shows this itself can leave it out.
type Position struct{ say.Sayer }

// where returns a line that says which step is shown.
func (s *Session) where() say.Sayer { return Position{say.Line("%s", s.position())} }

// position says which step is shown. It names the branch if there are several.
func (s *Session) position() *say.Text {
	b := s.current
	if len(s.branches) == 1 {
		return say.New("step %d of %d", b.at(), b.newest())
	}
	return say.New("step %d of %d in %s", b.at(), b.newest(), b.name)
}
