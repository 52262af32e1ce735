package screen

import (
	"strings"
	"testing"

	"raftviz/ui/frame"
)

func afterPut(t *testing.T, settings string, lines ...string) *screen {
	return open(t, 120, 40, append([]string{"cluster seed=1 " + settings, "settle", "campaign 1", "run 6", "put a 1"}, lines...)...)
}

func TestAnIdleClusterKeepsTheLastReadyThatDidSomething(t *testing.T) {
	for _, settings := range []string{"", "nodes=5 delay=1", "raft=3.7", "raft=3.7 async=true"} {
		s := afterPut(t, settings, "run 200")
		take := s.m.at
		for s.m.trace.step(take).NewReady() == nil {
			take--
		}
		keeps := func() {
			t.Helper()
			s.shows("then only heartbeats", "✓ done")
			if got, want := s.m.Frame().ShownReady(), s.m.trace.step(take).NewReady(); got != want {
				t.Fatalf("%q: the screen has %v, want %v", settings, got, want)
			}
		}
		keeps()
		s.press(")")
		keeps()
		s.press("P")
		for range 20 {
			s.send(s.m.play.Due(s.m.playSteps))
			keeps()
		}
	}
}

func TestSingleStepsShowEachHeartbeat(t *testing.T) {
	s := afterPut(t, "", "run 20")
	for _, key := range []string{" ", "left", "right"} {
		for range 15 {
			s.press(key)
			if !s.m.Frame().ShownReady().OnlyHeartbeats() {
				t.Fatalf("after %q the screen is\n%s", key, s.m.View())
			}
		}
	}
}

func TestTheEventsFoldIdleHeartbeats(t *testing.T) {
	s := afterPut(t, "", "settle", "run 200", "crash 3", "run 30")
	s.m.showView(frame.EventsPage)
	s.shows("a=1", "200 rounds of heartbeats", "crashed", "with losses")
	if s.press("O"); strings.Contains(s.m.View(), "rounds of heartbeats") || s.m.page != frame.EventsPage {
		t.Errorf("the unfolded events are\n%s", s.m.View())
	}
}
