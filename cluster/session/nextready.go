package session

import (
	"slices"

	"raftviz/cluster/act"
	"raftviz/cluster/command"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// nextRecorded runs the command "next" at an older step, or in a recording. It goes through the recorded Readies first.
// If these are too few, the cluster runs on from its newest step.
func (s *Session) nextRecorded(c command.Command, options []Option) (say.Sayer, error) {
	b := s.current
	if !s.past() {
		return nil, say.Errorf("next: no later Ready was recorded")
	}
	to, missing := b.findReady(c.Args.Int("COUNT"), 1, stopOfNext(s.View(), options))
	if err := s.forwardTo(to); err != nil || missing == 0 {
		return s.where(), err
	}
	if !b.lab.MovesByHand() {
		return say.Line("no later Ready was recorded; %s", s.position()), nil
	}
	if text, idle := act.Idle(b.lab.Sim, to); idle {
		return say.Line("%s", text), nil
	}
	options = slices.DeleteFunc(slices.Clone(options), func(o Option) bool { return o == ThenHeartbeats }) // the command has moved already
	return s.next(command.Command{Spec: c.Spec, Args: command.Args{"COUNT": missing}}, options)
}

// prev runs the command "prev". Before the first Ready, it goes to the oldest step.
func (s *Session) prev(a command.Args) (say.Sayer, error) {
	b := s.current
	to, _ := b.findReady(a.Int("COUNT"), -1, takesNewReady)
	if to == b.at() {
		return nil, say.Errorf(`prev: no earlier Ready was recorded; "next" goes to the next one`)
	}
	err := s.backTo(to)
	return s.where(), err
}

// findReady returns the step that takes the count-th Ready after the shown step, or before it if by is -1. If Readies are
// missing, it returns the newest or the oldest step, and their number.
func (b *branch) findReady(count, by int, counts func(*view.Step) bool) (step, missing int) {
	step = b.lab.Kept().BeforeArrivals(b.at())
	for oldest, newest := b.lab.Oldest(), b.newest(); count > 0 && oldest <= step+by && step+by <= newest; {
		step += by
		if counts(b.lab.Step(step)) {
			count--
		}
	}
	return step, count
}

func takesNewReady(s *view.Step) bool { return s.NewReady() != nil }

// stopOfNext returns a function that reports whether a "next", which begins in the view `from`, stops at a step.
func stopOfNext(from *view.View, options []Option) func(*view.Step) bool {
	if !slices.Contains(options, AtWaiting) {
		return takesNewReady
	}
	return func(s *view.Step) bool {
		n := from.Node(s.Node)
		hasWaited := n != nil && n.ReadyWaiting
		return takesNewReady(s) || s.Kind == view.KindTake && hasWaited
	}
}
