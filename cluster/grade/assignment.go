package grade

import (
	"cmp"
	"errors"
	"slices"

	"raftviz/cluster"
	"raftviz/cluster/command"
	"raftviz/cluster/disk"
	"raftviz/cluster/internal/pin"
	"raftviz/cluster/say"
	"raftviz/cluster/script"
	"raftviz/cluster/session"
)

// Assignment is a task with all that is needed to grade a file without the screen. It is worth one point.
type Assignment struct {
	ID   TaskID
	Task *Task
	// Setup has the commands that lead to the task. The first one starts the cluster.
	Setup *script.Script
}

// trial is the result of a file for one assignment.
type trial struct {
	Result
	// fit says how much of the file is known to belong to the task: see findMoves.
	// literalFit is the fit before adoptSetup, and copied is its result.
	fit, literalFit, copied int
	hasMoves                bool
	// otherSetup is as in submission.
	otherSetup string
}

// solvesBeyond reports whether the file has the task's setup, and solves the task only after its first `fit` commands. So
// a solution can begin like the longer setup of another task, and that setup alone earns no point. Moves is 0 unless the
// task is solved.
func (t trial) solvesBeyond(fit int) bool { return t.fit > 0 && t.fit+t.Moves > fit }

// noFit is the fit of a file that has another cluster or another setup.
const noFit = -1

var errOtherSetup = say.Errorf("the file does not begin with the cluster and the setup of a task; it is for another lesson, or the lesson has changed")

// failed returns the result for a file whose moves did not run.
func (a Assignment) failed(path string, err error) Result {
	return Result{File: path, Of: 1, Missing: []Missing{}, Error: describe(err).Error()}
}

// try replays the moves in a file on the setup of the task. isNamed is set if the file's header names this task.
func (a Assignment) try(path, text string, isNamed bool, steps int) (t trial, err error) {
	start := a.Setup.Lines[0].Command
	t = trial{fit: noFit, literalFit: noFit}
	sub, err := parseSubmission(path, text, start)
	if err != nil {
		t.Result = a.failed(path, err)
		return t, ofMachine(err)
	}
	mark := session.AttemptLine(text)
	isMarked := isNamed && mark > 0
	if !isMarked && sub.start != nil && sub.start.Command.Different(start) != nil {
		t.Result = a.failed(path, &script.Error{Line: sub.start.Number, Err: errOtherSetup})
		return t, nil
	}
	on := session.New("")
	on.Keep(session.ScriptSteps)
	defer func() { err = cmp.Or(err, on.Close()) }()
	saved, err := a.prepare(on)
	if err != nil {
		return t, err
	}
	moves, fit := sub.findMoves(saved.Lines, a.Setup.Lines)
	if isMarked { // the lesson can have another setup by now
		moves, fit = slices.DeleteFunc(acting(sub.lines), func(l script.Line) bool { return l.Number < mark }), 0
	}
	t.literalFit = fit
	if !isMarked && fit <= 0 {
		if t.copied, err = sub.adoptSetup(start, a.Setup.Lines, on.View()); err != nil {
			return t, err
		}
		moves, fit = sub.findMoves(saved.Lines, a.Setup.Lines)
	}
	t.fit, t.hasMoves, t.otherSetup = fit, len(moves) > 0, sub.otherSetup
	sub.lines = moves
	if fit == noFit {
		t.Result = a.failed(path, cmp.Or(sub.bad, errOtherSetup))
	} else {
		t.Result, err = a.judge(on, path, sub, steps)
	}
	sub.addDoubts(&t.Result)
	return t, err
}

// prepare runs the setup, and returns it in the form of a saved session.
func (a Assignment) prepare(on *session.Session) (*script.Script, error) {
	for _, l := range a.Setup.Lines {
		if err := runOnce(on, l.Command); err != nil {
			return nil, &script.Error{Name: a.Setup.Name, Line: l.Number, Err: err}
		}
	}
	saved, err := on.Saved()
	if err != nil {
		return nil, err
	}
	return script.Parse(a.Setup.Name, saved)
}

// judge makes the moves in an Attempt, as the screen does. Those after the goal do not matter.
func (a Assignment) judge(on *session.Session, path string, moves submission, steps int) (Result, error) {
	attempt, err := a.Task.Begin(on)
	if err != nil {
		return Result{}, err
	}
	ran := 0
	stopped := runStudent(on, path, moves.lines, steps, func(c command.Command) error {
		if attempt.Standing().Reached {
			return nil
		}
		ran++
		if err := checkFile(c, path); err != nil {
			return err
		}
		return runOnce(on, c)
	})
	if disk.IsMachineError(stopped) {
		return Result{}, describe(stopped)
	}
	r := Result{File: path, Of: 1, Missing: []Missing{}}
	if s := attempt.Standing(); s.Reached {
		r.Reached, r.Points, r.Moves = true, 1, s.Moves
		if ran > 0 {
			r.solvedInLine = acting(moves.lines)[ran-1].Number
		}
		return r, nil
	}
	r.Missing = attempt.missing()
	if attempt.Standing().Broken == WrongApplied {
		stopped = pin.ErrWrongApplied
	}
	if why := cmp.Or(stopped, moves.bad); why != nil {
		r.Error = describe(why).Error()
	}
	return r, nil
}

// missing returns the parts of the goal that do not hold.
func (a *Attempt) missing() []Missing {
	missing, held := []Missing{}, a.Held()
	for i, words := range a.task.Parts() {
		if held.Has(i) {
			continue
		}
		m := Missing{Text: say.New("%s", words).String()}
		if always := i - len(a.task.Checks); always >= 0 {
			m.Command, m.Why = "always "+a.task.Always[always].Condition().String(), "it has not held at every step"
		} else {
			m.Command, m.Why = a.task.Checks[i].String(), "it is not fulfilled after the last move"
		}
		missing = append(missing, m)
	}
	return missing
}

// runOnce runs a command as the screen does: a violated safety property ends it, and is no error.
func runOnce(on *session.Session, c command.Command) error {
	if _, err := on.Run(c, session.WithoutOutput); !errors.As(err, new(*cluster.Violated)) {
		return err
	}
	return nil
}

// findMoves returns the commands after the setup, which the file can have in any of the given forms. If the file has a
// cluster and the setup, fit is the number of their commands.
func (sub submission) findMoves(forms ...[]script.Line) (moves []script.Line, fit int) {
	lines := acting(sub.lines)
	found := false
	for _, setup := range forms {
		if rest, ok := cutSetup(lines, acting(setup)); ok && (!found || len(rest) < len(moves)) {
			moves, found = rest, true
		}
	}
	switch {
	case !found && sub.isSession:
		return nil, noFit
	case !found, sub.start == nil && len(moves) == 0:
		return lines, 0
	case sub.start == nil:
		return moves, 0
	}
	return moves, 1 + len(lines) - len(moves)
}

// cutSetup returns the lines after the setup. ok is false if they do not begin with it.
func cutSetup(lines, setup []script.Line) (rest []script.Line, ok bool) {
	switch copied := countCopied(lines, setup); {
	case copied == len(setup):
		return lines[copied:], true
	case copied == len(setup)-1 && copied < len(lines):
		own, isJoined := furtherSteps(lines[copied], setup[copied])
		return append([]script.Line{own}, lines[copied+1:]...), isJoined
	}
	return nil, false
}

// furtherSteps returns "step 2" for "step 5" and "step 3". Release 0.5.0 saved the last steps of a setup and the first
// ones of the student as one command.
func furtherSteps(joined, first script.Line) (further script.Line, ok bool) {
	spec := joined.Command.Spec
	if !spec.Does(command.RunsSteps) || !first.Command.Spec.Does(command.RunsSteps) {
		return further, false
	}
	count := joined.Command.Args.Int("COUNT") - first.Command.Args.Int("COUNT")
	return script.Line{Number: joined.Number, Command: command.Command{Spec: spec, Args: command.Args{"COUNT": count}}}, count > 0
}

// acting returns a copy of the lines that change a cluster.
func acting(lines []script.Line) []script.Line {
	return slices.DeleteFunc(slices.Clone(lines), func(l script.Line) bool { return !acts(l.Command) })
}

func acts(c command.Command) bool { return c.Spec.Run != nil && !c.StartsCluster() }
