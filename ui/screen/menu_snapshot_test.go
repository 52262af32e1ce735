package screen

import (
	"fmt"
	"strings"
	"testing"

	"raftviz/cluster/labtest"
)

// openByHand returns the program after the user has chosen "Step by hand".
func openByHand(t *testing.T, w, h int) *openProgram {
	p := openAtHome(t, w, h)
	p.Press("down", "down", "enter")
	return p
}

// showsSnapshot fails unless the box has a Ready with a Snapshot that its node has just taken.
func (s *screen) showsSnapshot() {
	s.T.Helper()
	f, taken := s.M.Frame(), s.M.Step(s.M.at).NewReady()
	if taken == nil || taken.Snapshot == nil || f.ShownReady() != taken || f.Tick != nil {
		s.T.Fatalf("the box has no new Ready with a Snapshot:\n%s", s.M.View())
	}
}

func TestTheMenuStopsAtTheReadyWithASnapshot(t *testing.T) {
	t.Parallel()
	settings := []string{"", "delay=3", "raft=3.7 async=true", "nodes=5 prevote=true checkquorum=true", "catchup=0 snapshot=1", "names=a,b,c raft=3.7"}
	states := []string{"settle", "put x 1", "crash follower", "run 1 settled", "link all delay=1..3", "transfer follower; run 15", "add 6 learner; run 30", "put x 1; run 9; back 9"}
	for i, setting := range settings {
		for k, state := range states {
			if labtest.Size(0, 1) == 0 && k%len(settings) != i {
				continue
			}
			t.Run(setting+" "+state, func(t *testing.T) {
				s := open(t, 80, 24, fmt.Sprintf("cluster seed=%d %s", k+1, setting), "until leader != 0", "run 15 settled")
				s.Do(labtest.Lines(state)...)
				before := s.M.at
				s.Press("0", "f", "S")
				s.showsSnapshot()
				if s.Press("u"); s.M.at != before {
					t.Errorf("undo goes to step %d, want %d", s.M.at, before)
				}
			})
		}
	}
}

func TestANewClusterGetsALeaderBeforeTheSnapshot(t *testing.T) {
	p := openByHand(t, 80, 24)
	p.Press("f")
	p.Shows("S  make a follower need a snapshot")
	p.Press("S", "enter")
	p.showsSnapshot()
	p.Shows("n1 was down while raftviz put missed=1, and n3 compacted")
}

func TestTheSnapshotLeavesTheLeaderItsMajority(t *testing.T) {
	for state, remedy := range map[string]string{"remove 1; settle": "m adds a node", "isolate 1": "h heals the network", "crash 1; crash 2": "restarts"} {
		s := elected(t, 120, 35)
		s.Do(labtest.Lines(state)...)
		before := s.M.at
		s.Press("f", "S")
		if s.Shows("no follower can be missing", remedy); s.M.at != before {
			t.Errorf("%s: the item has made steps", state)
		}
	}
}

func TestABreakpointEndsTheCommandsForASnapshot(t *testing.T) {
	s := elected(t, 120, 35)
	s.Do("breakpoint commit")
	s.Press("f", "S")
	s.Shows("breakpoint 1", "the rest of the scenario is cancelled", "takes it all back")
	s.Do("clear")
	s.Press("f", "S")
	s.showsSnapshot()
}

func TestASnapshotOfAnIdleClusterOffersTheMenu(t *testing.T) {
	p := openByHand(t, 80, 24)
	p.Do("run 20 settled")
	p.Press("Z")
	p.Shows("has taken a snapshot", "Press f and then S")
}

func TestAnAttemptThatSendsNoSnapshotOffersTheMenu(t *testing.T) {
	const advice = "Press f and then S to have a snapshot sent."
	for _, goOn := range []string{"P", ". . ."} {
		p := openAtHome(t, 80, 24)
		for _, keys := range []string{"enter", "tab c", "p enter enter P", "p enter enter P"} {
			p.Press(strings.Fields(keys)...)
			p.PlayToTheEnd()
		}
		p.Do("snapshot 3")
		p.Press("R")
		offered := false
		for key := range strings.FieldsSeq(goOn) {
			p.Press(key)
			p.PlayToTheEnd()
			offered = offered || strings.Contains(p.M.status.Note, advice)
		}
		if !offered {
			t.Errorf("%s: the caption does not offer the menu:\n%s", goOn, p.M.View())
		}
		p.Press("f", "S")
		p.showsSnapshot()
		p.Press("P")
		p.PlayToTheEnd()
		p.Lacks("snapshot sent")
	}
}

func TestEachFaultHasItsOwnKey(t *testing.T) {
	used := map[string]string{}
	for _, it := range faultsOf(elected(t, 80, 24).M, 1) {
		if other, isUsed := used[it.Key]; isUsed {
			t.Errorf("%q and %q have the key %s", other, it.Does, it.Key)
		}
		used[it.Key] = it.Does
	}
}

func TestTheSnapshotOfTheMenuIsSentInARerunToo(t *testing.T) {
	t.Parallel()
	for _, setting := range []string{"nodes=5", "nodes=7 seed=4", "index=100"} {
		s := open(t, 80, 24, "cluster", "until leader != 0", "settle")
		s.Press("f", "S")
		if s.Do("rerun " + setting); s.M.state.Branch.Name == "main" {
			t.Fatalf("%s: there is no rerun:\n%s", setting, s.M.View())
		}
		if taken := s.M.Step(s.M.trace.newest()).NewReady(); taken == nil || taken.Snapshot == nil {
			t.Errorf("%s: the rerun does not end at a Ready with a Snapshot:\n%s", setting, s.M.View())
		}
	}
}
