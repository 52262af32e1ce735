// Package trial finds out how the wait of a node, an entry or a cluster ends. It runs the real nodes on replays of a lab, and
// advises only commands with which a replay has reached the goal, and has kept it.
//
// Its tests run sessions: see cluster/why/trial_test.go.
package trial

import (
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
	// Ticks is the longest wait for the goal. Lasting is the number of ticks for which the goal must then hold.
	Ticks, Lasting int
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
	untouched := s.tryAndWait(nil)
	switch {
	case untouched.reached:
		s.tellCourse(&text, untouched)
	case untouched.violates:
		text.Linef("in a replay, a safety property is violated before %s", t.Goal.reached)
	case untouched.timedOut:
		text.Linef("in a replay of %d ticks, %s", t.Ticks, t.Goal.missed)
	}
	if untouched.succeeds {
		if commands := s.patience(untouched); commands != nil {
			text.Linef("try: %s", strings.Join(commands, ", "))
		}
	} else if commands := s.repair(); commands != nil {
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

// wait returns the commands that finish the pending work, and then let some ticks pass.
func wait(ticks int) []string {
	if ticks == 0 {
		return []string{"settle"}
	}
	return []string{"settle", fmt.Sprintf("run %d", ticks)}
}

// shortWait returns one command that waits as long. It can take another course, because "run" begins with a tick.
func shortWait(ticks int) []string {
	commands := wait(ticks)
	return commands[len(commands)-1:]
}

// firstSucceeding returns the first list of commands that succeeds without a further wait, nil for none. It leaves out
// the commands after the goal, if it can.
func (s *search) firstSucceeding(lists ...[]string) []string {
	for _, commands := range lists {
		switch o := s.try(commands, 0); {
		case !o.succeeds:
		case o.leading < len(commands) && s.try(commands[:o.leading], 0).succeeds:
			return commands[:o.leading]
		default:
			return commands
		}
	}
	return nil
}

// tellCourse says how the untouched replay has first reached the goal, and what has gone wrong after that.
func (s *search) tellCourse(text *say.Lines, o outcome) {
	if o.ticks == 0 {
		text.Linef("in a replay, %s in this tick", s.Goal.reached)
	} else {
		text.Linef("in a replay, %s after %d ticks", s.Goal.reached, o.ticks)
	}
	if origin, _ := describe(&s.History.Step(s.At).View, o.origin); origin != nil {
		text.Linef("this begins with %s", origin)
	}
	switch {
	case o.lapses && o.succeeds:
		text.Linef("but it lasts only after %d ticks", o.waited)
	case o.lapses:
		text.Linef("but it does not last")
	case o.violates:
		text.Linef("but then a safety property is violated")
	case o.losesPut:
		text.Linef("but %d ticks later, a put does not commit", s.Lasting)
	}
}

// patience returns commands that do the same as the untouched replay, nil if it finds none. If possible, the first one runs
// what has led to the goal.
func (s *search) patience(o outcome) []string {
	lists := [][]string{shortWait(o.waited), wait(o.waited)}
	if _, command := describe(&s.History.Step(s.At).View, o.origin); command != "" && !o.lapses {
		lists = slices.Insert(lists, 0, slices.Concat([]string{command}, shortWait(o.waited)))
	}
	return s.firstSucceeding(lists...)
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

// repair returns commands that succeed, nil if it finds none. It leaves out each repair that is not needed.
func (s *search) repair() []string {
	needed, o := s.sufficient(append(repairs(s.History, s.At), s.Goal.requests...))
	if !o.succeeds {
		return nil
	}
	for i := len(needed) - 1; i >= 0 && len(needed) > 1; i-- {
		fewer := slices.Delete(slices.Clone(needed), i, i+1)
		if without := s.tryAndWait(fewer); without.succeeds {
			needed, o = fewer, without
		}
	}
	return s.firstSucceeding(slices.Concat(needed, shortWait(o.waited)), slices.Concat(needed, wait(o.waited)))
}

// sufficient returns repairs that succeed: all that the lab accepts, or else a single one. A repair can also hinder,
// for example if it brings back a rival.
func (s *search) sufficient(all []string) ([]string, outcome) {
	for len(all) > 0 {
		o := s.tryAndWait(all)
		if o.succeeds {
			return all, o
		}
		if isRefused := !o.violates && o.ran < len(all); !isRefused {
			break
		}
		all = slices.Delete(all, o.ran, o.ran+1)
	}
	for i := 0; i < len(all) && len(all) > 1; i++ {
		if o := s.tryAndWait(all[i : i+1]); o.succeeds {
			return all[i : i+1], o
		}
	}
	return nil, outcome{}
}

// tryAndWait runs commands, and then gives the goal the time of the trial.
func (s *search) tryAndWait(commands []string) outcome {
	return s.try(slices.Concat(commands, wait(0)), s.Ticks)
}
