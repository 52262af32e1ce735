// Package trial finds out how the wait of a node, an entry or a cluster ends. It runs the real nodes on replays of a lab, and
// advises only commands with which a replay has reached the goal, and has kept it.
//
// Its tests run sessions: see cluster/why/trial_test.go.
package trial

import (
	"fmt"
	"slices"

	"raftviz/cluster"
	"raftviz/cluster/history"
	"raftviz/cluster/internal/answer"
	"raftviz/cluster/internal/cause"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// Trial is a goal, and the means to try it.
type Trial struct {
	Goal *Goal
	// Subject is the node that was asked about, 0 for none.
	Subject view.NodeID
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

// Forecast returns what one replay does without further commands. The error is that of Replay or Check.
func (t Trial) Forecast() ([]*say.Text, error) {
	s := search{Trial: t}
	untouched := s.tryAndWait(nil)
	return s.sayNext(untouched), s.err
}

// Complete gives an answer its forecast, its advice, and the faults that the advice removes. It changes nothing if it fails.
func (t Trial) Complete(a *answer.Answer) error {
	s := search{Trial: t}
	untouched := s.tryAndWait(nil)
	var needed []repair
	var commands []string
	switch {
	case !untouched.succeeds:
		needed, commands = s.repair(untouched)
	case !s.holdsAtStart():
		commands = s.patience(untouched)
	}
	if s.err != nil {
		return s.err
	}
	a.Next, a.Try = s.sayNext(untouched), commands
	for _, r := range slices.Backward(needed) {
		if len(r.faults) > 0 && !slices.ContainsFunc(r.faults, a.Has) {
			a.Insist(r.faults[0])
		}
	}
	return nil
}

func (t Trial) holdsAtStart() bool { return t.Goal.holds(t.History.Step(t.At)) }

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
		case 0 < o.leading && o.leading < len(commands) && s.try(commands[:o.leading], 0).succeeds:
			return commands[:o.leading]
		default:
			return commands
		}
	}
	return nil
}

// sayNext says what the untouched replay has done, and how it has ended.
func (s *search) sayNext(o outcome) []*say.Text {
	next := o.course
	if o.succeeds && !o.lapses && o.toGoal > 0 { // later events do not matter
		next = next[:o.toGoal]
	}
	if origin, _ := describe(&s.History.Step(s.At).View, o.origin); origin != nil && len(next) == 1 {
		next = append(next, say.New("this begins with %s", origin))
	}
	if end := s.sayEnd(o); end != nil {
		next = append(next, end)
	}
	return next
}

// sayEnd says how a replay has ended, nil if its course says it.
func (s *search) sayEnd(o outcome) *say.Text {
	switch isNew := !s.holdsAtStart(); {
	case o.violates && !o.reached:
		return say.New("a safety property is violated before %s", s.Goal.reached)
	case o.violates:
		return say.New("then a safety property is violated")
	case o.timedOut && !o.reached:
		return say.New("for %d ticks, %s", s.Ticks, s.Goal.missed)
	case o.losesPut:
		return say.New("a put after %d ticks does not commit", o.waited+s.Lasting)
	case isNew && o.lapses && o.succeeds:
		return say.New("but it lasts only after %d ticks", o.waited)
	case isNew && o.lapses:
		return say.New("but it does not last")
	case !isNew && o.succeeds:
		return say.New("a put after %d ticks commits", o.waited+s.Lasting)
	case !isNew && o.timedOut:
		return say.New("in %d ticks, no leader lasts for %d", s.Ticks, s.Lasting)
	}
	return nil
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
	case p.Timer == cause.ElectionTick: // the course names the election
		return nil, ""
	case p.Ready != 0:
		return say.New("Ready #%d of %v", p.Ready, p.Node), "ready " + v.Word(p.Node)
	case p.Node == 0:
		return nil, ""
	case v.Node(p.Node).ReadyWaiting:
		return say.New("the Ready that waits on %v", p.Node), "ready " + v.Word(p.Node)
	}
	return say.New("the next Ready of %v", p.Node), "ready " + v.Word(p.Node)
}

// repair returns repairs that succeed, and their commands with the wait after them. Both are nil if it finds none. It leaves
// out each repair that is not needed.
func (s *search) repair(untouched outcome) (needed []repair, commands []string) {
	v := &s.History.Step(s.At).View
	restarts := slices.Concat(stallRepairs(v, s.Ticks-s.Lasting), restartsAfter(v, untouched.downs))
	needed, o := s.sufficient(slices.Concat(repairs(s.History, s.At, s.Subject), restarts, requestsOf(s.Goal.requests...)))
	if !o.succeeds {
		return nil, nil
	}
	for i := len(needed) - 1; i >= 0 && len(needed) > 1; i-- {
		fewer := slices.Delete(slices.Clone(needed), i, i+1)
		if without := s.tryAndWait(fewer); without.succeeds {
			needed, o = fewer, without
		}
	}
	first := commandsIn(needed)
	if commands = s.firstSucceeding(slices.Concat(first, shortWait(o.waited)), slices.Concat(first, wait(o.waited))); commands == nil {
		return nil, nil
	}
	return needed[:min(len(needed), len(commands))], commands
}

func commandsIn(all []repair) []string {
	return say.Each(all, func(r repair) string { return r.command })
}

// sufficient returns repairs that succeed: all that the lab accepts, or else a single one. A repair can also hinder,
// for example if it brings back a rival.
func (s *search) sufficient(all []repair) ([]repair, outcome) {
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

// tryAndWait runs repairs, and then gives the goal the time of the trial.
func (s *search) tryAndWait(repairs []repair) outcome {
	return s.try(slices.Concat(commandsIn(repairs), wait(0)), s.Ticks)
}
