package screen

import (
	"strconv"
	"testing"

	"raftviz/ui/frame"
)

func TestNoViewCallsARemovedNodeDown(t *testing.T) {
	s := open(t, 120, 40, "cluster seed=1", "until leader == 3", "settle", "remove 1", "until node(3).commit == 5", "tick 3", "ready 3")
	s.Do("delay MsgHeartbeat 1", "run 2")
	s.Press("alt+1", "8")
	s.Shows("n1 was removed and has stopped") // the reason why a heartbeat is lost
	for p := range frame.Pages {
		s.Press(strconv.Itoa(int(p) + 1))
		s.hides(`n1 is down|n1 . (down|crashed)`)
	}
}

// TestASlashIsOnlyBetweenTermAndIndex has a cluster whose entries all have the term 1 or 2, and an index below 10.
func TestASlashIsOnlyBetweenTermAndIndex(t *testing.T) {
	s := open(t, 120, 40, "cluster seed=1 heartbeat=4", "until leader == 3", "settle", "run 3", "put x 1", "ready 3")
	s.Press("-")
	for p := range frame.Pages {
		s.Press(strconv.Itoa(int(p) + 1))
		s.hides(`[3-9]/\d|\d/\d[\d×]| 0/[1-9]|commit\+`)
	}
}
