package screen

import (
	"strings"
	"testing"

	"raftviz/ui/screen/screentest"
)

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
