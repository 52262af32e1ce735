//go:build unix

package screen

import (
	"bytes"
	"errors"
	"io/fs"
	"os"
	"os/exec"
	"reflect"
	"regexp"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/charmbracelet/x/ansi"
	"github.com/charmbracelet/x/term"
	"github.com/creack/pty"
)

// terminal is a program in a pseudo terminal.
type terminal struct {
	t   testing.TB
	cmd *exec.Cmd
	// tty is the side of the user, who types and reads. own is the side of the program.
	tty, own *os.File
	// before has the settings of the terminal before the program has started.
	before *term.State
	// ended is closed when the program has ended. read is closed when all of its output was read.
	ended, read chan struct{}
	// waited is the number of bytes of the output that the test has already waited for.
	waited int

	mu sync.Mutex
	// output is all output of the program.
	output []byte
}

// inTerminal starts a program in a terminal of 120x40 cells.
func inTerminal(t testing.TB, cmd *exec.Cmd) *terminal {
	t.Helper()
	return inTerminalOf(t, cmd, pty.Winsize{Rows: 40, Cols: 120})
}

func inTerminalOf(t testing.TB, cmd *exec.Cmd, size pty.Winsize) *terminal {
	t.Helper()
	tty, own, err := pty.Open()
	if errors.Is(err, fs.ErrNotExist) {
		t.Skip("this machine has no pseudo terminals: ", err)
	}
	if err != nil {
		t.Fatal(err)
	}
	tm := &terminal{t: t, cmd: cmd, tty: tty, own: own, ended: make(chan struct{}), read: make(chan struct{})}
	if err := pty.Setsize(tty, &size); err != nil {
		t.Fatal(err)
	}
	if tm.before, err = term.GetState(own.Fd()); err != nil {
		t.Fatal(err)
	}
	cmd.Stdin, cmd.Stdout, cmd.Stderr = own, own, own
	cmd.SysProcAttr = &syscall.SysProcAttr{Setsid: true, Setctty: true}
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	go tm.readOutput()
	go func() {
		defer close(tm.ended)
		_ = cmd.Wait()
	}()
	t.Cleanup(func() {
		_ = cmd.Process.Kill()
		_ = tty.Close()
	})
	return tm
}

// readOutput collects the output until the terminal is closed.
func (tm *terminal) readOutput() {
	defer close(tm.read)
	buf := make([]byte, 4096)
	for {
		n, err := tm.tty.Read(buf)
		tm.mu.Lock()
		tm.output = append(tm.output, buf[:n]...)
		tm.mu.Unlock()
		// A program that asks for the colours also asks for the cursor's position, and waits for that answer.
		if bytes.Contains(buf[:n], []byte("\x1b[6n")) {
			_, _ = tm.tty.WriteString("\x1b[1;1R")
		}
		if err != nil {
			return
		}
	}
}

// typeKeys types keys, as the bytes that a terminal sends for them.
func (tm *terminal) typeKeys(keys string) {
	tm.t.Helper()
	if _, err := tm.tty.WriteString(keys); err != nil {
		tm.t.Fatal(err)
	}
}

// newOutput returns the output since the last wait.
func (tm *terminal) newOutput() string {
	tm.mu.Lock()
	defer tm.mu.Unlock()
	return string(tm.output[tm.waited:])
}

// skipOutput makes the next wait ignore the output up to now.
func (tm *terminal) skipOutput() { tm.waited += len(tm.newOutput()) }

// wait waits until the output since the last wait has the text.
func (tm *terminal) wait(text string) {
	tm.t.Helper()
	tm.poll(text, 10*time.Millisecond)
}

// poll is wait with another interval. A benchmark needs a short one.
func (tm *terminal) poll(text string, interval time.Duration) {
	tm.t.Helper()
	for deadline := time.Now().Add(waitLimit); time.Now().Before(deadline); time.Sleep(interval) {
		if output := tm.newOutput(); strings.Contains(ansi.Strip(output), text) {
			tm.waited += len(output)
			return
		}
	}
	tm.t.Fatalf("the program has not written %q, but\n%s", text, tm.newOutput())
}

// exit waits until the program ends, and returns its status and the output since the last wait. It
// fails if the terminal is not restored.
func (tm *terminal) exit() (code int, output string) {
	tm.t.Helper()
	select {
	case <-tm.ended:
	case <-time.After(waitLimit):
		tm.t.Fatal("the program does not end")
	}
	tm.checkSettings()
	_ = tm.own.Close()
	<-tm.read
	tm.checkModes()
	return tm.cmd.ProcessState.ExitCode(), tm.newOutput()
}

// checkSettings fails unless the terminal has the same settings as before the program.
func (tm *terminal) checkSettings() {
	tm.t.Helper()
	if now, err := term.GetState(tm.own.Fd()); err != nil || !reflect.DeepEqual(now, tm.before) {
		tm.t.Errorf("the settings of the terminal are %+v (%v), want %+v as before", now, err, tm.before)
	}
}

// checkModes fails unless the program has restored all modes that it has changed.
func (tm *terminal) checkModes() {
	tm.t.Helper()
	if changed := tm.modes().changed(); changed != "" {
		tm.t.Errorf("the program leaves the terminal with %s", changed)
	}
}

// modes returns the modes that the program has set or reset up to now.
func (tm *terminal) modes() modes {
	tm.mu.Lock()
	defer tm.mu.Unlock()
	return modesAfter(string(tm.output))
}

// modes has the private modes of a terminal that some output has set or reset, by number.
type modes map[string]terminalMode

// terminalMode is the state of a mode: whether it is on now, and whether it was on at any time.
type terminalMode struct{ on, everOn bool }

// restorable has the modes that a program must restore, with their state before the program. name
// describes the other state.
var restorable = []struct {
	number, name string
	on           bool
}{
	{"1049", "the alternate screen", false}, {"25", "a hidden cursor", true}, {"1000", "mouse clicks", false},
	{"1002", "mouse drags", false}, {"1003", "mouse motion", false}, {"1006", "SGR mouse positions", false},
	{"2004", "bracketed paste", false}, {"1004", "focus events", false},
}

var setMode = regexp.MustCompile(`\x1b\[\?([0-9;]+)([hl])`)

// modesAfter returns the modes after an output.
func modesAfter(output string) modes {
	m := modes{}
	for _, set := range setMode.FindAllStringSubmatch(output, -1) {
		for number := range strings.SplitSeq(set[1], ";") {
			on := set[2] == "h"
			m[number] = terminalMode{on: on, everOn: on || m[number].everOn}
		}
	}
	return m
}

// changed returns the names of the modes that are not restored, "" for none.
func (m modes) changed() string {
	var names []string
	for _, r := range restorable {
		if now, ok := m[r.number]; ok && now.on != r.on {
			names = append(names, r.name)
		}
	}
	return strings.Join(names, ", ")
}

func TestModesAreReadFromTheOutput(t *testing.T) {
	set := "\x1b[?1049h\x1b[?25l\x1b[?1002;1006hx\x1b[1;2H"
	if got := modesAfter(set).changed(); got != "the alternate screen, a hidden cursor, mouse drags, SGR mouse positions" {
		t.Errorf("the changed modes are %q", got)
	}
	reset := "\x1b[?1002l\x1b[?1006l\x1b[?25h\x1b[?1049l"
	if got := modesAfter(set + reset).changed(); got != "" {
		t.Errorf("after the reset, the changed modes are %q", got)
	}
}
