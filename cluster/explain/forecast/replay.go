package forecast

import (
	"cmp"
	"errors"
	"slices"

	"raftviz/cluster"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// This file runs one replay, and judges it.

// demand is what a replay must achieve.
type demand struct {
	// patience is the number of ticks after the commands within which the goal must begin to last.
	patience int
	// needsLeader is set if one leader must work for all that time, and then commit a put.
	needsLeader bool
}

// outcome is the result of one replay.
type outcome struct {
	// ran counts the commands that have run. If some are left, the next one was refused, or has violated safety.
	ran int
	// events has those before any put of the trial, and last is the view after them.
	events []event
	last   *view.View
	// lasts is set if the goal has lasted, and succeeds if the whole demand is met. That time began in the view `since`,
	// `waited` ticks after the commands.
	lasts, succeeds bool
	since           *view.View
	waited          int
	// violates and losesEntry are set if the replay has had such an event.
	violates, losesEntry bool
}

// told returns the events that a row tells. Those after the goal do not matter.
func (o outcome) told() []event {
	isLate := func(e event) bool { return o.lasts && e.step > o.since.Step }
	return choose(slices.DeleteFunc(slices.Clone(o.events), isLate), o.lasts)
}

// replay is a lab on which a search tries commands.
type replay struct {
	*search
	outcome
	lab *cluster.Lab
	// held is set if the goal has held in the step before, and reached if it has in any.
	held, reached bool
	// waits is set after the commands.
	waits bool
}

// onReplay calls play with a new replay, unless the search has failed.
func (s *search) onReplay(play func(*replay)) {
	if s.err != nil {
		return
	}
	r := &replay{search: s}
	if r.lab, s.err = s.Replay(); s.err != nil {
		return
	}
	r.lab.Watch(r.afterStep)
	play(r)
	s.err = cmp.Or(s.err, r.lab.Close())
}

// try runs commands on a new replay, and then waits for the goal.
func (s *search) try(commands []string, d demand) (o outcome) {
	s.onReplay(func(r *replay) {
		r.lasts = r.run(commands) && r.waitUntilItLasts(d)
		o = r.outcome
		o.last = r.lab.View()
		o.succeeds = o.lasts && (!d.needsLeader || r.commitsPut())
	})
	return o
}

// afterStep notes the events of a step.
func (r *replay) afterStep(number int) error {
	step, before := r.lab.Step(number), &r.lab.Step(number-1).View
	note := func(e event) {
		// The first tick of the wait ends the present round. That is neither "in this tick" nor after one.
		endsRound := r.waits && step.Tick == r.now().Tick
		if e.text != nil && !endsRound {
			e.step, e.ticks = number, step.Tick-r.now().Tick
			r.events = append(r.events, e)
		}
	}
	for i := range step.Events {
		note(eventOf(&step.Events[i], before, step, r.watched))
	}
	if !r.losesEntry && r.isLostIn(&step.View) {
		r.losesEntry = true
		note(event{rank: entryLost, text: say.New("%d/%d is lost", r.watched.Term, r.watched.Index)})
	}
	if r.Goal.reached != nil && r.reaches(step) {
		note(event{rank: goalReached, text: r.Goal.reached(&step.View)})
	}
	r.err = r.Check()
	return r.err
}

// isLostIn reports whether the watched entry can never be committed in a view, although it could at the question.
func (r *replay) isLostIn(v *view.View) bool {
	e := r.watched
	return e.Index != 0 && v.IsSuperseded(e.Term, e.Index) && !r.now().IsSuperseded(e.Term, e.Index)
}

// reaches reports whether the goal holds in a step, and did not in the one before.
func (r *replay) reaches(step *view.Step) bool {
	held := r.held
	r.held = r.Goal.holds(step)
	r.reached = r.reached || r.held
	return r.held && !held
}

// run runs commands, and reports whether all have ended well.
func (r *replay) run(commands []string) bool {
	for r.ran < len(commands) && r.do(commands[r.ran]) {
		r.ran++
	}
	return r.ran == len(commands)
}

// do runs a command, and reports whether it has ended well. The lab refuses to wait if no node is up.
func (r *replay) do(command string) bool {
	err := r.Do(r.lab, command)
	r.violates = r.violates || errors.As(err, new(*cluster.Violated))
	return err == nil
}

// holds reports whether the last step meets a demand.
func (r *replay) holds(d demand) bool {
	v := r.lab.View()
	worker := v.Node(r.Goal.worker)
	staysReached := r.reached && (r.Goal.isEvent || worker != nil && worker.Removed)
	return (staysReached || r.Goal.holds(r.lab.Step(v.Step))) && (!d.needsLeader || leaderWorks(v))
}

// waitUntilItLasts runs ticks until a demand has been met at the end of Lasting of them in a row.
func (r *replay) waitUntilItLasts(d demand) bool {
	leaderTerm := func(v *view.View) uint64 { return v.Node(v.Leader()).Term }
	keepsLeader := func(v *view.View) bool {
		return d.needsLeader || r.Goal.mayBeLead && (v.Leader() == r.Subject || r.since.Leader() == r.Subject)
	}
	r.waits = true
	for tick := 0; ; tick++ {
		switch v := r.lab.View(); {
		case !r.holds(d):
			r.waited = tick + 1
		case tick == r.waited, keepsLeader(v) && leaderTerm(v) != leaderTerm(r.since): // an election can fit into one tick
			r.waited, r.since = tick, v
		}
		if isHopeless := r.losesEntry && r.Goal.entry == r.watched; isHopeless || r.waited > d.patience {
			return false
		}
		if tick == r.waited+r.Lasting {
			return true
		}
		if !r.do("run 1") {
			return false
		}
	}
}
