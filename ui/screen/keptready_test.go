package screen

import (
	"strings"
	"testing"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/ui/frame"
)

func afterPut(t *testing.T, settings string, lines ...string) *screen {
	return open(t, 120, 40, append([]string{"cluster seed=1 " + settings, "settle", "campaign 1", "run 6", "put a 1"}, lines...)...)
}

func TestAnIdleClusterKeepsTheLastReadyThatDidSomething(t *testing.T) {
	for _, settings := range []string{"", "nodes=5 delay=1", "raft=3.7", "raft=3.7 async=true"} {
		s := afterPut(t, settings, "run 200")
		take := s.M.Viewer.At()
		for s.M.Viewer.Step(take).NewReady() == nil {
			take--
		}
		keeps := func() {
			t.Helper()
			s.Shows("✓ now idle")
			if got, want := s.M.Frame().ShownReady(), s.M.Viewer.Step(take).NewReady(); got != want {
				t.Fatalf("%q: the screen has %v, want %v", settings, got, want)
			}
		}
		keeps()
		s.Press(")") // it shows a heartbeat, which the player skims again
		s.Press("P")
		for range 20 {
			s.PlayNext()
			keeps()
		}
	}
}

func TestSingleStepsShowEachHeartbeat(t *testing.T) {
	s := afterPut(t, "", "run 20")
	s.Press(" ") // the step before it has the picture of the whole run
	for _, key := range []string{" ", "left", "right"} {
		for range 15 {
			s.Press(key)
			if m := s.M.Viewer.Step(s.M.Viewer.At()).Message; m != nil && m.Type == raftpb.MsgHeartbeatResp {
				s.Shows("this step has led to no Ready")
			} else if !s.M.Frame().ShownReady().OnlyHeartbeats() {
				t.Fatalf("after %q the screen is\n%s", key, s.M.View())
			}
		}
	}
}

func TestTheEventsFoldIdleHeartbeats(t *testing.T) {
	s := afterPut(t, "", "settle", "run 200", "crash 3", "run 30")
	s.M.ShowView(frame.EventsPage)
	s.Shows("a=1", "200 rounds of heartbeats", "crashed", "with losses")
	if s.Press("O"); strings.Contains(s.M.View(), "rounds of heartbeats") || s.M.Viewer.Page() != frame.EventsPage {
		t.Errorf("the unfolded events are\n%s", s.M.View())
	}
}
