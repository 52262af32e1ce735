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
	afterLateAnswer(t, 80, 24).Shows("cause: MsgAppResp from n3")
	s := afterLateAnswer(t, 120, 40)
	s.Do("back") // the Ready waits
	s.Press("2")
	s.Shows("cause: MsgAppResp from n3 (#8) in step 60")
	s = ledByN1(t, "")
	s.Do("run 30", "put x 1", "next")
	s.Shows("cause: put x=1")
	s.Do("next 3")
	s.Shows("cause: MsgAppResp from n2")
}

func TestTheInspectorLeadsToTheCause(t *testing.T) {
	s := afterLateAnswer(t, 80, 24)
	s.Press("8", "enter", "enter")
	s.Shows("go to step 60")
	if beforeGlossary, _, _ := strings.Cut(s.M.Overlay.(*Pager).Plain(), "\nevent\n"); !strings.Contains(beforeGlossary, "probe→replicate") {
		t.Errorf("the text begins without the cause:\n%s", beforeGlossary)
	}
	if s.Press("o"); s.M.Viewer.At() != 60 || s.M.Overlay != nil {
		t.Errorf("step %d is shown, with the overlay %v", s.M.Viewer.At(), s.M.Overlay)
	}
}

func TestTheCodePaneShowsAStackUntilTheNextStep(t *testing.T) {
	s := afterLateAnswer(t, 80, 24)
	s.Press("2")
	s.Do("stack 60")
	s.Shows("raft.maybeSendAppend", "oldPaused")
	s.Press("down")
	s.hides("oldPaused")
	s.Press("enter")
	s.Shows("raft/raft.go#L")
	s.Press("esc", " ")
	s.hides("maybeSendAppend")
	s.Shows("Ready #5 of n1")
}

func TestPrintShowsAllOfALongValueAndMarksUnknownFields(t *testing.T) {
	s := ledByN1(t, "nodes=1")
	s.Do("print node(1)")
	s.Shows("{id: 1, up: true", "recentActive:")

	s = openIncident(t, 80, 24, "killed-3.4")
	s.Do("print node(1)")
	s.Shows("kv: ?")
	s.Press("esc", ":watch node(1).kv", "enter")
	s.Shows("is unknown, because the files")
}
