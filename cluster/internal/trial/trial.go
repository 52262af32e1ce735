// Package trial finds out how the wait of a node, an entry or a cluster ends. It runs the real nodes on replays of a lab, and
// advises only commands with which a replay has reached the goal.
//
// Its tests run sessions: see cluster/why/trial_test.go.
package trial

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"raftviz/cluster"
	"raftviz/cluster/history"
	"raftviz/cluster/internal/cause"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// Trial is a goal, and the means to try it.
type Trial struct {
	Goal *Goal
	// History has the steps of the lab. The question is about the step At.
	History *history.Kept
	At      int
	// Ticks is the longest wait for the goal.
	Ticks int
	// Replay returns a new lab whose last step is At. The trial closes it.
	Replay func() (*cluster.Lab, error)
	// Do runs a command on such a lab.
	Do func(lab *cluster.Lab, command string) error
	// Check is called after each step. Its error ends the trial.
	Check func() error
}

// Run returns what the replays have shown. The error is that of Replay or Check.
func (t Trial) Run() (say.Sayer, error) {
	s := search{Trial: t}
	var text say.Lines
	switch untouched := s.tryAndWait(nil); {
	case untouched.reached:
		s.tellCourse(&text, untouched)
		return &text, s.err
	case untouched.violates:
		text.Linef("in a replay, a safety property is violated before %s", t.Goal.reached)
	case untouched.ran == len(wait(t.Ticks)):
		text.Linef("in a replay of %d ticks, %s", t.Ticks, t.Goal.missed)
	}
	if commands := s.repair(); commands != nil {
		text.Linef("in a replay with other commands, %s; try: %s", t.Goal.reached, strings.Join(commands, ", "))
	}
	return &text, s.err
}

// search is a trial while it runs.
type search struct {
	Trial
	// err is the first error. No replay starts after it.
	err error
}

// outcome is the result of one replay.
type outcome struct {
	// reached and violates say that the goal or a violation of safety has ended the replay.
	reached, violates bool
	// ran counts the commands that have run, also one that was ended in this way. If neither is set and commands are
	// left, the next one was refused.
	ran int
	// ticks and origin say when the goal was reached, and what had led to it.
	ticks  int
	origin cause.Pending
}

// errReached ends a command when the goal holds.
var errReached = errors.New("the goal is reached")

// try runs commands on a new replay until the goal holds.
func (s *search) try(commands ...string) (o outcome) {
	if s.err != nil {
		return o
	}
	lab, err := s.Replay()
	if err != nil {
		s.err = err
		return o
	}
	defer func() { s.err = cmp.Or(s.err, lab.Close()) }()
	lab.Watch(func(step int) error {
		if s.err = s.Check(); s.err == nil && s.Goal.holds(lab.Step(step)) {
			return errReached
		}
		return s.err
	})
	for err == nil && o.ran < len(commands) {
		err = s.Do(lab, commands[o.ran])
		o.reached, o.violates = errors.Is(err, errReached), errors.As(err, new(*cluster.Violated))
		if err == nil || o.reached || o.violates {
			o.ran++
		}
	}
	if v := lab.View(); o.reached {
		o.ticks, o.origin = v.Tick-s.History.Step(s.At).Tick, cause.PendingAt(lab.Kept(), s.At, v.Step, s.Goal.index)
	}
	return o
}

// wait returns the commands that finish the pending work, and then let some ticks pass.
func wait(ticks int) []string { return []string{"settle", fmt.Sprintf("run %d", max(ticks, 1))} }

// shortWait returns one command that waits as long. It can take another course, because "run" begins with a tick.
func shortWait(ticks int) []string {
	if ticks == 0 {
		return wait(ticks)[:1]
	}
	return wait(ticks)[1:]
}

// firstReaching returns the first list of commands that reaches the goal, without those that it has not needed.
func (s *search) firstReaching(lists ...[]string) []string {
	for _, commands := range lists {
		if o := s.try(commands...); o.reached {
			return commands[:o.ran]
		}
	}
	return nil
}

// tellCourse says how the untouched replay has reached the goal, and which commands do the same.
func (s *search) tellCourse(text *say.Lines, o outcome) {
	if o.ticks == 0 {
		text.Linef("in a replay, %s in this tick", s.Goal.reached)
	} else {
		text.Linef("in a replay, %s after %d ticks", s.Goal.reached, o.ticks)
	}
	lists := [][]string{shortWait(o.ticks), wait(o.ticks)}
	origin, command := describe(&s.History.Step(s.At).View, o.origin)
	if origin != nil {
		text.Linef("this begins with %s", origin)
	}
	if command != "" {
		lists = slices.Insert(lists, 0, slices.Concat([]string{command}, shortWait(o.ticks)))
	}
	if commands := s.firstReaching(lists...); commands != nil {
		text.Linef("try: %s", strings.Join(commands, ", "))
	}
}

// describe names what is pending, nil if it is not known. command runs it, and is "" for a timer.
func describe(v *view.View, p cause.Pending) (name *say.Text, command string) {
	switch m := p.Message; {
	case m != nil:
		return say.New("#%d %v->%v %v", m.ID, m.From, m.To, m.Type), fmt.Sprintf("deliver #%d", m.ID)
	case p.Timer == cause.LeaderTick:
		return say.New("a heartbeat of %v", p.Node), ""
	case p.Timer == cause.ElectionTick:
		return say.New("an election timeout of %v", p.Node), ""
	case p.Ready != 0:
		return say.New("Ready #%d of %v", p.Ready, p.Node), "ready " + v.Word(p.Node)
	case p.Node == 0:
		return nil, ""
	case v.Node(p.Node).ReadyWaiting:
		return say.New("the Ready that waits on %v", p.Node), "ready " + v.Word(p.Node)
	}
	return say.New("the next Ready of %v", p.Node), "ready " + v.Word(p.Node)
}

// repair returns commands that reach the goal, nil if it finds none. It leaves out each repair that is not needed.
func (s *search) repair() []string {
	needed, o := s.sufficient(append(repairs(s.History, s.At), s.Goal.requests...))
	if !o.reached {
		return nil
	}
	for i := len(needed) - 1; i >= 0 && len(needed) > 1; i-- {
		fewer := slices.Delete(slices.Clone(needed), i, i+1)
		if without := s.tryAndWait(fewer); without.reached {
			needed, o = fewer, without
		}
	}
	return s.firstReaching(slices.Concat(needed, shortWait(o.ticks)), slices.Concat(needed, wait(o.ticks)))
}

// sufficient returns repairs that reach the goal: all that the lab accepts, or else a single one. A repair can also hinder,
// for example if it brings back a rival.
func (s *search) sufficient(all []string) ([]string, outcome) {
	for len(all) > 0 {
		o := s.tryAndWait(all)
		if o.reached {
			return all, o
		}
		if isRefused := !o.violates && o.ran < len(all); !isRefused {
			break
		}
		all = slices.Delete(all, o.ran, o.ran+1)
	}
	for i := 0; i < len(all) && len(all) > 1; i++ {
		if o := s.tryAndWait(all[i : i+1]); o.reached {
			return all[i : i+1], o
		}
	}
	return nil, outcome{}
}

func (s *search) tryAndWait(commands []string) outcome {
	return s.try(slices.Concat(commands, wait(s.Ticks))...)
}
