package session

import (
	"fmt"
	"strings"
	"testing"
)

func TestAWatchStopsAtAChangeInThePartThatItDoesNotKeep(t *testing.T) {
	t.Parallel()
	s := New("")
	defer s.Close()
	_, _ = s.Do("cluster seed=1")
	_, _ = s.Do(`watch [repeat("x", 100000), step >= 5]`)
	if _, err := s.Do("step 10"); s.At() != 5 || !strings.Contains(fmt.Sprint(err), "has changed after its first 64 KiB") {
		t.Errorf("the command ends at step %d with %v", s.At(), err)
	}
	if kept := len(s.breakpoints.set[0].last.value); kept > maxWatched {
		t.Errorf("the watch keeps %d bytes", kept)
	}
}

func TestTheCommandsOfAGuestAreLimited(t *testing.T) {
	t.Parallel()
	const size = 32 << 10
	s := ForGuest(Limits{Steps: 50_000, Branches: 8, Line: 2 * size})
	defer s.Close()
	for range maxGuestCommandBytes / size {
		_, _ = s.Do("note " + strings.Repeat("x", size))
	}
	for _, line := range []string{"note x", "expect true", "fork"} {
		if _, err := s.Do(line); !strings.Contains(fmt.Sprint(err), "the commands of your clusters") {
			t.Errorf("%s gives %v", line, err)
		}
	}
	for _, line := range []string{"print step", "cluster", "delete-branch main", "note x"} {
		if _, err := s.Do(line); err != nil {
			t.Errorf("%s: %v", line, err)
		}
	}
}
