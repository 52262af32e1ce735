package session

import (
	"cmp"
	"errors"
	"slices"

	"raftviz/cluster"
	"raftviz/cluster/command"
	"raftviz/cluster/say"
)

// errTooLarge ends the replay of a shelved command that does not fit.
var errTooLarge = errors.New("too large")

// reservedPart is the part of the memory that is divided equally among the branches. So a large branch leaves room for
// the small ones after it.
const reservedPart = 0.25

// Restore makes all branches of the session again. After each step, fits must report whether the session is within a part
// of its memory, from 0 to 1. A branch ends before its first command that does not fit, and leftOut then says so. After
// an error, also one of the session's Progress, the session is as it was after Shelve.
func (sh *Shelf) Restore(fits func(part float64) bool) (leftOut []*say.Text, err error) {
	for i, from := range sh.branches {
		later := len(sh.branches) - 1 - i
		part := 1 - reservedPart*float64(later)/float64(len(sh.branches))
		count, err := sh.session.restoreBranch(from, func() bool { return fits(part) })
		if err != nil {
			sh.Release()
			return nil, err
		}
		if count < from.total {
			leftOut = append(leftOut, from.describeCut(count))
		}
	}
	sh.connectBranches()
	for _, p := range sh.breakpoints {
		if err := sh.session.restoreBreakpoint(p[0], p[1]); err != nil {
			leftOut = append(leftOut, say.New("%s: %v", p[1], err))
		}
	}
	return leftOut, nil
}

// restoreBranch adds a branch, and returns how many of its commands have fitted.
func (s *Session) restoreBranch(from shelvedBranch, fits func() bool) (count int, err error) {
	count, err = s.replayShelved(from, func() bool { return s.limits.checkFiles() == nil && fits() })
	if !errors.Is(err, errTooLarge) {
		return count, err
	}
	if err := s.drop(s.current); err != nil {
		return 0, err
	}
	from.blank.rules.forget()
	from.commands = from.commands[:count]
	return s.replayShelved(from, func() bool { return true })
}

// replayShelved adds a branch as the current one, and runs its commands. It returns how many of them have ended.
func (s *Session) replayShelved(from shelvedBranch, fits func() bool) (count int, err error) {
	b, err := s.startShelved(from)
	if err != nil {
		return 0, err
	}
	b.judge(0)
	var stop error // the command need not return it, for example at a violation
	b.lab.Watch(func(step int) error {
		b.judge(step)
		switch {
		case stop != nil:
		case !b.lessonNeeds(step) && !fits():
			stop = errTooLarge
		default:
			stop = s.reportProgress(step, 0) // a server can measure the session here, so it must fit
		}
		return stop
	})
	defer b.lab.Watch(nil)
	for i, c := range from.commands {
		if err := b.repeatShelved(c); err != nil || stop != nil {
			return i, cmp.Or(stop, err)
		}
	}
	return len(from.commands), nil
}

// startShelved adds a branch at its step 0.
func (s *Session) startShelved(from shelvedBranch) (b *branch, err error) {
	b = new(from.blank)
	if b.lab, err = cluster.New(from.settings, ""); err != nil {
		return nil, err
	}
	s.restrict(b.lab)
	s.branches, s.current = append(s.branches, b), b
	for _, line := range from.given {
		c, err := b.parse(line)
		if err == nil {
			err = b.give(c)
		}
		if err != nil {
			return nil, err
		}
	}
	return b, nil
}

func (b *branch) parse(line string) (command.Command, error) {
	return (&command.Parser{View: b.lab.View()}).Parse(line)
}

// judge shows a step of an attempt to its rules.
func (b *branch) judge(step int) {
	if b.rules != nil && step >= b.fork {
		_ = b.rules.See(b.lab, step) // the command has ended at this error before, and does so again
	}
}

func (b *branch) repeatShelved(from shelvedCommand) error {
	c, err := b.parse(from.text)
	if err != nil {
		return err
	}
	if err := b.repeat(doneCommand{c.WithPin(from.pin), from.text, from.end, from.ending, from.continued}, from.end); err != nil {
		return err
	}
	if b.lab.Len() != from.end {
		return say.Errorf("the replay made %d steps, not %d", b.lab.Len(), from.end)
	}
	return nil
}

// connectBranches gives the restored branches their order, their parents and their shown steps.
func (sh *Shelf) connectBranches() {
	s := sh.session
	for _, from := range slices.Backward(sh.branches) { // so the first one stays the current one
		b := s.find(from.blank.name)
		b.parent = s.find(from.parentName)
		if b.parent != nil && b.rules == nil {
			b.fork = min(b.fork, b.newest(), b.parent.newest())
		}
		b.show(b.shown)
		s.current = b
	}
	slices.SortFunc(s.branches, func(a, b *branch) int { return cmp.Compare(a.number, b.number) })
}

// describeCut says why the branch has only its first commands.
func (b shelvedBranch) describeCut(count int) *say.Text {
	if count == len(b.commands) {
		return say.New("The branch %s has the first %d of its %d commands. The server could not keep more.", b.blank.name, count, b.total)
	}
	return say.New(`The branch %s has the first %d of its %d commands. There is no room for the next one, "%s".`,
		b.blank.name, count, b.total, say.Cut(b.commands[count].text, 40))
}
