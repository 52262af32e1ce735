package session

import (
	"errors"
	"path/filepath"
	"strings"
	"testing"

	"raftviz/cluster/act"
	"raftviz/cluster/labtest"
)

// keeping returns a session that keeps 200 steps, after these lines.
func keeping(t *testing.T, lines ...string) *Session {
	s := New("")
	t.Cleanup(func() { s.Close() })
	s.Keep(200)
	for _, line := range lines {
		if _, err := s.Do(line); err != nil {
			t.Fatalf("%s: %v", line, err)
		}
	}
	return s
}

func TestHappenedAlsoSeesDroppedSteps(t *testing.T) {
	file := filepath.Join(t.TempDir(), "a.raft")
	s := keeping(t, "run 200", "happened step == 0", `happened any(1..3, node(#).role == "candidate")`, "save "+file, "load "+file)
	if s.Lab().Oldest() < 1000 {
		t.Fatal("the election is still kept")
	}
	mustFail(t, s, "happened term > 5", "happened: never held: term > 5")
}

func TestHappenedCanBeStopped(t *testing.T) {
	s, stopped := keeping(t, "settle"), errors.New("stopped")
	s.Progress(func(int, int) error { return stopped })
	if _, err := s.Do("happened false"); !errors.Is(err, stopped) {
		t.Error(err)
	}
}

func TestEachCommandReportsAnExpensiveCondition(t *testing.T) {
	const cond = ` len(reduce(1..40, #acc + #acc, "x")) > 0`
	s := keeping(t, "breakpoint"+cond)
	for _, line := range []string{"expect" + cond, "until" + cond, "happened" + cond, "run 100"} {
		if _, err := s.Do(line); err == nil || !strings.Contains(err.Error(), "the condition needs too much work") {
			t.Errorf("%s: %v", line, err)
		}
	}
}

func TestOperationsOfDroppedStepsAreStillChecked(t *testing.T) {
	s := keeping(t, "until leader != 0", "put x 1", "settle", "read x", "run 200")
	if got := act.Operations(s.Lab().Sim, s.At()); got != 2 {
		t.Errorf("%d operations are checked, want 2", got)
	}
}

func TestFewerStepsAreKeptIfTheyAreLarge(t *testing.T) {
	labtest.OnlyLong(t)
	s := keeping(t, "settle", "campaign 1", "settle", "stall 2 5000")
	s.Keep(30_000)
	if _, err := s.Do("run 2000"); err != nil { // the messages to n2 wait, and steps copy their list
		t.Fatal(err)
	}
	if kept := s.Lab().Len() - s.Lab().Oldest(); kept > 5000 || kept < 500 {
		t.Errorf("%d of %d steps are kept", kept, s.Lab().Len())
	}
}
