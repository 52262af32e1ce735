package screen

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	tea "github.com/charmbracelet/bubbletea"

	"raftviz/cluster"
	"raftviz/cluster/disk"
	"raftviz/cluster/labtest"
	"raftviz/cluster/session"
	"raftviz/cluster/setting"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/screen/screentest"
)

// openMembers returns a screen with a cluster of members that have these IDs and names.
func openMembers(t *testing.T, w, h int, members view.Names, lines ...string) *screen {
	t.Helper()
	d, err := disk.Open("", disk.Contents{})
	if err != nil {
		t.Fatal(err)
	}
	lab, err := cluster.NewWithIDs(setting.Defaults(), d, members)
	if err != nil {
		t.Fatal(err)
	}
	s := newScreen(t, session.With(lab), append([]string{"settle"}, lines...)...)
	s.Send(tea.WindowSizeMsg{Width: w, Height: h})
	s.Wait(s.M.Init())
	if s.M.Status.Current().Error {
		t.Fatalf("a command fails: %+v", s.M.Status.Current())
	}
	return s
}

// real are the members of a cluster with IDs as etcd chooses them.
var real = view.Names{0x4fa144323b14869d: "gamma", 0x8e9e05c52164694d: "alpha", 0xf05ee5a8bd3d4d2e: "beta"}

func TestMembersWithRealIDsAreSelectedByNumber(t *testing.T) {
	s := openMembers(t, 120, 40, real, "campaign gamma", "settle", "put x 1", "settle")
	s.Shows("gamma", "alpha", "beta")
	for key, want := range map[string]view.NodeID{"alt+1": 0x4fa144323b14869d, "alt+2": 0x8e9e05c52164694d, "alt+3": 0xf05ee5a8bd3d4d2e} {
		if s.Press(key); s.M.Viewer.Selected() != want {
			t.Errorf("%s selects %v, want %v", key, s.M.Viewer.Selected(), want)
		}
	}
	s.Press("alt+2")
	s.Press("c")
	if n := s.M.Viewer.View().Node(0x8e9e05c52164694d); n.Up {
		t.Error("the key c does not crash the selected node alpha")
	}
	s.Press("f")
	s.Shows("restart alpha")
	s.Press("R")
	if n := s.M.Viewer.View().Node(0x8e9e05c52164694d); !n.Up {
		t.Error("the menu does not restart alpha")
	}
	s.Press("m")
	s.Shows("add 4", "transfer alpha")
	s.Press("esc")
	s.Press("/")
	s.Send(screentest.Runes("node:alpha kind:crash"))
	s.Press("enter")
	s.Shows("crashed")
	if s.M.Viewer.Found() == nil || s.M.Status.Current().Error {
		t.Errorf("the filter is refused: %+v", s.M.Status.Current())
	}
}

// TestEveryViewShowsAnyMembers draws the views with three members, and with more than fit.
func TestEveryViewShowsAnyMembers(t *testing.T) {
	many := view.Names{}
	for i := range view.NodeID(14) {
		many[0x8e9e05c521646900+i] = fmt.Sprintf("member-%d", i)
	}
	unnamed := view.Names{}
	for id := range real {
		unnamed[id] = ""
	}
	clusters := map[string]view.Names{"three": real, "fourteen": many, "unnamed": unnamed}
	for _, name := range labtest.Sample(slices.Sorted(maps.Keys(clusters)), 2) {
		members := clusters[name]
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := openMembers(t, 80, 24, members, "campaign 1", "settle", "put x 1", "settle", "isolate 3", "put y 2", "run 12", "crash 2", "run 1", "step 3")
			for _, size := range labtest.Sample([][2]int{{80, 24}, {120, 40}, {200, 60}}, 3) {
				s.Send(tea.WindowSizeMsg{Width: size[0], Height: size[1]})
				for _, p := range frame.ViewNames() {
					s.pressView(p)
					if err := checkScreen(s.M); err != nil {
						t.Errorf("%v at %dx%d: %v", p, size[0], size[1], err)
					}
				}
			}
			s.pressView("cluster")
			if members[0x8e9e05c52164694d] == "" && name == "unnamed" && !strings.Contains(s.M.View(), "8e9e05c52164694d") {
				t.Errorf("the screen does not show the ID of a member without a name:\n%s", s.M.View())
			}
		})
	}
}
