package screen

import (
	"strings"
	"testing"

	tea "github.com/charmbracelet/bubbletea"

	"raftviz/ui/frametest"
	"raftviz/ui/lang"
	"raftviz/ui/paint"
	"raftviz/ui/screen/screentest"
)

func TestEachTopicOfTheHelpLeadsToItsSectionAndBack(t *testing.T) {
	screens := map[string]*screen{"lab": elected(t, 80, 24), "lesson": openLesson(t, 80, 24, screentest.SmallLesson).screen}
	for name, s := range screens {
		for _, in := range lang.Languages() {
			s.M.Language = in
			s.Press("?", " ")
			list := s.M.View()
			for i, topic := range frametest.Some(t, s.M.Frame().Dialog.Menu) {
				if !strings.Contains(list, topic.Does) {
					t.Errorf("%s: the list has no room for %q:\n%s", name, topic.Does, list)
				}
				s.Press("enter")
				d := s.M.Frame().Dialog
				if isLastPage := d.Scroll == len(d.Lines)-18; isLastPage {
					s.Shows(topic.Does)
				} else if top := d.Lines[d.Scroll]; len(top) == 0 || top[0].Style != paint.AccentStrong || !strings.HasSuffix(topic.Does, top[0].Text) {
					t.Errorf("%s: %q leads to\n%s", name, topic.Does, s.M.View())
				}
				if s.Press("esc"); s.M.Frame().Dialog.Chosen != i {
					t.Fatalf("%s: esc does not return to %q:\n%s", name, topic.Does, s.M.View())
				}
				s.Press("down")
			}
			s.Press("esc")
		}
	}
}

func TestTheMouseLeadsThroughTheHelp(t *testing.T) {
	s := elected(t, 80, 24)
	s.Press("?")
	s.Wheel(tea.MouseButtonWheelDown, 1)
	s.Click("your terminal")
	s.Shows(":theme")
	s.Click("esc topics")
	s.Click("page up")
	s.Shows("keys to begin with")
}

func TestTheTopicsTakeANumberAndASearch(t *testing.T) {
	s := elected(t, 80, 24)
	s.Press("?", " ", "3", "enter")
	s.Shows("Many keys run a command")
	s.Press("esc", "/", "clipboard")
	s.Shows("copy the item to the clipboard")
	s.Press("esc") // it ends only the search
	s.Shows("Many keys run a command")
}

func TestOneKeyClosesEachPageOfTheHelp(t *testing.T) {
	s := elected(t, 80, 24)
	for _, key := range []string{"q", "?"} {
		for _, way := range [][]string{{"?"}, {"?", " "}, {"?", " ", " "}} {
			s.Press(way...)
			if s.Press(key); s.M.Overlay != nil {
				t.Fatalf("after %q, %s leaves the help open", way, key)
			}
		}
	}
}
