package screen

import (
	"regexp"
	"testing"
)

// otherSpellings matches "t2 x=1", "2/5 put x=1", "entry 5" and "entries 5 to 7".
var otherSpellings = regexp.MustCompile(`\bt\d+ (\w+=|no-op)|\d/\d+ \(?put |\bentr(y|ies) \d+([^/\d]|$)`)

func TestOneScreenHasOneSpellingOfAnEntry(t *testing.T) {
	for _, size := range [][2]int{{80, 24}, {120, 35}} {
		s := open(t, size[0], size[1], "cluster", "settle", "campaign 1", "settle")
		s.pressView("ring")
		for _, line := range []string{"put x 1", "add 4", "isolate 1", "put y 2 via 1", "campaign 2", "heal", "remove 3"} {
			s.Enter(line)
			for _, key := range []string{" ", " ", " ", ")", " ", " ", ")", ")", " ", ")", ")", ")", " ", ".", "."} {
				s.Press(key)
				if found := otherSpellings.FindString(s.M.View()); found != "" {
					t.Fatalf("after %q, the screen has %q:\n%s", line, found, s.M.View())
				}
			}
		}
	}
}
