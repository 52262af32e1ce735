package home

import (
	"testing"

	"raftviz/ui/lessons"
	"raftviz/ui/screen"
	"raftviz/ui/screen/screentest"
	"raftviz/ui/screen/terminput"
	"raftviz/ui/tools/debugger"
	"raftviz/ui/tools/rest"
)

// The test is not parallel, because all screens share the pictures.
func TestTheHomeScreenDoesNotWaitForItsPicture(t *testing.T) {
	tools := func() []screen.Tool { return []screen.Tool{&rest.Tool{}, &debugger.Tool{}, Tool{}} }
	s := screentest.Open(t, 120, 35, screen.Options{Home: true, Lessons: lessons.Course(), Tools: tools}.Probe)
	s.Shows("x=1", "Ready #7")
	x, y := s.Find("Step by hand")

	homePictures.Clear()
	s.Lacks("x=1")
	if nowX, nowY := s.Find("Step by hand"); nowX != x || nowY != y {
		t.Errorf("without the picture, the menu is at %d, %d instead of %d, %d", nowX, nowY, x, y)
	}

	s.M.Home.Refresh(s.M)
	s.Wait(s.M.TakeCmds())
	s.Shows("x=1")
	s.Send(terminput.Widths{AreWrong: true, LacksUTF8: true})
	s.Shows("x=1", "Step by hand")
	s.Lacks("★")
}

func TestMain(m *testing.M) { screentest.Run(m) }

func TestALongListHidesTheHomeScreen(t *testing.T) {
	tools := func() []screen.Tool { return []screen.Tool{&rest.Tool{}, &debugger.Tool{}, Tool{}} }
	s := screentest.Open(t, 120, 35, screen.Options{Home: true, Lessons: lessons.Course(), Tools: tools}.Probe)
	s.Enter("walk")
	s.Shows("Raft in five minutes")
	s.Lacks("Step by hand")
	s.Press("esc")
	s.Shows("Step by hand")
}
