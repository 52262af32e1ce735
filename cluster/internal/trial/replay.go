package trial

import (
	"cmp"
	"errors"
	"slices"

	"raftviz/cluster"
	"raftviz/cluster/internal/cause"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// This file runs one replay, and judges it.

// outcome is the result of one replay.
type outcome struct {
	// ran counts the commands that have run. If some are left, the next one was refused, or has violated safety.
	ran int
	// reached is set if the goal has held in a step. origin says what had first led to it, and leading counts the commands
	// that had begun by then.
	reached bool
	origin  cause.Pending
	leading int
	// course names that step, the first election and the first nodes that go down, in their order. The first toGoal
	// texts end with that step.
	course  []*say.Text
	toGoal  int
	downs   []down
	elected bool
	// succeeds is set if the goal has lasted, and a put has then been committed if the goal needs one. waited has the
	// ticks between the end of the commands and the beginning of that time.
	succeeds bool
	waited   int
	// lapses is set if the goal was reached, and did not hold at the end of a tick after that.
	lapses bool
	// violates, timedOut and losesPut say why a replay has ended without success.
	violates, timedOut, losesPut bool
}

// down is a node that has gone down, some ticks after the question.
type down struct {
	node  view.NodeID
	ticks int
}

// maxDowns is the number of nodes that a course names.
const maxDowns = 2

// replay is a lab on which a search tries commands.
type replay struct {
	*search
	outcome
	lab *cluster.Lab
	// isPutting is set when the replay has added a put. From then on, it is not what would happen anyway.
	isPutting bool
}

// try runs commands on a new replay. The goal must begin to last at most `patience` ticks after them.
func (s *search) try(commands []string, patience int) outcome {
	if s.err != nil {
		return outcome{}
	}
	r := replay{search: s}
	r.reached = s.holdsAtStart()
	if r.lab, s.err = s.Replay(); s.err != nil {
		return outcome{}
	}
	defer func() { s.err = cmp.Or(s.err, r.lab.Close()) }()
	r.lab.Watch(r.afterStep)
	for ; r.ran < len(commands); r.ran++ {
		if !r.do(commands[r.ran]) {
			return r.outcome
		}
	}
	r.succeeds = r.waitUntilItLasts(patience) && (!s.Goal.needsPut || r.commitsPut())
	return r.outcome
}

// afterStep notes the course.
func (r *replay) afterStep(number int) error {
	step := r.lab.Step(number)
	ticks := step.Tick - r.History.Step(r.At).Tick
	for i := range step.Events {
		r.noteEvent(&step.Events[i], ticks)
	}
	if !r.reached && r.Goal.holds(step) {
		r.reached, r.leading = true, r.ran+1
		r.origin = cause.PendingAt(r.lab.Kept(), r.At, number, r.Goal.index)
		r.course = append(r.course, sayWhen(r.Goal.reached, ticks))
		r.toGoal = len(r.course)
	}
	r.err = r.Check()
	return r.err
}

func (r *replay) noteEvent(e *view.Event, ticks int) {
	switch {
	case r.isPutting:
	case (e.Kind == view.Crashed || e.Kind == view.Stopped) && len(r.downs) < maxDowns:
		r.downs = append(r.downs, down{e.Node, ticks})
		r.course = append(r.course, sayWhen(say.New("%v goes down", e.Node), ticks))
	case e.Kind == view.RoleChanged && e.Subject == view.Leader && !r.elected:
		r.elected = true
		r.course = append(r.course, sayWhen(say.New("%v is elected", e.Node), ticks))
	}
}

func sayWhen(what *say.Text, ticks int) *say.Text {
	if ticks == 0 {
		return say.New("%s in this tick", what)
	}
	return say.New("%s after %d ticks", what, ticks)
}

// do runs a command, and reports whether it has ended well.
func (r *replay) do(command string) bool {
	err := r.Do(r.lab, command)
	r.violates = errors.As(err, new(*cluster.Violated))
	if isDead := !slices.ContainsFunc(r.lab.View().Nodes, func(n *view.Node) bool { return n.Up }); isDead && err != nil {
		r.timedOut = !r.violates // the lab refuses to wait, because nothing can happen any more
	}
	return err == nil
}

// holds reports whether the goal holds at the last step.
func (r *replay) holds() bool {
	v := r.lab.View()
	worker := v.Node(r.Goal.worker)
	staysReached := r.Goal.isEvent || worker != nil && worker.Removed
	return r.reached && (staysReached || r.Goal.holds(r.lab.Step(v.Step)))
}

// waitUntilItLasts runs ticks until the goal has held at the end of Lasting of them in a row.
func (r *replay) waitUntilItLasts(patience int) bool {
	for tick := 0; ; tick++ {
		if !r.holds() {
			r.waited, r.lapses = tick+1, r.reached
		}
		if r.timedOut = r.waited > patience; r.timedOut {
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

// commitsPut gives the leader a put, and reports whether it is committed within Lasting ticks.
func (r *replay) commitsPut() bool {
	v := r.lab.View()
	l := v.Node(v.Leader())
	r.isPutting = true
	if l == nil || !r.do(anyPut+" via "+v.Word(l.ID)) {
		r.losesPut = !r.violates
		return false
	}
	for range r.Lasting {
		goesOn := r.do("run 1")
		if r.violates {
			return false
		}
		if r.lab.View().CommittedTerm(l.Log.Last()+1) == l.Term {
			return true
		}
		if !goesOn { // for example, the put has stopped the last node
			break
		}
	}
	r.losesPut = true
	return false
}
