package session

import (
	"errors"
	"testing"
)

func TestABreakpointStopsACommandWhenItBecomesTrue(t *testing.T) {
	s := newSession(t, "cluster", "breakpoint tick == 2", "breakpoint node(2).electionElapsed == 2")
	_, err := s.Do("tick all 5")
	if hit, ok := errors.AsType[*Break](err); !ok || hit.Error() != "breakpoint 1 at step 4: tick == 2; caused by call of Tick on n1" {
		t.Fatalf("the error is %v, want breakpoint 1 at step 4", err)
	}
	if s.At() != 4 || s.Lab().Len() != 5 {
		t.Errorf("step %d of %d steps is shown, want step 4 of 5", s.At(), s.Lab().Len())
	}
	// The first condition is still true, so it does not stop the command. The second becomes true.
	_, err = s.Do("tick all 5")
	if hit, ok := errors.AsType[*Break](err); !ok || hit.Error() != "breakpoint 2 at step 5: node(2).electionElapsed == 2; caused by call of Tick on n2" {
		t.Errorf("the error is %v, want breakpoint 2 at step 5", err)
	}
	mustDo(t, s, "tick all 5")
}

func TestABreakpointThatCannotBeEvaluatedIsNotHit(t *testing.T) {
	s := newSession(t, "cluster", "breakpoint entry(1, 4).term == 2")
	if _, err := s.Do("run 30"); !errors.As(err, new(*Break)) {
		t.Fatalf("the error is %v, want the breakpoint", err)
	}
	if e := s.View().Node(1).Log.Entry(4); e == nil || e.Term != 2 {
		t.Errorf("the condition does not hold at step %d", s.At())
	}
}

func TestAReplayDoesNotStopAtBreakpoints(t *testing.T) {
	s := newSession(t, "cluster", "tick all 9", "breakpoint tick == 3", "fork")
	if s.At() != 27 {
		t.Errorf("the fork ends at step %d, want 27", s.At())
	}
}

func TestBreakpointsAreListedAndCleared(t *testing.T) {
	s := newSession(t)
	for _, tt := range []struct{ line, output string }{
		{"breakpoints", "no breakpoint is set\n"},
		{"breakpoint leader == 2", "breakpoint 1: leader == 2\n"},
		{"breakpoint term > 4", "breakpoint 2: term > 4\n"},
		{"clear 1", ""},
		{"breakpoint tick == 1", "breakpoint 3: tick == 1\n"},
		{"breakpoints", "breakpoint 2: term > 4\nbreakpoint 3: tick == 1\n"},
	} {
		if got := mustDo(t, s, tt.line); got != tt.output {
			t.Errorf("%s: got %q, want %q", tt.line, got, tt.output)
		}
	}
	mustFail(t, s, "clear 1", "clear: there is no breakpoint 1; breakpoints are 2, 3")
	mustDo(t, s, "clear")
	mustFail(t, s, "clear 2", "clear: there is no breakpoint 2; none is set")
	if s.Lab() != nil {
		t.Error("the commands for breakpoints have started a cluster")
	}
}
