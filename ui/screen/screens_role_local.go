package screen

import (
	"context"
	"os"

	tea "github.com/charmbracelet/bubbletea"

	"raftviz/cluster/session"
	"raftviz/ui/frame"
	"raftviz/ui/screen/display"
	"raftviz/ui/screen/player"
	"raftviz/walkthrough"
)

// localUser has all rights.
type localUser struct{}

// LocalUser returns the role of the user who has started the process, and is alone.
func LocalUser() Role { return localUser{} }

func (localUser) Rights() Rights {
	return Rights{Files: true, links: true, Solutions: true, suspend: true, motion: true, ShortestPicture: player.Frame, Screens: 50}
}

func (localUser) Display() display.Display { return LocalDisplay() }

func (localUser) NewSession(o Options) *session.Session {
	if o.Untrusted {
		return session.Limited(LinkLimits())
	}
	s := session.New(o.DataDir)
	s.Keep(KeptSteps)
	return s
}

func (localUser) OpenProgress() (*walkthrough.Progress, error) {
	return walkthrough.OpenProgress(ProgressFile())
}

func (localUser) Program(_ context.Context, s *Screens, options ...tea.ProgramOption) *tea.Program {
	return s.LocalProgram(os.Stdin, options...)
}

func (localUser) Equip(m *Model) {
	m.clipboard, m.terminal = systemClipboard(), os.Stdout
	m.checkHistory(m.history.Load(HistoryFile()))
}

func (localUser) Words() []PromptWord                     { return nil }
func (localUser) Accept(*Model, tea.KeyMsg) bool          { return true }
func (localUser) Updated(*Screens, tea.Msg) tea.Cmd       { return nil }
func (localUser) Show(m *Model, f *frame.Frame)           { m.mode.Show(m, f) }
func (localUser) Answered(*Model)                         {}
func (localUser) Worked(*Model)                           {}
func (localUser) Reconnect(*Model) (note, command string) { return "", "" }
func (localUser) Quit(m *Model)                           { leaveOrAsk(m) }
func (localUser) End(m *Model)                            { m.Async(tea.Quit) }
