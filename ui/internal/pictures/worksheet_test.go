package pictures

import (
	"strings"
	"testing"

	"raftviz/ui/internal/screen"
	"raftviz/ui/lang"
	"raftviz/walkthrough"
)

func TestAWorksheetDoesNotExplainItsQuestion(t *testing.T) {
	l := parse(t, "+++\ntitle = 'A'\nlang = 'en'\nminutes = 1\n+++\n## A\n```question\nWho?\n- a :: true\n- b :: false\n```\n```raft view=logs\nsettle\n```\n")
	p := Picture{Width: 100, Height: 30, Appearance: screen.Appearance{Language: lang.English}}
	for _, answers := range []bool{false, true} {
		pictures, _, err := p.drawLesson(l, false, answers)
		if err != nil {
			t.Fatal(err)
		}
		if explains := strings.Contains(pictures[0], "§5.4.1"); explains != answers {
			t.Errorf("with answers = %t, the picture has the rule of votes: %t", answers, explains)
		}
	}
}

func TestAWorksheetLeavesTheReadyOfAPracticeQuestionOpen(t *testing.T) {
	p := Picture{Width: 100, Height: 30, Appearance: screen.Appearance{Language: lang.English}}
	pictures, _, err := p.drawLesson(walkthrough.OwnLesson("en", "practice-replication"), false, false)
	if err != nil {
		t.Fatal(err)
	}
	for i, picture := range pictures[1:] {
		if strings.Contains(picture, "nothing") || !strings.Contains(picture, "CommittedEntries?") {
			t.Errorf("step %d does not ask for the fields of the Ready", i+2)
		}
	}
}
