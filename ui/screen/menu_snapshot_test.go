package screen

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/labtest"
	"raftviz/cluster/view"
	"raftviz/ui/screen/keyaction"
)

// openByHand returns the program after the user has chosen "Step by hand".
func openByHand(t *testing.T, w, h int) *openProgram {
	p := openAtHome(t, w, h)
	p.Press("down", "down", "enter")
	return p
}

// showsNeedForSnapshot fails unless the caption gives the reason for a snapshot, and the shown step has that reason.
func (s *screen) showsNeedForSnapshot() {
	s.T.Helper()
	told := needForSnapshot.FindStringSubmatch(s.M.Status.Current().Note)
	rd := s.M.Frame().ShownReady()
	if told == nil || rd == nil {
		s.T.Fatalf("the reason or the Ready is missing:\n%s", s.M.View())
	}
	i := slices.IndexFunc(rd.Messages, isMsgSnap)
	if i < 0 {
		s.T.Fatalf("the Ready has no MsgSnap:\n%s", s.M.View())
	}
	follower, leader := s.M.Viewer.View().Node(rd.Messages[i].To), s.M.Viewer.View().Node(rd.Messages[i].From)
	index, _ := strconv.ParseUint(told[2], 10, 64)
	namesBoth := told[1] == s.M.Node(follower.ID) && told[3] == s.M.Node(leader.ID)
	if !namesBoth || follower.Log.Last() >= index || leader.Log.First() <= index {
		s.T.Fatalf("the caption does not fit the logs:\n%s", s.M.View())
	}
}

func isMsgSnap(msg *view.Message) bool { return msg.Type == raftpb.MsgSnap }

func listSnapshotReceivers(v *view.View) (to []view.NodeID) {
	for _, msg := range v.Messages {
		if msg.Type == raftpb.MsgSnap {
			to = append(to, msg.To)
		}
	}
	return to
}

var needForSnapshot = regexp.MustCompile(`^(\w+) was down and lacks entry (\d+).*\. (\w+) has compacted it, so it sends a snapshot`)

// showsSnapshot fails unless the screen has the reason for a snapshot, and one of the next Readies has that Snapshot.
func (s *screen) showsSnapshot() {
	s.T.Helper()
	s.showsNeedForSnapshot()
	const maxReadies = 8
	for range maxReadies {
		if s.Press(")"); s.M.Frame().ShownReady().Snapshot != nil {
			break
		}
	}
	f, taken := s.M.Frame(), s.M.Viewer.Step(s.M.Viewer.At()).NewReady()
	if taken == nil || taken.Snapshot == nil || f.ShownReady() != taken || f.Tick != nil {
		s.T.Fatalf("the box has no new Ready with a Snapshot:\n%s", s.M.View())
	}
}

func TestTheMenuShowsTheNeedForASnapshotAndThenItsReady(t *testing.T) {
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
				before := s.M.Viewer.At()
				s.Press("0", "f", "S")
				s.showsNeedForSnapshot()
				if s.Press("u"); s.M.Viewer.At() != before {
					t.Errorf("undo goes to step %d, want %d", s.M.Viewer.At(), before)
				}
				s.Press("f", "S")
				s.showsSnapshot()
			})
		}
	}
}

func TestANewClusterGetsALeaderBeforeTheSnapshot(t *testing.T) {
	p := openByHand(t, 80, 24)
	p.Press("f")
	p.Shows("S  make a follower need a snapshot")
	p.Press("S", "enter")
	p.Shows("n1 was down and lacks entry 5 (missed=1)")
	p.showsSnapshot()
}

func TestTheKeyOfTheCaptionLeadsFromTheNeedToTheSnapshot(t *testing.T) {
	s := elected(t, 80, 24)
	s.Press("f", "S", ")")
	if rd := s.M.Frame().ShownReady(); rd == nil || rd.Snapshot == nil {
		t.Errorf("the next Ready has no Snapshot:\n%s", s.M.View())
	}
}

func TestTheCaptionGivesNoReasonForTheSnapshotOfAnotherNode(t *testing.T) {
	s := ledByN1(t, "nodes=5")
	s.Do("isolate 2", "put x 1", "settle", "compact 1 5", "heal", "crash 3")
	s.Press("f", "S")
	if to := listSnapshotReceivers(s.M.Viewer.View()); !slices.Equal(to, []view.NodeID{2}) {
		t.Fatalf("snapshots are in flight to %v, want only n2:\n%s", to, s.M.View())
	}
	s.Lacks("has compacted it")
}

func TestTheSnapshotLeavesTheLeaderItsMajority(t *testing.T) {
	for state, remedy := range map[string]string{"remove 1; settle": "m adds a node", "isolate 1": "h heals the network", "crash 1; crash 2": "restarts"} {
		s := elected(t, 120, 35)
		s.Do(labtest.Lines(state)...)
		before := s.M.Viewer.At()
		s.Press("f", "S")
		if s.Shows("no follower can be missing", remedy); s.M.Viewer.At() != before {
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
			offered = offered || strings.Contains(p.M.Status.Current().Note, advice)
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
	for _, it := range menuOf(elected(t, 80, 24).M, keyaction.Faults) {
		if it.IsHeading {
			continue
		}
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
		if s.Do("rerun " + setting); s.M.Viewer.State().Branch.Name == "main" {
			t.Fatalf("%s: there is no rerun:\n%s", setting, s.M.View())
		}
		if len(listSnapshotReceivers(&s.M.Viewer.Step(s.M.Viewer.Newest()).View)) == 0 {
			t.Errorf("%s: the rerun does not end with a snapshot in flight:\n%s", setting, s.M.View())
		}
	}
}
