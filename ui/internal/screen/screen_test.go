package screen

import (
	"errors"
	"strings"
	"testing"
	"time"

	tea "github.com/charmbracelet/bubbletea"

	"raftviz/cluster/session"
	"raftviz/ui/config"
	"raftviz/ui/frametest"
	"raftviz/ui/grid"
	"raftviz/ui/internal/engine"
	"raftviz/ui/scene"
)

// waitLimit is how long a test waits for a condition before it fails.
const waitLimit = 20 * time.Second

// screen drives a model without a terminal. It has its own cluster.
type screen struct {
	t testing.TB
	m *Model
}

// newScreen returns a screen whose updates wait for the end of every command.
func newScreen(t testing.TB, d engine.Driver, lines ...string) *screen {
	s := &screen{t, newModel(d, grid.Plain(), lines...)}
	s.m.Language, s.m.maxWait = frametest.Language, time.Minute
	t.Cleanup(func() { _ = s.m.engine.Close() })
	return s
}

// open returns a screen of w by h cells on which the program has run the lines. Without lines, it
// has a new cluster with seed 1.
func open(t testing.TB, w, h int, lines ...string) *screen {
	t.Helper()
	if len(lines) == 0 {
		lines = []string{"cluster seed=1"}
	}
	s := newScreen(t, session.New(""), lines...)
	s.send(tea.WindowSizeMsg{Width: w, Height: h})
	s.wait(s.m.Init())
	return s
}

// send sends a message to the model, and waits until the commands that it starts have ended.
func (s *screen) send(msg tea.Msg) {
	_, cmd := s.m.Update(msg)
	s.wait(cmd)
}

// wait runs a command of Bubble Tea, and handles the messages that follow until the model is idle.
func (s *screen) wait(cmd tea.Cmd) {
	msgs := make(chan tea.Msg, 100)
	perform(cmd, msgs)
	s.waitUntilIdle(msgs)
}

// waitUntilIdle handles messages until no command line, lookup or search runs.
func (s *screen) waitUntilIdle(msgs chan tea.Msg) {
	for s.m.running != nil || s.m.known.looking || s.m.found != nil && s.m.found.Done(s.m.trace.len) < 100 {
		_, cmd := s.m.Update(<-msgs)
		perform(cmd, msgs)
	}
	s.m.play.Motion.Stop() // tests read the still picture
	s.m.transit = transit{}
}

// perform starts a command in the background as Bubble Tea does, and sends its messages to msgs.
// nil is allowed.
func perform(cmd tea.Cmd, msgs chan<- tea.Msg) {
	if cmd == nil {
		return
	}
	go func() {
		switch msg := cmd().(type) {
		case tea.BatchMsg:
			for _, c := range msg {
				perform(c, msgs)
			}
		default:
			msgs <- msg
		}
	}()
}

// keyPresses returns the key presses for some keys. Each argument is the name of a key, or a text
// to type.
func keyPresses(keys ...string) (presses []tea.KeyMsg) {
	for _, k := range keys {
		if press := config.Press(k); press.Type != tea.KeyRunes || press.Alt {
			presses = append(presses, press)
			continue
		}
		for _, r := range k {
			presses = append(presses, config.Press(string(r)))
		}
	}
	return presses
}

// press presses keys. Each argument is the name of a key, or a text to type.
func (s *screen) press(keys ...string) {
	s.t.Helper()
	for _, k := range keyPresses(keys...) {
		s.send(k)
	}
}

// runes returns the single message for characters that arrive at once, because the user types fast.
func runes(text string) tea.KeyMsg {
	if text == " " {
		return tea.KeyMsg{Type: tea.KeySpace, Runes: []rune(text)}
	}
	return tea.KeyMsg{Type: tea.KeyRunes, Runes: []rune(text)}
}

// do types command lines and runs them. It fails if one of them fails.
func (s *screen) do(lines ...string) {
	s.t.Helper()
	for _, line := range lines {
		s.press(":", line, "enter")
		if s.m.status.Error {
			s.t.Fatalf("%s: %s", line, s.m.status.Note)
		}
	}
}

// textWidth returns the width of the text of a dialog, in columns.
func textWidth(m *Model) int {
	width, _ := scene.DialogText(m.width, m.height)
	return width
}

// shows fails unless all of the texts are on the screen.
func (s *screen) shows(texts ...string) {
	s.t.Helper()
	got := s.m.View()
	for _, text := range texts {
		if !strings.Contains(got, text) {
			s.t.Fatalf("the screen has no %q:\n%s", text, got)
		}
	}
}

// status fails unless the status row shows this command line, and a note that contains this text.
func (s *screen) status(line, note string) {
	s.t.Helper()
	if st := s.m.status; st.Line != line || !strings.Contains(st.Note, note) {
		s.t.Fatalf("the status is %q, %q; want %q, %q", st.Line, st.Note, line, note)
	}
}

// exitStatus returns the exit status of the program for an error.
func exitStatus(err error) int {
	var exit *ExitError
	if errors.As(err, &exit) {
		return exit.Code
	}
	return 1
}
