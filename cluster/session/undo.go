package session

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"raftviz/cluster/command"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// undoneCommand is a command that "undo" has taken back.
type undoneCommand struct {
	// commands has the command, and after it the steps that the cluster played.
	commands []command.Command
	// The command ran on the branch `on`, after the step with the number at.
	on *branch
	at int
	// removed is the branch that the command had started, nil for none.
	removed *branch
}

// undo runs the command "undo". It repeats all commands but the last one on a new cluster, which takes the place
// of the old one. If the command had started the branch, the branch is removed instead.
func (s *Session) undo(command.Args) (say.Sayer, error) {
	b := s.current
	if b.lab.Live() != nil {
		return nil, say.Errorf(`undo: a live cluster cannot be undone; "back" looks at earlier steps`)
	}
	if b.keepsFiles {
		return nil, say.Errorf(`undo: a cluster that keeps its files in a directory cannot be undone; "back" looks at earlier steps`)
	}
	if b.ofLesson || b.isUntouched() {
		return nil, say.Errorf("undo: there is no command of your own to take back here")
	}
	if err := b.checkReplayable("undo"); err != nil {
		return nil, err
	}
	if b.endsWithCrash() {
		return s.undoCrash(b)
	}
	last, before := b.lastCommand()
	if len(last) == 0 && len(b.lab.Given().Commands) > 0 {
		return nil, say.Errorf(`undo: "given" is a part of step 0; a new "given" replaces it`)
	}
	if len(last) == 0 {
		return nil, say.Errorf("undo: no command was run on this branch")
	}
	undone := undoneCommand{on: b, at: before}
	begin := before
	for _, done := range last {
		undone.commands = append(undone.commands, done.again(begin))
		begin = done.end - 1
	}
	if b.automatic && b.parent != nil && before == b.fork && b.crash == nil {
		undone.on, undone.removed = b.parent, b
		if err := s.drop(b); err != nil {
			return nil, err
		}
		s.current = b.parent
	} else if err := s.cut(b, before); err != nil {
		return nil, err
	}
	s.undone = append(s.undone, undone)
	s.current.show(before)
	return tookBack(s.View(), last, before, s.position()), nil
}

// CanUndo reports whether "undo" has a command to take back.
func (s *Session) CanUndo() bool {
	b := s.current
	if b == nil {
		return false
	}
	hasCommand := b.newest() > 0 && len(b.done) > 0 || b.endsWithCrash()
	isUsers := !b.ofLesson && !b.isUntouched()
	return hasCommand && isUsers && !b.keepsFiles && b.checkReplayable("undo") == nil
}

// tookBack says which commands "undo" has taken back. before is the number of the step before them, and now says
// which step is shown.
func tookBack(v *view.View, commands []doneCommand, before int, now *say.Text) say.Sayer {
	first := commands[0]
	all := commands[len(commands)-1].end - 1 - before
	played := all - (first.end - 1 - before)
	request := slices.IndexFunc(commands, func(d doneCommand) bool { return !d.command.Whole().Spec.OnlyRunsSchedule() })
	isSettledRun, _ := first.command.Whole().Args["settled"].(bool) // "continue" and "goto tick" run it, so the user has not typed it
	hasNoName := first.command.Spec.Does(command.RunsSteps) || isSettledRun
	switch {
	case request > 0: // the cluster has run first, so that it could accept the request
		return say.Line(`took back "%s" and what ran for it, %d steps in all; %s`, commands[request].withNames(v), all, now)
	case hasNoName && all == 1:
		return say.Line("took back 1 step; %s", now)
	case hasNoName:
		return say.Line("took back %d steps; %s", all, now)
	case played == 0:
		return say.Line(`took back "%s"; %s`, first.withNames(v), now)
	case played == 1:
		return say.Line(`took back "%s" and the step after it; %s`, first.withNames(v), now)
	}
	return say.Line(`took back "%s" and the %d steps after it; %s`, first.withNames(v), played, now)
}

// withNames returns the command's text with the name of a real member in place of its ID.
func (d doneCommand) withNames(v *view.View) string {
	text := d.text
	for _, arg := range d.command.Whole().Args {
		if id, isNode := arg.(view.NodeID); isNode {
			text = strings.ReplaceAll(text, fmt.Sprintf("%d", id), v.Word(id))
		}
	}
	return text
}

// again returns the command that makes the same steps again. before is the number of the step before them.
func (d doneCommand) again(before int) command.Command {
	if d.ending == stoppedEarly {
		return d.command.First(d.end - 1 - before)
	}
	return d.command
}

// lastCommand returns the last command that made steps, with the steps that the cluster played after it. before is
// the number of the step before them. There is no command if no command made steps. A branch does not share the
// steps that it played with the branch from which it was forked.
func (b *branch) lastCommand() (commands []doneCommand, before int) {
	for i := len(b.done) - 1; i >= 0; i-- {
		begin := 1
		if i > 0 {
			begin = b.done[i-1].end
		}
		if b.done[i].end == begin {
			continue // it has made no steps
		}
		commands = slices.Insert(commands, 0, b.done[i])
		if !b.done[i].continued || begin-1 == b.fork {
			return commands, begin - 1
		}
	}
	return commands, 0
}

// cut gives b a new cluster, which has only the steps up to number last. After an error b is unchanged.
func (s *Session) cut(b *branch, last int) error {
	shorter := &branch{name: b.name, fork: b.fork, shown: -1}
	if err := s.replay(shorter, b, last+1); err != nil {
		return say.Errorf("undo: %w", err)
	}
	old := b.lab
	b.lab, b.done, b.fork = shorter.lab, shorter.done, min(b.fork, last)
	if b.crash != nil && last < b.crash.step {
		b.crash = nil
	}
	if len(b.done) < b.repeated.done {
		b.repeated = repeated{} // the user has taken one of them back
	}
	s.limitForks(b, last)
	return old.Close()
}

// limitForks notes that b shares no step after number last with the branches that were forked from it.
func (s *Session) limitForks(b *branch, last int) {
	for _, child := range s.branches {
		if child.parent == b {
			child.fork = min(child.fork, last)
		}
	}
}

// redo runs the command "redo". It runs the command that "undo" has taken back last.
func (s *Session) redo(command.Args) (say.Sayer, error) {
	n := len(s.undone)
	if n == 0 {
		return nil, say.Errorf(`redo: nothing was undone; "undo" takes back the last command`)
	}
	next, left := s.undone[n-1], slices.Clip(s.undone[:n-1])
	s.current = next.on
	s.current.show(next.at)
	output, err := s.act(next.commands[0], []Option{redone})
	for _, c := range next.commands[1:] {
		if isRepeatable(err) {
			_, later := s.act(c, []Option{redone, Continued})
			err = cmp.Or(later, err)
		}
	}
	for i := range left {
		if left[i].on == next.removed { // the command has started this branch again
			left[i].on = s.current
		}
	}
	s.undone = left
	return output, err
}

// forgetUndone removes the undone commands of a deleted branch, and those of the branches that they had started.
func (s *Session) forgetUndone(deleted *branch) {
	gone := []*branch{deleted}
	for _, u := range slices.Backward(s.undone) {
		if slices.Contains(gone, u.on) {
			gone = append(gone, u.removed)
		}
	}
	s.undone = slices.DeleteFunc(s.undone, func(u undoneCommand) bool { return slices.Contains(gone, u.on) })
}
