package screen

import (
	"strings"
	"testing"

	"github.com/muesli/termenv"

	"raftviz/ui/internal/link"
	"raftviz/ui/lang"
	"raftviz/ui/screen/display"
	"raftviz/ui/screen/screentest"
	"raftviz/ui/screen/terminput"
)

const darkSelection, lightSelection = "48;5;236m", "48;5;254m"

func openWithLook(t *testing.T, a Appearance) *screentest.Driver[*Model] {
	return screentest.Open[*Model](t, 80, 24, withTools(Options{Lessons: TestLessons, Seed: 1, SeedSet: true, Appearance: a}).Probe)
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
	s.Shows("left back", "\n| n1 starts")
	s.Press(":")
	s.Shows("up older line", "down newer line")
}

func TestALinkCanBeSelectedAndPasted(t *testing.T) {
	s := openWithLook(t, Appearance{PageURL: testPage})
	s.Do("share")
	_, top := s.Find(testPage)
	_, foot := s.Find("esc close")
	rows := strings.Split(s.M.View(), "\n")[top:foot]
	if got, _ := link.Fragment(strings.Join(rows, "\r")); testPage+"#"+got != s.M.Overlay.(*Pager).Text || len(rows) < 3 {
		t.Errorf("the rows %q have the fragment %q", rows, got)
	}
}

func TestTheHomeScreenAndTheHelpNameTheThemeIfTheBackgroundIsUnknown(t *testing.T) {
	s := openAtHome(t, 80, 24)
	s.Send(display.Display{Colours: termenv.ANSI})
	s.Lacks(":theme light")
	s.Send(terminput.Widths{})
	s.Shows(":theme light")
	s.Press("esc", "?")
	s.Shows(":theme light")
	s.Press("esc", "H")
	s.Send(terminput.Background{})
	s.Lacks(":theme light")
}

var noUTF8 = terminput.Widths{AreWrong: true, LacksUTF8: true}

// showsOnlyASCII fails if the screen has another character, or one that was masked.
func showsOnlyASCII(s *screentest.Driver[*Model]) {
	s.T.Helper()
	s.Lacks("??")
	if got := s.M.View(); display.MaskNonASCII(got) != got {
		s.T.Errorf("the screen is not ASCII:\n%s", got)
	}
}

func TestATerminalWithoutUTF8GetsEnglishAndTheReason(t *testing.T) {
	s := openWithLook(t, Appearance{Language: lang.Chinese, View: "ring"})
	s.Send(noUTF8)
	s.Shows("This terminal lacks UTF-8, so the screen is in English")
	showsOnlyASCII(s)
	s.Press("?", "esc") // the caption was written before the reply
	showsOnlyASCII(s)
	s.Do("examples put")
	showsOnlyASCII(s)
	s.Do("put 键 1")
	s.Shows("put ?? 1")
	s.Do("ascii off")
	s.Shows("帮助")
}

func TestTheHomeScreenAndALessonChangeToEnglishWithoutUTF8(t *testing.T) {
	t.Setenv("XDG_STATE_HOME", t.TempDir())
	s := screentest.Open[*Model](t, 80, 24, withTools(Options{Home: true, Lessons: TestLessons, Appearance: Appearance{Language: lang.Chinese}}).Probe)
	s.Do("walk election")
	s.Send(noUTF8)
	if got := s.M.mode.Lesson().Lesson; got.Language != "en" || got.Name != "election" {
		t.Errorf("the screen has the lesson %s in %s", got.Name, got.Language)
	}
	showsOnlyASCII(s)
	s.Press("q")
	s.Shows("Explore a cluster")
	showsOnlyASCII(s)
}

func TestInASCIINoHintRepeatsItsKey(t *testing.T) {
	s := openWithLook(t, Appearance{ASCII: true})
	for _, keys := range []string{"H", "esc ?", "esc f"} {
		s.Press(strings.Fields(keys)...)
		s.Shows(" down ")
		s.Lacks("down down", "up up")
	}
}

func TestASignForAltNamesTheTerminalsSetting(t *testing.T) {
	s := openWithLook(t, Appearance{})
	for key, want := range map[string]string{"²": "Esc+", "£": "Esc+", "é": "? shows the keys"} {
		s.Press(key)
		s.Status("", want)
	}
}
