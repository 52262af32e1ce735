package session

import (
	"fmt"
	"strings"
	"testing"

	"raftviz/cluster/labtest"
	"raftviz/cluster/view"
)

func TestNextAndPrevStopAtTheSameReadies(t *testing.T) {
	for _, settings := range []string{"", "nodes=1", "nodes=9", "raft=3.7 prevote=true", "raft=3.7 async=true", "delay=2"} {
		s := newSession(t, "cluster seed=1 "+settings)
		var stops []int
		for mustDo(t, s, "next") == "" {
			if stops = append(stops, s.At()); s.Lab().Step(s.At()).Kind != view.KindTake || len(stops) > 200 {
				t.Fatalf("%s: next has stopped at the steps %v", settings, stops)
			}
		}
		newest := s.At()
		mustDo(t, s, "expect leader != 0 && node(1).applied == node(leader).last")
		mustDo(t, s, fmt.Sprint("prev ", len(stops)))
		for _, at := range stops {
			shows(t, s, "main", at, newest)
			mustDo(t, s, "next")
		}
		shows(t, s, "main", newest, newest)
	}
}

func TestNextRunsOnAfterTheRecordedReadies(t *testing.T) {
	want := newSession(t, "cluster seed=1", "next 5").At()
	s := newSession(t, "cluster seed=1", "step 8", "goto 0", "next 5")
	shows(t, s, "main", want, want)
	mustDo(t, s, "undo")
	shows(t, s, "main", 8, 8)
	mustDo(t, s, "redo")
	shows(t, s, "main", want, want)
}

func TestNextSaysWhyNoReadyHasCome(t *testing.T) {
	for lines, want := range map[string]string{
		"crash 1":                       "the cluster is idle: no new Ready in 20 ticks",
		"stall 1 50":                    "but n1 is stalled for 30 more ticks",
		"put x 1;ready 3;delay 3->1 99": "but a MsgApp is on its way to n1",
	} {
		s := newSession(t, labtest.Lines("cluster seed=1;next 99;"+lines)...)
		if got := mustDo(t, s, "next 99"); !strings.Contains(got, want) {
			t.Errorf("after %s, next says %q, want %q", lines, got, want)
		}
	}
	s := newSession(t, "cluster nodes=1")
	mustFail(t, s, "prev", `prev: no earlier Ready was recorded; "next" goes to the next one`)
	mustDo(t, s, "crash 1")
	mustFail(t, s, "next", "next: no node is up; restart one")
}

func TestABreakpointStopsNextAndPrevAndTheSessionStillLoads(t *testing.T) {
	s := newSession(t, "cluster seed=1", "breakpoint election")
	const stop = "breakpoint 1 at step 78: election; caused by MsgVoteResp #3 from n1 on n3; changes role candidate→leader, lead none→n3"
	for _, line := range []string{"next 99", "prev 99", "next 99"} {
		if _, err := s.Do(line); err == nil || err.Error() != stop || s.At() != 78 {
			t.Fatalf("%s ends at step %d with %v, want %s", line, s.At(), err, stop)
		}
		mustDo(t, s, line)
	}
	text, err := s.Saved()
	if err != nil {
		t.Fatal(err)
	}
	if got, err := loadText(t, s, text); err != nil || !strings.Contains(got, "same") || !strings.Contains(text, "first 78 next 99\nnext 99\n#") {
		t.Errorf("load says %q, %v about\n%s", got, err, text)
	}
}
