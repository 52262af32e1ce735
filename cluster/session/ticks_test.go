package session

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"raftviz/cluster/labtest"
)

// The end of a tick is read from the views. The schedule itself is the judge.
func TestATickEndsWhereTheScheduleComesToRest(t *testing.T) {
	moves := []string{"put x 1", "crash 1", "restart 1", "stall 2 3", "stall 3 2 lane=append", "isolate 3", "heal", "add 4", "tick 2 7", "step 2", "tick all", "crash 2 at send"}
	for seed := range labtest.Size(6, 120) {
		s, random := New(""), rand.New(rand.NewPCG(uint64(seed), 0))
		settings := []string{"", "delay=2", "raft=3.7 async=true"}[seed%3]
		if _, err := s.Do(fmt.Sprintf("cluster seed=%d %s", seed, settings)); err != nil {
			t.Fatal(err)
		}
		if seed%6 == 3 {
			_, _ = s.Do("violate skip-advance on 1")
		}
		ends := map[int]int{}
		for range 40 {
			_, _ = s.Do(moves[random.IntN(len(moves))]) // it can be impossible now
			if _, err := s.Do("run 1 settled"); err != nil {
				break
			}
			ends[s.View().Tick] = s.At()
		}
		for tick, want := range ends {
			if _, err := s.Do(fmt.Sprint("goto tick ", tick)); err != nil || s.At() != want {
				t.Errorf("seed %d: tick %d ends at step %d (%v), want %d", seed, tick, s.At(), err, want)
			}
		}
		s.Close()
	}
}

func TestGotoTickLooksBackOrRunsOn(t *testing.T) {
	s := New("")
	defer s.Close()
	for _, c := range []struct {
		line       string
		at, newest int
		problem    string
	}{
		{"goto tick 15", 123, 123, ""},
		{"goto tick 0", 0, 123, ""},
		{"goto tick 16", 139, 139, ""},
		{"step", 140, 140, ""},
		{"goto tick 17", 155, 155, ""},
		{"goto tick", 155, 155, "goto tick 12"},
		{"until tick == 3", 155, 155, `"goto tick 3" looks at it`},
	} {
		_, err := s.Do(c.line, UntilFlood)
		if (err != nil) != (c.problem != "") || !strings.Contains(fmt.Sprint(err), c.problem) || s.At() != c.at || s.Lab().Len()-1 != c.newest {
			t.Fatalf("%s: step %d of %d, %v", c.line, s.At(), s.Lab().Len()-1, err)
		}
	}
	if _, err := s.Do("until tick == 3 within 2"); err == nil || s.View().Tick != 19 {
		t.Errorf("a script has run up to tick %d, want 19: %v", s.View().Tick, err)
	}
	s.Keep(2000)
	_, _ = s.Do("run 900")
	if _, err := s.Do("goto tick 1"); !strings.Contains(fmt.Sprint(err), "no longer kept") {
		t.Errorf("a forgotten tick: %v", err)
	}
}

func TestGotoNamesItselfIfATickIsTooFarAhead(t *testing.T) {
	t.Parallel()
	s := New("")
	defer s.Close()
	mustDo(t, s, "run 5")
	if _, err := s.Do("goto tick 100006"); fmt.Sprint(err) != "goto: tick 100006 is too far ahead; one command runs at most to tick 100005" {
		t.Errorf("the error is %v", err)
	}
}
