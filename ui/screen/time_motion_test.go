package screen

import (
	"testing"

	"raftviz/ui/screen/screentest"
)

// beforeSend returns a screen whose next step sends an entry.
func beforeSend(t *testing.T) *screen {
	s := open(t, 80, 24, "cluster seed=1", "until leader == 3", "settle", "put x 1", "stage 3 2")
	s.M.Player.Motion.Next() // the timer of the script's last step
	return s
}

func TestMotionOnlyDrawsAndThenStops(t *testing.T) {
	s, still := beforeSend(t), beforeSend(t)
	still.M.appearance.NoMotion = true
	if _, cmd := still.M.Update(screentest.Runes(" ")); cmd != nil {
		t.Error("a timer runs although motion is off")
	}
	pictures := map[string]bool{}
	for _, cmd := s.M.Update(screentest.Runes(" ")); cmd != nil; _, cmd = s.M.Update(cmd()) {
		pictures[s.M.View()] = true
	}
	if len(pictures) < 5 || s.M.View() != still.M.View() {
		t.Errorf("after %d pictures the screen is\n%s\nwant\n%s", len(pictures), s.M.View(), still.M.View())
	}
}

func TestAKeyDoesNotWaitForAMotion(t *testing.T) {
	s := beforeSend(t)
	before := s.M.Viewer.At()
	s.M.Update(screentest.Runes(" "))
	s.M.Update(screentest.Runes(" "))
	if s.M.Viewer.At() != before+2 || s.M.Frame().Motion != 0 {
		t.Errorf("two keys made %d steps, and %g of the motion is left", s.M.Viewer.At()-before, s.M.Frame().Motion)
	}
}

func TestNothingMovesAtHighSpeed(t *testing.T) {
	for key, want := range map[string]bool{"-": true, "+": false} {
		s := beforeSend(t)
		s.Press(key)
		s.M.Update(screentest.Runes("P"))
		if moving := s.M.Frame().Motion > 0; moving != want {
			t.Errorf("at speed %v, motion is %t", s.M.Player.Speed, moving)
		}
	}
}

func TestAKeyOpensTheCallOfTheMarkedLine(t *testing.T) {
	s := beforeSend(t)
	s.Press("V")
	s.Shows("func send(", "V back")
	s.Press("V")
	s.Shows("send(rd.Messages)")
	s.Press("V", "esc")
	s.Shows("send(rd.Messages)", "V open call")
	s.Press("V", "1", "V")
	s.Shows("func send(")
}

func TestTheCallOpensAlsoWhereALessonLeavesNoRoomForCode(t *testing.T) {
	s := openLesson(t, 80, 24, screentest.SmallLesson)
	s.Press("V")
	s.Shows("V back to the loop", "func startRaft(")
	if s.Press("V"); s.M.Viewer.Zoomed() {
		t.Errorf("the code pane stays alone:\n%s", s.M.View())
	}
}
