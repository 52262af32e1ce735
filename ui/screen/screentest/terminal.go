//go:build unix

package screentest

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

// Terminal is a program in a pseudo terminal.
type Terminal struct {
	T   testing.TB
	Cmd *exec.Cmd
	// tty is the side of the user, who types and reads. own is the side of the program.
	tty, own *os.File
	// before has the settings of the terminal before the program has started.
	before *term.State
	// Ended is closed when the program has ended. read is closed when all of its output was read.
	Ended, read chan struct{}
	// waited is the number of bytes of the output that the test has already waited for.
	waited  int
	replies string

	mu sync.Mutex
	// output is all output of the program.
	output []byte
}

// InTerminal starts a program in a terminal of 120x40 cells.
func InTerminal(t testing.TB, cmd *exec.Cmd) *Terminal {
	t.Helper()
	return InTerminalOf(t, cmd, pty.Winsize{Rows: 40, Cols: 120})
}

func InTerminalOf(t testing.TB, cmd *exec.Cmd, size pty.Winsize) *Terminal {
	t.Helper()
	return InReplyingTerminal(t, cmd, size, UsualWidths)
}

// These are replies of xterm: with its defaults, with -cjk_width, and with LANG=C.
const (
	White       = "\x1b]11;rgb:ffff/ffff/ffff\a"
	UsualWidths = "\x1b[2;7R"
	WideSigns   = "\x1b[2;9R"
	NoUTF8      = "\x1b[2;11R"
)

// InReplyingTerminal starts a program in a terminal that sends the replies when it is asked for the cursor's position.
func InReplyingTerminal(t testing.TB, cmd *exec.Cmd, size pty.Winsize, replies string) *Terminal {
	t.Helper()
	tty, own, err := pty.Open()
	if errors.Is(err, fs.ErrNotExist) {
		t.Skip("this machine has no pseudo terminals: ", err)
	}
	if err != nil {
		t.Fatal(err)
	}
	tm := &Terminal{T: t, Cmd: cmd, tty: tty, own: own, replies: replies, Ended: make(chan struct{}), read: make(chan struct{})}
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
		defer close(tm.Ended)
		_ = cmd.Wait()
	}()
	t.Cleanup(func() {
		_ = cmd.Process.Kill()
		_ = tty.Close()
	})
	return tm
}

// readOutput collects the output until the terminal is closed.
func (tm *Terminal) readOutput() {
	defer close(tm.read)
	buf := make([]byte, 4096)
	for {
		n, err := tm.tty.Read(buf)
		tm.mu.Lock()
		tm.output = append(tm.output, buf[:n]...)
		tm.mu.Unlock()
		if bytes.Contains(buf[:n], []byte("\x1b[6n")) {
			_, _ = tm.tty.WriteString(tm.replies)
		}
		if err != nil {
			return
		}
	}
}

// TypeKeys types keys, as the bytes that a terminal sends for them.
func (tm *Terminal) TypeKeys(keys string) {
	tm.T.Helper()
	if _, err := tm.tty.WriteString(keys); err != nil {
		tm.T.Fatal(err)
	}
}

// NewOutput returns the output since the last wait.
func (tm *Terminal) NewOutput() string {
	tm.mu.Lock()
	defer tm.mu.Unlock()
	return string(tm.output[tm.waited:])
}

// TakeOutput is NewOutput, but the next wait ignores this output.
func (tm *Terminal) TakeOutput() string {
	output := tm.NewOutput()
	tm.waited += len(output)
	return output
}

// Wait waits until the output since the last wait has the text.
func (tm *Terminal) Wait(text string) {
	tm.T.Helper()
	tm.Poll(text, 10*time.Millisecond)
}

// Poll is wait with another interval. A benchmark needs a short one.
func (tm *Terminal) Poll(text string, interval time.Duration) {
	tm.T.Helper()
	for deadline := time.Now().Add(WaitLimit); time.Now().Before(deadline); time.Sleep(interval) {
		if output := tm.NewOutput(); strings.Contains(ansi.Strip(output), text) {
			tm.waited += len(output)
			return
		}
	}
	tm.T.Fatalf("the program has not written %q, but\n%s", text, tm.NewOutput())
}

// Exit waits until the program ends, and returns its status and the output since the last wait. It
// fails if the terminal is not restored.
func (tm *Terminal) Exit() (code int, output string) {
	tm.T.Helper()
	select {
	case <-tm.Ended:
	case <-time.After(WaitLimit):
		tm.T.Fatal("the program does not end")
	}
	tm.CheckSettings()
	_ = tm.own.Close()
	<-tm.read
	tm.CheckModes()
	return tm.Cmd.ProcessState.ExitCode(), tm.NewOutput()
}

// CheckSettings fails unless the terminal has the same settings as before the program.
func (tm *Terminal) CheckSettings() {
	tm.T.Helper()
	if now, err := term.GetState(tm.own.Fd()); err != nil || !reflect.DeepEqual(now, tm.before) {
		tm.T.Errorf("the settings of the terminal are %+v (%v), want %+v as before", now, err, tm.before)
	}
}

// CheckModes fails unless the program has restored all modes that it has changed.
func (tm *Terminal) CheckModes() {
	tm.T.Helper()
	if changed := tm.Modes().Changed(); changed != "" {
		tm.T.Errorf("the program leaves the terminal with %s", changed)
	}
}

// Modes returns the modes that the program has set or reset up to now.
func (tm *Terminal) Modes() Modes {
	tm.mu.Lock()
	defer tm.mu.Unlock()
	return ModesAfter(string(tm.output))
}

// Modes has the private modes of a terminal that some output has set or reset, by number.
type Modes map[string]terminalMode

// terminalMode is the state of a mode: whether it is on now, and whether it was on at any time.
type terminalMode struct{ on, EverOn bool }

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

// ModesAfter returns the modes after an output.
func ModesAfter(output string) Modes {
	m := Modes{}
	for _, set := range setMode.FindAllStringSubmatch(output, -1) {
		for number := range strings.SplitSeq(set[1], ";") {
			on := set[2] == "h"
			m[number] = terminalMode{on: on, EverOn: on || m[number].EverOn}
		}
	}
	return m
}

// Changed returns the names of the modes that are not restored, "" for none.
func (m Modes) Changed() string {
	var names []string
	for _, r := range restorable {
		if now, ok := m[r.number]; ok && now.on != r.on {
			names = append(names, r.name)
		}
	}
	return strings.Join(names, ", ")
}
