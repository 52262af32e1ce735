package screen

import (
	"context"
	"os"
	"time"

	tea "github.com/charmbracelet/bubbletea"

	"raftviz/cluster/session"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/player"
	"raftviz/walkthrough"
)

// role is the part that a user has: alone at this machine, the presenter of a class, or a guest. It is chosen when the
// program starts, and all of the user's screens share it.
type role interface {
	rights() rights
	// palette returns the colours of a theme for the user's terminal.
	palette(theme string) *grid.Palette
	// newSession returns the session for a new lab, with the user's limits.
	newSession(o Options) *session.Session
	// openProgress returns the user's positions in the lessons. Any goroutine may call it.
	openProgress() (*walkthrough.Progress, error)
	// program returns the program for the user's screens. Its work in the background ends with ctx.
	program(ctx context.Context, s *screens, options ...tea.ProgramOption) *tea.Program
	// equip prepares a new screen, and supplies the role's keys.
	equip(m *Model)
	// words returns the lines of the prompt that only this role has.
	words() []word
	// accept sees each key first, and reports whether the screen gets it.
	accept(m *Model, k tea.KeyMsg) bool
	// updated is called after the screens have handled a message. It can return nil.
	updated(s *screens, msg tea.Msg) tea.Cmd
	// worked is called when the user may have solved a task, or have had help with it.
	worked(m *Model)
	// inClass reports whether a student can see the user's clusters.
	inClass() bool
	// show adds the mode's part to a frame, and the role's part around it.
	show(m *Model, f *frame.Frame)
	// note returns the text for a home screen that has nothing else to say, "" for none.
	note(m *Model) string
	// addHelp begins the first page of the help.
	addHelp(m *Model, h *helpPage)
	// quit is called when the user wants to end the program. It may ask them first. end does not ask.
	quit(m *Model)
	end(m *Model)
}

// rights say what a user may do and use. The zero value allows nothing.
type rights struct {
	// files allows the files of this machine: those that the user names, and the program's saved state.
	files bool
	// links allows opening links, whose sessions do not count towards the user's limits.
	links bool
	// solutions allows the solutions that a lesson withholds.
	solutions bool
	// suspend allows suspending the process.
	suspend bool
	// motion allows moving pictures. shortestPicture is the least time for a picture of a lesson that plays.
	motion          bool
	shortestPicture time.Duration
	// screens is how many screens can be open. The nodes of each keep files open.
	screens int
}

// localUser is the role of the user who has started the process.
type localUser struct{}

func (localUser) rights() rights {
	return rights{files: true, links: true, solutions: true, suspend: true, motion: true, shortestPicture: player.Frame, screens: 50}
}

func (localUser) palette(theme string) *grid.Palette { return onTerminal(theme) }

func (localUser) newSession(o Options) *session.Session {
	if o.untrusted {
		return session.Limited(linkLimits())
	}
	s := session.New(o.DataDir)
	s.Keep(keptSteps)
	return s
}

func (localUser) openProgress() (*walkthrough.Progress, error) {
	return walkthrough.OpenProgress(ProgressFile())
}

func (localUser) program(_ context.Context, s *screens, options ...tea.ProgramOption) *tea.Program {
	return tea.NewProgram(s, options...)
}

func (localUser) equip(m *Model) {
	m.clipboard, m.terminal = systemClipboard(), os.Stdout
	m.checkHistory(m.history.Load(HistoryFile()))
}

func (localUser) words() []word                     { return nil }
func (localUser) accept(*Model, tea.KeyMsg) bool    { return true }
func (localUser) updated(*screens, tea.Msg) tea.Cmd { return nil }
func (localUser) show(m *Model, f *frame.Frame)     { m.mode.show(m, f) }
func (localUser) worked(*Model)                     {}
func (localUser) inClass() bool                     { return false }
func (localUser) note(*Model) string                { return "" }
func (localUser) addHelp(*Model, *helpPage)         {}
func (localUser) quit(m *Model)                     { leaveOrAsk(m) }
func (localUser) end(m *Model)                      { m.async(tea.Quit) }
