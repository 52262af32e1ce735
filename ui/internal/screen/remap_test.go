package screen

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	tea "github.com/charmbracelet/bubbletea"

	"raftviz/ui/config"
	"raftviz/ui/frame"
	"raftviz/ui/internal/act"
	"raftviz/ui/lang"
)

// remapped returns a screen on which some actions have other keys. keys has the new keys by the
// name of the action.
func remapped(t *testing.T, keys map[string][]string) *screen {
	t.Helper()
	s := open(t, 120, 40)
	if err := s.m.applyAppearance(Appearance{Keys: keys}); err != nil {
		t.Fatal(err)
	}
	return s
}

func TestARemappedKeyReplacesTheOldOne(t *testing.T) {
	s := remapped(t, map[string][]string{"tick-all": {"X", "f5"}, "drop": {"ctrl+d"}, "page-down": {"f6"}, "zoom": {"Z"}, "restart": {"f8"}, "menu-close": {"f7"}})
	s.press("X")
	s.status("tick all", "")
	s.press("f5")
	s.shows("tick 2")
	s.press("T")
	s.status("", "T does nothing here")
	s.press("m", "esc")
	if s.m.overlay == nil {
		t.Error("the old key closes the menu")
	}
	s.press("f7")
	if s.m.overlay != nil {
		t.Error("the new key does not close the menu")
	}
}

func TestRemappedKeysAreShown(t *testing.T) {
	s := remapped(t, map[string][]string{"step": {"f2"}, "tick-all": {"X", "f5"}, "put": {"f3", "f4"}, "zoom": {"Z"}, "restart": {"f8"}, "view-kv": {"f9"}})
	s.send(tea.WindowSizeMsg{Width: 160, Height: 40})
	s.do("until leader != 0")
	s.shows("f2 step", "f3 f4 put", "f9 kv")
	s.do("crash 1")
	s.press("alt+1")
	s.shows("f8 restarts it")
	s.press("t")
	s.status("", "f8 restarts it")
	s.press("Z")
	s.shows("Z ")
	s.press("?")
	var help strings.Builder
	for _, l := range s.m.helpPage(textWidth(s.m)).lines {
		for _, p := range l {
			help.WriteString(p.Text + "\n")
		}
	}
	if !strings.Contains(help.String(), "X f5\ntick all\n") {
		t.Errorf("the help does not show the new keys X and f5:\n%s", &help)
	}
}

func TestALessonShowsRemappedKeys(t *testing.T) {
	s := openLesson(t, 120, 40, small)
	s.m.remap(map[string][]string{"lesson-answer-1": {"x"}, "lesson-answer-2": {"y", "f5"}, "dialog-copy": {"c", "f6"}})
	s.shows("x … y answer")
	s.press("?", "c")
	s.shows("c f6 copied ")
}

// Sentences of the views name keys with calls of Key(action, key). The test finds the calls in the
// source, and checks that the key is a default key of the action.
func TestSentencesNameTheDefaultKeys(t *testing.T) {
	call := regexp.MustCompile(`act\.(\w+)\.Name\(\), "([^"]+)"\)`)
	actions, names, found := Actions(), actionNames(t), 0
	check := func(path string) {
		text, err := os.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}
		for _, m := range call.FindAllStringSubmatch(string(text), -1) {
			found++
			i := slices.IndexFunc(actions, func(a config.Action) bool { return a.Name == names[m[1]] })
			if i < 0 || !slices.ContainsFunc(actions[i].Keys, func(k string) bool { return config.Shown([]string{k}) == m[2] }) {
				t.Errorf("%s: %s is not a default key of %s", path, m[2], m[1])
			}
		}
	}
	for _, pattern := range []string{"scene/*.go", "views/*/*.go", "inspect/*.go", "paint/*.go"} {
		paths, err := filepath.Glob("../../" + pattern)
		if err != nil {
			t.Fatal(err)
		}
		for _, path := range paths {
			check(path)
		}
	}
	if found < 10 {
		t.Errorf("only %d sentences name keys, want at least 10: has the pattern become old?", found)
	}
}

func TestAppearanceSetsTheScreen(t *testing.T) {
	s := open(t, 120, 40)
	if err := s.m.applyAppearance(Appearance{View: "logs", Speed: 16, ASCII: true, NoMouse: true}); err != nil {
		t.Fatal(err)
	}
	if got := s.m.View(); strings.ContainsAny(got, "─│★▸") || s.m.page.String() != "logs" || s.m.play.Speed.String() != "16×" {
		t.Errorf("view %v, speed %v, want logs, 16× and only ASCII:\n%s", s.m.page, s.m.play.Speed, got)
	}
	if s.m.route(tea.ResumeMsg{}); len(s.m.cmds) > 0 {
		t.Error("the program uses the mouse after a suspension, although NoMouse is set")
	}
}

func TestAppearanceRefusesUnknownValues(t *testing.T) {
	s := open(t, 80, 24)
	for want, a := range map[string]Appearance{
		`theme "pink" is unknown`: {Theme: "pink"}, `view "x" is unknown`: {View: "x"}, "speed 3 is unknown; allowed are 0.25, 0.5, 1,": {Speed: 3},
	} {
		if err := s.m.applyAppearance(a); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("the error is %v, want %s", err, want)
		}
	}
}

func TestTheUsersKeyWinsOverEveryDefault(t *testing.T) {
	for _, other := range keyTable() {
		if other.place != onMain || other.fixed() {
			continue
		}
		for _, key := range other.keys {
			c, err := config.Parse("config.toml", fmt.Appendf(nil, "[keys]\nredraw = %q", key), Actions())
			if err != nil {
				t.Fatal(err)
			}
			for _, hidden := range []act.ID{act.View(frame.ReportPage), act.View(frame.InsidePage)} {
				m := newKeymap(&lang.English)
				m.hidden = hidden
				m.remap(c.Keys)
				if got := m.actionIn(onMain, config.Press(key)); got != act.Redraw {
					t.Errorf("%q does %q, want redraw", key, got)
				}
			}
		}
	}
}

func TestAnActionKeepsTheKeysThatAreNotTaken(t *testing.T) {
	s := remapped(t, map[string][]string{"crash": {"tab", "R"}})
	s.press("?")
	s.shows("l      select the next node")
	s.press("esc", "alt+1", "l", "R")
	s.status("crash 2", "")
	s.shows("(no key) restarts it")
}

func TestTheHelpListsActionsWithoutKeys(t *testing.T) {
	var all []string
	for _, b := range keyTable() {
		if !b.fixed() {
			all = append(all, b.keys...)
		}
	}
	s := remapped(t, map[string][]string{"help": all, "dialog-close": all})
	s.shows("(no key) cluster")
	s.press("q")
	s.wheel(tea.MouseButtonWheelDown, 1)
	s.shows("(no key)                      show all details")
}

func TestALessonKeepsOnlyTheKeysThatItNeeds(t *testing.T) {
	s := openLesson(t, 120, 40, small)
	s.m.remap(map[string][]string{"zoom": {"E", "1"}})
	s.press("E", "1")
	if !s.m.zoom {
		t.Error("E does not zoom, or 1 does")
	}
	s.shows("you chose answer 1")
}
