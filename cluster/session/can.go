package session

import (
	"cmp"

	"raftviz/cluster"
	"raftviz/cluster/command"
	"raftviz/cluster/explore"
	"raftviz/cluster/explore/can"
	"raftviz/cluster/say"
)

// can runs the command "can" at the shown step of the current branch b.
func (s *Session) can(b *branch, a command.Args) (say.Sayer, error) {
	if err := cmp.Or(b.checkReplayable("can"), b.lab.CheckGiven()); err != nil {
		return nil, err
	}
	var q can.Question
	q.Wanted, q.Before = command.Question(a)
	if no := b.refute(q.Wanted, q.Before); no != nil {
		return no, nil
	}
	q.Admits = func(c command.Command, faults int) bool { return command.Admit(a, c, faults) == nil }
	answer, err := s.Ask(q)
	if err != nil {
		return nil, say.Errorf("%s: %w", "can", err)
	}
	return explore.SayAnswer(answer, q, s.View(), b.lab), nil
}

// Ask searches from the shown step. It sets q.Start, q.StartTry and q.Progress. The function that Progress has set gets
// the number of the try.
func (s *Session) Ask(q can.Question) (can.Answer, error) {
	current := 1
	q.Progress = func(try int) error {
		current = try
		return cmp.Or(s.limits.checkFiles(), s.reportProgress(try, 0))
	}
	check := func() error { return q.Progress(current) }
	q.Start = func() (*cluster.Lab, error) { return s.scratchLab(s.Lab().StartAgain, check) }
	q.StartTry = func() (*cluster.Lab, error) { return s.scratchLab(s.Lab().StartInMemory, check) }
	return can.Ask(q, s.View())
}

// scratchLab returns a new cluster from start, at the shown step. The caller must close it. An error of check, which is
// called after each step, ends the replay.
func (s *Session) scratchLab(start func() (*cluster.Lab, error), check func() error) (*cluster.Lab, error) {
	return s.scratchLabAt(s.At(), start, check)
}

// scratchLabAt is scratchLab for any step of the current branch.
func (s *Session) scratchLabAt(step int, start func() (*cluster.Lab, error), check func() error) (*cluster.Lab, error) {
	from, b := s.current, &branch{shown: -1}
	if err := s.build(b, start, 0, func() error {
		b.lab.Keep(keptOfRevisit)
		b.lab.Sim.Log.SkipsPastFiles = true
		b.lab.Watch(func(int) error { return check() })
		return b.repeatAll(from, step+1)
	}); err != nil {
		return nil, err
	}
	return b.lab, nil
}
