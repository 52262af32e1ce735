// Package screentest is the harness for the tests of screens, lessons, classes and pictures. A Driver runs screens in the
// test, and a Terminal runs a program in a pseudo terminal.
//
// The tests of package screen use it too, so it cannot import that package.
package screentest

import (
	"strings"
	"testing"
	"time"

	tea "github.com/charmbracelet/bubbletea"

	"raftviz/ui/frame"
	"raftviz/ui/screen/cmdrunner"
)

// WaitLimit is how long a test waits for a condition before it fails.
const WaitLimit = 20 * time.Second

// Model stands for *screen.Model.
type Model interface {
	View() string
	Layout() frame.Layout
	Close() error
}

// Probe stands for *screen.Probe.
type Probe[M Model] interface {
	tea.Model
	Top() M
	All() []M
	SetMaxWait(time.Duration)
	Idle() bool
	EndMotion()
	PlayerTimer() (tea.Msg, time.Duration)
	OpenPrompt(text string)
	UnsuppliedKeys() []string
	Drawn() *frame.Frame
	TopStatus() frame.Status
	Plays() bool
}

// Driver gives messages to the screens of one user. Its methods return when the visible screen is idle.
type Driver[M Model] struct {
	Probe[M]
	T testing.TB
	// M is the visible screen.
	M M
}

// New returns a driver for screens that have got no message yet. They close at the end of the test.
func New[M Model](t testing.TB, p Probe[M]) *Driver[M] {
	t.Cleanup(func() {
		for _, m := range p.All() {
			_ = m.Close()
		}
	})
	return &Driver[M]{Probe: p, T: t, M: p.Top()}
}

// Open starts screens in a terminal of w by h cells. open is the method Probe of their screen.Options.
func Open[M Model, P Probe[M]](t testing.TB, w, h int, open func() (P, error)) *Driver[M] {
	t.Helper()
	p, err := open()
	if err != nil {
		t.Fatal(err)
	}
	d := New[M](t, p)
	d.Resize(w, h)
	return d
}

// Resize sets the size of the terminal.
func (d *Driver[M]) Resize(w, h int) { d.Send(tea.WindowSizeMsg{Width: w, Height: h}) }

// Send sends a message, and waits until the commands that it starts have ended.
func (d *Driver[M]) Send(msg tea.Msg) {
	_, cmd := d.Update(msg)
	d.Wait(cmd)
}

// Wait runs a command of Bubble Tea, and handles the messages that follow until the screen is idle.
func (d *Driver[M]) Wait(cmd tea.Cmd) {
	msgs := make(chan tea.Msg, 100)
	Perform(cmd, msgs)
	d.WaitUntilIdle(msgs)
}

// WaitUntilIdle handles messages until no command line, lookup or search runs. Then the screen shows a still picture.
func (d *Driver[M]) WaitUntilIdle(msgs chan tea.Msg) {
	for d.M = d.Top(); !d.Idle(); d.M = d.Top() {
		_, cmd := d.Update(<-msgs)
		Perform(cmd, msgs)
	}
	d.EndMotion()
}

// PlayNext lets the timer of the player fire at once. It returns how long a user would have waited.
func (d *Driver[M]) PlayNext() time.Duration {
	due, wait := d.PlayerTimer()
	d.Send(due)
	return wait
}

// PlayToTheEnd runs the steps of a lab that plays, without waiting for its timers, until it pauses.
func (d *Driver[M]) PlayToTheEnd() {
	d.T.Helper()
	for range 1000 {
		if !d.Plays() {
			return
		}
		d.PlayNext()
	}
	d.T.Fatal("the cluster does not pause")
}

// Press presses keys. Each argument is the name of a key, or a text to type.
func (d *Driver[M]) Press(keys ...string) {
	d.T.Helper()
	for _, k := range KeyPresses(keys...) {
		d.Send(k)
	}
}

// Do types command lines and runs them. It fails if one of them fails.
func (d *Driver[M]) Do(lines ...string) {
	d.T.Helper()
	for _, line := range lines {
		d.Press(":", line, "enter")
		if d.TopStatus().Error {
			d.T.Fatalf("%s: %s", line, d.TopStatus().Note)
		}
	}
}

// Shows fails unless all of the texts are on the screen.
func (d *Driver[M]) Shows(texts ...string) {
	d.T.Helper()
	got := d.M.View()
	for _, text := range texts {
		if !strings.Contains(got, text) {
			d.T.Fatalf("the screen has no %q:\n%s", text, got)
		}
	}
}

// Lacks fails if one of the texts is on the screen.
func (d *Driver[M]) Lacks(texts ...string) {
	d.T.Helper()
	for _, text := range texts {
		if got := d.M.View(); strings.Contains(got, text) {
			d.T.Fatalf("the screen has %q:\n%s", text, got)
		}
	}
}

// Status fails unless the status row shows this command line, and a note that contains this text.
func (d *Driver[M]) Status(line, note string) {
	d.T.Helper()
	if st := d.TopStatus(); st.Line != line || !strings.Contains(st.Note, note) {
		d.T.Fatalf("the status is %q, %q; want %q, %q", st.Line, st.Note, line, note)
	}
}

// Perform starts a command in the background as Bubble Tea does, and sends its messages to msgs.
// nil is allowed.
func Perform(cmd tea.Cmd, msgs chan<- tea.Msg) {
	if cmd == nil {
		return
	}
	go func() {
		switch msg := cmd().(type) {
		case tea.BatchMsg:
			for _, c := range msg {
				Perform(c, msgs)
			}
		default:
			msgs <- msg
		}
	}()
}

// UseCrashDir makes crashes leave their files in a directory of the test, which must not be parallel.
func UseCrashDir(t *testing.T) {
	before := cmdrunner.CrashDir
	cmdrunner.CrashDir = t.TempDir()
	t.Cleanup(func() { cmdrunner.CrashDir = before })
}
