package screen

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	tea "github.com/charmbracelet/bubbletea"

	"raftviz/cluster/labtest"
	"raftviz/cluster/realtime"
	"raftviz/cluster/say"
	"raftviz/cluster/session"
	"raftviz/cluster/view"
	"raftviz/internal/live"
	"raftviz/internal/live/watch"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/screen/screentest"
)

// watching starts three members that know each other only over the network, as if each one ran in
// its own process. It returns n2, which watches n1 and has seen it crash and restart.
func watching(t *testing.T) *live.Cluster {
	t.Helper()
	var peers []string
	for range 3 {
		peers = append(peers, fmt.Sprintf("http://127.0.0.1:%d", labtest.FreePort()))
	}
	var members []*live.Cluster
	for id := range 3 {
		m, err := live.Start(live.Config{Settings: live.Defaults(3), Peers: peers, Node: view.NodeID(id + 1), DataDir: t.TempDir(), Tick: 10 * time.Millisecond})
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { m.Close() })
		members = append(members, m)
	}
	n1, n2 := members[0].Lab(), members[1].Lab()
	mux := http.NewServeMux()
	mux.Handle(watch.Path, watch.Handler(n1.Lab))
	server := httptest.NewServer(mux)
	t.Cleanup(server.Close)
	t.Cleanup(server.CloseClientConnections)
	for _, m := range members {
		if err := m.Run(); err != nil {
			t.Fatal(err)
		}
	}
	_, stopWatching := watch.Follow(n2, []string{server.URL})
	t.Cleanup(stopWatching)
	// wait sends puts to both nodes until n2 sees the condition.
	wait := func(condition string, holds func(*view.View) bool) {
		t.Helper()
		for deadline := time.Now().Add(screentest.WaitLimit); !holds(n2.View()); time.Sleep(time.Millisecond) {
			if time.Now().After(deadline) {
				t.Fatalf("n2 does not see this: %s", condition)
			}
			_ = n2.Ask(view.PutRequest, 2, "x", "1", func(realtime.Answer) {})
			_ = n1.Ask(view.PutRequest, 1, "y", "1", func(realtime.Answer) {})
		}
	}
	wait("n1 is watched and applies entries", func(v *view.View) bool { return v.Node(1) != nil && v.Node(1).Watched && v.Node(1).KV.Len() > 1 })
	for _, line := range []string{"crash 1", "restart 1"} {
		if _, err := session.Live(n1).Do(line); err != nil {
			t.Fatal(err)
		}
		up := line == "restart 1"
		wait(line, func(v *view.View) bool { return v.Node(1).Up == up })
	}
	return members[1]
}

// Steps of other processes arrive late. Every view can show them.
func TestEveryViewShowsWatchedNodes(t *testing.T) {
	c := watching(t)
	lab := c.Lab()
	m := modelWithTools(session.Live(lab), grid.Plain())
	m.mode = &liveMode{Live: &Live{About: "n2 of 3", Address: c.Address}}
	m.Update(tea.WindowSizeMsg{Width: 120, Height: 40})
	m.Update(func() { m.mode.(*liveMode).polled(m, m.Engine.Snapshot()) })
	for id := view.NodeID(1); id <= 3; id++ {
		m.chooseNode(id)
		for p := range frame.Pages {
			m.ShowView(p)
			for at := m.Viewer.Newest(); at >= 0; at -= m.Viewer.Newest()/labtest.Size(2, 40) + 1 {
				m.Viewer.GoTo(at)
				if m.View() == "" {
					t.Fatalf("the view %v of step %d is empty", p, at)
				}
			}
		}
	}
}

func TestTheStatusRowSaysWhyAProcessIsNotWatched(t *testing.T) {
	warnings := make(chan *say.Text, 1)
	m := modelWithTools(session.Live(watching(t).Lab()), grid.Plain())
	m.mode = &liveMode{Live: &Live{Warnings: warnings}}
	m.Update(tea.WindowSizeMsg{Width: 120, Height: 40})
	warnings <- say.New("%s cannot be watched: %s", "URL", "why")
	m.Update(func() { m.mode.(*liveMode).polled(m, m.Engine.Snapshot()) })
	if !strings.Contains(m.View(), "URL cannot be watched: why") {
		t.Errorf("the screen does not have the warning:\n%s", m.View())
	}
}
