package session

import (
	"cmp"
	"errors"
	"slices"

	"raftviz/cluster"
	"raftviz/cluster/command"
	"raftviz/cluster/disk"
	"raftviz/cluster/internal/pin"
	"raftviz/cluster/say"
)

// errTooLarge ends the replay of a shelved command that does not fit.
var errTooLarge = errors.New("too large")

// unrepeatable is the error of a shelved command that does not make its steps again, for example in a later release.
type unrepeatable struct{ error }

// blameCommand returns an unrepeatable, unless the same command can work later.
func blameCommand(err error) error {
	if disk.IsMachineError(err) {
		return err
	}
	return unrepeatable{err}
}

// reservedPart is the part of the memory that is divided equally among the branches. So a large branch leaves room for
// the small ones after it.
const reservedPart = 0.25

// Restore makes all branches of the session again. After each step, fits must report whether the session is within a part
// of its memory, from 0 to 1. A branch ends before its first command that does not fit or cannot be repeated, and leftOut
// then says so. After an error, also one of the session's Progress, the session is as it was after Shelve.
func (sh *Shelf) Restore(fits func(part float64) bool) (leftOut []*say.Text, err error) {
	for i, from := range sh.branches {
		later := len(sh.branches) - 1 - i
		part := 1 - reservedPart*float64(later)/float64(len(sh.branches))
		cut, err := sh.session.restoreBranch(from, func() bool { return fits(part) })
		if err != nil {
			sh.Release()
			return nil, err
		}
		if cut != nil {
			leftOut = append(leftOut, cut)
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

// restoreBranch adds a branch. cut says which commands it lacks, and is nil for none.
func (s *Session) restoreBranch(from shelvedBranch, fits func() bool) (cut *say.Text, err error) {
	count, err := s.replayShelved(from, func() bool { return s.limits.checkFiles() == nil && fits() })
	if err != nil && !errors.Is(err, errTooLarge) && !errors.As(err, new(unrepeatable)) {
		return nil, err
	}
	cut = from.describeCut(count, err)
	if err == nil {
		return cut, nil
	}
	if len(s.current.lab.Given().Commands) < len(from.given) {
		from.given = nil
	}
	if hasSetup := from.blank.fork == 0 || count > 0 && from.commands[count-1].end > from.blank.fork; !hasSetup {
		from.blank.rules = nil // it is no attempt at its task any more
	}
	if err := s.drop(s.current); err != nil {
		return nil, err
	}
	from.blank.rules.forget()
	from.commands = from.commands[:count]
	_, err = s.replayShelved(from, func() bool { return true })
	return cut, err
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
		err := b.repeatShelved(c, from.newerThan)
		if stop != nil {
			return i, stop
		}
		if err != nil {
			return i, blameCommand(err)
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
	s.branches, s.current, s.begun = append(s.branches, b), b, max(s.begun, b.number)
	for _, line := range from.given {
		c, err := b.parse(line)
		if err == nil {
			err = b.give(c)
		}
		if err != nil {
			return nil, blameCommand(err)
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

func (b *branch) repeatShelved(from shelvedCommand, newerThan pin.Release) error {
	c, err := b.parse(from.text)
	if err != nil {
		return err
	}
	from.pin.Release = cmp.Or(from.pin.Release, findMeaning(c, newerThan))
	c = pinSteps(c.WithPin(from.pin), from.end-b.lab.Len()) // 0.13.0 did not store this pin
	if err := b.repeat(doneCommand{c, from.text, from.end, from.ending, from.continued}, from.end); err != nil {
		return err
	}
	if b.lab.Len() != from.end {
		return say.Errorf("the replay made %d steps, not %d", b.lab.Len(), from.end)
	}
	return nil
}

// findMeaning returns the release whose meaning a command had in a program that knew pin.Releases up to newerThan. It is ""
// if the command means the same in this build.
func findMeaning(c command.Command, newerThan pin.Release) pin.Release {
	later := pin.Releases[:max(slices.Index(pin.Releases, newerThan), 0)]
	for _, release := range slices.Backward(later) {
		if c.DiffersIn(release, false) {
			return release
		}
	}
	return ""
}

// connectBranches gives the restored branches their order, their parents and their shown steps.
func (sh *Shelf) connectBranches() {
	s := sh.session
	for _, from := range slices.Backward(sh.branches) { // so the first one stays the current one
		b := s.find(from.blank.name)
		b.parent = s.find(from.parentName)
		b.fork = min(b.fork, b.newest())
		if b.parent != nil && b.parent.newest() < b.fork {
			b.leaveParent()
		}
		b.show(b.shown)
		s.current = b
	}
	slices.SortFunc(s.branches, func(a, b *branch) int { return cmp.Compare(a.number, b.number) })
}

// leaveParent notes that the parent was cut before the fork. An attempt keeps its fork, which is the start of its moves.
func (b *branch) leaveParent() {
	if b.rules != nil {
		b.parent = nil
		return
	}
	b.fork = b.parent.newest()
}

// describeCut says why the branch has only its first commands. why is the error of the next one.
func (b shelvedBranch) describeCut(count int, why error) *say.Text {
	if failed, ok := errors.AsType[unrepeatable](why); ok {
		return say.New("The branch %s has the first %d of its %d commands. The next one cannot be repeated: %s.",
			b.blank.name, count, b.total, say.OfError(failed.error))
	}
	if count == b.total {
		return nil
	}
	if count == len(b.commands) {
		return say.New("The branch %s has the first %d of its %d commands. The server could not keep more.", b.blank.name, count, b.total)
	}
	return say.New(`The branch %s has the first %d of its %d commands. There is no room for the next one, "%s".`,
		b.blank.name, count, b.total, say.Cut(b.commands[count].text, 40))
}
