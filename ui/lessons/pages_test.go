package lessons

import (
	"strings"
	"testing"

	"raftviz/ui/lessons/lessonstate"
	"raftviz/ui/screen/screentest"
)

func TestTheListOfPagesHidesTheTitlesAfterAnOpenQuestion(t *testing.T) {
	head, _, _ := strings.Cut(screentest.OwnLesson("settle"), "## ")
	const steps = "## Begin\nSee.\n## Ask\n```question\nWho wins?\n- n1 :: leader == 1\n- n2 :: leader == 2\n> It was the first.\n```\n" +
		"```raft\nsettle\ncampaign 2\nsettle\n```\n## n2 has won\nSee.\n"
	s := openLesson(t, 120, 35, head+steps)
	s.Shows("▸ Begin", "○ Ask", "○ …")
	s.goTo(lessonstate.Position{Step: 1})
	s.Shows("● Begin", "▸ Ask", "○ …")
	s.Lacks("n2 has won")
	s.goTo(lessonstate.Position{Step: 1, Ran: true})
	s.Shows("○ n2 has won")
}
