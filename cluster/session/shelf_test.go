package session

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"raftviz/cluster/labtest"
	"raftviz/cluster/say"
)

func guestAfter(t *testing.T, script string) *Session {
	s := ForGuest(Limits{Steps: 50_000, Kept: 4000, Branches: 8, Line: 1000})
	t.Cleanup(func() { s.Close() })
	for _, line := range labtest.Lines(script) {
		if _, err := s.Do(line, ByKey); err != nil && !errors.As(err, new(*Break)) {
			t.Fatal(line, err)
		}
	}
	return s
}

// describeWork returns the branches with their scripts and checksums, and the breakpoints.
func describeWork(s *Session) string {
	text := fmt.Sprintln(s.Branches(), say.Each(s.breakpoints.describe(), Breakpoint.Comment))
	for _, b := range s.branches {
		text += fmt.Sprintln(b.file("save"))
	}
	return text
}

func alwaysFits(float64) bool { return true }

func TestARestoredSessionIsTheShelvedOne(t *testing.T) {
	t.Parallel()
	for _, script := range []string{
		"until leader != 0; put x 1; settle; expect leader != 0; back 9; crash leader; run 2; fork other; branch main",
		"cluster nodes=2; given 1 log=1,2 term=2; campaign 1; settle; rerun seed=5; back 3",
		"breakpoint leader != 0; run 50; watch leader; put x 1; undo; cluster seed=3; step 4; delete-branch main",
	} {
		s := guestAfter(t, script)
		want := describeWork(s)
		shelf := s.Shelve(1 << 20)
		stop := errors.New("stop")
		s.Progress(func(int, int) error { return stop })
		if _, err := shelf.Restore(alwaysFits); err != stop || s.Lab() != nil {
			t.Errorf("%s: a stopped restore gives %v, and the branches %v", script, err, s.Branches())
		}
		leftOut, err := shelf.Restore(alwaysFits)
		if got := describeWork(s); got != want || leftOut != nil || err != nil {
			t.Errorf("%s: %v, %v, and\n%s\nwant\n%s", script, leftOut, err, got, want)
		}
	}
}

func TestARestoredBranchEndsBeforeTheCommandThatDoesNotFit(t *testing.T) {
	t.Parallel()
	s := guestAfter(t, "settle; run 2; run 3; run 1; fork other; back 1")
	shelf, fits := s.Shelve(1<<20), func(float64) bool { return s.Lab().View().Tick < 4 }
	s.Progress(func(int, int) error {
		if !fits(1) {
			t.Error("a server can measure the session while it is too large")
		}
		return nil
	})
	leftOut, err := shelf.Restore(fits)
	if got, want := describeWork(s), describeWork(guestAfter(t, "settle; run 2; fork other")); got != want || err != nil {
		t.Errorf("%v, and\n%s\nwant\n%s", err, got, want)
	}
	if want := `main has the first 2 of its 4 commands. There is no room for the next one, "run 3".`; !strings.Contains(fmt.Sprint(leftOut), want) {
		t.Error(leftOut)
	}
}

func TestAShelfKeepsTheCommandsOfTheCurrentBranchFirst(t *testing.T) {
	t.Parallel()
	s := guestAfter(t, "run 2; run 3; fork other")
	leftOut, err := s.Shelve(3 * (shelvedCommandBytes + len("run 2"))).Restore(alwaysFits)
	if want := "[The branch main has the first 1 of its 2 commands. The server could not keep more.]"; fmt.Sprint(leftOut) != want || err != nil {
		t.Error(leftOut, err)
	}
}
