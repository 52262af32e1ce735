package screen

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"raftviz/cluster/view"
	"raftviz/ui/frame"
)

func (s *screen) pressTimes(count int, key string) { s.Press(slices.Repeat([]string{key}, count)...) }

func (s *screen) hasCaption(part string) {
	s.T.Helper()
	if got := s.M.Status.Current().Note; !strings.Contains(got, part) {
		s.T.Errorf("the caption is %q, and lacks %q", got, part)
	}
}

func (s *screen) hasFrameOn(id view.NodeID) {
	s.T.Helper()
	if s.M.Viewer.Selected() != id {
		s.T.Fatalf("the frame is on %v, want %v:\n%s", s.M.Viewer.Selected(), id, s.M.View())
	}
}

func openRingToTick(t *testing.T, lines ...string) *screen {
	s := openToTick(t, lines...)
	s.Press("1")
	s.Shows("1ring")
	return s
}

// openWithDelay returns a cluster in which n3 leads, and has just got a put.
func openWithDelay(t *testing.T, w, h int) *screen {
	s := openRingToTick(t, "cluster seed=7 delay=1")
	s.Resize(w, h)
	s.pressTimes(16, ".")
	s.Press("p", "enter", "enter")
	return s
}

func TestTickByTickHasOneCandidateInEachElection(t *testing.T) {
	p := openAtHome(t, 80, 24)
	p.Press("down", "down", "down", "enter")
	p.Shows("delay=1", "Press . for one tick", "takes one tick")
	s := drive(t, p.Top())
	for term := uint64(2); term <= 3; term++ {
		s.tickUntil("an election", func(v *view.View) bool { return v.Term() == term })
		candidate := s.M.Viewer.Selected()
		s.Shows("◆ candidate")
		s.Press(".", ".")
		if v := s.M.Viewer.View(); v.Leader() != candidate || v.Term() != term {
			t.Fatalf("%v has not won term %d in two ticks:\n%s", candidate, term, s.M.View())
		}
		s.pressTimes(4, ".")
		s.hasFrameOn(candidate)
		s.Shows("c crash")
		s.Press("c")
		s.Shows(candidate.String() + " ✗ crashed")
	}
}

func TestStepByHandOffersTheReadiesOfAWholeElection(t *testing.T) {
	p := openAtHome(t, 80, 24)
	p.Press("down", "down", "enter")
	p.Press(slices.Repeat([]string{"."}, 15)...)
	p.Shows("has won the election", "Press ( for its Readies.")
	p.Press(slices.Repeat([]string{"up"}, 9)...)
	p.Shows("timeout: follower→candidate")
	p.Press("(")
	p.Shows("◆ candidate")
}

func TestATickTellsItsNewsBeforeHeartbeatsAndRepeats(t *testing.T) {
	s := openWithDelay(t, 120, 35)
	s.Press(".")
	s.Shows("△  MsgApp 2/5", "MsgApp 2/5 x=1 after 2/4, commit 4 · arrived", "MsgAppResp ✓ up to 5 · in 1 tick", " 6 more ──")
	s.Lacks("still lacks", "─ MsgApp commit 4", "─ MsgHeartbeat")
	s.Press(".")
	s.Lacks("still lacks", "─ MsgApp commit 4")
	s.Resize(80, 24)
	s.Shows("▲ MsgApp commit 5", "MsgApp after 2/5, commit 5")
	s.Press(".")
	s.Shows("MsgApp commit 5 · arrived")
	s.Resize(200, 60)
	s.Lacks(" more ──") // the list has room for each message
}

func TestTheLaneOfAPutHasItsEntry(t *testing.T) {
	s := openRingToTick(t, "cluster seed=11 delay=1")
	s.pressTimes(15, ".")
	s.Press("p", "enter", "enter", ".")
	s.Shows("─ MsgApp 2/5 ─", "MsgApp 2/5 x=1", " more ──")
	s.Lacks("commit 4", "ask again", "Hb")
}

func TestATickDoesNotRepeatTheCrashBeforeIt(t *testing.T) {
	s := openWithDelay(t, 120, 35)
	s.Press(".", ".", ".", "c")
	s.Shows("5→4")
	s.Press(".")
	s.Lacks("has gone down", "5→4")
	s.hasCaption("a heartbeat that it had sent before has still reached n1 and n2")
}

func TestALeaderThatHasSteppedDownSendsNoHeartbeats(t *testing.T) {
	s := openRingToTick(t, "cluster seed=11 delay=1", "run 18 settled", "isolate 2", "run 25 settled", "heal")
	s.Press(".", ".")
	s.hasCaption("n2 has stepped down")
	s.Shows("n1 → n2    MsgHeartbeat · arrived")
	for range 2 {
		s.Lacks("n2 → n1 n3", "── Hb")
		s.Press(".")
	}
}

func TestTheTicksOfAPartitionTellItsEvents(t *testing.T) {
	s := openWithDelay(t, 120, 35)
	s.pressTimes(4, ".")
	s.Press("f", "i", "p", "enter", "enter", ".")
	s.hasCaption("a heartbeat from before the cut has still arrived")
	s.Shows("MsgHeartbeat commit 5 · arrived")
	s.pressTimes(36, ".")
	s.Press("f", "h")
	s.pressTimes(4, ".")
	s.hasCaption("n3 has overwritten the entry 2/6 (x=2)")
	s.hasFrameOn(2)
	s.Shows("of n3", "replaces 2/6")
	s.Press(".")
	s.Lacks("has queued a probe")
}

func TestTheHeartbeatOfTheCaptionIsDrawnBeforeLostOnes(t *testing.T) {
	s := openRingToTick(t, "cluster seed=11 delay=1", "run 21 settled", "isolate 2", "run 20 settled")
	s.Press(".")
	s.hasCaption("A heartbeat of n1 has reset the election timer of n3.")
	s.Shows("▼ MsgHeartbeat") // the head of the lane from n1 to n3
}

func TestATickTellsFirstWhatACrashHasLost(t *testing.T) {
	s := openRingToTick(t, "cluster")
	s.pressTimes(15, ".")
	s.Press("f", "S", ".")
	s.Do("put z 9")
	s.Press(")", ")", "c")
	s.hasCaption("the entries after that are lost")
	s.Press(".")
	s.hasCaption("n1 has gone down, and has lost its unsaved copy of the entry 2/6 (z=9).")
	s.Lacks("keeps the snapshot")
}

func TestAfterATickTheFrameIsOnTheLeaderOrTheChosenNode(t *testing.T) {
	s := openRingToTick(t, "cluster")
	s.Resize(120, 35)
	s.pressTimes(15, ".")
	s.Press("p", "enter", "enter", ")", ")", ")", ")", ".")
	s.hasFrameOn(3)
	s.Press(".", ",")
	s.hasFrameOn(3)
	s.Press("esc", "alt+3", "c")
	s.tickUntil("a leader", func(v *view.View) bool { return v.Leader() != 0 })
	s.hasFrameOn(3)
	if got, want := s.M.Frame().ReadyNode(), s.M.Viewer.View().Leader(); got != want {
		t.Errorf("the box has the Ready of %v, want that of the new leader %v", got, want)
	}
}

func TestStepByHandNeverReturnsToTheClusterWithADelay(t *testing.T) {
	p := openAtHome(t, 80, 24)
	p.Press("down", "down", "down", "enter", "H", "down", "down", "enter")
	p.Shows("Press ) for the first Ready")
	p.Lacks("delay=1")
}

func TestAWarningMovesNothingInTheHeader(t *testing.T) {
	for _, width := range []int{80, 120} {
		s := open(t, width, 35, "cluster", "run 20")
		beforeStep := func() string { // the title is in the upper border of the picture
			rows := strings.Split(s.M.View(), "\n")
			tabs, _, _ := strings.Cut(rows[0], "step ")
			l := s.M.Layout()
			return fmt.Sprint(tabs, rows[1], l.Panes[frame.TimelinePane], string([]rune(rows[l.Header.Y])[l.Playing.X:]))
		}
		calm := beforeStep()
		s.Do("isolate 3")
		s.Shows("! n3 cannot commit")
		if warned := beforeStep(); warned != calm {
			t.Errorf("the header begins with %q, and had begun with %q", warned, calm)
		}
	}
}

func TestANewMemberGetsTheWholeLog(t *testing.T) {
	s := openRingToTick(t, "cluster", "run 20", "put x 1", "settle")
	s.Resize(120, 35)
	s.Press("m", "a", ".")
	s.Shows("1/1 … x=1, add n4")
	s.Lacks("add n4 …")
}

func TestWhyNamesARejectionInFlight(t *testing.T) {
	s := open(t, 120, 35, "cluster", "run 20", "add 4")
	s.Press("b", "n", "b", "f")
	s.Do("why")
	s.Shows("with its rejection of a MsgApp")
}
