package screen

import (
	"regexp"
	"strings"
	"testing"

	"raftviz/ui/internal/inspect"
)

// commitArrives stops where n1 has taken a Ready with a new commit index.
var commitArrives = []string{"cluster seed=1", "until leader != 0", "settle", "put x 1", "next", "next", "next", "next", "next"}

func TestTheViewReadyHasAtMost200Words(t *testing.T) {
	s := withFlags(t)
	s.Resize(120, 36)
	s.Do(commitArrives...)
	s.Press("2")
	s.Shows("Ready #6 of n1", "commit 4→5", "saveWAL", "Where n1's entries are", "n1 now knows that the entry 2/5")
	withoutVersion := strings.Replace(s.M.View(), "raft 3.5", "", 1)
	if words := regexp.MustCompile(`[A-Za-z]{2,}`).FindAllString(withoutVersion, -1); len(words) > 200 {
		t.Errorf("the view has %d words:\n%s", len(words), s.M.View())
	}
	s.Lacks("This stage", "Messages[0]", "next n1")
}

func TestASelectedCallIsExplainedAndOpened(t *testing.T) {
	for _, size := range [][2]int{{80, 24}, {120, 36}} {
		s := open(t, size[0], size[1], commitArrives...)
		s.Press("2")
		if size[1] == 24 {
			s.Press("2")
		}
		s.Click("publish(rd.CommittedEntries)")
		s.Shows("publish · This stage applies 2/5")
		s.Press("enter")
		s.Shows("publish of n1 · raft.go:", "│  publish · This stage")
		s.Press("esc", "V", "down")
		s.Shows("func publish(")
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
	if got := inspect.Describe(s.M.Drawn(), s.M.Viewer.Cursor(s.M.Viewer.Pane())).Text(); !strings.Contains(got, "next step: n1 runs save-wal of Ready #6") {
		t.Errorf("the newest event is described as:\n%s", got)
	}
}

func TestACrashDoesNotSayThatNothingIsLostBesideALostStore(t *testing.T) {
	s := ledByN1(t, "")
	s.Do("put x 1", "settle", "put y 2", "ready 1", "crash 1")
	s.Press("8")
	s.Shows("its log and HardState are on disk; its store ", " was in memory")
	s.Lacks("nothing is lost")
	if got := s.M.Viewer.Step(s.M.Viewer.At()).Events[0].String(); got != "n1 crashed: its log and HardState are on disk; its store was in memory" {
		t.Errorf("a trace has %q, want the words of the screen", got)
	}
}

func TestACutLinkIsDrawnBetweenItsNodes(t *testing.T) {
	for cuts, want := range map[string]string{
		"1->2 2->1": `│╌+ ✗ cut n1↔n2 ╌+│ +│`,
		"3->2":      `│ +│╌+ ✗ cut n3→n2 ╌+│`,
		"1->3":      `│╌+ ✗ cut n1→n3 ╌+│ *│\n`,
	} {
		s := open(t, 80, 24, "cluster nodes=3 seed=1", "settle")
		for link := range strings.FieldsSeq(cuts) {
			s.Do("cut " + link)
		}
		if got := s.M.View(); !regexp.MustCompile(want).MatchString(got) || strings.Count(got, "✗ cut") != 1 {
			t.Errorf("with %s, want one %s in:\n%s", cuts, want, got)
		}
	}
}

// n2 has acknowledged 2/5 without saving it. n1 has committed it, and n2 has later committed 3/5.
func TestTheConflictMarkStandsOnTheEntryThatWillBeOverwritten(t *testing.T) {
	s := ledByN1(t, "")
	s.Do("crash 3", "violate send-before-save on 2", "put x 1 via 1", "ready 1", "deliver 1->2", "crash 2 at save-wal", "stage 2 2",
		"settle 1", "crash 1", "restart 2", "restart 3", "settle", "campaign 2")
	s.Press("3")
	for range 2 { // each stops at a violation: when n2 leads, and when it commits
		s.Press(":", "settle", "enter")
		s.Shows("[2/5] x=1 ✗", "n1 2/5 x=1 was committed, but leader n2 does not have it")
		s.Lacks("no-op ✗")
	}
}

func TestArrowsHaveFewerLabelsUntilOneIsSelected(t *testing.T) {
	s := ledByN1(t, "")
	s.Do("put x 1", "settle")
	s.Press("4")
	s.Shows("App 2/5 x=1 ", "MsgAppResp ✓ 5", "MsgApp commit 5", "↑ shows all labels")
	s.Lacks("after 2/4")
	s.Press("up")
	s.Shows("2/5 after 2/4")
	s.Press("esc")
	s.Lacks("after 2/4")
}

func TestTheInspectorHasTheValuesFirst(t *testing.T) {
	s := open(t, 80, 24, commitArrives...)
	s.Press("2")
	s.Click("HardState        commit")
	s.Press("enter", "enter")
	if got := s.M.View(); !regexp.MustCompile(`(?s)╭── HardState of.*Term +2.*Commit +5.*cause.*what the words mean`).MatchString(got) {
		t.Errorf("the values do not come first:\n%s", got)
	}
}
