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
	own := []tea.ProgramOption{tea.WithInput(keys), tea.WithOutput(l.Screen), tea.WithFilter(a.filter)}
	return tea.NewProgram(a, append(own, options...)...)
}

// asker is a model that writes the questions when the terminal is in raw mode, and before the first frame.
type asker struct {
	tea.Model
	terminal                Local
	send                    func(tea.Msg)
	awaitsReply, isQuitting bool
	// hasEarlyKeys is set if the user has typed before the program started. heldSize is the size that waits for those keys.
	hasEarlyKeys bool
	heldSize     tea.Msg
}

// noReply is the message that replyWait has passed.
type noReply struct{}

func (a *asker) Init() tea.Cmd {
	if !readsFiles || !term.IsTerminal(a.terminal.Keys.Fd()) {
		return a.Model.Init()
	}
	a.hasEarlyKeys = hasInput(a.terminal.Keys)
	questions := AskWidths
	if a.terminal.AsksBackground {
		questions = AskBackground + AskWidths
	}
	_, err := io.WriteString(a.terminal.Screen, questions)
	a.awaitsReply = err == nil
	time.AfterFunc(replyWait, func() { a.send(noReply{}) })
	return a.Model.Init()
}

func (a *asker) filter(_ tea.Model, msg tea.Msg) tea.Msg { return a.delaySize(a.delayQuit(msg)) }

// delaySize holds back the terminal's size until the last reply, which follows the early keys. A model starts its work when
// it knows its size, so it gets all of these keys before.
func (a *asker) delaySize(msg tea.Msg) tea.Msg {
	if _, isSize := msg.(tea.WindowSizeMsg); isSize && a.hasEarlyKeys && a.awaitsReply {
		a.heldSize = msg
		return nil
	}
	if a.heldSize != nil && !a.awaitsReply {
		go a.send(a.heldSize) // the program reads it after this message
		a.heldSize = nil
	}
	return msg
}

// delayQuit holds back the end of the program until the last reply has come.
func (a *asker) delayQuit(msg tea.Msg) tea.Msg {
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
