package class

import (
	"io"
	"strings"
	"sync"
	"testing"
	"time"

	tea "github.com/charmbracelet/bubbletea"
	"github.com/charmbracelet/x/ansi"

	"raftviz/cluster/session"
	"raftviz/ui/frame"
	"raftviz/ui/screen"
	"raftviz/ui/screen/screentest"
)

// writerFunc is a function that gets the output for a terminal.
type writerFunc func(text string)

func (f writerFunc) Write(p []byte) (int, error) { f(string(p)); return len(p), nil }

func newTestSeat(t *testing.T, h *Hall) *Seat {
	s, err := h.NewSeat(GuestKey{}, screen.Appearance{}, Terminal{}, Return{})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(s.Close)
	return s
}

// showSeat connects a terminal, and waits until it shows the home screen. Then the terminal calls after. The channel gets
// the result of Show.
func showSeat(t *testing.T, s *Seat, after func()) <-chan error {
	t.Helper()
	keys, keyboard := io.Pipe()
	t.Cleanup(func() { keyboard.Close() })
	seen, ended := make(chan error, 1), make(chan error, 1)
	var once sync.Once
	screen := writerFunc(func(text string) {
		if strings.Contains(ansi.Strip(text), "Explore a cluster") {
			once.Do(func() { seen <- nil; after() })
		}
	})
	go func() { ended <- s.Show(t.Context(), Terminal{Keys: keys, Screen: screen, Width: 80, Height: 24}) }()
	_ = received(t, seen)
	return ended
}

func received(t *testing.T, c <-chan error) error {
	t.Helper()
	select {
	case err := <-c:
		return err
	case <-time.After(screentest.WaitLimit):
		t.Fatal("timeout")
		return nil
	}
}

func TestAFrozenTerminalBlocksNobody(t *testing.T) {
	t.Parallel()
	h := NewHall(1)
	s := newTestSeat(t, h)
	frozen := showSeat(t, s, func() { <-t.Context().Done() })
	s.Resize(100, 30) // one more frame
	showSeat(t, newTestSeat(t, h), func() {})
	showSeat(t, s, func() {})
	if err := received(t, frozen); err != nil {
		t.Error(err)
	}
}

// newSession gives a screen another session with a cluster, and returns it.
func newSession(m *screen.Model) *session.Session {
	_ = m.Close()
	s := session.ForGuest(screen.GuestLimits)
	_, _ = s.Do("cluster")
	m.Engine.Use(s)
	return s
}

// undrawable is a mode that panics when it is drawn.
type undrawable struct{ screen.Mode }

func (undrawable) Show(*screen.Model, *frame.Frame) { panic("a bug in View") }

// unclosable is a mode that panics when it is closed.
type unclosable struct{ screen.Mode }

func (unclosable) Close() error { panic("a bug in Close") }

func TestAPanicEndsOnlyTheScreenOfOneGuest(t *testing.T) {
	screentest.UseCrashDir(t)
	h := NewHall(1)
	other := newTestSeat(t, h)
	for name, bug := range map[string]func(m *screen.Model){
		"in Update": func(*screen.Model) { panic("a bug") },
		"in View":   func(m *screen.Model) { m.SwitchTo(undrawable{m.Mode()}) },
		"in a Cmd":  func(m *screen.Model) { m.Async(func() tea.Msg { panic("a bug") }) },
		"in a step": func(m *screen.Model) {
			newSession(m).Watch(func(int) error { panic("a bug") })
			m.Run("step")
		},
		"in a search": func(m *screen.Model) {
			newSession(m).Progress(func(int, int) error { panic("a bug") })
			m.Run("explore")
		},
		"while it closes": func(m *screen.Model) { m.SwitchTo(unclosable{m.Mode()}); panic("a bug") },
	} {
		s := newTestSeat(t, h)
		ended := showSeat(t, s, func() {})
		s.program.Send(func() { bug(s.screens.Top()) })
		if err := received(t, ended); err == nil || !strings.Contains(err.Error(), "a bug") {
			t.Errorf("after a panic %s, the screen ends with %v", name, err)
		}
		showSeat(t, other, func() {})
	}
}
