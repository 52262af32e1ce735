package session

import (
	"errors"
	"iter"
	"slices"

	"raftviz/cluster"
	"raftviz/cluster/command"
	"raftviz/cluster/internal/debuggee"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// rebuild runs the command "rebuild". After an error the session is unchanged.
func (s *Session) rebuild(command.Args) (say.Sayer, error) {
	if s.program == nil {
		return nil, say.Errorf("rebuild: these nodes are raftviz's own; raftviz debug DIR steps your program")
	}
	old, b := s.current, &branch{name: s.unused("build-%d"), shown: -1}
	if err := s.checkNewBranch("rebuild", b.name); err != nil {
		return nil, err
	}
	check := func() error { return s.reportProgress(0, 0) }
	program, err := s.program.Rebuild(check)
	if err != nil {
		return nil, say.Errorf("%s: %w", "rebuild", err)
	}
	var failures []*say.Text
	start := func() (*cluster.Lab, error) { return cluster.NewOfProgram(old.ownSettings(), program) }
	if err := s.build(b, start, old.lab.Len(), func() (err error) {
		failures, err = b.tryCommandsOf(old, check)
		return err
	}); err != nil {
		return nil, say.Errorf("%s: %w", "rebuild", err)
	}
	s.program, s.undone = program, nil
	s.add(b)
	return b.showDifference(old, failures), nil
}

// tryCommandsOf runs the commands with which another build has made its steps. Some may fail now, for example because their
// message is never sent. Only an error of check ends the replay with an error.
func (b *branch) tryCommandsOf(old *branch, check func() error) (failures []*say.Text, err error) {
	begin := 1
	for _, d := range old.done {
		c, steps := d.command, d.end-begin
		if begin = d.end; steps == 0 {
			continue
		}
		if d.ending == stoppedEarly {
			c = c.First(steps)
		}
		_, failure := b.run(c, d.continued)
		if endingOf(failure) == stoppedEarly {
			failures = append(failures, say.New(`"%s" fails now: %s`, d.text, say.OfError(failure)))
		}
		if err := check(); err != nil || errors.As(failure, new(*debuggee.StillRunning)) {
			return failures, err
		}
	}
	return failures, nil
}

// showDifference shows the first step in which the branch differs from the old build's. It compares both for the user.
func (b *branch) showDifference(old *branch, failures []*say.Text) say.Sayer {
	var l say.Lines
	if was, now, differ := firstDifferentDeed(old.lab, b.lab); differ {
		b.show(now.step)
		l.Paragraph(say.New("%s stops at step %d, the first one that differs", b.name, now.step))
		l.Paragraph(say.New("  before: %s", was.text))
		l.Paragraph(say.New("  now: %s", now.text))
	} else {
		l.Paragraph(say.New("%s takes the same course as %s", b.name, old.name))
	}
	if len(failures) > 0 {
		l.Paragraph(failures[0])
	}
	if len(failures) > 1 {
		l.Linef("further commands that fail now: %d", len(failures)-1)
	}
	l.Paragraph(say.New("at the end of the commands, in step %d", b.newest()))
	for _, found := range findings(old.lab) {
		l.Paragraph(say.New("  before: %s", found))
	}
	for _, found := range findings(b.lab) {
		l.Paragraph(say.New("  now: %s", found))
	}
	return &l
}

// findings returns a violation, a failed node and a breach of a run, as far as it has them.
func findings(lab *cluster.Lab) (all []say.Sayer) {
	v := lab.View()
	if violations := slices.Concat(lab.Linearizable(v.Step), v.Violations); len(violations) > 0 {
		all = append(all, violations[0])
	}
	for _, n := range v.Nodes {
		if n.Failure != nil {
			all = append(all, view.StoppedEvent(n.ID, view.StoppedByFailure, n.Failure))
			break
		}
	}
	if breaches := lab.Breaches(v.Step); len(breaches) > 0 {
		all = append(all, breaches[0])
	}
	if all == nil {
		return []say.Sayer{say.Word("no property is violated, and no breach was found")}
	}
	return all
}

// deed is an event in words.
type deed struct {
	step int
	text say.Sayer
}

// firstDifferentDeed compares two builds. An edit moves lines and adds statements, so only their effects count.
func firstDifferentDeed(a, b *cluster.Lab) (inA, inB deed, differ bool) {
	from := max(a.Oldest(), b.Oldest())
	nextOfA, stop := iter.Pull(effectsOf(a, from))
	defer stop()
	for inB = range effectsOf(b, from) {
		if inA, _ = nextOfA(); say.English(inA.text) != say.English(inB.text) {
			return inA, inB, true
		}
	}
	return inA, inB, false
}

// effectsOf returns what a program has done from a step on, and then nothingMore.
func effectsOf(lab *cluster.Lab, from int) iter.Seq[deed] {
	return func(yield func(deed) bool) {
		for step := from; step < lab.Len(); step++ {
			for _, e := range lab.Step(step).Events {
				namesLineOrStep := e.Kind == view.RanStatement || e.Kind == view.Breached || e.Kind == view.Violated
				if !namesLineOrStep && !isOutput(e) && !yield(deed{step, e}) {
					return
				}
			}
		}
		yield(deed{lab.Len() - 1, nothingMore})
	}
}
