package screen

import (
	"regexp"
	"strings"
	"testing"
	"unicode"

	"raftviz/ui/grid"
	"raftviz/ui/paint"
)

// duringAPut shows the moment at which the second follower has received a put.
func duringAPut(t *testing.T) *screen {
	t.Helper()
	s := openNarrated(t, electedScript+"put x 1\nnext\nnext\nnext\n")
	s.Resize(120, 36)
	s.Shows("n2 has received the entry 2/5 (x=1) from n3", "Ready #5 of n2", "The loop · a model")
	s.Lacks("── await", "── Process")
	return s
}

// withoutChart returns the screen without the chart of the timers, which has its own scale and its own legend.
func (s *screen) withoutChart() string {
	g := s.M.draw()
	g.Canvas().Sub(s.M.Layout().Aside).Clear()
	return g.Render(grid.Plain())
}

func TestTheFirstViewHasAtMost70Numbers(t *testing.T) {
	picture := strings.Replace(duringAPut(t).withoutChart(), "raft 3.5", "raft", 1)

	number := regexp.MustCompile(`\b\d+\b`) // a name such as n1 is no number
	if n := len(number.FindAllString(picture, -1)); n > 70 {
		t.Errorf("the screen has %d numbers:\n%s", n, picture)
	}
}

func TestTheFirstPageOfTheHelpHasEachSignOfTheFirstView(t *testing.T) {
	const borders, paused = "╭╮╰╯─│┏┓┗┛━┃", "▮" // the sign for a pause has its word beside it
	s := duringAPut(t)
	picture := s.withoutChart()
	s.Press("?")
	known := borders + paused
	for _, line := range s.M.Frame().Dialog.Lines {
		if len(line) > 0 && line[0].Style == paint.Strong { // the row of a sign; the key → explains no arrow
			s.Shows(line[0].Text)
			known += line[0].Text
		}
	}
	for _, r := range picture {
		if r > unicode.MaxASCII && !strings.ContainsRune(known, r) {
			t.Errorf("the first page lacks the sign %c:\n%s", r, s.M.View())
			known += string(r)
		}
	}
}
