package screen

import (
	"context"
	"time"

	tea "github.com/charmbracelet/bubbletea"

	"raftviz/cluster/command"
	"raftviz/ui/screen/cmdrunner"
	"raftviz/ui/screen/keyaction"
)

// This file lets a screen ask to open another one, or to be closed. Screens does that after the update.

// isDisposable reports whether the user loses nothing with a screen, because they can open it again as it is.
func (m *Model) isDisposable() bool {
	return m.mode.Traits().Reopens && !m.Work.WouldBeLost(m) && m.Viewer.State().Task.Moves == 0
}

// Open opens another screen above this one, after this update. It has the same user, so Open ignores the fields about them.
func (s *stacked) Open(o Options) { s.wants = &o }

// leave returns to the screen below this one. Without one, it ends the program.
func (m *Model) leave() {
	if m.Below != nil {
		m.left = true
	} else {
		m.End()
	}
}

// End ends the program. The program of a guest goes on, and only the connection ends, unless it has no cluster.
func (m *Model) End() {
	if m.failure == nil {
		m.role.End(m)
	} else {
		m.Async(tea.Quit)
	}
}

// Interrupt is End for ctrl-c. The user's unsaved work is then rescued. A page cannot rescue it, and asks instead.
func (m *Model) Interrupt() {
	if InPage && m.Work.anyWouldBeLost(m) {
		askToQuit(m)
		return
	}
	m.interrupted = true
	m.End()
}

// Prepare reads in the background what a screen needs, and then opens that screen. If the user stops
// it, or if there is an error, the user stays where they are. line is shown meanwhile.
func (m *Model) Prepare(line string, read func(context.Context) (Options, error)) {
	m.WorkThen(line, func(ctx context.Context) (Action, error) {
		o, err := read(ctx)
		return func(m *Model) { m.Open(o) }, err
	})
}

// WorkThen is prepare for any work in the background. The action that it returns follows in an update.
func (m *Model) WorkThen(line string, work func(context.Context) (Action, error)) {
	if m.Status.Refuse(WhyBusy(&m.State)) {
		return
	}
	m.Pause()
	ctx, cancel := context.WithCancel(context.Background())
	run := &running{line: command.Line{Text: line}, began: time.Now(), cancel: cancel}
	m.running = run
	m.Engine.SetReplay(nil)
	m.stillRunning(run)
	m.Async(func() tea.Msg {
		defer cancel()
		then, err := work(ctx)
		return func() {
			m.running = nil
			if run.stopping {
				err = cmdrunner.ErrStopped
			}
			if err != nil {
				m.Status.SetEcho(run.line.Text)
				m.Fail(Outcome{Outcome: cmdrunner.Outcome{Line: run.line, Err: err}}, 0)
				return
			}
			rest := m.Status.Current()
			rest.Line, rest.Note = "", ""
			m.Status.Show(rest)
			then(m)
		}
	})
}

func openHome(m *Model) { m.Keys.Row(keyaction.HomeScreen).Do(m) }

// CloseHome returns to the screen that the home screen covers.
func CloseHome(m *Model) {
	h := m.Home
	m.Home, m.Overlay = nil, nil
	m.Status.Show(h.Status)
	if h.AtStart {
		m.Mode().Welcome(m)
	}
}

// FindScreen returns m, or the first screen below it that matches. It returns nil if there is none, or if the user would
// lose something with the screens above it.
func FindScreen(m *Model, matches func(*Model) bool) *Model {
	for ; m != nil; m = m.Below {
		if matches(m) {
			return m
		}
		if !m.isDisposable() {
			break
		}
	}
	return nil
}

// ReturnTo returns the action that shows the cluster of a screen, and closes the screens above it.
func ReturnTo(own *Model) Action {
	return func(m *Model) {
		leaveUpTo(m, own)
		if own.Home != nil {
			CloseHome(own)
		}
	}
}

// leaveUpTo closes a screen and those below it, down to one that stays.
func leaveUpTo(m, stays *Model) {
	for ; m != stays; m = m.Below {
		m.leave()
	}
}

// LeaveForBelow closes the screen that the home screen covers, and shows the one below it.
func LeaveForBelow(m *Model) {
	CloseHome(m)
	if m.Below.Home != nil {
		CloseHome(m.Below)
	}
	Quit(m)
}
