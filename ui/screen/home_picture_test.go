package screen

import "testing"

// The test is not parallel, because all screens share the pictures.
func TestTheHomeScreenDoesNotWaitForItsPicture(t *testing.T) {
	s := openAtHome(t, 120, 35)
	s.Shows("x=1", "Ready #7")
	x, y := s.Find("Step by hand")

	homePictures.Clear()
	s.Lacks("x=1")
	if nowX, nowY := s.Find("Step by hand"); nowX != x || nowY != y {
		t.Errorf("without the picture, the menu is at %d, %d instead of %d, %d", nowX, nowY, x, y)
	}

	s.M.home.refresh(s.M)
	s.Wait(s.M.TakeCmds())
	s.Shows("x=1")
	s.Send(noUTF8)
	s.Shows("x=1", "Step by hand")
	s.Lacks("★")
}
