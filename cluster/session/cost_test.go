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
