package lessons

import (
	"strings"
	"testing"

	"raftviz/ui/lessons/lessonstate"
	"raftviz/ui/screen/screentest"
)

func TestALessonHasNumbersOnlyIfItsStepOrItsReaderAsks(t *testing.T) {
	head, _, _ := strings.Cut(screentest.OwnLesson("settle"), "## ")
	steps := "## Usual\nSee.\n```raft view=ring\nsettle\ncampaign 1\nsettle\n```\n" +
		"## Numbers\nSee [n2](progress/2).\n```raft view=ring show=numbers\nput x 1\n```\n" +
		"## Plain\nSee.\n```raft view=ring show=logs\nsettle\n```\n"
	s := openLesson(t, 120, 35, head+steps)
	walkTo := func(step int) { s.Send(func() { s.lesson().walkTo(s.M, lessonstate.Position{Step: step, Ran: true}) }) }
	walkTo(1)
	s.Shows("applied", "5→6")
	walkTo(0)
	s.Shows("election timer", "▱▱")
	s.Lacks("applied", "# numbers")
	s.Press("#")
	s.Shows("applied")
	walkTo(2)
	s.Lacks("applied")
	s.Press("#")
	s.Shows("this step of the lesson chooses its picture")
}

func TestTheSizeDoesNotGiveALessonNumbers(t *testing.T) {
	for show, hasNumbers := range map[string]bool{"": false, "show=logs": false, "show=numbers": true} {
		s := openLesson(t, 200, 60, lessonWith("## Columns\n```raft view=ring "+show+"\nsettle\ncampaign 1\nsettle\n---\n```\n"))
		if shown := s.M.View(); strings.Contains(shown, "vote n1") != hasNumbers || strings.Contains(shown, "applied") != hasNumbers {
			t.Errorf("%q must have numbers: %t\n%s", show, hasNumbers, shown)
		}
	}
}
