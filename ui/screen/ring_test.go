package screen

import (
	"fmt"
	"strings"
	"testing"

	"raftviz/cluster/labtest"
	"raftviz/ui/frame"
	"raftviz/ui/frametest"
	"raftviz/ui/internal/link"
	"raftviz/ui/internal/pane/ringlayout"
	"raftviz/ui/screen/screentest"
)

func (s *screen) hasRing() bool { return s.M.Layout().Ring.Nodes > 0 }

func TestTheKeyOfViewOneSwitchesBetweenTheRowAndTheRing(t *testing.T) {
	s := ledByN1(t, "nodes=3")
	step := s.M.Viewer.At()
	s.Press("1")
	s.Shows("1ring", "the nodes in a ring; 1 shows them in a row", "Ready #")
	s.Press("3", "1")
	if !s.hasRing() {
		t.Error("the key from another view has left the ring")
	}
	s.Click("1ring")
	s.Shows("1row", "the nodes in a row; 1 shows them in a ring")
	if s.hasRing() || s.M.Viewer.At() != step {
		t.Errorf("the screen is at step %d, want the row at step %d", s.M.Viewer.At(), step)
	}
}

func TestTheRingFitsOrTheScreenSaysWhy(t *testing.T) {
	for _, c := range []struct{ w, h, most int }{{80, 24, 9}, {120, 35, 9}, {60, 20, 9}, {80, 16, 0}} {
		for nodes := 1; nodes <= 9; nodes += labtest.Size(6, 1) {
			s := open(t, c.w, c.h, fmt.Sprint("cluster nodes=", nodes), "settle")
			for _, key := range []string{"1", ".", ")"} {
				s.Press(key)
				says := strings.Contains(s.M.View(), "the ring needs a larger window")
				hasRowForIt := key == "1" || !s.M.Layout().Remarks.Empty()
				if s.hasRing() != (nodes <= c.most) || hasRowForIt && says == s.hasRing() {
					t.Fatalf("%d nodes at %dx%d, after %q:\n%s", nodes, c.w, c.h, key, s.M.View())
				}
			}
		}
	}
}

func TestNoNodeOfTheRingMovesFromKeyToKey(t *testing.T) {
	for _, size := range [][2]int{{80, 24}, {120, 35}} {
		s := open(t, size[0], size[1], "cluster nodes=5 seed=1")
		s.Press("1")
		ring := s.M.Layout().Ring
		for key := range strings.FieldsSeq(". ) U enter S p enter enter ) ) . c . . . ( left :why enter esc") {
			if s.Press(key); s.M.Layout().Ring != ring {
				t.Fatalf("after %q, the ring is %+v, want %+v:\n%s", key, s.M.Layout().Ring, ring, s.M.View())
			}
		}
	}
}

func TestNodesAndMessagesOfTheRingCanBeChosen(t *testing.T) {
	s := ledByN1(t, "nodes=3")
	s.Do("put x 1", "ready 1")
	s.Press("1")
	s.Click("─ n3 term")
	s.Shows("━ n3 term")
	s.Click("MsgApp 2/5 ─")
	s.Shows("▸MsgApp 2/5", "▸n1 → n2")
	s.Press("x")
	s.Shows("x=1 · dropped")
	if left := s.M.Viewer.View().Messages; len(left) != 1 || left[0].To != 3 {
		t.Errorf("the messages in flight are %v, want the one to n3", left)
	}
	s.Press("z")
	s.Shows("In flight · 1")
}

func TestWhereTheRingBegins(t *testing.T) {
	for keys, want := range map[string]bool{
		"enter": true, "down down enter": true, ":examples_minority enter": true, ":examples_join enter": true, ":examples_put enter": true, "down down enter 1": false,
	} {
		t.Setenv("XDG_STATE_HOME", t.TempDir())
		o := Options{Home: true, Lessons: TestLessons, Appearance: Appearance{StartsWithRing: true}}
		p := &screen{screentest.Open(t, 80, 24, withTools(o).Probe)}
		for key := range strings.FieldsSeq(keys) {
			p.Press(strings.ReplaceAll(key, "_", " "))
		}
		if got := p.M.Layout().Ring.Nodes > 0; got != want {
			t.Errorf("after %q, ring is %v:\n%s", keys, got, p.M.View())
		}
	}
}

func TestALinkKeepsTheRing(t *testing.T) {
	s := ledByN1(t, "nodes=3")
	s.Press("1")
	shared, err := s.M.mode.Share(s.M)
	succeed(t, err)
	parsed, err := link.Parse(shared.Link.String())
	succeed(t, err)
	p := openAtHome(t, 80, 24)
	p.Send(func() { openLink(p.M, parsed.String()) })
	p.Shows("1ring", "opened from a link")
}

func TestTheRingOfARecordingHasOnlyWhatTheFilesSay(t *testing.T) {
	s := openIncident(t, 80, 24, "member-that-never-started")
	s.pressView(ringlayout.ViewName)
	s.Shows("alpha", "beta", "events")
	s.Lacks("election", "heartbeat", "Ready #")
	s.Press("end")
	s.Shows(" 5497… ?", " commit │", " 28 │")
	s.Lacks("progress match")
	if !s.hasRing() {
		t.Errorf("the screen has no ring:\n%s", s.M.View())
	}
}

func TestALargeScreenHasTheTimersAndTheReady(t *testing.T) {
	for _, name := range []string{"cluster", ringlayout.ViewName} {
		for _, nodes := range []int{3, 9} {
			s := open(t, 120, 35, fmt.Sprint("cluster nodes=", nodes), "until leader != 0", "put x 1")
			s.pressView(name)
			for _, key := range []string{")", ".", "("} {
				s.Press(key)
				s.Shows("── Ready #", "CommittedEntries", " tick ")
				if name == ringlayout.ViewName && key != "." {
					s.Shows("a model")
				} else if got := frametest.Items(s.M.Drawn(), frame.Moment); s.M.Layout().Aside.Empty() || len(got) == 0 {
					t.Errorf("%s with %d nodes lacks the chart after %q:\n%s", name, nodes, key, s.M.View())
				}
			}
		}
	}
}

func TestAClickOnTheReadyBesideATickGoesByReadies(t *testing.T) {
	s := open(t, 120, 35, "cluster", "until leader != 0")
	s.Press(".")
	s.Click("save  HardState")
	if cursor := s.M.Viewer.Cursor(s.M.Viewer.Pane()); cursor.Kind != frame.ReadyField {
		t.Errorf("the click has selected %+v", cursor)
	}
}
