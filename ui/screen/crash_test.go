package screen

import (
	"context"
	"errors"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	tea "github.com/charmbracelet/bubbletea"

	"raftviz/cluster/session"
	"raftviz/ui/config"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/screen/cmdrunner"
	"raftviz/ui/screen/exit"
	"raftviz/ui/screen/screentest"
)

// runModel runs a model as Run does, but without a terminal. It types the keys, and returns when
// the program ends.
func runModel(t *testing.T, m *Model, keys string) error {
	t.Helper()
	screentest.UseCrashDir(t)
	ctx, cancel := context.WithTimeout(context.Background(), screentest.WaitLimit)
	defer cancel()
	in, keyboard := io.Pipe()
	defer keyboard.Close()
	m.Width, m.Height = 80, 24
	if keys != "" {
		go func() { _, _ = io.WriteString(keyboard, keys) }()
	}
	return m.loop(ctx, tea.WithInput(in), tea.WithOutput(io.Discard))
}

// faulty is an overlay that panics: in Update if inKey is set, in View if inShow is set.
type faulty struct {
	Overlay
	inKey, inShow bool
}

func (f faulty) Press(*Model, tea.KeyMsg) {
	if f.inKey {
		panic("a bug in Update")
	}
}

func (f faulty) Show(*Model, *frame.Frame) {
	if f.inShow {
		panic("a bug in View")
	}
}

func TestAPanicLeavesAStackTraceAndStatus70(t *testing.T) {
	for name, prepare := range map[string]func(*Model){
		"a bug in a command": func(m *Model) { m.Engine = cmdrunner.New(broken{Session: session.New("")}, yield) },
		"a bug in Update":    func(m *Model) { m.Overlay = faulty{inKey: true} },
		"a bug in View":      func(m *Model) { m.Overlay = faulty{inShow: true} },
	} {
		t.Run(name, func(t *testing.T) {
			m := modelWithTools(session.New(""), grid.Plain(), "cluster")
			defer func() { _ = m.Engine.Close() }()
			prepare(m)
			err := runModel(t, m, "x")
			var ended *exit.Error
			if !errors.As(err, &ended) || ended.Code != 70 || !strings.Contains(err.Error(), name) {
				t.Fatalf("the error is %v, want status 70 and the text %q", err, name)
			}
			file := regexp.MustCompile(`\S+raftviz-crash-\S+\.txt`).FindString(err.Error())
			text, err := os.ReadFile(file)
			if err != nil || !strings.Contains(string(text), "goroutine") || !strings.Contains(string(text), name) {
				t.Errorf("the crash file has no stack trace with %q (%v): %q", name, err, text)
			}
		})
	}
}

func TestAPanicSavesEachUnsavedBranch(t *testing.T) {
	s := withFlags(t)
	s.Do("run 30", "put first 1", "goto 200", "put second 2")
	s.M.Overlay = faulty{inKey: true}
	if err := runModel(t, s.M, "x"); err == nil {
		t.Fatal("nothing has panicked")
	}
	files, _ := filepath.Glob(config.StateFile("unsaved") + "/*")
	var all string
	for _, file := range files {
		text, _ := os.ReadFile(file)
		all += string(text)
	}
	if !strings.Contains(all, "put first 1") || !strings.Contains(all, "put second 2") {
		t.Errorf("the saved sessions are\n%s", all)
	}
}
