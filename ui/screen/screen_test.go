package screen

import (
	"errors"
	"fmt"
	"testing"

	tea "github.com/charmbracelet/bubbletea"

	"raftviz/cluster/endpoint"
	"raftviz/cluster/session"
	"raftviz/cluster/view"
	"raftviz/internal/live/api"
	"raftviz/internal/open/reportview"
	"raftviz/ui/frametest"
	"raftviz/ui/grid"
	"raftviz/ui/internal/scene"
	"raftviz/ui/screen/cmdrunner"
	"raftviz/ui/screen/exit"
	"raftviz/ui/screen/screentest"
)

// screen drives one model, and opens no screen above it. It has its own cluster.
type screen struct{ *screentest.Driver[*Model] }

// alone is a probe whose messages go directly to its model.
type alone struct{ *Probe }

func (a alone) Update(msg tea.Msg) (tea.Model, tea.Cmd) { return a.Top().Update(msg) }

// drive returns a screen whose updates wait for the end of every command.
func drive(t testing.TB, m *Model) *screen {
	m.Lessons = TestLessons
	if m.tools == nil {
		succeed(t, m.tools.equip(m, withTools(Options{})))
	}
	return &screen{screentest.New[*Model](t, alone{probeOf(m)})}
}

// newScreen is drive for a lab that runs these lines first.
func newScreen(t testing.TB, d cmdrunner.Driver, lines ...string) *screen {
	m := modelWithTools(d, grid.Plain(), lines...)
	m.Language = frametest.Language
	return drive(t, m)
}

// open returns a screen of w by h cells on which the program has run the lines. Without lines, it
// has a new cluster with seed 1.
func open(t testing.TB, w, h int, lines ...string) *screen {
	t.Helper()
	if len(lines) == 0 {
		lines = []string{"cluster seed=1"}
	}
	s := newScreen(t, session.New(""), lines...)
	s.Send(tea.WindowSizeMsg{Width: w, Height: h})
	s.Wait(s.M.Init())
	return s
}

// showsNewest fails unless the header has this step, and it is the newest one.
func (s *screen) showsNewest(step int) {
	s.T.Helper()
	s.Shows(fmt.Sprintf(" step %d ", step))
	s.Lacks("◀ step")
}

// textWidth returns the width of the text of a dialog, in columns.
func textWidth(m *Model) int {
	width, _ := scene.DialogText(m.Width, m.Height)
	return width
}

// exitStatus returns the exit status of the program for an error.
func exitStatus(err error) int {
	if ended, ok := errors.AsType[*exit.Error](err); ok {
		return ended.Code
	}
	return 1
}

// allFeatures are those of the command line.
var allFeatures = Features{
	OpenFiles: reportview.Open,
	Listen: func(host string, port func(view.NodeID) int, ids ...view.NodeID) (endpoint.Ports, error) {
		return api.Listen(host, port, ids...)
	},
}

func succeed(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
