package screen

import (
	"strings"
	"testing"
	"time"

	tea "github.com/charmbracelet/bubbletea"

	"raftviz/cluster/say"
	"raftviz/cluster/session"
	"raftviz/ui/grid"
	"raftviz/ui/screen/screentest"
)

// unopened returns screens that do not know the size of their terminal yet.
func unopened(t *testing.T, o Options) *screen {
	t.Helper()
	t.Setenv("XDG_STATE_HOME", t.TempDir())
	o.Lessons = TestLessons
	p, err := withTools(o).Probe()
	if err != nil {
		t.Fatal(err)
	}
	return &screen{screentest.New[*Model](t, p)}
}

// typeEarly sends keys, and does not wait for their commands.
func (s *screen) typeEarly(keys ...tea.KeyMsg) {
	for _, k := range keys {
		s.Update(k)
	}
}

// cookedEnter is what a terminal makes of enter before a program has set its raw mode.
var cookedEnter = tea.KeyMsg{Type: tea.KeyCtrlJ}

func TestEarlyKeysRunInOrder(t *testing.T) {
	s := unopened(t, Options{})
	s.typeEarly(screentest.Runes(":note"), screentest.Runes(" "), screentest.Runes("one"), cookedEnter, screentest.Runes("Sc:no"))
	s.Resize(80, 24)
	s.ranCommands("note one", "settle", "crash "+s.M.Viewer.View().Word(s.M.Viewer.Selected()))
	if got := s.inputValue(); got != "no" {
		t.Errorf("the prompt has %q", got)
	}
}

func TestEarlyKeysGoOnOnTheScreenThatTheyOpen(t *testing.T) {
	s := unopened(t, Options{Home: true})
	s.typeEarly(cookedEnter, screentest.Runes("2"))
	s.Resize(80, 24)
	if s.M.Below == nil || s.M.Viewer.ViewName() != "ready" {
		t.Errorf("want view 2 of the example, got\n%s", s.M.View())
	}
}

// announced is a held session that closes begun when its held command has begun.
type announced struct {
	held
	begun chan struct{}
}

func (a announced) Do(line string, options ...session.Option) (say.Sayer, error) {
	if strings.HasPrefix(line, "held ") {
		close(a.begun)
	}
	return a.held.Do(line, options...)
}

// startHeld returns screens with the early keys "S", whose start script waits until the test calls end.
func startHeld(t *testing.T) (s *screen, end func()) {
	d := announced{held{session.New(""), make(chan struct{})}, make(chan struct{})}
	s = &screen{screentest.New[*Model](t, probeOf(modelWithTools(d, grid.Plain(), "cluster seed=1", "held note first")))}
	s.typeEarly(screentest.Runes("S"))
	s.SetMaxWait(0)
	msgs := make(chan tea.Msg, 100)
	for msg := tea.Msg(tea.WindowSizeMsg{Width: 80, Height: 24}); ; msg = <-msgs {
		_, cmd := s.Update(msg)
		screentest.Perform(cmd, msgs)
		if s.M.running != nil && s.M.running.line.Text == "held note first" {
			break
		}
	}
	<-d.begun
	s.SetMaxWait(time.Minute)
	return s, func() {
		close(d.letGo)
		s.WaitUntilIdle(msgs)
	}
}

func TestLaterKeysDoNotOvertakeEarlyKeys(t *testing.T) {
	s, end := startHeld(t)
	s.typeEarly(screentest.KeyPresses(":note last", "enter")...)
	end()
	s.ranCommands("note first", "settle", "note last")
}

func TestEscDiscardsEarlyKeysThatWaitForACommand(t *testing.T) {
	s, end := startHeld(t)
	s.typeEarly(screentest.KeyPresses("esc")...)
	end()
	s.Press(":note last", "enter")
	s.ranCommands("first 1 note first", "note last")
}

func TestCtrlCDoesNotWaitBehindEarlyKeys(t *testing.T) {
	s, end := startHeld(t)
	defer end()
	if s.typeEarly(screentest.KeyPresses("ctrl+c")...); !s.M.interrupted {
		t.Error("the program goes on")
	}
}

func TestEarlyKeysAreLimited(t *testing.T) {
	var e earlyKeys
	m := unopened(t, Options{}).M
	e.hold(m, screentest.Pasted(strings.Repeat("x", maxEarlyCharacters-2)))
	e.hold(m, screentest.Runes("abc"))
	if len(e.keys) != 3 {
		t.Errorf("%d keys wait, want the pasted text, a and b", len(e.keys))
	}
}
