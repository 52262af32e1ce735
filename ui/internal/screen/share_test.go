package screen

import (
	"reflect"
	"strings"
	"testing"

	"raftviz/ui/internal/screen/screentest"
)

func TestALinkKeepsTheOrderOfTheAnswers(t *testing.T) {
	t.Chdir(t.TempDir())
	question := "```question\nWho leads?\n- nobody :: leader == 0\n- a :: leader == 1\n- b :: leader == 2\n- c :: leader == 3\n```\n\n```raft"
	for _, file := range []string{"03-ours.md", "Q&A+100%.md", "选举.md"} {
		writeFiles(t, map[string]string{file: strings.Replace(ownLesson("step"), "```raft", question, 1)})
		p := openAtHome(t, 80, 24)
		p.enter("walk " + file)
		want := p.M.mode.Lesson().Lesson.Steps[1].Question.Options
		for range 2 { // a reload opens the link to the linked lesson
			address := p.shared()
			p = openAtHome(t, 80, 24)
			p.Paste(address)
			if got := p.M.mode.Lesson().Lesson.Steps[1].Question.Options; !reflect.DeepEqual(got, want) {
				t.Errorf("%s: the answers are %v, want %v", file, got, want)
			}
		}
	}
}

func TestTheButtonSharesAlsoAboveAMenu(t *testing.T) {
	for _, keys := range [][]string{nil, {"esc", "f"}, {"esc", "?"}, {"esc", ":"}, {"esc", "H"}} {
		p := openAtHome(t, 80, 24)
		p.M.appearance.PageURL, p.M.clipboard, p.M.terminal = testPage, nil, &strings.Builder{}
		p.Press(keys...)
		p.Send(buttonPress("share"))
		p.Shows("a link to this screen", testPage)
	}
}

func TestAStepThatPlaysDoesNotHideAnErrorOfShare(t *testing.T) {
	s := openLesson(t, 80, 24, screentest.SmallLesson)
	s.M.appearance.NoMotion = false
	s.Press("2", " ")
	s.Send(buttonPress("share"))
	s.PlayToTheEnd()
	s.Shows("share: write the address")
}
