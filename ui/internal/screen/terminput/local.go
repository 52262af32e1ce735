package terminput

import (
	"io"
	"time"

	tea "github.com/charmbracelet/bubbletea"
	"github.com/charmbracelet/x/term"
)

// File has the methods of *os.File that Bubble Tea needs to set raw mode, and to cancel a read.
type File interface {
	term.File
	Name() string
}

// Local is the terminal of this process.
type Local struct {
	Keys   File
	Screen io.Writer
	// AsksBackground is set if the theme depends on the background.
	AsksBackground bool
}

// maxLocalPaste is ten times the length of the longest link.
const maxLocalPaste = 1 << 20

// replyWait is how long after the questions a program does not end without the replies. The shell would get them as input.
const replyWait = 1500 * time.Millisecond

// NewProgram returns a program whose model gets the replies of the terminal as messages.
func (l Local) NewProgram(m tea.Model, options ...tea.ProgramOption) (p *tea.Program) {
	a := &asker{Model: m, terminal: l, send: func(msg tea.Msg) { p.Send(msg) }}
	keys := wrap(l.Keys, Options{Send: a.send, MaxPastedBytes: maxLocalPaste})
	own := []tea.ProgramOption{tea.WithInput(keys), tea.WithOutput(l.Screen), tea.WithFilter(a.delayQuit)}
	return tea.NewProgram(a, append(own, options...)...)
}

// asker is a model that writes the questions when the terminal is in raw mode, and before the first frame.
type asker struct {
	tea.Model
	terminal                Local
	send                    func(tea.Msg)
	awaitsReply, isQuitting bool
}

// noReply is the message that replyWait has passed.
type noReply struct{}

func (a *asker) Init() tea.Cmd {
	if !readsFiles || !term.IsTerminal(a.terminal.Keys.Fd()) {
		return a.Model.Init()
	}
	questions := AskWidths
	if a.terminal.AsksBackground {
		questions = AskBackground + AskWidths
	}
	_, err := io.WriteString(a.terminal.Screen, questions)
	a.awaitsReply = err == nil
	time.AfterFunc(replyWait, func() { a.send(noReply{}) })
	return a.Model.Init()
}

// delayQuit holds back the end of the program until the last reply has come.
func (a *asker) delayQuit(_ tea.Model, msg tea.Msg) tea.Msg {
	switch msg.(type) {
	case tea.QuitMsg:
		a.isQuitting = true
	case Widths:
		a.awaitsReply = false
	case noReply:
		a.awaitsReply, msg = false, nil
	}
	switch {
	case !a.isQuitting:
		return msg
	case a.awaitsReply:
		return nil
	}
	return tea.QuitMsg{}
}
