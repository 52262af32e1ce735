package config_test

import (
	"errors"
	"io/fs"
	"path/filepath"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"

	"raftviz/cluster/say"
	. "raftviz/ui/config"
	"raftviz/ui/frame"
	"raftviz/ui/lang"
)

// testActions are the actions that the configurations of these tests can use.
var testActions = []Action{
	{Name: "step", Place: "main", Keys: []string{" "}},
	{Name: "tick", Place: "main", Keys: []string{"t"}},
	{Name: "tick-all", Place: "main", Keys: []string{"T"}},
	{Name: "quit-anywhere", Place: "main", Keys: []string{"ctrl+c"}, Fixed: true},
	{Name: "prompt-run", Place: "prompt", Keys: []string{"enter"}, Typed: true},
}

func TestParseReadsSettingsAndKeys(t *testing.T) {
	text := `
# a comment
theme = "okabe-ito"
ascii = true
mouse = false
motion = false
view = "logs"
speed = 0.25
nodes = 5
seed = 0

[keys]
tick-all = ["t", "ctrl-t", "pgdn"]
tick = ["T", "T"]
step = ["space", "alt+x", "f5", "é"]
`
	got, err := Parse("config.toml", []byte(text), testActions)
	want := Config{
		Theme: "okabe-ito", View: "logs", Speed: 0.25, ASCII: true, NoMouse: true, NoMotion: true, Nodes: 5, SeedSet: true,
		Keys: map[string][]string{"tick-all": {"t", "ctrl+t", "pgdown"}, "tick": {"T"}, "step": {" ", "alt+x", "f5", "é"}},
	}
	if err != nil || !reflect.DeepEqual(got, want) {
		t.Errorf("got %+v, %v, want %+v", got, err, want)
	}
}

func TestAnEmptyFileHasNoSettings(t *testing.T) {
	if got, err := Parse("config.toml", nil, testActions); err != nil || !reflect.DeepEqual(got, Config{}) {
		t.Errorf("got %+v, %v, want no settings", got, err)
	}
}

// The names of the faulty files that the TOML parser refuses.
const (
	notTOML    = "not TOML"
	givenTwice = "setting given twice"
)

// faultyFiles has files with mistakes. want is the beginning of the error after the name of the file.
var faultyFiles = []struct{ name, text, want string }{
	{notTOML, "theme = \n", ":1: "},
	{givenTwice, "ascii = true\nascii = false\n", ":2: "},
	{"unknown setting", "\ncolour = 1\n", `:2: "colour" is not a setting; allowed are theme, lang, ascii, mouse, motion, home, view, numbers, speed, nodes, seed, page and [keys]`},
	{"unknown table", "ascii = true\n[mouse]\n", ":2: mouse: a table is not allowed; allowed are true and false"},
	{"unknown theme", "# x\ntheme = \"pink\"\n", `:2: theme: "pink" is not allowed; allowed are auto, dark, light, okabe-ito, plain`},
	{"theme is a number", "theme = 3\n", ":1: theme: 3 is not allowed; allowed are auto"},
	{"unknown view", "view = \"log\"\n", `:1: view: "log" is not allowed; allowed are cluster, ready`},
	{"ascii is a string", "ascii = \"yes\"\n", `:1: ascii: "yes" is not allowed; allowed are true, false and "auto"`},
	{"unknown speed", "speed = 3\n", ":1: speed: 3 is not allowed; allowed are 0.25, 0.5, 1, 2, 4"},
	{"too many nodes", "nodes = 10\n", ":1: nodes: 10 is not allowed; allowed are 1 to 9"},
	{"a number in quotes", "nodes = \"5\"\n", `:1: nodes: "5" is a text because of its quotes; write nodes = 5`},
	{"a fraction in quotes", "speed = '0.5'\n", `:1: speed: "0.5" is a text because of its quotes; write speed = 0.5`},
	{"a boolean in quotes", "mouse = \"false\"\n", `:1: mouse: "false" is a text because of its quotes; write mouse = false`},
	{"a whole number with a point", "nodes = 5.0\n", ":1: nodes: 5.0 is not allowed; allowed are 1 to 9"},
	{"negative seed", "seed = -1\n", ":1: seed: -1 is not allowed; allowed are whole numbers, 0 and more"},
	{"only the first of several mistakes", "seed = -1\nnodes = 0\ntheme = \"\"\n", ":1: seed"},
	{"keys is a number", "keys = 3\n", ":1: keys: 3 is not allowed; write a line [keys]"},
	{"unknown action", "[keys]\nsteps = \"x\"\n", `:2: keys: "steps" is not an action (do you mean step?); `},
	{"unknown action with a dotted name", "ascii = true\nkeys.nothing = \"x\"\n", `:2: keys: "nothing" is not an action; `},
	{"unknown action in an inline table", "ascii = true\nkeys = {nothing = \"x\"}\n", `:2: keys: "nothing" is not an action; `},
	{"unknown key", "[keys]\nstep = [\"space\", \"spce\"]\n", `:2: keys: step: "spce" is not a key; allowed are characters, and names`},
	{"keys of an action are a boolean", "[keys]\nstep = true\n", ":2: keys: step: true is not allowed; write a key, or a list of keys"},
	{"empty list of keys", "[keys]\nstep = []\n", ":2: keys: step: a list is not allowed; write a key, or a list of keys"},
	{"ctrl-c", "[keys]\nstep = [\"ctrl-c\"]\n", ":2: keys: step: ctrl+c is not allowed: it always quits"},
	{"action with fixed keys", "[keys]\nquit-anywhere = [\"x\"]\n", ":2: keys: quit-anywhere: cannot be changed; it is always ctrl-c"},
	{"character in a place for text", "[keys]\nprompt-run = [\"x\"]\n", `:2: keys: prompt-run: "x" is not allowed where the user types text; allowed are keys like f5`},
	{"one key for two actions", "[keys]\nstep = \"x\"\ntick = \"x\"\n", ":3: keys: tick: x is already a key of step; choose another one, or give step other keys"},
}

func TestErrorsHaveTheLineNumber(t *testing.T) {
	for _, tt := range faultyFiles {
		t.Run(tt.name, func(t *testing.T) {
			_, err := Parse("config.toml", []byte(tt.text), testActions)
			if err == nil || !strings.HasPrefix(err.Error(), "config.toml"+tt.want) || strings.Contains(err.Error(), "\n") {
				t.Errorf("got %v, want %q", err, "config.toml"+tt.want)
			}
		})
	}
}

func TestAKeyMayHaveTwoActionsInTwoPlaces(t *testing.T) {
	if _, err := Parse("config.toml", []byte("[keys]\nprompt-run = \"f5\"\nstep = \"f5\"\n"), testActions); err != nil {
		t.Error(err)
	}
}

func TestLoadReportsAMissingFile(t *testing.T) {
	_, err := Load(filepath.Join(t.TempDir(), "config.toml"), testActions)
	if !errors.Is(err, fs.ErrNotExist) {
		t.Errorf("the error is %v, want %v", err, fs.ErrNotExist)
	}
}

func TestPathsFollowTheXDGVariables(t *testing.T) {
	t.Setenv("HOME", "/home/ann")
	for _, tt := range []struct{ config, state, wantFile, wantState string }{
		{"", "", "/home/ann/.config/raftviz/config.toml", "/home/ann/.local/state/raftviz"},
		{"/etc/ann", "/var/ann", "/etc/ann/raftviz/config.toml", "/var/ann/raftviz"},
		{"relative", "relative", "/home/ann/.config/raftviz/config.toml", "/home/ann/.local/state/raftviz"},
	} {
		t.Setenv("XDG_CONFIG_HOME", tt.config)
		t.Setenv("XDG_STATE_HOME", tt.state)
		if got := File(); got != tt.wantFile {
			t.Errorf("the file is %s, want %s", got, tt.wantFile)
		}
		if got := StateFile(""); got != tt.wantState {
			t.Errorf("the state is in %s, want %s", got, tt.wantState)
		}
	}
}

func TestKeysAreShownWithShortNames(t *testing.T) {
	for key, want := range map[string]string{"ctrl+t": "ctrl-t", " ": "space", "+": "+", "pgdown": "pgdn", "left": "←", "alt+x": "alt-x", "alt+ ": "alt-space"} {
		if got := Shown([]string{key}); got != want {
			t.Errorf("%q is shown as %q, want %q", key, got, want)
		}
	}
}

// FuzzParse looks for files that make Parse panic, or return an error without a line.
func FuzzParse(f *testing.F) {
	for _, seed := range []string{"theme = \"dark\"\n[keys]\nstep = [\"x\"]\n", "keys.step = \"T\"", "[[keys]]\n", "a.b.c = {d = 1}\n", "\xff", "seed = 1979-05-27"} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, text string) {
		_, err := Parse("c", []byte(text), testActions)
		if err != nil && (strings.ContainsAny(err.Error(), "\n") || !strings.HasPrefix(err.Error(), "c:")) {
			t.Errorf("for %q the error is %q, want one line that begins with the file and the line number", text, err)
		}
	})
}

// TestErrorsAreInChinese looks for English words in the errors of all faulty files. Errors of the
// TOML parser are always in English.
func TestErrorsAreInChinese(t *testing.T) {
	allowed := []string{
		"TOML", "alt", "auto", "colour", "config", "ctrl", "ctrl-c", "dark", "docs", "enter", "false", "info", "keys", "light", "log",
		"nothing", "okabe-ito", "pink", "plain", "raftviz", "space", "spce", "steps", "toml", "true", "yes",
	}
	allowed = append(append(allowed, say.Each(Settings, func(s Setting) string { return s.Name })...), frame.ViewNames()...)
	for _, a := range testActions {
		allowed = append(allowed, a.Name)
	}
	for _, tt := range faultyFiles {
		if tt.name == notTOML || tt.name == givenTwice {
			continue
		}
		_, err := Parse("config.toml", []byte(tt.text), testActions)
		for _, word := range regexp.MustCompile("[A-Za-z][a-z-]{2,}").FindAllString(lang.Chinese.Say(err), -1) {
			if !slices.Contains(allowed, word) {
				t.Errorf("%s: %q is left in English: %v", tt.name, word, lang.Chinese.Say(err))
			}
		}
	}
	_, err := Parse("config.toml", []byte("theme = \n"), testActions)
	if !strings.HasSuffix(lang.Chinese.Say(err), "；此文件应为 TOML 格式") {
		t.Errorf("for a file that is not TOML the error is %q", lang.Chinese.Say(err))
	}
	if _, err = Load("nothing", testActions); !strings.HasPrefix(lang.Chinese.Say(err), "nothing：无法读取：") {
		t.Errorf("for a missing file the error is %q", lang.Chinese.Say(err))
	}
}

func TestOnlyAutoLeavesTheSignsToTheTerminal(t *testing.T) {
	for value, want := range map[string][2]bool{"true": {true, false}, "false": {false, true}, `"auto"`: {}} {
		if c, err := Parse("config.toml", []byte("ascii = "+value), testActions); err != nil || [2]bool{c.ASCII, c.Unicode} != want {
			t.Errorf("ascii = %s: %+v, %v", value, c, err)
		}
	}
}

func TestNumbersCanBeFixedOrLeftToTheScreen(t *testing.T) {
	for value, want := range map[string][2]bool{"true": {true, false}, "false": {false, true}, `"auto"`: {}} {
		if c, err := Parse("config.toml", []byte("numbers = "+value), testActions); err != nil || [2]bool{c.Numbers, c.NoNumbers} != want {
			t.Errorf("numbers = %s: %+v, %v", value, c, err)
		}
	}
}
