package screen

import (
	"io"
	"slices"
	"time"

	tea "github.com/charmbracelet/bubbletea"

	"raftviz/ui/frame"
	"raftviz/ui/grid"
)

// Probe lets package screentest run a user's screens without a terminal, and without waiting for timers. Only tests use it.
type Probe struct {
	*Screens
	// prepared has the screens that were visible so far.
	prepared map[*Model]bool
}

// Probe is Open for tests.
func (o Options) Probe() (*Probe, error) {
	m, err := o.Open()
	if err != nil {
		return nil, err
	}
	return probeOf(m), nil
}

func probeOf(m *Model) *Probe {
	p := &Probe{NewScreens(m), map[*Model]bool{}}
	p.prepare()
	return p
}

// prepare takes the colours and the clipboard from a new screen, and lets its updates wait for the end of their commands.
func (p *Probe) prepare() {
	if m := p.Top(); !p.prepared[m] {
		p.prepared[m] = true
		m.palette, m.clipboard, m.terminal, m.maxWait = grid.Plain(), nil, io.Discard, time.Minute
	}
}

func (p *Probe) Update(msg tea.Msg) (tea.Model, tea.Cmd) {
	_, cmd := p.Screens.Update(msg)
	p.prepare()
	return p, cmd
}

// SetMaxWait sets how long an update of the visible screen waits for its commands.
func (p *Probe) SetMaxWait(d time.Duration) { p.Top().maxWait = d }

// Idle reports whether the visible screen waits only for timers. It is false while any screen, even a covered one, runs a lookup.
func (p *Probe) Idle() bool {
	m := p.Top()
	searches := m.Viewer.Found() != nil && m.Viewer.Found().Done(m.Viewer.Len()) < 100
	readsCourse := m.Home != nil && !m.Home.IsLoaded()
	looksUp := slices.ContainsFunc(p.All(), func(m *Model) bool { return m.Lookups.IsRunning() })
	return !m.Busy() && !looksUp && !searches && !readsCourse
}

// EndMotion shows the still picture of the step.
func (p *Probe) EndMotion() {
	m := p.Top()
	m.Player.Motion.Stop()
	m.transit = transit{}
}

// PlayerTimer returns the message of the player's timer, and the time after which it would come.
func (p *Probe) PlayerTimer() (tea.Msg, time.Duration) {
	m := p.Top()
	return m.Player.Due(func() { m.Player.playSteps(m) }), m.Player.untilNextStep(m)
}

// OpenPrompt opens the prompt with a text, in place of any dialog or menu.
func (p *Probe) OpenPrompt(text string) { p.Top().OpenPrompt(text) }

// UnsuppliedKeys returns the names of the lesson's keys that have neither an action nor a refusal on the visible screen.
func (p *Probe) UnsuppliedKeys() (names []string) {
	m := p.Top()
	for _, b := range m.Keys.keys {
		if b.Place == OnLesson && b.Do == nil && b.WhyNot(&m.State) == "" {
			names = append(names, b.ID.Name())
		}
	}
	return names
}

// Drawn returns the frame of the visible screen, with the places of its items.
func (p *Probe) Drawn() *frame.Frame { return p.Top().Drawn() }

// TopStatus returns the status row of the visible screen.
func (p *Probe) TopStatus() frame.Status { return p.Top().Status.Current() }

// Plays reports whether the player of the visible screen is on.
func (p *Probe) Plays() bool { return p.Top().Player.On() }
