package grade

import (
	"errors"

	"raftviz/cluster"
	"raftviz/cluster/command"
	"raftviz/cluster/say"
	"raftviz/cluster/script"
	"raftviz/cluster/session"
)

// Task is a goal for a student who gives one command after another to a cluster that exists already.
type Task struct {
	Limits Limits
	// Checks must all hold at one step. They do not change the cluster.
	Checks []command.Command
	// Always has commands "expect" that must hold at each step until then.
	Always []command.Command
	// Solution is one way to the goal.
	Solution []script.Line
	// CheckWords and AlwaysWords have the author's words for each of Checks and Always, "" for none. They can be nil.
	CheckWords, AlwaysWords []string
}

// Moves returns the number of moves in the solution.
func (t *Task) Moves() (count int) {
	var last command.Command
	for _, c := range t.acts() {
		if !session.IsOneMove(last, c) {
			count++
		}
		last = c
	}
	return count
}

// acts returns the commands of the solution that change the cluster.
func (t *Task) acts() (acts []command.Command) {
	for _, l := range t.Solution {
		if l.Command.Spec.Run != nil {
			acts = append(acts, l.Command)
		}
	}
	return acts
}

// Goal returns the limits and the checks, as a lesson writes them.
func (t *Task) Goal() []string {
	lines := []string{command.Command{Spec: command.Find("student"), Args: command.Args(t.Limits.withoutWrongApplied())}.String()}
	for _, c := range t.Always {
		lines = append(lines, "always "+c.Condition().String())
	}
	return append(lines, say.Each(t.Checks, command.Command.String)...)
}

// Verify tries the solution at the shown step, as a student would, and returns to that step. The error is a
// *command.Unmet if the solution misses the goal or breaks a limit, or if the goal needs no move.
func (t *Task) Verify(on *session.Session) error {
	var from string
	for _, b := range on.Branches() {
		if b.Current {
			from = b.Name
		}
	}
	a, err := t.Begin(on)
	if err != nil {
		return err
	}
	if err := a.verify(); err != nil {
		return err
	}
	_, err = on.Do("branch " + from)
	return err
}

func (a *Attempt) verify() error {
	if a.Standing().Reached {
		return command.NewUnmet("task", say.New("the goal is reached without a move"), a.task.Checks[0])
	}
	missesGoal := say.New("the solution misses the goal")
	for _, l := range a.task.Solution {
		if err := a.task.Limits.Admit(l.Command, a.Standing().Faults); err != nil {
			return command.NewUnmet("task", say.New("the solution breaks a limit in line %d", l.Number), err)
		}
		_, err := a.on.Run(l.Command, session.WithoutOutput)
		if violated, isViolation := errors.AsType[*cluster.Violated](err); isViolation {
			missesGoal = say.New("a violation of %v has ended line %d, and the solution misses the goal", violated.Property, l.Number)
		} else if err != nil {
			return say.Errorf("line %d: %w", l.Number, err)
		}
	}
	switch s := a.Standing(); {
	case s.Broken != "":
		return command.NewUnmet("task", say.New("the solution breaks a limit"), "always "+s.Broken)
	case !s.Reached:
		return command.NewUnmet("task", missesGoal, a.progress.missing)
	}
	return nil
}
