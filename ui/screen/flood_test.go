package screen

import (
	"strings"
	"testing"
)

func TestOnlyATypedCommandEndsAtAFlood(t *testing.T) {
	t.Parallel()
	setup := strings.Split("cluster raft=3.7; settle; campaign 1; settle; crash 3; wipe 3; restart 3; unreachable 1->3; put x 1; settle 1"+
		strings.Repeat("; duplicate 1->3", 4), "; ")
	for _, line := range []string{"settle", "put y 1, settle"} {
		s := open(t, 120, 40, setup...)
		s.Enter(line)
		s.Shows("stopped early", "n1 and n3 flood")
	}
	s := open(t, 120, 40, append(setup, "settle")...)
	s.Shows("n1 and n3 flood")
	s.Lacks("stopped early")
}
