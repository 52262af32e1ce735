package screen

import (
	"time"

	tea "github.com/charmbracelet/bubbletea"

	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/internal/prompt"
	"raftviz/ui/lang"
	"raftviz/ui/screen/lookup"
	"raftviz/ui/screen/recording"
	"raftviz/ui/screen/status"
	"raftviz/ui/screen/viewer"
)

// State is the part of a Model that answers questions, such as why a key can do nothing. It has no engine and no way to
// its Model. So a function that gets only a State cannot run a command, press a key, make a frame or open a screen.
type State struct {
	// Language translates the texts of the screen: m.T and m.F.
	lang.Language
	// Keys has the table of keys, Viewer the state of the panes, and Status the status row.
	Keys   Keymap
	Viewer viewer.Viewer
	Status status.Row
	// Lookups has the files and the verdict for the views.
	Lookups lookup.Lookups
	// Overlay is the open prompt, dialog or menu, nil for none.
	Overlay Overlay
	// APIAddress returns the address of a node's REST API, "" for none. It is nil if no node can have one.
	APIAddress func(view.NodeID) string

	user
	mode Mode
	// running is the running command, nil for none.
	running *running
}

// Busy reports whether a command runs.
func (m *State) Busy() bool { return m.running != nil }

// Model is one screen: its State, and the parts that act. Update changes it, and View only reads it.
type Model struct {
	State
	// Player makes or shows steps by itself.
	Player Playback
	// Work knows what is not saved, Finding plays a run that a search has found, and Editor selects the calls of the loop.
	Work    Work
	Finding Finding
	Editor  LoopEditor

	runner
	stacked

	// recording is the recording that the mode shows, nil for none.
	recording *recording.Recording
	tools     toolSet

	pointer    pointer
	captions   captions
	filterWait filterWait

	history prompt.History
	transit transit
	trail   trail
}

// Overlay is a prompt, a dialog or a menu. While it is open, keys and the mouse go to it.
type Overlay interface {
	Press(m *Model, k tea.KeyMsg)
	// Choose chooses option i.
	Choose(m *Model, i int)
	// Scroll moves down by so many rows, or up if by is negative.
	Scroll(m *Model, by int)
	Show(m *Model, f *frame.Frame)
}

// TextBox is an overlay whose text each key continues.
type TextBox interface {
	// TakesLinks reports whether it also gets a pasted link, which the screen would open otherwise.
	TakesLinks() bool
}

// Timer is what a timer does in the model. It is a message, like the func() with which other commands
// continue in the model. Tests can tell them apart.
type Timer func()

// After returns a command that calls do in an update of the screen, when the time has passed.
func After(wait time.Duration, do func()) tea.Cmd {
	return tea.Tick(wait, func(time.Time) tea.Msg { return Timer(do) })
}

// Async runs a command of Bubble Tea in the background, after this update.
func (r *runner) Async(cmd tea.Cmd) { r.cmds = append(r.cmds, cmd) }

// quits reports whether the key for quitting ends the program. Else it returns to the screen below this one.
func (s *stacked) quits() bool { return s.Home != nil || s.Below == nil }
