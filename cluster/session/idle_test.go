package session

import (
	"strings"
	"testing"

	"raftviz/cluster/labtest"
	"raftviz/cluster/view"
)

const afterPut = "cluster seed=1;settle;campaign 1;settle;put x 1;settle"

func ranLines(t testing.TB, lines string) *Session {
	t.Helper()
	s := New("")
	t.Cleanup(func() { _ = s.Close() })
	for _, line := range labtest.Lines(lines) {
		if _, err := s.Do(line); err != nil {
			t.Fatal(line, err)
		}
	}
	return s
}

func nextUnlessIdle(t testing.TB, s *Session) (steps int, isIdle bool) {
	t.Helper()
	before := s.Lab().Len()
	output, err := s.Do("next", UnlessIdle)
	if err != nil {
		t.Fatal(err)
	}
	_, isIdle = output.(Idle)
	return s.Lab().Len() - before, isIdle
}

func TestAnIdleClusterStandsStill(t *testing.T) {
	t.Parallel()
	for _, lines := range []string{afterPut, afterPut + ";crash 2", afterPut + ";run 1000", afterPut + ";back 2;goto newest"} {
		s := ranLines(t, lines)
		before, _ := s.Saved()
		steps, isIdle := nextUnlessIdle(t, s)
		if after, _ := s.Saved(); steps != 0 || !isIdle || after != before || len(s.Branches()) != 1 {
			t.Errorf("%s: %d steps, idle is %v, and the session is\n%s", lines, steps, isIdle, after)
		}
	}
}

func TestNextStopsWhereTheLastWorkEnds(t *testing.T) {
	t.Parallel()
	for _, lines := range []string{
		"cluster seed=1;next 13", "cluster seed=1;next 13;step 3;back 2", "cluster seed=1 async=true raft=3.7",
		afterPut + ";tick 1", afterPut + ";remove 3", afterPut + ";crash 2 at send",
	} {
		s := ranLines(t, lines)
		steps, isIdle := 0, false
		for presses := 0; !isIdle && presses < 100; presses++ {
			steps, isIdle = nextUnlessIdle(t, s)
		}
		if steps == 0 || steps > 100 || len(s.View().Messages) > 0 || s.View().Node(2).ReadyWaiting || s.View().Node(2).CrashAt != 0 {
			t.Errorf("%s: the last press makes %d steps, and leaves %v in flight", lines, steps, s.View().Messages)
		}
		if steps, isIdle := nextUnlessIdle(t, s); steps != 0 || !isIdle {
			t.Errorf("%s: another press makes %d steps", lines, steps)
		}
	}
}

func TestAClusterWithWorkOrTroubleGoesOnAsWithNext(t *testing.T) {
	t.Parallel()
	for _, lines := range []string{
		"settle;crash 1", "isolate 1", "isolate 2", "crash 2;crash 3;put y 2;settle", "crash 2;crash 3;run 30", "crash 3;crash 2 at send", "read x",
		"cut 2->1;put y 2 via 2;crash 3;restart 3;settle;heal;run 30", "stall 2 100", "link 1->2 loss=1%", "tick 2 9;cut 1->2",
	} {
		s, want := ranLines(t, afterPut+";"+lines), ranLines(t, afterPut+";"+lines+";next")
		if _, isIdle := nextUnlessIdle(t, s); isIdle || s.At() != want.At() {
			t.Errorf("%s: idle is %v at step %d, want step %d", lines, isIdle, s.At(), want.At())
		}
	}
}

func TestALongRunIsNotReplayedToFindItIdle(t *testing.T) {
	t.Parallel()
	s := ranLines(t, afterPut+";run 700;put y 2;settle")
	s.Progress(func(int, int) error { t.Fatal("a replay has begun"); return nil })
	nextUnlessIdle(t, s)
	if steps, isIdle := nextUnlessIdle(t, s); steps != 0 || !isIdle {
		t.Errorf("the second press makes %d steps", steps)
	}
}

func BenchmarkLongestTrialOfNext(b *testing.B) {
	s := ranLines(b, afterPut+";run 600;put y 2;settle")
	for b.Loop() {
		if _, isIdle := nextUnlessIdle(b, s); !isIdle {
			b.Fatal("there was no trial at step", s.At())
		}
	}
}

func TestAnIdleClusterGoesThroughItsHeartbeatsWithOneReplay(t *testing.T) {
	t.Parallel()
	for _, lines := range []string{afterPut, afterPut + ";crash 2", afterPut + ";next", afterPut + ";run 700;next"} {
		s := ranLines(t, lines)
		for press := range 8 {
			before := s.At()
			output, err := s.Do("next", UnlessIdle, ThenHeartbeats)
			_, isIdle := output.(Idle)
			isTake := func(at int) bool { return s.Lab().Step(at).Kind == view.KindTake }
			if err != nil || !isIdle || s.At() == before || !isTake(s.At()) {
				t.Fatalf("%s: press %d goes from step %d to %d: %v, %v", lines, press, before, s.At(), output, err)
			}
			for at := before + 1; at < s.At(); at++ {
				if isTake(at) {
					t.Errorf("%s: press %d passes the Ready of step %d", lines, press, at)
				}
			}
			s.Progress(func(int, int) error { t.Fatal("another replay has begun"); return nil })
		}
		saved, _ := s.Saved()
		if replay := ranLines(t, strings.ReplaceAll(strings.TrimSpace(saved), "\n", ";")); replay.At() != s.At() {
			t.Errorf("%s: the saved session has %d steps, want %d", lines, replay.At(), s.At())
		}
	}
}

func TestNewsAfterHeartbeatsAreNotPassed(t *testing.T) {
	t.Parallel()
	for _, line := range []string{"put y 2", "isolate 2", "crash 1"} {
		s := ranLines(t, afterPut)
		_, _ = s.Do("next", UnlessIdle, ThenHeartbeats)
		mustDo(t, s, line)
		output, err := s.Do("next", UnlessIdle, ThenHeartbeats)
		if _, isIdle := output.(Idle); err != nil || isIdle || s.Lab().Step(s.At()).NewReady() == nil {
			t.Errorf("%s: next ends in step %d with %v, %v; want a new Ready", line, s.At(), output, err)
		}
	}
}

func TestTheWayBackToTheNewestStepMakesNoHeartbeats(t *testing.T) {
	t.Parallel()
	s := ranLines(t, afterPut+";back 2")
	newest := s.Lab().Len() - 1
	if _, err := s.Do("next", UnlessIdle, ThenHeartbeats); err != nil || s.At() != newest {
		t.Errorf("next ends in step %d with %v, want step %d", s.At(), err, newest)
	}
}
