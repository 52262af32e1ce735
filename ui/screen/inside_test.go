package screen

import (
	"slices"
	"testing"

	"raftviz/cluster/command"
	"raftviz/ui/frame"
	"raftviz/ui/internal/code/raftexample"
	"raftviz/ui/screen/complete"
	"raftviz/ui/screen/screentest"
)

// openInside returns the view inside of a cluster that n1 leads.
func openInside(t *testing.T, w, h int) *screen {
	s := open(t, w, h, "cluster seed=1", "settle", "campaign 1", "settle")
	s.Press("9")
	return s
}

func TestHelpKnowsTheNamesOfRaftexample(t *testing.T) {
	s := openInside(t, 120, 40)
	s.Do("put x 1")
	for name, want := range map[string][]string{
		"proposeC":     {"carries a put, encoded with gob", "carries x=1 in this step", "written by", "kvstore.Propose"},
		"readCommits":  {"kvstore.readCommits receives from commitC", "wait on commitC"},
		"ElectionTick": {"raftexample sets 10"},
		"EntryNormal":  {"is the type of an entry"},
		"replayWAL":    {"openWAL at that snapshot"},
		"stop":         {"stop N"}, // a command goes before a name
	} {
		s.Press(":help "+name, "enter")
		s.Shows(want...)
		s.Press("esc")
	}
	for id := range raftexample.All {
		if !s.M.tools.take(s.M, Input{Way: ByPrompt, Lines: []command.Line{command.Read(complete.Help + id.Name)}}) {
			t.Errorf("help does not know %s", id.Name)
		}
	}
	if got := complete.HelpTopics("help publish", "publish"); !slices.Equal(got, []string{"publishSnapshot", "publishEntries"}) {
		t.Errorf("help publish is completed by %q", got)
	}
}

func TestASelectedChannelShowsItsValueAtEachStep(t *testing.T) {
	s := openInside(t, 80, 24)
	s.Press("down", "down")
	s.Shows("confChangeC: empty; the proposal loop waits on it")
	s.Do("remove 3")
	s.Shows("confChangeC: carries remove n3 in this step")
	s.Press("enter")
	s.Shows("written by", "ServeHTTP", "does not go through the kvstore")
	s.Press("esc", "esc")
	s.Shows("DELETE /3 → confChangeC → 204")
}

func TestAClickSelectsAFieldOfAnotherNode(t *testing.T) {
	s := openInside(t, 200, 60)
	item := frame.Item{Kind: frame.Identifier, Node: 2, Name: "appliedIndex"}
	s.ClickAt(s.FindItem(item))
	s.Shows("appliedIndex: 4", "entriesToApply, publishSnapshot")
	if got := s.M.Viewer.Cursor(frame.InsidePane); got != item {
		t.Errorf("%+v is selected", got)
	}
}

func TestTheViewInsideFollowsStepsWithoutAReady(t *testing.T) {
	s := openInside(t, 80, 24)
	for _, step := range [][2]string{{"get x via 2", "n2"}, {"snapshot 3", "n3"}, {"stop 2", "n2"}, {"put x 1", "n1"}, {"restart 2", "n2"}} {
		s.Do(step[0])
		s.Shows("raftexample on " + step[1])
	}
}

func TestTheCallsOfAStepMoveOneAfterAnother(t *testing.T) {
	s := openInside(t, 80, 24)
	s.Do("put x 1", "back")
	s.M.Player.Motion.Next() // the timer of the put's first motion
	before, pictures := s.M.Viewer.Newest(), map[string]bool{}
	for _, cmd := s.M.Update(screentest.Runes(" ")); cmd != nil; _, cmd = s.M.Update(cmd()) {
		pictures[s.M.View()] = true
	}
	if len(pictures) < 20 || s.M.Viewer.Newest() != before {
		t.Errorf("the put has %d pictures, and has made %d steps", len(pictures), s.M.Viewer.Newest()-before)
	}
}

func TestTheHomeScreenPlaysRaftexample(t *testing.T) {
	p := openAtHome(t, 80, 24)
	p.Press("down", "down", "down", "down", "enter", "up", "up", "up", "up", "enter")
	p.Shows("raftexample on n1 (etcd 3.6)", "Next come a PUT")
	p.PlayToTheEnd()
	p.M.Player.Motion.Stop()
	p.Shows("n1 serves x=1 again", `▲ "1"`)
}

func TestTheHomeScreenPlaysTheRaftexampleOf2020(t *testing.T) {
	p := openAtHome(t, 80, 24)
	p.Press("down", "down", "down", "down", "enter", "up", "up", "up", "enter")
	p.Shows("raftexample on n1 (2020)", "chan *string", "lastIndex")
	p.PlayToTheEnd()
	p.M.Player.Motion.Stop()
	p.Shows("The restart hangs", "✗ closed")
}

func TestEscDeselectsAndStaysInTheTour(t *testing.T) {
	p := openAtHome(t, 80, 24)
	p.Press(":examples raftexample", "enter", " ", "down")
	p.Shows("httpKVAPI: serves")
	at := p.M.Viewer.At()
	for range 3 {
		p.Press("esc")
		if item := p.M.Viewer.Item(frame.InsidePane); item != (frame.Item{}) || p.M.Viewer.At() != at || p.M.Viewer.Page() != frame.InsidePage {
			t.Fatalf("esc at step %d shows step %d in view %v, with %+v selected", at, p.M.Viewer.At(), p.M.Viewer.Page(), item)
		}
	}
}
