package screen

import (
	"fmt"
	"testing"

	tea "github.com/charmbracelet/bubbletea"

	"raftviz/cluster/explain/moment"
	"raftviz/ui/frame"
	"raftviz/ui/internal/scene"
)

// The timeline has one row on a small screen, and two on a large one.
func TestClickingAndDraggingOnTheTimelineGoesToAStep(t *testing.T) {
	for _, size := range [][2]int{{80, 24}, {120, 40}} {
		s := elected(t, size[0], size[1])
		s.Do("crash 1", "run 3")
		newest := s.M.Viewer.Newest()
		timeline := scene.Layout(s.M.Frame(), size[0], size[1]).Panes[frame.TimelinePane]
		crash, ok := s.M.Viewer.Summary().Next(moment.Crashed, 0)
		if !ok {
			t.Fatal("the summary has no crash")
		}
		x, y := s.FindItem(frame.Item{Kind: frame.Moment, Step: crash})
		s.LeftButton(x, y, tea.MouseActionPress)
		s.Status(fmt.Sprintf("goto %d", crash), "")
		s.Shows(fmt.Sprintf("◀ step %d of %d", crash, newest), "n1 ✗ crashed")
		s.LeftButton(x-10, y, tea.MouseActionMotion)
		if s.M.Viewer.At() >= crash || s.M.Viewer.At() == 0 {
			t.Errorf("after dragging to the left, the screen shows step %d, want one between 0 and %d", s.M.Viewer.At(), crash)
		}
		s.LeftButton(-3, 0, tea.MouseActionMotion) // dragging goes on outside of the timeline
		if s.M.Viewer.At() != 0 {
			t.Errorf("after dragging beyond the left end, the screen shows step %d, want 0", s.M.Viewer.At())
		}
		s.LeftButton(size[0]+5, timeline.Y, tea.MouseActionMotion)
		if s.M.Viewer.Past() {
			t.Errorf("after dragging beyond the right end, the screen shows step %d, want %d", s.M.Viewer.At(), newest)
		}
		s.LeftButton(0, timeline.Y, tea.MouseActionRelease)
		s.LeftButton(x, y, tea.MouseActionMotion)
		if s.M.Viewer.Past() {
			t.Errorf("a motion after the release of the button goes to step %d", s.M.Viewer.At())
		}
	}
}
