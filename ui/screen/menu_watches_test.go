package screen

import (
	"fmt"
	"strings"
	"testing"

	"raftviz/ui/screen/keyaction"
)

func TestEachItemOfTheWatchMenuSetsAWatchWithItsValue(t *testing.T) {
	s := afterElection(t, 120, 35)
	for range s.M.Viewer.View().Nodes {
		s.Press("tab")
		for _, it := range menuOf(s.M, keyaction.Breakpoint, "w") {
			if it.IsHeading || it.Complete {
				continue
			}
			_, value, _ := strings.Cut(it.Does, " = ")
			s.Do(it.Line)
			s.Status(it.Line, fmt.Sprintf("%s = %s", strings.TrimPrefix(it.Line, "watch "), value))
			s.Do("clear")
		}
	}
	s.Press("b", "w", "leader", "enter")
	s.Status("watch leader", "leader = 3")
}

func TestAStopNamesTheCallAndEachWatchThatHasChanged(t *testing.T) {
	s := afterElection(t, 120, 35)
	s.Do("watch node(3).term", "watch node(3).progress[2].state")
	s.Press("alt+2", "b", "w")
	s.Shows("next of n2 = 5", "watch node(3).progress[2].next")
	s.Press("7")
	s.Do("isolate 2")
	s.Press("p", "enter", "enter")
	s.Status("put x 1", "next: 5 → 6; caused by call of Propose on n3")
	s.Press(".")
	s.Status("goto tick 16", "call of ReportUnreachable on n3; changes progress of n2: next 6→5, state replicate→probe")
	s.Shows(`state = "probe"`, "next = 5", "1 more")
}

func TestEnterOnANodeSaysWhyItHasNoReadyNoCommitAndAnotherNext(t *testing.T) {
	s := openToTick(t, "cluster nodes=5 seed=1", "settle", "campaign 1", "settle", "put x 1", "settle 1", "settle 2", "deliver 2->1")
	const reason = "2/7 is acknowledged only by n1, n2"
	s.Shows("this step has led to no Ready", "2/7 is acknowledged only by ", " n1, n2, and needs 3 of 5 voters")
	s.Lacks("Ready #")
	s.Resize(120, 35)
	s.Press("enter")
	s.Shows("why no Ready", reason, "why not committed", "voters still needed: 1")
	s.Shows("why next has moved", "call of Propose has set the next of n2 to 8")
}
