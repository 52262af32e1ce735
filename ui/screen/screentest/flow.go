package screentest

import (
	"strings"
	"testing"
	"time"

	tea "github.com/charmbracelet/bubbletea"
	"github.com/charmbracelet/x/ansi"
	"github.com/charmbracelet/x/exp/teatest"
)

// Flow runs screens in a program of Bubble Tea, with its timers, and types keys as a user does.
type Flow struct {
	t  *testing.T
	tm *teatest.TestModel
}

// StartFlow starts the program in a terminal of w by h cells. The screens close at the end of the test.
func StartFlow[M Model](t *testing.T, w, h int, p Probe[M]) *Flow {
	fl := &Flow{t, teatest.NewTestModel(t, New(t, p).Probe, teatest.WithInitialTermSize(w, h))}
	t.Cleanup(fl.Stop)
	return fl
}

// Send sends a message to the program.
func (fl *Flow) Send(msg tea.Msg) { fl.tm.Send(msg) }

// Press presses keys. Each argument is the name of a key, or a text to type.
func (fl *Flow) Press(keys ...string) {
	for _, k := range KeyPresses(keys...) {
		fl.tm.Send(k)
	}
}

// WaitFor waits until the output since the last WaitFor has a text.
func (fl *Flow) WaitFor(text string) {
	fl.t.Helper()
	teatest.WaitFor(fl.t, fl.tm.Output(), func(written []byte) bool {
		return strings.Contains(ansi.Strip(string(written)), text)
	}, teatest.WithDuration(WaitLimit), teatest.WithCheckInterval(10*time.Millisecond))
}

// Stop ends the program after the keys that were pressed. Only then may the test read the screens.
func (fl *Flow) Stop() {
	fl.t.Helper()
	if err := fl.tm.Quit(); err != nil {
		fl.t.Fatal(err)
	}
	fl.WaitForEnd()
}

// WaitForEnd waits until the program has ended by itself.
func (fl *Flow) WaitForEnd() {
	fl.t.Helper()
	fl.tm.WaitFinished(fl.t, teatest.WithFinalTimeout(WaitLimit))
}
