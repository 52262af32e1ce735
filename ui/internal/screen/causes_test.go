package screen

import (
	"strings"
	"testing"
)

// afterLateAnswer shows the step in which n1 takes a Ready with one more MsgApp for n3.
func afterLateAnswer(t *testing.T, w, h int) *screen {
	return open(t, w, h, "cluster seed=1", "settle", "campaign 1", "until step == 61")
}

func TestTheReadyBoxNamesItsCause(t *testing.T) {
	afterLateAnswer(t, 80, 24).shows("cause: MsgAppResp #8 from n3")
	s := afterLateAnswer(t, 120, 40)
	s.do("back") // the Ready waits
	s.shows("cause: MsgAppResp #8 from n3 in step 60")
	s = ledByN1(t, "")
	s.do("run 30", "put x 1", "next")
	s.shows("cause: call of Step(MsgProp)")
	s.do("next 3")
	s.shows("cause: MsgAppResp from n2")
}

func TestTheInspectorLeadsToTheCause(t *testing.T) {
	s := afterLateAnswer(t, 80, 24)
	s.press("8", "enter")
	s.shows("go to step 60")
	if beforeGlossary, _, _ := strings.Cut(s.m.overlay.(*pager).Plain(), "\nevent\n"); !strings.Contains(beforeGlossary, "probe→replicate") {
		t.Errorf("the text begins without the cause:\n%s", beforeGlossary)
	}
	if s.press("o"); s.m.at != 60 || s.m.overlay != nil {
		t.Errorf("step %d is shown, with the overlay %v", s.m.at, s.m.overlay)
	}
}

func TestTheCodePaneShowsAStackUntilTheNextStep(t *testing.T) {
	s := afterLateAnswer(t, 80, 24)
	s.press("2")
	s.do("stack 60")
	s.shows("raft.maybeSendAppend", "oldPaused")
	s.press("down")
	s.hides("oldPaused")
	s.press("enter")
	s.shows("raft/raft.go#L")
	s.press("esc", " ")
	s.hides("maybeSendAppend")
	s.shows("Ready #5 of n1")
}

func TestPrintShowsAllOfALongValueAndMarksUnknownFields(t *testing.T) {
	s := ledByN1(t, "nodes=1")
	s.do("print node(1)")
	s.shows("{id: 1, up: true", "recentActive:")

	s = openIncident(t, 80, 24, "killed-3.4")
	s.do("print node(1)")
	s.shows("kv: ?")
	s.press("esc", ":watch node(1).kv", "enter")
	s.shows("is unknown, because the files")
}
