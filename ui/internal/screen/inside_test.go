package screen

import (
	"slices"
	"testing"

	"raftviz/ui/frame"
	"raftviz/ui/internal/raftexample"
)

// openInside returns the view inside of a cluster that n1 leads.
func openInside(t *testing.T, w, h int) *screen {
	s := open(t, w, h, "cluster seed=1", "settle", "campaign 1", "settle")
	s.press("9")
	return s
}

func TestHelpKnowsTheNamesOfRaftexample(t *testing.T) {
	s := openInside(t, 120, 40)
	s.do("put x 1")
	for name, want := range map[string][]string{
		"proposeC":     {"carries a put, encoded with gob", "carries x=1 in this step", "written by", "kvstore.Propose"},
		"readCommits":  {"kvstore.readCommits receives from commitC", "wait on commitC"},
		"ElectionTick": {"raftexample sets 10"},
		"EntryNormal":  {"is the type of an entry"},
		"replayWAL":    {"openWAL at that snapshot"},
		"stop":         {"stop N"}, // a command goes before a name
	} {
		s.press(":help "+name, "enter")
		s.shows(want...)
		s.press("esc")
	}
	for id := range raftexample.All {
		if !newShell(s.m).explainTerm(helpWord + id.Name) {
			t.Errorf("help does not know %s", id.Name)
		}
	}
	if got := helpWords("help publish", "publish"); !slices.Equal(got, []string{"publishSnapshot", "publishEntries"}) {
		t.Errorf("help publish is completed by %q", got)
	}
}

func TestASelectedChannelShowsItsValueAtEachStep(t *testing.T) {
	s := openInside(t, 80, 24)
	s.press("down", "down")
	s.shows("confChangeC: empty; proposals waits on it")
	s.do("remove 3")
	s.shows("confChangeC: carries remove n3 in this step")
	s.press("enter")
	s.shows("written by", "ServeHTTP", "It does not go through the kvstore")
	s.press("esc", "esc")
	s.shows("DELETE /3 → confChangeC → 204")
}

func TestAClickSelectsAFieldOfAnotherNode(t *testing.T) {
	s := openInside(t, 200, 60)
	item := frame.Item{Kind: frame.Identifier, Node: 2, Name: "appliedIndex"}
	s.clickAt(s.findItem(item))
	s.shows("appliedIndex: 4", "entriesToApply, publishSnapshot")
	if got := s.m.cursor(frame.InsidePane); got != item {
		t.Errorf("%+v is selected", got)
	}
}

func TestTheViewInsideFollowsStepsWithoutAReady(t *testing.T) {
	s := openInside(t, 80, 24)
	for _, step := range [][2]string{{"get x via 2", "n2"}, {"snapshot 3", "n3"}, {"stop 2", "n2"}, {"put x 1", "n1"}, {"restart 2", "n2"}} {
		s.do(step[0])
		s.shows("raftexample on " + step[1])
	}
}

func TestTheCallsOfAStepMoveOneAfterAnother(t *testing.T) {
	s := openInside(t, 80, 24)
	s.do("put x 1", "back")
	s.m.play.Motion.Next() // the timer of the put's first motion
	before, pictures := s.m.trace.newest(), map[string]bool{}
	for _, cmd := s.m.Update(runes(" ")); cmd != nil; _, cmd = s.m.Update(cmd()) {
		pictures[s.m.View()] = true
	}
	if len(pictures) < 20 || s.m.trace.newest() != before {
		t.Errorf("the put has %d pictures, and has made %d steps", len(pictures), s.m.trace.newest()-before)
	}
}

func TestTheHomeScreenPlaysRaftexample(t *testing.T) {
	p := openAtHome(t, 80, 24)
	p.press("down", "down", "down", "down", "enter")
	p.shows("raftexample on n1 (etcd 3.6)", "Watch a PUT, a GET")
	p.playToTheEnd()
	p.m.play.Motion.Stop()
	p.shows("n1 serves x=1 again", `▲ "1"`)
}

func TestTheHomeScreenPlaysTheRaftexampleOf2020(t *testing.T) {
	p := openAtHome(t, 80, 24)
	p.press("down", "down", "down", "down", "down", "enter")
	p.shows("raftexample on n1 (2020)", "chan *string", "lastIndex")
	p.playToTheEnd()
	p.m.play.Motion.Stop()
	p.shows("The restart hangs", "✗ closed")
}

func TestEscDeselectsAndStaysInTheTour(t *testing.T) {
	p := openAtHome(t, 80, 24)
	p.press(":examples raftexample", "enter", " ", "down")
	p.shows("httpKVAPI: serves")
	at := p.m.at
	for range 3 {
		p.press("esc")
		if item := p.m.cursors[frame.InsidePane]; item != (frame.Item{}) || p.m.at != at || p.m.page != frame.InsidePage {
			t.Fatalf("esc at step %d shows step %d in view %v, with %+v selected", at, p.m.at, p.m.page, item)
		}
	}
}
