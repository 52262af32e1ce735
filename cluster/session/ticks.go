package session

import (
	"regexp"
	"slices"
	"strconv"

	"raftviz/cluster/command"
	"raftviz/cluster/condition"
	"raftviz/cluster/say"
	"raftviz/cluster/setting"
	"raftviz/cluster/view"
)

// This file has the command "goto tick".

// goToTick shows the step in which a tick has ended. If that step is not recorded, the cluster runs on from its newest step.
// A breakpoint stops the way forward.
func (s *Session) goToTick(number int) (say.Sayer, error) {
	b := s.current
	if s.View().IsRecorded() {
		return nil, say.Errorf("goto: the files have no ticks; give a time, or the number of a step")
	}
	kept := b.lab.Kept()
	if oldest := kept.Step(kept.Oldest()).Tick; number < oldest {
		return nil, say.Errorf("goto: tick %d is no longer kept; the oldest one is %d", number, oldest)
	}
	tick := kept.Tick(number, b.newest())
	if isRecorded := tick.Number >= number && !tick.IsOpen; isRecorded {
		err := s.forwardTo(tick.Last)
		return s.where(), err
	}
	if last := tick.Number + setting.MaxCommandTicks; number > last && b.lab.MovesByHand() {
		return nil, say.Errorf("goto: tick %d is too far ahead; one command runs at most to tick %d", number, last)
	}
	if err := s.forwardTo(b.newest()); err != nil {
		return s.where(), err
	}
	if !b.lab.MovesByHand() {
		return say.Line("the end of tick %d is not recorded; %s", number, s.position()), nil
	}
	if s.live() {
		return nil, s.runLiveTicks(max(number-tick.Number, 0))
	}
	return s.actOn(settledRun(max(number-tick.Number, 0)))
}

// runLiveTicks is "run TICKS settled" for a live cluster that stays paused. Its steps belong to one command, as in a lab.
func (s *Session) runLiveTicks(ticks int) error {
	s.current.lab.Begin(settledRun(ticks))
	defer s.current.lab.Begin("")
	v := s.View()
	for range v.Where(func(n *view.Node) bool { return n.Up && !n.Remote && v.Timing.Ticked != 0 && n.ID > v.Timing.Ticked }) {
		if _, err := s.actOn("step", Continued); err != nil { // the rest of the round
			return err
		}
	}
	_, err := s.actOn("settle", Continued)
	for ; ticks > 0 && err == nil; ticks-- {
		if _, err = s.actOn("tick all", Continued); err == nil {
			_, err = s.actOn("settle", Continued)
		}
	}
	return err
}

var exactTick = regexp.MustCompile(`^tick *== *(\d+)$`)

// checkTickIsAhead returns an error for an "until" that waits for a tick which has passed. It checks only a command that
// the user gives by hand, because a script must keep its steps.
func (s *Session) checkTickIsAhead(c command.Command, options []Option) error {
	if !c.Spec.Does(command.RunsUntil) || !slices.Contains(options, UntilFlood) {
		return nil
	}
	match := exactTick.FindStringSubmatch(c.Args["COND"].(*condition.Condition).String())
	if match == nil {
		return nil
	}
	if tick, err := strconv.Atoi(match[1]); err == nil && tick < s.View().Tick {
		return say.Errorf(`until: tick %d has passed; "goto tick %d" looks at it`, tick, tick)
	}
	return nil
}
