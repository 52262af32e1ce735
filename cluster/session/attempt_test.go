package session

import (
	"errors"
	"fmt"
	"testing"

	"raftviz/cluster"
	"raftviz/cluster/command"
	"raftviz/cluster/say"
)

// beginAttempt starts an attempt that admits each command. Each step gets the error ofStep.
func beginAttempt(t *testing.T, s *Session, ofStep error, moves ...string) {
	t.Helper()
	_, err := s.BeginAttempt(Rules{
		Admit: func([]Move, command.Command) error { return nil },
		See:   func(*cluster.Lab, int) error { return ofStep },
	})
	if err != nil {
		t.Fatal(err)
	}
	for _, move := range moves {
		mustDo(t, s, move)
	}
}

func expectMoves(t *testing.T, s *Session, want string) {
	t.Helper()
	moves, _ := s.Moves()
	if got := fmt.Sprint(say.Each(moves, func(m Move) string { return m.Spec.Name })); got != want {
		t.Errorf("the moves are %s, want %s", got, want)
	}
}

func TestAnAttemptCountsOnlyCommandsThatMakeSteps(t *testing.T) {
	t.Parallel()
	s := newSession(t, "settle")
	beginAttempt(t, s, nil, "settle", "expect true", "campaign 1", "step", "first 1 step", "step", "crash 2")
	expectMoves(t, s, "[campaign step crash]")
}

func TestAnAttemptRemovesNoBranchOfTheUserAndNotTheShownOne(t *testing.T) {
	t.Parallel()
	s := newSession(t, "settle", "fork own", "tick 1")
	beginAttempt(t, s, nil, "crash 1")
	beginAttempt(t, s, nil, "crash 2")
	if got := s.Branches(); len(got) != 4 {
		t.Errorf("the branches are %+v, want two of the user and two attempts", got)
	}
}

func TestAnAttemptRedoesAMoveUntilAnotherOneMakesAStep(t *testing.T) {
	t.Parallel()
	s := newSession(t, "settle")
	beginAttempt(t, s, nil, "crash 1", "undo", "settle", "redo")
	expectMoves(t, s, "[crash]")
	mustDo(t, s, "undo")
	mustDo(t, s, "tick 2")
	mustFail(t, s, "redo", `redo: nothing was undone; "undo" takes back the last command`)
}

func TestAnAttemptEndsAMoveThatCannotBeJudged(t *testing.T) {
	t.Parallel()
	s, failure := newSession(t, "settle"), errors.New("the check needs too much work")
	beginAttempt(t, s, failure)
	if _, err := s.Do("run 5"); !errors.Is(err, failure) {
		t.Errorf("the error is %v", err)
	}
}
