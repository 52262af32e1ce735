//go:build unix

package screen

import (
	"context"
	"maps"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	tea "github.com/charmbracelet/bubbletea"

	"raftviz/cluster/labtest"
	"raftviz/cluster/say"
	"raftviz/cluster/script"
	"raftviz/cluster/session"
	"raftviz/cluster/transcript"
	"raftviz/ui/screen/keyaction"
	"raftviz/ui/screen/screentest"
)

// panicking is a session that can panic in the middle of a command.
type panicking struct {
	*session.Session
	// panicIn is the number of steps until the panic, 0 for no panic.
	panicIn int
}

func (p *panicking) Watch(f func(step int) error) {
	p.Session.Watch(func(step int) error {
		if p.panicIn--; p.panicIn == 0 {
			panic("a bug in a command")
		}
		return f(step)
	})
}

// bugKeys returns keys that make the program panic: F5 in Update, F6 in View, F7 in a command of
// Bubble Tea, F8 in a command of a batch, and F9 in the seventh step of a command of the session.
func bugKeys(p *panicking) []Binding {
	bug := func(*Model) { panic("a bug in Update") }
	cmd := func() tea.Msg { panic("a bug in a Cmd") }
	key := func(k string, do Action) Binding {
		return Binding{ID: keyaction.Redraw, keys: []string{k}, Does: "break", Do: do}
	}
	return []Binding{
		key("f5", bug),
		key("f6", func(m *Model) { m.Overlay = faulty{inShow: true} }),
		key("f7", func(m *Model) { m.Async(cmd) }),
		key("f8", func(m *Model) {
			m.Async(tea.Batch(tea.Tick(time.Millisecond, func(time.Time) tea.Msg { return nil }), cmd))
		}),
		key("f9", func(m *Model) { p.panicIn = 7; m.Run("tick all 9") }),
	}
}

// TestAPanicRestoresTheTerminalAndSavesTheSession makes the program panic in a terminal after a
// put, and replays the saved session.
func TestAPanicRestoresTheTerminalAndSavesTheSession(t *testing.T) {
	panics := map[string]struct{ key, bug string }{
		"in Update":                  {"\x1b[15~", "a bug in Update"},
		"in View":                    {"\x1b[17~", "a bug in View"},
		"in a Cmd":                   {"\x1b[18~", "a bug in a Cmd"},
		"in a Cmd of a batch":        {"\x1b[19~", "a bug in a Cmd"},
		"in the middle of a command": {"\x1b[20~", "a bug in a command"},
	}
	for _, name := range labtest.Sample(slices.Sorted(maps.Keys(panics)), 2) {
		tt := panics[name]
		t.Run(name, func(t *testing.T) {
			t.Setenv("TMPDIR", t.TempDir())
			tm := screentest.InTerminal(t, screentest.Program("buggy"))
			tm.Wait("n1 ▪ follower")
			tm.TypeKeys(":until leader != 0\r")
			tm.Wait("★ leader")
			tm.TypeKeys("p\r\r")
			tm.Wait("put x=1")
			tm.TypeKeys("S")
			tm.Wait("kv        x=1")
			tm.TypeKeys(tt.key)
			code, output := tm.Exit()
			if code != 70 || !strings.Contains(output, tt.bug) {
				t.Fatalf("the exit status is %d, want 70; the program wrote %q, want %q", code, output, tt.bug)
			}
			checkCrashFiles(t, output, tt.bug)
		})
	}
}

// checkCrashFiles checks the stack trace and the saved session. output is the last output of the
// program, which names the two files. bug is the text of the panic.
func checkCrashFiles(t *testing.T, output, bug string) {
	t.Helper()
	text, err := os.ReadFile(regexp.MustCompile(`\S+/raftviz-crash-\d+\.txt`).FindString(output))
	if err != nil {
		t.Fatal(err)
	}
	trace := string(text)
	for _, want := range []string{bug, `goroutine \d+`, `/crash\w*_test\.go:\d+`, "seed 42, step \\d+ of \\d+ in main"} {
		if !regexp.MustCompile(want).MatchString(trace) {
			t.Errorf("the stack trace has no %q:\n%s", want, trace)
		}
	}
	file := regexp.MustCompile(`\S+/raftviz-crash-\d+\.raft`).FindString(output)
	checkReplays(t, file, bug == "a bug in a command")
}

// checkReplays replays a saved session with the command load, with raftviz run, and with raftviz
// --script. inCommand is set if the session panicked in the middle of its last command. The file
// then has the steps that this command had made.
func checkReplays(t *testing.T, file string, inCommand bool) {
	t.Helper()
	s := session.New("")
	defer s.Close()
	if output, err := s.Do("load " + file); err != nil || !strings.Contains(say.English(output), "the replay ended in the same state") {
		t.Fatalf("load says %q, %v", output, err)
	}
	v := s.View()
	if x, _ := v.Node(v.Leader()).KV.Get("x"); x != "1" {
		t.Errorf("the leader has x=%q, want 1", x)
	}
	if last := s.Lab().Commands()[len(s.Lab().Commands())-1]; (last == "first 7 tick all 9") != inCommand {
		t.Errorf("the last command is %q; the panic was in the middle of a command: %v", last, inCommand)
	}
	lines, err := script.Open(file, nil)
	if err != nil {
		t.Fatal(err)
	}
	other := session.New("")
	defer other.Close()
	var out strings.Builder
	if err := transcript.Run(context.Background(), lines, other, &out, transcript.Trace); err != nil || other.Lab().Len() != s.Lab().Len() {
		t.Errorf("raftviz run makes %d steps, load makes %d (%v)", other.Lab().Len(), s.Lab().Len(), err)
	}
	saved, err := Options{Script: file}.readScript()
	if err != nil {
		t.Fatal(err)
	}
	start := Options{}.lines(saved)
	if shown := open(t, 80, 24, start...); shown.M.Viewer.Len() != s.Lab().Len() {
		t.Errorf("--script shows %d steps, load makes %d", shown.M.Viewer.Len(), s.Lab().Len())
	}
}
