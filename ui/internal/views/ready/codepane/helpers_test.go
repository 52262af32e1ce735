package codepane

import (
	"testing"

	"raftviz/cluster/labtest"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/frametest"
	"raftviz/ui/grid"
)

func TestMain(m *testing.M) { labtest.MainInMemory(m) }

// draw draws the panes of this package on a screen of w by h.
func draw(f *frame.Frame, w, h int) *grid.Grid {
	return frametest.Panes(f, w, h, frametest.Draw{frame.StagesPane: DrawLoop, frame.SourcePane: DrawSource})
}

// frameOf returns the frame after the lines of commands, with node id selected.
func frameOf(t testing.TB, id view.NodeID, lines ...string) *frame.Frame {
	t.Helper()
	f := frametest.Of(t, frame.ReadyPage, lines...)
	frametest.Select(f, id)
	return f
}

// led makes a cluster that n1 leads, and in which nothing is pending.
var led = []string{"cluster seed=5", "settle", "campaign 1", "settle"}

// committing makes a leader whose put is on a quorum. Its next Ready has a new commit index
// and an entry to apply.
var committing = append(append([]string(nil), led...), "put x 1", "ready 1", "settle 2", "deliver 2->1")

// takeReady runs only the first step of the command "stage 1": n1 takes its next Ready.
const takeReady = "first 1 stage 1"

// script returns a new list with the lines of base and more lines.
func script(base []string, lines ...string) []string {
	return append(append([]string(nil), base...), lines...)
}
