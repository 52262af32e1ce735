package screen

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"raftviz/cluster/labtest"
	"raftviz/cluster/view"
	"raftviz/ui/internal/pane/offer"
	"raftviz/ui/screen/keyaction"
)

// The follower forwards the transfer to the leader, which runs in another process.
func TestLeadershipCanBeTransferredToAFollowerOfARemoteLeader(t *testing.T) {
	config := &view.Config{Voters: []view.NodeID{1, 2}}
	leader := &view.Node{ID: 1, Remote: true, Role: view.Leader, Term: 2, Config: &view.Config{}}
	follower := &view.Node{ID: 2, Up: true, Term: 2, Lead: 1, Config: config}
	v := &view.View{Nodes: []*view.Node{leader, follower}}
	if why := offer.Transfer(v, 2).Why; why != nil {
		t.Errorf("the menu refuses to transfer leadership to n2: %s", why)
	}
	if !offer.Transfer(v, 1).Exists() {
		t.Error("the menu offers to transfer leadership to n1, which is the leader already")
	}
}

// walkMenu chooses each row of the menu that `reach` opens, and of its submenus. A row that is on offer must not be refused,
// unless it warns of that.
func walkMenu(t *testing.T, path string, reach func() *screen) {
	first := reach()
	menu, isMenu := first.M.Overlay.(*Menu)
	if !isMenu {
		if first.M.Status.Current().Error {
			t.Errorf("%s is offered, and refused: %s", path, first.M.Status.Current().Note)
		}
		return
	}
	for i, it := range menu.shownItems(first.M) {
		reopens := strings.ContainsAny(it.Does, "○✓") && strings.Count(path, "○") > 0 || strings.Contains(it.Does, "but not all")
		if it.Disabled != "" || it.IsHeading || reopens {
			continue
		}
		choose := func() *screen {
			s := reach()
			s.M.Overlay.(*Menu).At = i
			s.Press("enter")
			return s
		}
		if it.Warning != "" && !it.Complete {
			choose().checkChangeIsReplaced()
			continue
		}
		walkMenu(t, path+" > "+it.Does, choose)
	}
}

func TestEachOfferedRowOfAMenuIsAccepted(t *testing.T) {
	t.Parallel()
	keys := slices.DeleteFunc(keyTable(), func(b Binding) bool {
		if b.Place != OnMain || b.ID == keyaction.Quit || b.ID == keyaction.HomeScreen {
			return true
		}
		s := openToTick(t, "run 16 settled", "put x 1", "ready 3")
		s.Press(s.M.Keys.Row(b.ID).FirstKey()...)
		_, isMenu := s.M.Overlay.(*Menu)
		return !isMenu
	})
	if len(keys) < 4 {
		t.Fatalf("only %d keys open a menu", len(keys))
	}
	states := append([]string{"cluster election=3 raft=3.7 async=true; LED; put x 1; ready 1"}, ordinaryStates...)
	for _, state := range labtest.Sample(states, len(states)) {
		for _, b := range labtest.Sample(keys, 2) {
			t.Run(fmt.Sprint(state, " ", b.key), func(t *testing.T) {
				if b.key == "b" {
					labtest.OnlyLong(t) // each row of its many submenus needs a new lab
				}
				reach := func() *screen {
					s := openToTick(t, labtest.Lines(strings.Replace(state, "LED", "settle; campaign 1; settle; run 1", 1))...)
					s.Press(s.M.Keys.Row(b.ID).FirstKey()...)
					return s
				}
				if reach().M.Overlay != nil {
					walkMenu(t, b.key, reach)
				}
			})
		}
	}
}

func TestTheRefusalOfATimeoutNamesTheSetting(t *testing.T) {
	s := openToTick(t)
	s.Enter("timeout 1 3")
	if !strings.Contains(s.M.Status.Current().Note, `10-19 is allowed; "cluster election=N"`) {
		t.Errorf("the refusal is %q", s.M.Status.Current().Note)
	}
}
