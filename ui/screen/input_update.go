package screen

import (
	"cmp"
	"io"
	"time"

	tea "github.com/charmbracelet/bubbletea"

	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/lessons/lessonstate"
	"raftviz/ui/screen/cmdrunner"
	"raftviz/ui/screen/display"
	"raftviz/ui/screen/player"
	"raftviz/ui/screen/status"
	"raftviz/ui/screen/terminput"
	"raftviz/ui/screen/viewer"
)

// This file has the loop of Bubble Tea: it makes a Model, and gives each message to the part that handles it.

// newModel returns a screen for a session. It runs the lines once the size of the terminal is
// known.
func newModel(d cmdrunner.Driver, palette *grid.Palette, lines ...string) *Model {
	m := &Model{user: user{role: localUser{}, palette: palette, terminal: io.Discard}, runner: runner{Engine: cmdrunner.New(d, yield), script: lines, maxWait: maxWait}}
	in := &m.Language
	lesson := func() *lessonstate.Walk { return m.mode.Lesson() }
	m.Viewer = viewer.New(in, &m.Player.Player, lesson, func() (realTime, copiesPlay bool) {
		t := m.mode.Traits()
		return t.RealTime, t.CopiesPlay
	})
	m.Keys, m.Status, m.Player.Speed = newKeymap(in), status.New(in), player.Normal
	m.SwitchTo(labMode{})
	return m
}

// Init is the first update, without a message.
func (m *Model) Init() tea.Cmd {
	explainASCII(m)
	_, cmd := m.Update(nil)
	return cmd
}

// Update handles a message. Then it looks up what the view needs, and searches more steps for the
// filter.
func (m *Model) Update(msg tea.Msg) (model tea.Model, cmd tea.Cmd) {
	model = m // also after a panic
	defer m.Crash.Guard()
	m.deadline = time.Now().Add(m.maxWait)
	before, typing := m.Viewer.At(), m.commandPrompt()
	m.route(msg)
	animate(m, before)
	m.start()
	runWaiting(m)
	m.keepPrompt(typing, msg)
	if m.Overlay == nil && m.Home != nil {
		m.Overlay = m.Home
	}
	m.mode.Update(m, msg)
	replaceStaleCaption(m)
	m.filterWait.searchMore(m)
	return m, m.TakeCmds()
}

// route gives a message to the part of the model that handles it.
func (m *Model) route(msg tea.Msg) {
	switch msg := msg.(type) {
	case tea.WindowSizeMsg:
		m.Width, m.Height = clampSize(msg.Width, msg.Height)
	case tea.KeyMsg:
		m.filterWait.awaited = nil
		m.Status.DropPassingTexts()
		if m.role.Accept(m, msg) {
			m.typed(msg)
		}
	case tea.MouseMsg:
		m.filterWait.awaited = nil
		if msg.Action == tea.MouseActionPress {
			m.SkipMotion()
			m.Status.DropPassingTexts()
		}
		m.pointer.handle(m, msg)
	case terminput.LongPaste:
		m.refuseInput(m.F("the pasted text is too long; at most %d KiB are allowed", msg.MaxBytes>>10))
	case terminput.Background, terminput.Widths:
		d := *m.display()
		d.Learn(msg)
		useDisplay(m, d)
	case display.Display:
		useDisplay(m, msg)
	case buttonPress:
		pressButton(m, string(msg))
	case tea.ResumeMsg:
		if !m.appearance.NoMouse {
			m.Async(tea.EnableMouseCellMotion)
		}
	case Action:
		msg(m)
	case func():
		msg()
	case Timer:
		msg()
	}
}

// clampSize returns the size to draw. A terminal that reports none, such as a serial line, gets the usual one.
func clampSize(w, h int) (int, int) {
	w, h = cmp.Or(w, frame.FullWidth), cmp.Or(h, frame.FullHeight)
	return min(max(w, 0), frame.MaxWidth), min(max(h, 0), frame.MaxHeight)
}

// View returns the screen for the terminal, "" before the first step.
func (m *Model) View() string {
	defer m.Crash.Guard()
	if m.Width == 0 || m.Viewer.Len() == 0 {
		return ""
	}
	text := m.draw().Render(m.palette)
	if m.appearance.lacksUTF8() {
		return display.MaskNonASCII(text)
	}
	return text
}
