package session

import (
	"slices"

	"raftviz/cluster"
	"raftviz/cluster/command"
	"raftviz/cluster/debuggee/linelog"
	"raftviz/cluster/processes"
	"raftviz/cluster/say"
)

// This file crashes a program before a line that it has run already. A new branch plans the crash for the line's step, and repeats
// the command that has made this step. Saved sessions have these two commands.

// pastCrash says how such a branch has begun.
type pastCrash struct {
	command command.Command
	from    *branch
	step    int
}

// crashesInPast reports whether a key asks for such a branch. A script never starts one.
func (s *Session) crashesInPast(c command.Command, options []Option) bool {
	plan, isInStep := c.CrashInStep()
	isOfKey := slices.Contains(options, ByKey) || slices.Contains(options, redone)
	return isInStep && isOfKey && plan.Step <= s.current.newest() && s.program != nil
}

// crashInPast starts the branch. Its output is nil unless the replay has come to the line in another order.
func (s *Session) crashInPast(c command.Command) (say.Sayer, error) {
	from, name := s.current, s.unused("crash-%d")
	plan, _ := c.CrashInStep()
	if err := s.checkNewBranch("crash", name); err != nil {
		return nil, err
	}
	b := &branch{name: name, parent: from, fork: max(plan.Step-1, 0), shown: -1, automatic: true, crash: &pastCrash{c, from, plan.Step}}
	var ran []*linelog.Line
	err := s.build(b, from.lab.StartAgain, plan.Step, func() error {
		if err := b.repeatUpToCrash(); err != nil {
			return err
		}
		if ran = linesIn(b.lab, plan.Node, plan.Step); len(ran) == 0 || !isAtPlan(b.lab, plan, ran[len(ran)-1]) {
			return say.Errorf("the program does not repeat its run: in the replay, %v has not come to %s in step %d", plan.Node, plan.At.String(), plan.Step)
		}
		return nil
	})
	if err != nil {
		return nil, say.Errorf("crash: %w", err)
	}
	s.add(b)
	s.undone = nil
	if s.watch != nil {
		err = s.watch(plan.Step)
	}
	shown := linesIn(from.lab, plan.Node, plan.Step)
	if !slices.EqualFunc(ran, shown[:min(len(ran), len(shown))], func(a, b *linelog.Line) bool { return a.Site == b.Site }) {
		return say.New("In this replay, the goroutines have come to the line in another order."), err
	}
	return nil, err
}

func isAtPlan(lab *cluster.Lab, plan processes.LineCrash, l *linelog.Line) bool {
	return l.IsFatal && l.Line == plan.At.Line && lab.Processes().Lines(plan.Node).CountInStep(l) == plan.Count
}

// repeatUpToCrash gives a new branch its steps. Other crashes that were planned for them happen again.
func (b *branch) repeatUpToCrash() error {
	from, step := b.crash.from, b.crash.step
	maker, begin := slices.IndexFunc(from.done, func(d doneCommand) bool { return d.end > step }), 1
	if maker > 0 {
		begin = from.done[maker-1].end
	}
	if err := b.repeatAll(from, begin); err != nil {
		return err
	}
	var commands []command.Command
	for _, d := range from.done {
		if other, ok := d.command.CrashInStep(); ok && begin <= other.Step && other.Step <= step {
			commands = append(commands, d.command)
		}
	}
	commands = append(commands, b.crash.command)
	if step > 0 {
		commands = append(commands, from.done[maker].command.First(step-begin+1))
	}
	for _, c := range commands {
		if _, err := b.run(c, false); !isRepeatable(err) {
			return err
		}
	}
	return b.checkSameSteps(from, begin, step)
}

// restartsForCrash reports whether a command plans a crash in the first start of the current branch.
func (s *Session) restartsForCrash(c command.Command, options []Option) bool {
	return s.current != nil && s.current.plansFirstCrash(c) && !s.crashesInPast(c, options)
}

// startWithCrash is crashInFirstStart for the current branch, which gets another step 0.
func (s *Session) startWithCrash(c command.Command) error {
	if err := s.current.crashInFirstStart(c); err != nil || s.watch == nil {
		return err
	}
	return s.watch(0)
}

// crashInFirstStart runs a command for which plansFirstCrash holds. It replaces the cluster.
func (b *branch) crashInFirstStart(c command.Command) error {
	c, err := c.ResolveRoles(b.lab.View())
	if err != nil {
		return err
	}
	plan, _ := c.CrashInStep()
	lab, err := b.lab.WithFirstCrash(plan)
	if err == nil {
		b.lab = lab
		b.remember(c, completed, false)
	}
	return err
}

func (b *branch) plansFirstCrash(c command.Command) bool {
	plan, isInStep := c.CrashInStep()
	return isInStep && plan.Step == 0 && b.newest() == 0
}

// endsWithCrash reports whether "undo" takes back the crash with which the branch has begun.
func (b *branch) endsWithCrash() bool {
	return b.crash != nil && b.crash.step == b.newest() && b.crash.from == b.parent && b.parent.newest() >= b.newest()
}

// undoCrash removes such a branch, and shows the step of its line.
func (s *Session) undoCrash(b *branch) (say.Sayer, error) {
	if err := s.drop(b); err != nil {
		return nil, err
	}
	s.current = b.parent
	s.current.show(b.crash.step)
	s.undone = append(s.undone, undoneCommand{commands: []command.Command{b.crash.command}, on: b.parent, at: b.crash.step, removed: b})
	return say.Line("took back the crash; %s", s.position()), nil
}
