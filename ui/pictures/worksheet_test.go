package pictures

import (
	"regexp"
	"strings"
	"testing"

	"raftviz/ui/lang"
	"raftviz/ui/screen"
	"raftviz/walkthrough"
)

func TestAWorksheetDoesNotExplainItsQuestion(t *testing.T) {
	l := parse(t, "+++\ntitle = 'A'\nlang = 'en'\nminutes = 1\n+++\n## A\n```question\nWho?\n- a :: true\n- b :: false\n```\n```raft view=logs\nsettle\n```\n")
	p := Picture{Width: 100, Height: 30, Appearance: screen.Appearance{Language: lang.English}}
	for _, answers := range []bool{false, true} {
		pictures, _, err := p.drawSteps(l, false, answers)
		if err != nil {
			t.Fatal(err)
		}
		if explains := strings.Contains(pictures[0], "§5.4.1"); explains != answers {
			t.Errorf("with answers = %t, the picture has the rule of votes: %t", answers, explains)
		}
	}
}

func TestAWorksheetOfThePracticeHasTheScreensNumbersAndNoCommands(t *testing.T) {
	t.Parallel()
	l := walkthrough.OwnLesson("en", "practice-restarts")
	page := export(t, l, false)
	for _, want := range []string{">Step 2<", ">Step 14<", `<li><span class="number">3</span>only a MsgProp`, "Several boxes can be right."} {
		if !strings.Contains(page, want) {
			t.Errorf("the worksheet lacks %s", want)
		}
	}
	if strings.Contains(page, "<pre>") || strings.Contains(page, `class="right"`) {
		t.Error("the worksheet has commands or answers")
	}
	if sheets := strings.Count(page, `class="sheet"`); sheets != 1 {
		t.Errorf("%d questions begin a sheet, but only one goes on with the cluster before it", sheets)
	}
	const singles, rightBoxes = 10, 1 + 4 + 3
	if got := strings.Count(export(t, l, true), `class="right"`); got != singles+rightBoxes {
		t.Errorf("the handout has %d right options", got)
	}
}

func TestOnlyAQuestionThatSharesItsSheetGetsLittleRoom(t *testing.T) {
	t.Parallel()
	const chain, lastOfChain = 5, 1 // these go on with the cluster before them, and a new cluster follows the last one
	l := walkthrough.OwnLesson("en", "practice-replication")
	page := export(t, l, false)
	if got, want := strings.Count(page, " data-brief>"), l.Questions()-chain+lastOfChain; got != want {
		t.Errorf("%d questions get little room, want %d", got, want)
	}
}

func TestAWorksheetLeavesTheReadyOfAPracticeQuestionOpen(t *testing.T) {
	p := Picture{Width: 100, Height: 30, Appearance: screen.Appearance{Language: lang.English}}
	pictures, _, err := p.drawSteps(walkthrough.OwnLesson("en", "practice-replication"), false, false)
	if err != nil {
		t.Fatal(err)
	}
	for i, picture := range pictures[1:] {
		words := strings.Fields(regexp.MustCompile(`<[^>]*>`).ReplaceAllString(picture, " "))
		picture = strings.ReplaceAll(strings.Join(words, " "), "nothing in flight", "")
		if strings.Contains(picture, "nothing") || !strings.Contains(picture, "CommittedEntries ?") {
			t.Errorf("step %d does not ask for the fields of the Ready", i+2)
		}
	}
}

func TestAWorksheetKeepsTheSummaryOfALessonThatWithholdsItsSolutions(t *testing.T) {
	t.Parallel()
	const task = "## Task\n```raft\nsettle\n```\n```task\nElect n2.\nstudent\nexpect leader == 2\nsolution:\ncampaign 2\nsettle\n```\n"
	const put, summary = "## Put\n```raft\nput x 1\n```\n", "## Summary\nHomework is due on Friday.\n"
	for _, tt := range []struct {
		matter, steps       string
		hasSummary, hasNote bool
	}{
		{"withhold = true", summary, true, false},
		{"withhold = true", put + summary, true, true},
		{"withhold = true", summary + put, true, true},
		{"", summary, false, false},
	} {
		l := parse(t, "+++\ntitle = 'A'\nlang = 'en'\nminutes = 1\n"+tt.matter+"\n+++\n"+task+tt.steps)
		page := export(t, l, false)
		if strings.Contains(page, "due on Friday") != tt.hasSummary || strings.Contains(page, "not on this sheet") != tt.hasNote {
			t.Errorf("%+v: the worksheet lacks a text, or has one too many", tt)
		}
	}
}
