package screen

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"raftviz/cluster/labtest"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/pane/ringlayout"
	"raftviz/ui/screen/screentest"
)

func TestWithWhichLevelTheRingBegins(t *testing.T) {
	const explore, byHand = "enter", "down down enter"
	for _, c := range []struct {
		keys  string
		fixed Appearance
		want  ringlayout.Level
	}{
		{explore, Appearance{}, ringlayout.WithoutNumbers},
		{":examples_put enter", Appearance{}, ringlayout.WithoutNumbers},
		{":examples_split-vote enter", Appearance{}, ringlayout.WithNumbers},
		{byHand, Appearance{}, ringlayout.WithNumbers},
		{explore, Appearance{Numbers: true}, ringlayout.WithNumbers},
		{byHand, Appearance{NoNumbers: true}, ringlayout.WithoutNumbers},
		{byHand + " #", Appearance{NoNumbers: true}, ringlayout.WithNumbers},
	} {
		t.Setenv("XDG_STATE_HOME", t.TempDir())
		c.fixed.StartsWithRing = true
		s := &screen{screentest.Open(t, 80, 24, withTools(Options{Home: true, Lessons: TestLessons, Appearance: c.fixed}).Probe)}
		for key := range strings.FieldsSeq(c.keys) {
			s.Press(strings.ReplaceAll(key, "_", " "))
		}
		if got := s.M.Frame().Level; got != c.want {
			t.Errorf("after %q with %+v, the level is %v:\n%s", c.keys, c.fixed, got, s.M.View())
		}
	}
}

// placesOfViewOne returns where the picture, the caption and the Ready stand. A small screen has no air, so its logs stay too.
func placesOfViewOne(s *screen) string {
	l := s.M.Layout()
	plan, _ := ringlayout.Fit(l.Ring)
	plan.Logs.Y = l.Ring.Divide().Logs.Y // with numbers, its first row is the border
	if l.Screen.W > frame.FullWidth || l.Screen.H > frame.FullHeight {
		plan.Logs = grid.Rect{}
	}
	return fmt.Sprint(l.Panes[frame.NodesPane], plan.Logs, l.Status, l.Panes[frame.FieldsPane], l.Panes[frame.EventsPane])
}

func TestTheSwitchMovesNoPane(t *testing.T) {
	for _, nodes := range []int{3, 5, 9} {
		s := ledByN1(t, fmt.Sprint("nodes=", nodes))
		s.Press("1")
		s.Do("put x 1", "next")
		for _, size := range append(factSizes, [2]int{44, 40}, [2]int{60, 20}) {
			s.Resize(size[0], size[1])
			step, before := s.M.Viewer.At(), placesOfViewOne(s)
			s.Click("# simple")
			if after := placesOfViewOne(s); after != before || s.M.Viewer.At() != step || s.M.Viewer.Content().Level != ringlayout.WithoutNumbers {
				t.Errorf("%d nodes at %v have the places %s, and then %s:\n%s", nodes, size, before, after, s.M.View())
			}
			s.Click("# numbers")
		}
	}
}

func TestWithoutNumbersThereIsNoCodeAt120x35(t *testing.T) {
	s := ledByN1(t, "nodes=3")
	s.Resize(120, 35)
	s.Do("put x 1", "next")
	s.Press("#") // from the row, it shows the ring with numbers
	s.Shows("node.Advance()", "next  progress ─")
	s.Press("#")
	s.Shows("── Timers", "CommittedEntries")
	s.Lacks("node.Advance()", "next  progress ─")
}

func TestAConfigurationKeepsItsOwnUseOfTheKeyForNumbers(t *testing.T) {
	o := Options{Appearance: Appearance{StartsWithRing: true, Keys: map[string][]string{"step": {"#"}}}}
	s := &screen{screentest.Open(t, 80, 24, withTools(o).Probe)}
	s.Press("#")
	if s.M.Viewer.At() != 1 || s.M.Viewer.Content().Level != ringlayout.WithNumbers {
		t.Errorf("the key has not made a step:\n%s", s.M.View())
	}
	s.Lacks("# simple")
	s.Click("simpler")
	s.Shows("numbers")
}

func TestWithTwoLeadersTheProgressIsThatOfTheSelectedOne(t *testing.T) {
	s := ledByN1(t, "nodes=3")
	s.Do("isolate 1", "campaign 2", "settle")
	s.Press("#")
	s.Click("n1 term 2")
	s.Shows("n1   4       4     4      ★ leader")
	s.Click("n2 term 3")
	s.Shows("n2   5       5     5      ★ leader")
}

func TestALongResultIsWholeAndLeavesTheReadyAndTheAlert(t *testing.T) {
	s := ledByN1(t, "nodes=3")
	s.Do("put x 1", "next")
	s.Press("#")
	for _, explains := range []bool{false, true} {
		f := s.M.Frame()
		f.Status, f.NeedsWholeCaption = frame.Status{Note: strings.Repeat("A long text. ", 15) + "Its end.", Explains: explains}, explains
		text := drawInto(f, 80, 24).Render(grid.Plain())
		if !regexp.MustCompile(`(?s)✓ safe.*A long text.*Its end. *│\n.── Ready #.* Snapshot `).MatchString(text) {
			t.Errorf("something is covered:\n%s", text)
		}
	}
}

func TestTheListDoesNotShrinkWhenTheScreenGrows(t *testing.T) {
	s := ledByN1(t, "nodes=7")
	s.Do("link all delay=1..3", "put a 1", "put b 2", "put c 3", "run 2")
	for range both {
		s.Press("#")
		var rows []int
		for _, size := range factSizes {
			s.Resize(size[0], size[1])
			plan, _ := ringlayout.Fit(s.M.Layout().Ring)
			rows = append(rows, plan.List.H)
		}
		if !slices.IsSorted(rows) || rows[len(rows)-1] == rows[1] {
			t.Errorf("at level %v, the sizes %v have %v rows", s.M.Viewer.Content().Level, factSizes, rows)
		}
	}
}

func TestTheTableKeepsTheWholeNameOfAMessage(t *testing.T) {
	s := ledByN1(t, "nodes=3")
	s.Resize(120, 35)
	s.Press("#")
	s.Do(labtest.Lines(situations["refusal"])...)
	s.Shows(" MsgHeartbeatResp ", " MsgAppResp ✗ ← n2 ")
}
