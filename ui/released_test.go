package ui

import (
	"os"
	"strings"
	"testing"
)

// The command share of the release has written the links: see cmd/raftviz/testdata/released/record.
func TestReleasedLinksOpen(t *testing.T) {
	text, err := os.ReadFile("../cmd/raftviz/testdata/released/1b4c0dad/links.txt")
	if err != nil {
		t.Fatal(err)
	}
	toSession, toLesson, _ := strings.Cut(strings.TrimSpace(string(text)), "\n")

	p := openAtHome(t, 120, 40)
	p.enter("open " + toSession)
	p.shows("opened from a link; the replay ended in the same state")
	if p.m.at != 40 || p.m.selected != 5 {
		t.Errorf("the screen shows step %d and selects %v, want step 40 and n5", p.m.at, p.m.selected)
	}

	p = openAtHome(t, 120, 40)
	p.enter("open " + toLesson)
	if got := p.shared(); got != toLesson {
		t.Errorf("the link %s opens %s", toLesson, got)
	}
}
