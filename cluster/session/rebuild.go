package session

import (
	"errors"
	"iter"
	"slices"

	"raftviz/cluster"
	"raftviz/cluster/act"
	"raftviz/cluster/command"
	"raftviz/cluster/debuggee"
	"raftviz/cluster/say"
	"raftviz/cluster/script"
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
		failures, err = b.tryCommands(old.givenCommands(), old.scriptFailure != nil, check)
		return err
	}); err != nil {
		return nil, say.Errorf("%s: %w", "rebuild", err)
	}
	s.program, s.undone = program, nil
	s.add(b)
	return b.showDifference(old, failures), nil
}

// repeated has the commands that "rebuild" has tried on a branch. A faulty build can cut them short, or make no step of them.
type repeated struct {
	commands []doneCommand
	// done is the number of the branch's commands that they have become.
	done int
}

// failsScript reports whether an error is a failed check, or a statement that blocks.
func failsScript(err error) bool {
	return errors.As(err, new(*command.Unmet)) || errors.As(err, new(*debuggee.StillRunning))
}

// noteFailedScript lets "rebuild" repeat the lines of a script whole, including the last one, which has failed.
func (b *branch) noteFailedScript(lines []script.Line, failure error) {
	if inLine, ok := errors.AsType[*script.Error](failure); ok { // the repetition has no file, and both are shown together
		failure = inLine.Err
	}
	b.repeated, b.scriptFailure = repeated{done: len(b.done)}, say.OfError(failure)
	for i, l := range lines {
		if l.Command.Spec.Run != nil || i == len(lines)-1 {
			b.repeated.commands = append(b.repeated.commands, doneCommand{command: l.Command, text: l.Command.String()})
		}
	}
}

// givenCommands returns the commands that the user has given on the branch, also to earlier builds. It leaves out checks.
func (b *branch) givenCommands() []doneCommand {
	all, begin := slices.Clone(b.repeated.commands), 1
	for i, d := range b.done {
		if i >= b.repeated.done && d.command.Spec.Run != nil {
			d.command = d.again(begin - 1)
			all = append(all, d)
		}
		begin = d.end
	}
	return all
}

// tryCommands runs the commands of another build. Some may fail now, for example because their message is never sent. Only
// an error of check ends the replay with an error. hasFailed is set if the commands are those of a script that has failed.
func (b *branch) tryCommands(commands []doneCommand, hasFailed bool, check func() error) (failures []*say.Text, err error) {
	for _, d := range commands {
		_, failure := b.run(d.command, d.continued)
		if hasFailed && b.scriptFailure == nil && failsScript(failure) {
			b.scriptFailure = say.OfError(failure)
		} else if endingOf(failure) == stoppedEarly {
			failures = append(failures, say.New(`"%s" fails now: %s`, d.text, say.OfError(failure)))
		}
		if err = check(); err != nil || errors.As(failure, new(*debuggee.StillRunning)) {
			break
		}
	}
	b.repeated = repeated{commands, len(b.done)}
	return failures, err
}

// showDifference shows the first effect in which the branch differs from the old build's, and compares both for the user.
// The two effects can be in different steps, so it names both steps.
func (b *branch) showDifference(old *branch, failures []*say.Text) say.Sayer {
	var l say.Lines
	if was, now, differ := firstDifferentDeed(old.lab, b.lab); differ {
		b.show(now.step)
		l.Paragraph(say.New("%s stops at step %d, at its first effect that differs", b.name, now.step))
		l.Paragraph(say.New("  before: %s", was.withStep()))
		l.Paragraph(say.New("  now: %s", now.withStep()))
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
	for _, found := range old.findings() {
		l.Paragraph(say.New("  before: %s", found))
	}
	for _, found := range b.findings() {
		l.Paragraph(say.New("  now: %s", found))
	}
	return &l
}

// findings returns the first violation, failure of a node, breach and failed line of a run, as far as it has them.
func (b *branch) findings() (all []say.Sayer) {
	v := act.CheckedView(b.lab.Sim, b.newest())
	add := func(step int, found say.Sayer) { all = append(all, deed{step, found}.withStep()) }
	if len(v.Violations) > 0 {
		add(v.Violations[0].Steps[1], v.Violations[0])
	}
	if failure, hasFailed := firstFailure(b.lab); hasFailed {
		add(failure.step, failure.text)
	}
	if breaches := b.lab.History.Breaches(v.Step); len(breaches) > 0 {
		add(breaches[0].Step, breaches[0])
	}
	if b.scriptFailure != nil {
		all = append(all, say.New("the script fails: %s", b.scriptFailure))
	}
	if all == nil {
		return []say.Sayer{say.Word("no property is violated, and no breach was found")}
	}
	return all
}

// firstFailure returns the first event with which a process has ended by itself.
func firstFailure(lab *cluster.Lab) (first deed, found bool) {
	for step := lab.Oldest(); step < lab.Len(); step++ {
		for _, e := range lab.Step(step).Events {
			if e.Kind == view.Stopped && e.StopCause() == view.StoppedByFailure {
				return deed{step, e}, true
			}
		}
	}
	return first, false
}

// deed is an event in words.
type deed struct {
	step int
	text say.Sayer
}

func (d deed) withStep() say.Sayer { return say.New("step %d: %s", d.step, d.text) }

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
