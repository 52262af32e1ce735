package screen

import (
	"regexp"
	"strings"
	"testing"
)

// commitArrives stops where n1 has taken a Ready with a new commit index.
var commitArrives = []string{"cluster seed=1", "until leader != 0", "settle", "put x 1", "next", "next", "next", "next", "next"}

func TestTheViewReadyHasAtMost190Words(t *testing.T) {
	s := withFlags(t)
	s.Resize(120, 36)
	s.Do(commitArrives...)
	s.Press("2")
	s.Shows("Ready #6 of n1", "commit 4→5", "wal.Save", "where n1's entries are", "▏ ")
	if words := regexp.MustCompile(`[A-Za-z]{2,}`).FindAllString(s.M.View(), -1); len(words) > 190 {
		t.Errorf("the view has %d words:\n%s", len(words), s.M.View())
	}
	s.Lacks("This stage", "Messages[0]", "next n1")
}

func TestASelectedCallIsExplainedAndOpened(t *testing.T) {
	for _, size := range [][2]int{{80, 24}, {120, 36}} {
		s := open(t, size[0], size[1], commitArrives...)
		s.Press("2")
		s.Click("apply(rd.CommittedEntries)")
		s.Shows("publish · This stage applies 2/5")
		s.Press("enter")
		s.Shows("publish of n1 · main.go:", "║  publish · This stage")
		s.Press("esc", "V", "down")
		s.Shows("func apply(")
		s.Press("V")
		s.Shows("publish · This stage applies 2/5")
		s.Press("esc")
		s.Lacks("This stage")
	}
}

func TestTheInspectorHasTheNextStepThatTheCaptionHides(t *testing.T) {
	s := withFlags(t)
	s.Do(commitArrives...)
	s.Press("8")
	s.Lacks("n1 runs save-wal")
	if got := s.M.describe().Text(); !strings.Contains(got, "next step: n1 runs save-wal of Ready #6") {
		t.Errorf("the newest event is described as:\n%s", got)
	}
}
