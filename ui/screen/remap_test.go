package screen

import (
	"fmt"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	tea "github.com/charmbracelet/bubbletea"

	"raftviz/cluster/labtest"
	"raftviz/ui/config"
	"raftviz/ui/frame"
	"raftviz/ui/lang"
	"raftviz/ui/screen/keyaction"
	"raftviz/ui/screen/screentest"
)

// remapped returns a screen on which some actions have other keys. keys has the new keys by the
// name of the action.
func remapped(t *testing.T, keys map[string][]string) *screen {
	t.Helper()
	s := open(t, 120, 40)
	if err := s.M.applyAppearance(Appearance{Keys: keys}); err != nil {
		t.Fatal(err)
	}
	return s
}

func TestARemappedKeyReplacesTheOldOne(t *testing.T) {
	s := remapped(t, map[string][]string{"tick-all": {"X", "f5"}, "drop": {"ctrl+d"}, "page-down": {"f6"}, "zoom": {"Z"}, "restart": {"f8"}, "menu-close": {"f7"}})
	s.Press("X")
	s.Status("tick all", "")
	s.Press("f5")
	s.Shows("tick 2")
	s.Press("T")
	s.Status("", "T does nothing here")
	s.Press("m", "esc")
	if s.M.Overlay == nil {
		t.Error("the old key closes the menu")
	}
	s.Press("f7")
	if s.M.Overlay != nil {
		t.Error("the new key does not close the menu")
	}
}

func TestRemappedKeysAreShown(t *testing.T) {
	s := remapped(t, map[string][]string{"step": {"f2"}, "tick-all": {"X", "f5"}, "put": {"f3", "f4"}, "zoom": {"Z"}, "restart": {"f8"}, "view-kv": {"f9"}})
	s.Send(tea.WindowSizeMsg{Width: 160, Height: 40})
	s.Do("until leader != 0")
	s.Shows("f2 step", "f3 f4 put", "f9 kv")
	s.Do("crash 1")
	s.Press("alt+1")
	s.Shows("f8 restarts it")
	s.Press("t")
	s.Status("", "f8 restarts it")
	s.Press("Z")
	s.Shows("Z ")
	s.Press("?")
	var help strings.Builder
	for _, l := range wholeHelp(s.M) {
		for _, p := range l {
			help.WriteString(p.Text + "\n")
		}
	}
	if !strings.Contains(help.String(), "X f5\ntick all\n") {
		t.Errorf("the help does not show the new keys X and f5:\n%s", &help)
	}
}

func TestTheReplayGivesItsKeyToAUsersBinding(t *testing.T) {
	for _, action := range []string{"exact-ready", "lesson-steps"} {
		s := openLesson(t, 120, 40, screentest.SmallLesson)
		if s.M.Keys.remap(map[string][]string{action: {"@"}}); len(s.M.Keys.Named("lesson-replay").keys) > 0 {
			t.Errorf("the replay keeps the key of %s", action)
		}
	}
}

func TestALessonShowsRemappedKeys(t *testing.T) {
	s := openLesson(t, 120, 40, screentest.SmallLesson)
	s.M.Keys.remap(map[string][]string{"lesson-answer-1": {"x"}, "lesson-answer-2": {"y", "f5"}, "dialog-copy": {"c", "f6"}})
	s.Shows("x … y answer")
	s.Press("?", "c")
	s.Shows("c f6 asked ")
}

// Sentences of the views name keys with calls of Key(action, key). The test finds the calls in the
// source, and checks that the key is a default key of the action.
func TestSentencesNameTheDefaultKeys(t *testing.T) {
	call := regexp.MustCompile(`keyaction\.(\w+)\.Name\(\), "([^"]+)"\)`)
	actions, names, found := ActionsWith(nil), actionNames(t), 0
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
	for _, pattern := range []string{"internal/scene/*.go", "internal/views/*/*.go", "internal/caption/ticksummary/*.go", "lessons/lessonview/*.go", "internal/inspect/*.go", "paint/*.go", "internal/pane/*/*.go"} {
		for _, path := range labtest.Glob(t, "../"+pattern) {
			check(path)
		}
	}
	if found < 10 {
		t.Errorf("only %d sentences name keys, want at least 10: has the pattern become old?", found)
	}
}

func TestAppearanceSetsTheScreen(t *testing.T) {
	s := open(t, 120, 40)
	if err := s.M.applyAppearance(Appearance{View: "logs", Speed: 16, ASCII: true, NoMouse: true}); err != nil {
		t.Fatal(err)
	}
	if got := s.M.View(); strings.ContainsAny(got, "─│★▸") || s.M.Viewer.Page().String() != "logs" || s.M.Player.Speed.String() != "16×" {
		t.Errorf("view %v, speed %v, want logs, 16× and only ASCII:\n%s", s.M.Viewer.Page(), s.M.Player.Speed, got)
	}
	if s.M.route(tea.ResumeMsg{}); len(s.M.cmds) > 0 {
		t.Error("the program uses the mouse after a suspension, although NoMouse is set")
	}
}

func TestAppearanceRefusesUnknownValues(t *testing.T) {
	s := open(t, 80, 24)
	for want, a := range map[string]Appearance{
		`theme "pink" is unknown`: {Theme: "pink"}, `view "x" is unknown`: {View: "x"}, "speed 3 is unknown; allowed are 0.25, 0.5, 1,": {Speed: 3},
	} {
		if err := s.M.applyAppearance(a); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("the error is %v, want %s", err, want)
		}
	}
}

func TestTheUsersKeyWinsOverEveryDefault(t *testing.T) {
	for _, other := range keyTable() {
		if other.Place != OnMain || other.fixed() {
			continue
		}
		for _, key := range other.keys {
			c, err := config.Parse("config.toml", fmt.Appendf(nil, "[keys]\nredraw = %q", key), ActionsWith(nil))
			if err != nil {
				t.Fatal(err)
			}
			for _, hidden := range []keyaction.ID{keyaction.View(frame.ReportPage), keyaction.View(frame.InsidePage)} {
				m := newKeymap(&lang.English)
				m.hidden = hidden
				m.remap(c.Keys)
				if got := m.ActionIn(OnMain, config.Press(key)); got != keyaction.Redraw {
					t.Errorf("%q does %q, want redraw", key, got)
				}
			}
		}
	}
}

func TestAnActionKeepsTheKeysThatAreNotTaken(t *testing.T) {
	s := remapped(t, map[string][]string{"crash": {"tab", "R"}})
	s.Press("?")
	s.Shows("l      select the next node")
	s.Press("esc", "alt+1", "l", "R")
	s.Status("crash 2", "")
	s.Shows("(no key) restarts it")
}

func TestTheHelpListsActionsWithoutKeys(t *testing.T) {
	var all []string
	for _, b := range keyTable() {
		if !b.fixed() {
			all = append(all, b.keys...)
		}
	}
	s := remapped(t, map[string][]string{"help": all, "dialog-close": all})
	s.Shows("(no key) cluster")
	s.Press("q")
	s.Wheel(tea.MouseButtonWheelDown, 1)
	s.Press("enter")
	s.Shows("(no key)                      show all details")
}

func TestALessonKeepsOnlyTheKeysThatItNeeds(t *testing.T) {
	s := openLesson(t, 120, 40, screentest.SmallLesson)
	s.M.Keys.remap(map[string][]string{"zoom": {"E", "1"}})
	s.Press("E", "1")
	if !s.M.Viewer.Zoomed() {
		t.Error("E does not zoom, or 1 does")
	}
	s.Shows("you chose answer 1")
}

func TestALetterOfAnotherScriptAsksForALatinLayout(t *testing.T) {
	t.Parallel()
	for place, keys := range map[string][]string{"main": nil, "menu": {"m"}, "help": {"?"}, "topics": {"?", "space"}, "home": {"H"}, "answer": {":help Ready", "enter"}} {
		for _, letter := range []string{"з", "π", "ק", "ั", "你"} {
			s := open(t, 80, 24, "cluster seed=1")
			s.Press(keys...)
			if s.Press(letter); !strings.Contains(s.M.View(), "Latin layout") {
				t.Errorf("%s in %s:\n%s", letter, place, s.M.View())
			}
		}
	}
}

func TestALetterOfAnotherScriptClosesNoTextThatCanBeSaved(t *testing.T) {
	t.Parallel()
	s := open(t, 80, 24, "cluster seed=1")
	s.M.OpenSavable("results", "a table", func(*Model) {})
	s.Press("ы")
	s.Shows("a table")
}

func TestALetterOfAnotherScriptCanBeBoundAndTyped(t *testing.T) {
	t.Parallel()
	s := remapped(t, map[string][]string{"tick-all": {"е"}, "menu-close": {"й"}})
	s.Press("е")
	s.Status("tick all", "")
	if s.Press("m", "й"); s.M.Overlay != nil {
		t.Error("the key does not close the menu")
	}
	if s.Press("?", "е"); s.M.Overlay == nil {
		t.Error("a key of the main screen closes the help")
	}
	s.Press("/", "з")
	s.Lacks("Latin layout")
	s.Press("esc", "esc", "esc", "é")
	s.Status("", "é does nothing here; ? shows the keys")
}
