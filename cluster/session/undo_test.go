package session

import (
	"strings"
	"testing"
)

// shows fails the test if the session does not show this step of this branch, or if the branch has more steps
// than newest.
func shows(t *testing.T, s *Session, branch string, at, newest int) {
	t.Helper()
	for _, b := range s.Branches() {
		if b.Current && (b.Name != branch || b.At != at || b.Newest != newest) {
			t.Errorf("the session shows step %d of %d in %s, want step %d of %d in %s", b.At, b.Newest, b.Name, at, newest, branch)
		}
	}
}

func TestUndoCountsTheStepsOfContinue(t *testing.T) {
	s := newSession(t, "cluster", "breakpoint election")
	if _, err := s.Do("continue"); err == nil {
		t.Fatal("the breakpoint has not stopped the run")
	}
	if out, want := mustDo(t, s, "undo"), "took back 78 steps;"; !strings.HasPrefix(out, want) {
		t.Errorf("undo says %q, want %q", out, want)
	}
}

func TestUndoTakesBackTheLastCommandAndRedoRunsItAgain(t *testing.T) {
	s := newSession(t, "cluster", "until leader != 0", "settle")
	settled := s.At()
	mustDo(t, s, "put x 1")
	mustDo(t, s, "settle")
	done, sum := s.At(), stateSum(s.View())
	mustDo(t, s, "back 3")
	if out := mustDo(t, s, "undo"); !strings.HasPrefix(out, `took back "settle"; step`) {
		t.Errorf("undo says %q", out)
	}
	shows(t, s, "main", settled+1, settled+1)
	mustDo(t, s, "undo")
	shows(t, s, "main", settled, settled)
	mustDo(t, s, "redo")
	mustDo(t, s, "redo")
	shows(t, s, "main", done, done)
	if stateSum(s.View()) != sum {
		t.Error("after two redos the cluster is in another state")
	}
	mustFail(t, s, "redo", `redo: nothing was undone; "undo" takes back the last command`)
}

func TestUndoCountsTheStepsThatItTakesBack(t *testing.T) {
	for line, want := range map[string]string{"step": "took back 1 step; step 0 of 0", "step 17": "took back 17 steps; step 0 of 0"} {
		if out := mustDo(t, newSession(t, "cluster", line), "undo"); !strings.HasPrefix(out, want) {
			t.Errorf("after %q, undo says %q, want %q", line, out, want)
		}
	}
}

func TestANewCommandEndsRedo(t *testing.T) {
	s := newSession(t, "cluster", "tick 1", "undo", "show cluster", "tick 2")
	mustFail(t, s, "redo", `redo: nothing was undone; "undo" takes back the last command`)
}

func TestUndoRepeatsACommandThatWasStoppedEarly(t *testing.T) {
	s := newSession(t, "cluster", "breakpoint tick == 2")
	if _, err := s.Do("tick all 5"); err == nil {
		t.Fatal("the breakpoint did not stop the command")
	}
	at := s.At()
	mustDo(t, s, "clear")
	mustDo(t, s, "undo")
	shows(t, s, "main", 0, 0)
	mustDo(t, s, "redo")
	shows(t, s, "main", at, at)
}

func TestUndoOfTheFirstCommandOfABranchReturnsToItsParent(t *testing.T) {
	s := newSession(t, "cluster", "tick all 5", "goto 6", "crash 1", "tick 2")
	shows(t, s, "branch-1", 8, 8)
	mustDo(t, s, "undo")
	mustDo(t, s, "undo")
	shows(t, s, "main", 6, 15)
	if n := len(s.Branches()); n != 1 {
		t.Errorf("there are %d branches, want only main", n)
	}
	mustDo(t, s, "goto 3")
	mustDo(t, s, "redo")
	mustDo(t, s, "redo")
	shows(t, s, "branch-1", 8, 8)
}

func TestUndoSaysWhyItCannot(t *testing.T) {
	s := newSession(t, "cluster")
	mustFail(t, s, "undo", "undo: no command was run on this branch")
	s = New(t.TempDir())
	t.Cleanup(func() { _ = s.Close() })
	mustDo(t, s, "tick 1")
	mustFail(t, s, "undo", `undo: a cluster that keeps its files in a directory cannot be undone; "back" looks at earlier steps`)
}

// play makes steps as a cluster does that plays.
func play(t *testing.T, s *Session, frames int) {
	t.Helper()
	for range frames {
		if _, err := s.Do("step 4", Continued); err != nil {
			t.Fatal(err)
		}
	}
}

func TestUndoTakesBackThePlayedStepsWithTheCommandBeforeThem(t *testing.T) {
	s := newSession(t, "cluster", "step")
	play(t, s, 3)
	mustDo(t, s, "crash 1")
	play(t, s, 2)
	newest, sum := s.At(), stateSum(s.View())
	if out := mustDo(t, s, "undo"); !strings.HasPrefix(out, `took back "crash 1" and the 8 steps after it; step 13 of 13`) {
		t.Errorf("undo says %q", out)
	}
	mustDo(t, s, "undo")
	shows(t, s, "main", 0, 0)
	mustDo(t, s, "redo")
	shows(t, s, "main", 13, 13)
	mustDo(t, s, "redo")
	shows(t, s, "main", newest, newest)
	if stateSum(s.View()) != sum {
		t.Error("after redo the cluster is in another state")
	}
	mustDo(t, s, "undo")
	shows(t, s, "main", 13, 13)
	mustDo(t, s, "undo")
	shows(t, s, "main", 0, 0)
}

func TestUndoKeepsTheStepsBeforeAFork(t *testing.T) {
	s := newSession(t, "cluster", "step", "fork other")
	play(t, s, 2)
	mustDo(t, s, "undo")
	shows(t, s, "other", 1, 1)
}

func TestACommandThatRepeatsTheRecordedStepsStartsNoBranch(t *testing.T) {
	s := newSession(t, "cluster", "tick all 2", "put x 1", "tick all 3")
	newest := s.At()
	mustDo(t, s, "goto 3")
	mustDo(t, s, "tick all")
	shows(t, s, "main", 6, newest)
	mustDo(t, s, "tick 1") // the recording has put x 1 here
	shows(t, s, "branch-1", 7, 7)
	mustDo(t, s, "branch main")
	mustDo(t, s, "tick 1")
	shows(t, s, "branch-1", 7, 7)
	if n := len(s.Branches()); n != 2 {
		t.Errorf("there are %d branches, want 2", n)
	}
}

func TestACommandThatGoesOnAfterTheRecordedStepsStartsNoBranch(t *testing.T) {
	s := newSession(t, "cluster", "tick all 2", "goto 3", "tick all 3")
	shows(t, s, "main", 12, 12)
	mustDo(t, s, "tick 1")
	shows(t, s, "main", 13, 13)
	if n := len(s.Branches()); n != 1 {
		t.Errorf("there are %d branches, want 1", n)
	}
}

func TestBranchesCanBeRenamedAndDeleted(t *testing.T) {
	s := newSession(t, "cluster", "tick all 5", "goto 6", "crash 1", "goto 7", "tick 2", "back", "tick 3")
	shows(t, s, "branch-2", 8, 8)
	mustDo(t, s, "rename-branch branch-2 third")
	mustFail(t, s, "rename-branch main third", "rename-branch: there is a branch third already; give another name")
	mustFail(t, s, "delete-branch third", `delete-branch: third is the branch that is shown; "branch NAME" shows another one`)
	mustDo(t, s, "delete-branch branch-1")
	for _, b := range s.Branches() {
		if b.Name == "third" && (b.Parent != "main" || b.Fork != 6) {
			t.Errorf("third begins at step %d of %s, want step 6 of main", b.Fork, b.Parent)
		}
	}
	mustFail(t, s, "delete-branch branch-1", "delete-branch: unknown branch branch-1; branches are main, third")
}

func TestRedoForgetsABranchThatBeganOnADeletedOne(t *testing.T) {
	s := newSession(t, "cluster", "tick all", "goto 0", "crash 1", "tick 2", "undo", "undo", "fork other", "delete-branch main")
	mustFail(t, s, "redo", `redo: nothing was undone; "undo" takes back the last command`)
}

func TestUndoKeepsABranchWhoseParentWasDeleted(t *testing.T) {
	s := newSession(t, "cluster", "tick all", "goto 0", "crash 1", "delete-branch main", "undo")
	shows(t, s, "branch-1", 0, 0)
	mustDo(t, s, "redo")
	shows(t, s, "branch-1", 1, 1)
}
