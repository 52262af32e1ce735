package session

import (
	"errors"
	"strings"
	"testing"

	"raftviz/cluster/explore"
)

func TestGotStaleHoldsFromTheFirstStaleGetOn(t *testing.T) {
	s := newWithLeader(t)
	for _, line := range []string{
		"isolate 1", "put x 1", "put y 1", "settle", "get x via 1", "get z via 1", "put x 2", "get x via 1", "settle", "get x via 2",
		"expect !gotStale", "breakpoint gotStale",
	} {
		mustDo(t, s, line)
	}
	if _, err := s.Do("get x via 1"); !errors.As(err, new(*Break)) {
		t.Fatalf("the error is %v, want the breakpoint", err)
	}
	stale := s.At()
	for _, line := range []string{"heal", "run 3", "get x via 1", "expect gotStale", "got-stale"} {
		mustDo(t, s, line)
	}
	if s.Lab().Step(stale-1).Timing.StaleGet != 0 {
		t.Error("the get has changed an earlier step")
	}
}

func TestCanFindsAStaleGet(t *testing.T) {
	for _, s := range []*Session{newSession(t, "cluster"), newSession(t, "cluster nodes=5 raft=3.7"), newWithLeader(t)} {
		if _, err := s.Do("can got-stale"); err == nil || !strings.Contains(err.Error(), "gotStale") {
			t.Errorf("the error is %v, want the name", err)
		}
		output, err := s.Do("can gotStale")
		way, ok := output.(*explore.Way)
		if !ok {
			t.Fatalf("got %v, %v", output, err)
		}
		for _, line := range append(way.Script, "got-stale") {
			mustDo(t, s, line)
		}
	}
}
