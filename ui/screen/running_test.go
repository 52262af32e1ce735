package screen

import (
	"errors"
	"strings"
	"testing"
	"time"

	tea "github.com/charmbracelet/bubbletea"

	"raftviz/cluster"
	"raftviz/cluster/say"
	"raftviz/cluster/session"
	"raftviz/ui/grid"
	"raftviz/ui/screen/cmdrunner"
	"raftviz/ui/screen/screentest"
)

// slow is a session with a command "wait", which runs until the user stops it or letGo is closed.
type slow struct {
	*session.Session
	started, letGo chan struct{}
	watch          func(step int) error
}

func newSlow() *slow {
	return &slow{Session: session.New(""), started: make(chan struct{}), letGo: make(chan struct{})}
}

func (s *slow) Watch(f func(step int) error) {
	s.watch = f
	s.Session.Watch(f)
}

func (s *slow) Do(line string, options ...session.Option) (say.Sayer, error) {
	if line != "wait" {
		return s.Session.Do(line, options...)
	}
	close(s.started)
	for {
		select {
		case <-s.letGo:
			return nil, nil
		default:
		}
		if _, err := s.Session.Do("tick all"); err != nil {
			return nil, err
		}
	}
}

// runAsync starts a command line and does not wait for its end. msgs receives the messages that
// follow.
func (s *screen) runAsync(line string) (msgs chan tea.Msg) {
	s.M.maxWait, s.M.deadline = 0, time.Time{}
	msgs = make(chan tea.Msg, 100)
	s.M.Run(line)
	screentest.Perform(s.M.TakeCmds(), msgs)
	return msgs
}

// waiting returns a screen on which the command "wait" runs and its progress is shown. msgs
// receives the messages that follow.
func waiting(t *testing.T) (s *screen, msgs chan tea.Msg) {
	t.Helper()
	d := newSlow()
	s = newScreen(t, d, "cluster seed=1")
	s.Send(tea.WindowSizeMsg{Width: 80, Height: 24})
	msgs = s.runAsync("wait")
	<-d.started
	_, cmd := s.M.Update(func() { s.M.stillRunning(s.M.running) })
	screentest.Perform(cmd, msgs)
	return s, msgs
}

func TestEscStopsALongCommand(t *testing.T) {
	s, msgs := waiting(t)
	s.Shows("running… step", "esc stop")
	s.M.Update(screentest.Runes("t"))
	s.Shows("a command is running")
	s.M.Update(screentest.Runes("?"))
	if s.M.Overlay == nil {
		t.Error("the help does not open while a command is running")
	}
	s.M.Update(tea.KeyMsg{Type: tea.KeyEsc})
	s.M.Update(tea.KeyMsg{Type: tea.KeyEsc})
	s.WaitUntilIdle(msgs)
	s.Status("wait", "stopped after")
	if got, want := s.M.Viewer.Step(s.M.Viewer.Newest()).View.Step, s.M.Engine.Snapshot().Lab.Len()-1; got != want {
		t.Errorf("the newest step on the screen is %d, want %d", got, want)
	}
}

func TestClosingTheEngineStopsALongCommand(t *testing.T) {
	s, _ := waiting(t)
	if err := s.M.Engine.Close(); err != nil {
		t.Error(err)
	}
}

func TestAnUpdateWaitsForTheEndOfAQuickCommand(t *testing.T) {
	s := open(t, 80, 24)
	s.M.Update(screentest.Runes("TTTh"))
	if s.M.Viewer.View().Tick != 3 || s.M.Viewer.Selected() != 2 {
		t.Errorf("after TTTh, the tick is %d and %v is selected; want tick 3 and n2", s.M.Viewer.View().Tick, s.M.Viewer.Selected())
	}
}

// The tests of slow commands rely on this, when they set maxWait to 0.
func TestAnUpdateWithoutTimeLeftTakesNoOutcome(t *testing.T) {
	ended := make(chan cmdrunner.Outcome, 1)
	ended <- cmdrunner.Outcome{Text: "tick all"}
	r := runner{deadline: time.Now()}
	for range 100 { // a select chooses at random
		if _, ok := r.awaitOutcome(ended); ok {
			t.Fatal("the update has taken the outcome after its deadline")
		}
	}
	r.deadline = time.Now().Add(screentest.WaitLimit)
	if out, ok := r.awaitOutcome(ended); !ok || out.Text != "tick all" {
		t.Errorf("a later update gets %q, %v; want the outcome", out.Text, ok)
	}
}

func TestSpeedSetsTheStepsOfAPlayTick(t *testing.T) {
	s := open(t, 80, 24)
	s.Press("P")
	s.Shows("▶ playing 1×")
	first := s.M.Viewer.Len()
	if first != 2 {
		t.Errorf("the lab has %d steps after P, want 2", first)
	}
	late := s.M.Player.Due(func() { s.M.Player.playSteps(s.M) })
	s.Press("P", "P")
	first = s.M.Viewer.Len()
	s.Send(late)
	if s.M.Viewer.Len() != first {
		t.Error("a late tick of a play that has ended makes a step")
	}
	s.Press("++++++++")
	s.Shows("64× is the limit")
	s.PlayNext()
	if got := s.M.Viewer.Len() - first; got != 16 {
		t.Errorf("a tick at 64× makes %d steps, want 16", got)
	}
	s.Press(" ")
	s.Shows("▮▮ paused 64×")
	s.PlayNext()
	if got := s.M.Viewer.Len() - first; got != 16 {
		t.Errorf("a tick makes %d steps while the lab is paused", got-16)
	}
}

func TestAFailedLineStopsTheScript(t *testing.T) {
	s := open(t, 80, 24, "cluster seed=7 nodes=5", "settle", "deliver #99", "tick all")
	s.Shows("seed 7", "n5")
	if st := s.M.Status.Current(); st.Line != "deliver #99" || !st.Error {
		t.Errorf("the status is %+v, want the error of deliver #99", st)
	}
}

// broken is a session whose commands fail with err, or panic if err is nil.
type broken struct {
	*session.Session
	err error
}

func (b broken) Do(string, ...session.Option) (say.Sayer, error) {
	if b.err == nil {
		panic("a bug in a command")
	}
	return nil, b.err
}

func (b broken) Lab() *cluster.Lab { return nil }

func TestAFailedFirstCommandEndsTheProgram(t *testing.T) {
	want := errors.New("no disk")
	m := modelWithTools(broken{session.New(""), want}, grid.Plain(), "cluster")
	if err := runModel(t, m, ""); !errors.Is(err, want) {
		t.Errorf("the program ends with %v, want %v", err, want)
	}
}

func TestQuitAsksWhileACommandMakesSteps(t *testing.T) {
	s, msgs := waiting(t)
	s.M.Update(screentest.Runes("q"))
	s.Shows("quit without saving?")
	s.M.Update(screentest.Runes("s"))
	if note := s.M.Frame().Dialog.Note; !strings.Contains(note, "a command is running") {
		t.Errorf("the menu says %q", note)
	}
	s.M.Update(tea.KeyMsg{Type: tea.KeyEsc}) // closes the menu
	s.M.Update(tea.KeyMsg{Type: tea.KeyEsc}) // stops the command
	s.WaitUntilIdle(msgs)
}
