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
	s.Shows("n1's progress", "5→6")
	walkTo(0)
	s.Shows("election timer", "▱▱")
	s.Lacks("n1's progress", "# numbers")
	s.Press("#")
	s.Shows("n1's progress")
	walkTo(2)
	s.Lacks("n1's progress")
	s.Press("#")
	s.Shows("this step of the lesson chooses its picture")
}

func TestTheRingOfAUsersLessonHasVoteAndCommitWhereRoomIsLeft(t *testing.T) {
	for _, show := range []string{"", "show=progress"} {
		step := "## Columns\n```raft view=ring " + show + "\nsettle\ncampaign 1\nsettle\n---\n```\n"
		s := openLesson(t, 200, 60, lessonWith(step))
		s.Shows("vote commit applied")
	}
	openLesson(t, 200, 60, lessonWith("## Plain\n```raft view=ring show=logs\nsettle\n---\n```\n")).Lacks("vote commit")
}
