package session

import (
	"slices"

	"raftviz/cluster"
	"raftviz/cluster/command"
)

// give runs the command "given" on the current branch. The branch gets another step 0, so it shares no step with any other.
func (s *Session) give(c command.Command, options []Option) error {
	b := s.current
	if b.ofLesson && !slices.Contains(options, OfLesson) {
		return cluster.ErrGivenLate
	}
	if err := s.limits.checkFiles(); err != nil {
		return err
	}
	if err := b.give(c); err != nil {
		return err
	}
	for _, child := range s.branches {
		if child.parent == b {
			child.parent = b.parent
		}
	}
	b.parent, s.undone = nil, nil
	if s.watch == nil {
		return nil
	}
	return s.watch(0)
}

// give replaces the cluster by one that starts with a given state. It forgets the checks that held on the old one.
func (b *branch) give(c command.Command) error {
	lab, err := b.lab.WithGiven(c.String(), command.Given(c.Args))
	if err == nil {
		b.lab, b.done = lab, nil
	}
	return err
}
