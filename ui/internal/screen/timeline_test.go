package screen

import (
	"fmt"
	"testing"

	tea "github.com/charmbracelet/bubbletea"

	"raftviz/cluster/moment"
	"raftviz/ui/frame"
	"raftviz/ui/scene"
)

// The timeline has one row on a small screen, and two on a large one.
func TestClickingAndDraggingOnTheTimelineGoesToAStep(t *testing.T) {
	for _, size := range [][2]int{{80, 24}, {120, 40}} {
		s := elected(t, size[0], size[1])
		newest := s.m.trace.newest()
		timeline := scene.Layout(s.m.Frame(), size[0], size[1]).Panes[frame.TimelinePane]
		election, ok := s.m.summary.Next(moment.Elected, 0)
		if !ok {
			t.Fatal("the summary has no election")
		}
		x, y := s.findItem(frame.Item{Kind: frame.Moment, Step: election})
		s.leftButton(x, y, tea.MouseActionPress)
		s.status(fmt.Sprintf("goto %d", election), "")
		s.shows(fmt.Sprintf("◀ step %d of %d", election, newest), "■■ quorum")
		s.leftButton(x-20, y, tea.MouseActionMotion)
		if s.m.at >= election || s.m.at == 0 {
			t.Errorf("after dragging to the left, the screen shows step %d, want one between 0 and %d", s.m.at, election)
		}
		s.leftButton(-3, 0, tea.MouseActionMotion) // dragging goes on outside of the timeline
		if s.m.at != 0 {
			t.Errorf("after dragging beyond the left end, the screen shows step %d, want 0", s.m.at)
		}
		s.leftButton(size[0]+5, timeline.Y, tea.MouseActionMotion)
		if s.m.Past() {
			t.Errorf("after dragging beyond the right end, the screen shows step %d, want %d", s.m.at, newest)
		}
		s.leftButton(0, timeline.Y, tea.MouseActionRelease)
		s.leftButton(x, y, tea.MouseActionMotion)
		if s.m.Past() {
			t.Errorf("a motion after the release of the button goes to step %d", s.m.at)
		}
	}
}
