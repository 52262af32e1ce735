package screen

import (
	"slices"
	"strings"
	"testing"
	"time"

	"raftviz/cluster/command"
	"raftviz/cluster/view"
	"raftviz/ui/screen/screentest"
)

// frames fails unless these nodes have the heavy frame and the Ready box.
func (s *screen) frames(selected, ready view.NodeID) {
	s.T.Helper()
	if f := s.M.Frame(); f.Selected != selected || f.ReadyNode() != ready {
		s.T.Fatalf("%v has the frame and %v the Ready, want %v and %v:\n%s", f.Selected, f.ReadyNode(), selected, ready, s.M.View())
	}
}

func TestStepsMoveTheFrameToTheNodeThatActs(t *testing.T) {
	for _, keys := range [][]string{{")"}, {" "}, {"left"}, {"("}, {"left", "right"}} {
		s := ledByN1(t, "")
		s.Do("put x 1")
		for range 5 {
			s.Press("tab")
			s.Press(keys...)
			acts := s.M.Viewer.Step(s.M.Viewer.At()).Node
			s.frames(acts, acts)
		}
	}
}

func TestOnlyStepsAndChoicesMoveTheFrame(t *testing.T) {
	for _, tt := range []struct {
		name, keys string
		want       view.NodeID
		pinned     bool
	}{
		{"a choice moves it", "alt+2", 2, false},
		{"a view does not", "alt+2 2 7 9 3 1", 2, false},
		{"nor does a command without steps", "alt+2 S", 2, false},
		{"nor do ticks without an effect", "alt+1 c alt+2 T", 2, false},
		{"single ticks stay on their node", "alt+2 t t t", 2, false},
		{"a crash can be followed by a restart", "alt+2 c R", 2, false},
		{"a typed command moves it to its node", ":tick_3_4 enter", 3, false},
		{"but not away from a chosen one", "alt+2 :tick_3_4 enter", 2, false},
		{"a request moves it to the node that is asked", ":tick_3 enter p enter enter", 1, false},
		{"unless the user has chosen a node", "alt+2 p enter enter S", 2, false},
		{"a step ends that choice", "alt+2 p enter enter _", 1, false},
		{"a pin holds it", "alt+2 0 p enter enter ) _ left", 2, true},
		{"also after an action", "alt+2 0 Z p enter enter", 2, true},
		{"and after the choice of the same node", "alt+2 0 alt+2", 2, true},
		{"another node ends the pin", "alt+2 0 tab", 3, false},
		{"so does the same key", "alt+2 0 p enter enter 0", 1, false},
		{"a pause does not move a pin", "alt+2 0 p enter enter P P", 2, true},
		{"a restart moves it to the only node that is down", "alt+2 c alt+3 R", 2, false},
		{"and ends a pin", "alt+2 c alt+3 0 R", 2, false},
	} {
		t.Run(tt.name, func(t *testing.T) {
			s := ledByN1(t, "")
			for key := range strings.FieldsSeq(tt.keys) { // _ is a blank
				if s.Press(strings.ReplaceAll(key, "_", " ")); s.M.Status.Current().Error {
					t.Fatalf("%s: %s", key, s.M.Status.Current().Note)
				}
			}
			s.frames(tt.want, tt.want)
			if got := s.M.Frame().Pinned; got != tt.pinned {
				t.Errorf("pinned is %v", got)
			}
		})
	}
}

func TestTheFrameStaysWhileTheClusterPlaysAndGoesToTheReadyAtItsPause(t *testing.T) {
	for _, pause := range []string{"P", " ", "esc"} {
		s := ledByN1(t, "")
		s.Press("p", "enter", "enter", "alt+3", "P")
		s.frames(3, 1)
		for s.M.Viewer.View().Node(2).Ready == nil {
			s.PlayNext()
		}
		s.frames(3, 2)
		s.Press("0", "0") // the end of a pin does not move the frame either
		s.frames(3, 2)
		s.Press(pause)
		s.frames(2, 2)
		s.Press("P", "c", "R")
		s.Status("restart 2", "")
	}
}

func TestACrashThatPausesTheStoryMovesTheFrameToItsNode(t *testing.T) {
	p := openAtHome(t, 80, 24)
	p.Press(":examples put", "enter", ":crash 1", "enter")
	p.Shows("paused", "n1 is down")
	p.frames(1, 1)
}

func TestAChoiceWithoutANoteReplacesTheCaptionOfAnotherNode(t *testing.T) {
	s := openNarrated(t, electedScript+"put x 1\nnext 2\n")
	s.caption("n1 has received the entry 2/5")
	s.Press("m", "right", "esc")
	s.frames(2, 2)
	s.Status("", "n2 selected")
}

func TestAPauseLeavesTheFrameToAnOpenMenuOfTheNode(t *testing.T) {
	for name, openMenu := range map[string]func(*screen){
		"key": func(s *screen) { s.Press("f"); s.Send(s.M.Pause) },
		"tap": func(s *screen) { s.Send(func() { tapNode(s.M, 3) }) },
	} {
		s := ledByN1(t, "")
		s.Press("p", "enter", "enter", "alt+3", "P")
		if openMenu(s); s.M.Player.On() {
			t.Fatalf("%s: the cluster plays", name)
		}
		s.frames(3, 3)
	}
}

func TestAPauseInTheElectionKeepsTheCaptionAndTheReadyOnOneNode(t *testing.T) {
	p := openAtHome(t, 80, 24)
	p.Press("enter")
	for p.M.Viewer.At() < 67 {
		p.PlayNext()
	}
	p.Shows("Ready #2 of n1")
	p.Press(" ")
	p.Shows("Ready #2 of n1", "│ n1 ")
	p.frames(1, 1)
}

func TestAStepOfThePlayerThatEndsAfterThePauseMovesTheFrame(t *testing.T) {
	s := ledByN1(t, "")
	s.Press("p", "enter", "enter", "alt+3", "P")
	s.SetMaxWait(-time.Hour)
	due, _ := s.PlayerTimer()
	_, cmd := s.Update(due)
	s.M.Pause()
	s.M.Viewer.SelectNode(3)
	s.Wait(cmd)
	s.frames(1, 1)
}

func TestABreakpointMovesTheFrameToTheNodeThatHasReachedIt(t *testing.T) {
	s := ledByN1(t, "")
	s.Do("put x 1", "breakpoint node(2).commit == 5")
	s.Press("alt+3", "P")
	s.PlayToTheEnd()
	s.frames(2, 2)
}

func TestTheFrameOfALiveClusterStaysAfterAPut(t *testing.T) {
	s := openLive(t)
	for _, key := range []string{"alt+1", "alt+2", "alt+3"} {
		s.Press(key)
		want := s.M.Viewer.Selected()
		s.Do("put x 1")
		if s.passTime(); s.M.Viewer.Selected() != want {
			t.Errorf("%v has the frame, want %v", s.M.Viewer.Selected(), want)
		}
	}
}

func TestThePauseOfALiveClusterMovesTheFrameToTheNodeThatHasActed(t *testing.T) {
	for name, pause := range map[string]func(*screen){
		"by the user": func(s *screen) { s.Press("P") },
		"by a client": func(s *screen) { s.M.Engine.Run(command.Read("pause")); s.passTime() },
	} {
		s := openLive(t)
		s.Do("crash 1", "put x 1")
		s.Press("alt+1")
		for s.M.Viewer.View().Node(3).Applied < 5 {
			time.Sleep(time.Millisecond)
			s.passTime()
		}
		if pause(s); !s.M.Viewer.State().Paused || s.M.Viewer.Selected() == 1 {
			t.Errorf("%s: the frame stays on the node that is down:\n%s", name, s.M.View())
		}
	}
}

func TestKeysActOnTheFramedNodeOnTheWayToTheNextReady(t *testing.T) {
	s := ledByN1(t, "")
	s.Press("p", "enter", "enter", ")")
	s.Update(screentest.Runes(")"))
	s.frames(2, 1)
	s.Send(screentest.Runes("c"))
	s.Status("crash 2", "")
}

func TestRestartNeedsNoChoiceIfOneNodeIsDown(t *testing.T) {
	p := openAtHome(t, 120, 36)
	p.Press("down", "down", "enter", strings.Repeat(")", 14), "c", ")")
	p.frames(2, 2)
	p.Shows("R restart n3", "down; R restarts it")
	p.Press("?", " ", "enter")
	p.Shows("restart 3")
	p.Press("q", "R")
	p.Status("restart 3", "")
	p.frames(3, 3)
}

func TestRestartSaysWhichNodeToSelectIfSeveralAreDown(t *testing.T) {
	s := ledByN1(t, "")
	s.Press("alt+2", "c", "alt+3", "c", "alt+1", "R")
	s.Status("", "n1 is selected; select n2 with tab first")
	s.Lacks("R restart n", "R restarts it")
	s.Press("alt+3")
	s.Resize(100, 24)
	s.Shows("R restart n3", "R restarts it", "select it, then R")
}

func TestTheViewsOfOneNodeShowTheFramedNode(t *testing.T) {
	s := elected(t, 80, 24)
	s.Do("put x 1")
	seen := map[view.NodeID]bool{}
	for _, key := range slices.Concat(slices.Repeat([]string{" "}, 25), slices.Repeat([]string{"left"}, 25)) {
		s.Press("1", key)
		node := s.M.Viewer.Selected()
		seen[node] = true
		for view, title := range map[string]string{"2": " of ", "7": "Files of ", "9": "raftexample on "} {
			s.Press(view)
			s.Shows(title + node.String())
			s.frames(node, node)
		}
	}
	if len(seen) != 3 {
		t.Errorf("the nodes that have acted are %v, want all three", seen)
	}
}

func TestAClientMovesTheFrameUnlessItsNodeIsChosenOrHasAMenuOpen(t *testing.T) {
	for keys, want := range map[string]view.NodeID{"": 1, "alt+2": 2, "f": 2} {
		s := ledByN1(t, "")
		s.Do("tick 2")
		s.Press(strings.Fields(keys)...)
		s.Send(func() { s.M.Engine.Run(command.Read("put x 1")); s.M.CatchUp(true) })
		if keys == "alt+2" { // the box shows the request
			s.frames(want, 1)
		} else {
			s.frames(want, want)
		}
	}
}

func TestAnExampleBeginsWithTheFrameOnItsLeader(t *testing.T) {
	for _, name := range []string{"election", "put"} {
		p := openAtHome(t, 80, 24)
		p.Press(":examples "+name, "enter")
		p.PlayToTheEnd()
		if got, want := p.M.Viewer.Selected(), p.M.Viewer.View().Leader(); got != want {
			t.Errorf("%s: %v has the frame, want %v", name, got, want)
		}
	}
}

func TestTheNarratorSaysWhichNodeToSelect(t *testing.T) {
	s := withFlags(t)
	s.Do("until leader != 0", "settle", "crash 1", "put x 1", "settle")
	s.Press(")")
	s.Status("next", "Press R to restart n1")
	s.Do("crash 2")
	s.Press("alt+3", ")", ")")
	s.Status("next", "Select n1 with tab. Then press R to restart it")
}

func TestTheBottomLineOffersNoRestartOfARemovedNode(t *testing.T) {
	t.Parallel()
	for _, removal := range [][]string{{"remove 3", "run 3"}, {"crash 3", "remove 3", "settle"}} {
		s := open(t, 160, 40, "cluster nodes=4 seed=1", "settle", "campaign 1", "settle")
		s.Do(removal...)
		s.Press("alt+3")
		s.Lacks("R restart n3")
		s.Do("crash 4")
		s.Press("alt+3")
		s.Shows("R restart n4")
		if s.Press("R"); !s.M.Viewer.View().Node(4).Up {
			t.Errorf("%v: n4 is down", removal)
		}
	}
}

func TestTheBottomLineOffersARestartIfTheRunningNodeKnowsNoMembers(t *testing.T) {
	t.Parallel()
	s := open(t, 160, 40, "cluster seed=1", "settle", "campaign 1", "settle", "crash 1", "crash 2", "crash 3", "restart 1", "settle", "stop 1", "restart 1")
	s.Press("alt+2")
	s.Shows("R restart n2")
}

func TestTheBottomLineOffersTheRestartOfANodeThatIsNoMemberYet(t *testing.T) {
	t.Parallel()
	s := open(t, 160, 40, "cluster seed=1", "settle", "campaign 1", "settle", "add 4", "crash 4")
	s.Shows("R restart n4")
}
