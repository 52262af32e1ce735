package grade

import (
	"slices"
	"strings"

	"raftviz/cluster/command"
	"raftviz/cluster/say"
	"raftviz/cluster/session"
)

// Attempt is the work of one student on a Task. The student gives their commands to the session, which refuses those
// that break a limit. Only the goroutine that uses the session may use the Attempt.
type Attempt struct {
	task     *Task
	on       *session.Session
	progress *progress
	standing Standing
	// way is the last script that NextMove has found.
	way []command.Command
}

// Standing says how far an Attempt has come.
type Standing struct {
	// Branch has the student's moves, after the step Start and up to the step Newest.
	Branch        string
	Start, Newest int
	// Moves does not count those after the goal was reached.
	Moves, Faults int
	Reached       bool
	// Broken is the condition of Task.Always that has not held, or WrongApplied, or "". The goal is then out of reach.
	Broken string
	// Script has a line for each command of the moves, once they have reached the goal.
	Script string
	// IsUndone is set if the goal was Reached, but does not hold after further moves.
	IsUndone bool
}

// Begin starts an attempt at the shown step of a session. It ends the attempt before it.
func (t *Task) Begin(on *session.Session) (*Attempt, error) {
	start := on.At()
	a := &Attempt{task: t, on: on, progress: newProgress(t, start), standing: Standing{Start: start}}
	if err := a.progress.see(on.Lab(), start); err != nil {
		return nil, err
	}
	branch, err := on.BeginAttempt(a.rules())
	if err != nil {
		return nil, err
	}
	a.standing.Branch = branch
	return a, nil
}

// Resume continues a saved attempt at the task. shelf has the saved commands, and comes from on.ReadShelf. Call Resume before
// shelf.Restore. It returns nil if the commands include no attempt.
func (t *Task) Resume(on *session.Session, shelf *session.Shelf) (a *Attempt) {
	shelf.ResumeAttempt(func(branch string, start int) session.Rules {
		a = &Attempt{task: t, on: on, progress: newProgress(t, start), standing: Standing{Branch: branch, Start: start}}
		return a.rules()
	})
	return a
}

func (a *Attempt) rules() session.Rules {
	t, p := a.task, a.progress
	admit := func(moves []session.Move, next command.Command) error { return t.Limits.Admit(next, faultsIn(moves)) }
	forget := func() { *p = *newProgress(t, a.standing.Start) }
	return session.Rules{Admit: admit, Restrict: a.restrict, See: p.see, Forget: forget, Solution: t.acts()}
}

// Standing returns the state after all moves. While the session is on another branch, it repeats its last result.
func (a *Attempt) Standing() Standing {
	moves, ok := a.on.Moves()
	if !ok {
		return a.standing
	}
	s, p := &a.standing, a.progress
	s.Newest = a.on.Lab().Len() - 1
	p.forgetAfter(s.Newest)
	a.confirmGoal(moves)
	s.Reached, s.Broken, s.Faults = p.reached(), p.broken, faultsIn(moves)
	hasMovedOn := s.Reached && len(moves) > 0 && moves[len(moves)-1].First > p.decidedAt
	s.IsUndone = hasMovedOn && !p.stillHolds(a.on.Lab(), s.Newest)
	var lines []string
	if s.Reached {
		moves = slices.DeleteFunc(moves, func(m session.Move) bool { return m.First > p.decidedAt })
		for _, m := range moves {
			lines = append(lines, say.Each(m.Script, command.Command.String)...)
		}
	}
	s.Moves, s.Script = len(moves), strings.Join(lines, "\n")
	return *s
}

// confirmGoal withdraws a goal that the moves have reached only through a wrong Config.Applied.
func (a *Attempt) confirmGoal(moves []session.Move) {
	p := a.progress
	if !p.reached() || p.isConfirmed {
		return
	}
	p.isConfirmed = true
	var commands []command.Command
	for _, m := range moves {
		if m.First <= p.decidedAt {
			commands = append(commands, m.Script...)
		}
	}
	if a.needsHarm(a.standing.Start, commands) {
		p.broken = WrongApplied
	}
}

func faultsIn(moves []session.Move) (count int) {
	for _, m := range moves {
		if m.IsFault() {
			count++
		}
	}
	return count
}
