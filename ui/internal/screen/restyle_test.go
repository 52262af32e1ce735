package screen

import (
	"strings"
	"testing"

	"github.com/muesli/termenv"

	"raftviz/ui/internal/screen/display"
	"raftviz/ui/internal/screen/link"
	"raftviz/ui/internal/screen/screentest"
	"raftviz/ui/internal/screen/terminput"
	"raftviz/ui/lang"
)

const darkSelection, lightSelection = "48;5;236m", "48;5;254m"

func openWithLook(t *testing.T, a Appearance) *screentest.Driver[*Model] {
	return screentest.Open[*Model](t, 80, 24, Options{Lessons: TestLessons, Seed: 1, SeedSet: true, Appearance: a}.Probe)
}

func TestAChoiceWinsOverTheRepliesOfTheTerminal(t *testing.T) {
	s := openWithLook(t, Appearance{Theme: "dark", Unicode: true})
	var terminal strings.Builder
	s.M.terminal = &terminal
	s.Send(display.Display{Colours: termenv.ANSI256})
	s.Do("theme auto", "theme dark") // the terminal has not replied yet, so it is not asked
	s.Send(terminput.Background{IsLight: true})
	s.Send(terminput.Widths{AreWrong: true})
	s.Shows(darkSelection, "─")
	s.Do("theme auto")
	s.Shows(lightSelection)
	if terminal.String() != terminput.AskBackground {
		t.Errorf("the terminal has got %q", &terminal)
	}
	s.Enter("theme pink")
	s.Status("", `theme "pink" is unknown`)
	s.Enter("ascii yes")
	s.Status("", "allowed are on and off")
	s.Do("theme light")
}

func TestTheLookHoldsForAllScreens(t *testing.T) {
	s := openWithLook(t, Appearance{})
	s.Send(display.Display{Colours: termenv.ANSI256})
	s.Send(terminput.Widths{AreWrong: true})
	s.Do("examples put")
	s.Lacks("─")
	s.Do("theme light", "ascii")
	s.Send(s.M.leave)
	s.Shows(lightSelection, "─")
}

func TestTheFallbackSaysWhyAndKeepsChinese(t *testing.T) {
	s := openWithLook(t, Appearance{Language: lang.Chinese, View: "ring"})
	s.Send(terminput.Widths{AreWrong: true})
	s.Shows("终端", ":ascii")
	s.Lacks("─")
	s.Press("T")
	s.Lacks(":ascii")
}

func TestASCIINamesTheArrowKeys(t *testing.T) {
	s := openWithLook(t, Appearance{ASCII: true})
	s.Press(")", ")", "left")
	s.Shows("left back", "\n | ")
	s.Press(":")
	s.Shows("up older line", "down newer line")
}

func TestALinkCanBeSelectedAndPasted(t *testing.T) {
	s := openWithLook(t, Appearance{PageURL: testPage})
	s.Do("share")
	_, top := s.Find(testPage)
	_, foot := s.Find("esc close")
	rows := strings.Split(s.M.View(), "\n")[top:foot]
	if got, _ := link.Fragment(strings.Join(rows, "\r")); testPage+"#"+got != s.M.overlay.(*pager).Text || len(rows) < 3 {
		t.Errorf("the rows %q have the fragment %q", rows, got)
	}
}

func TestTheHomeScreenNamesTheThemeIfTheBackgroundIsUnknown(t *testing.T) {
	s := openAtHome(t, 80, 24)
	s.Send(display.Display{Colours: termenv.ANSI})
	s.Lacks(":theme light")
	s.Send(terminput.Widths{})
	s.Shows(":theme light")
	s.Send(terminput.Background{})
	s.Lacks(":theme light")
}
