package ui

import (
	"strconv"
	"testing"

	"raftviz/ui/frame"
)

func TestNoViewCallsARemovedNodeDown(t *testing.T) {
	s := open(t, 120, 40, "cluster seed=1", "until leader == 3", "settle", "remove 1", "settle", "run 2")
	s.press("alt+1")
	for p := range frame.Pages {
		s.press(strconv.Itoa(int(p) + 1))
		s.hides(`n1 is down|n1 . (down|crashed)`)
	}
}

// TestASlashIsOnlyBetweenTermAndIndex has a cluster whose entries all have the term 1 or 2, and an index below 10.
func TestASlashIsOnlyBetweenTermAndIndex(t *testing.T) {
	s := open(t, 120, 40, "cluster seed=1 heartbeat=4", "until leader == 3", "settle", "run 3", "put x 1", "ready 3")
	s.press("-")
	for p := range frame.Pages {
		s.press(strconv.Itoa(int(p) + 1))
		s.hides(`[3-9]/\d|\d/\d[\d×]| 0/[1-9]|commit\+`)
	}
}
