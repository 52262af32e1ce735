package session

import (
	"math"
	"slices"
	"sort"

	"raftviz/cluster/command"
	"raftviz/cluster/view"
)

// This file finds out whether a command at an older step has only repeated what another branch has
// already. Then no new branch is needed.

// sameAs returns another branch that has the same steps as b after the step at which b began. One of the two
// may have more steps than the other, but a branch that must not change does not get more steps. sameAs
// returns nil if there is no such branch.
func (s *Session) sameAs(b *branch) *branch {
	for _, other := range s.branches {
		if other == b || other.rules != nil || shared(other, b) < b.fork {
			continue
		}
		if b.newest() > other.newest() && !other.canContinueAs(b) {
			continue
		}
		if repeats(other, b, b.fork+1) {
			return other
		}
	}
	return nil
}

// canContinueAs reports whether b loses nothing if it gets the cluster and the commands of a longer branch.
func (b *branch) canContinueAs(longer *branch) bool {
	if b.keepsFiles || b.ofLesson && !longer.ofLesson {
		return false
	}
	isLaterCheck := func(d doneCommand) bool { return d.command.Spec.Run == nil && d.end-1 > longer.fork }
	return !slices.ContainsFunc(b.done, isLaterCheck)
}

// shared returns the number of the last step that both branches have from a common ancestor, -1 if they have no
// common ancestor.
func shared(a, b *branch) int {
	last := math.MaxInt
	for a != b {
		if a.number < b.number {
			a, b = b, a
		}
		if a.parent == nil {
			return -1
		}
		last = min(last, a.fork)
		a = a.parent
	}
	return min(last, a.newest())
}

// repeats reports whether two branches have the same steps from number `from` on, as far as both have steps. It
// returns false if one of them has no step there. The steps before must be the same.
func repeats(a, b *branch, from int) bool {
	last := min(a.newest(), b.newest())
	if last < from || a.lab.Oldest() > from || b.lab.Oldest() > from {
		return false
	}
	for i := from; i <= last; i++ {
		x, y := a.lab.Step(i), b.lab.Step(i)
		if !sameAction(x, y) || !sameEffect(a.commandOf(i), b.commandOf(i), x) {
			return false
		}
	}
	return stateSum(&a.lab.Step(last).View) == stateSum(&b.lab.Step(last).View)
}

// sameAction reports whether two steps do the same thing on the same node at the same time.
func sameAction(x, y *view.Step) bool {
	if x.Message != nil && y.Message != nil && x.Message.ID != y.Message.ID {
		return false
	}
	sameWork := x.Kind == y.Kind && x.Stage == y.Stage
	samePlaceAndTime := x.Node == y.Node && x.Tick == y.Tick
	return sameWork && samePlaceAndTime && len(x.Events) == len(y.Events)
}

// commandOf returns the command that made a step, without "first". It returns the zero Command if no command made it.
func (b *branch) commandOf(step int) command.Command {
	i := sort.Search(len(b.done), func(i int) bool { return b.done[i].end > step })
	if i == len(b.done) {
		return command.Command{}
	}
	return b.done[i].command.Whole()
}

// sameEffect reports whether two commands leave the same cluster if both make this step. The step alone does not prove
// it. For example, no step shows whether a planned crash is a power loss.
func sameEffect(c, d command.Command, step *view.Step) bool {
	switch {
	case c.Spec == nil || d.Spec == nil:
		return false
	case c.File() != "":
		return false // the file can have changed
	case movesClockUnseen(c, step) || movesClockUnseen(d, step):
		return false
	case ticksOneNode(c) || ticksOneNode(d):
		return ticksOneNode(c) && ticksOneNode(d) // only a tick of the schedule continues the round of ticks
	case c.Spec.OnlyRunsSchedule() && d.Spec.OnlyRunsSchedule():
		return true // a step shows all of their effect
	}
	return c.String() == d.String()
}

// ticksOneNode reports whether c is "tick N", and not "tick all".
func ticksOneNode(c command.Command) bool { return c.Spec.Does(command.TicksNodes) && !c.TicksAll() }

// movesClockUnseen reports whether c can move the clock after this step without making another step. This happens if
// no node is up.
func movesClockUnseen(c command.Command, step *view.Step) bool {
	return c.Spec.MovesClock() && !slices.ContainsFunc(step.Nodes, func(n *view.Node) bool { return n.Up })
}

// merge removes b, which has the same steps as another branch, and shows the other one at the step that b
// shows. If b has more steps, the other branch gets them.
func (s *Session) merge(b, same *branch) error {
	at := b.at()
	if b.newest() > same.newest() {
		same.lab, b.lab = b.lab, same.lab
		same.done = b.done
	}
	err := s.drop(b)
	same.show(at)
	s.current = same
	return err
}
