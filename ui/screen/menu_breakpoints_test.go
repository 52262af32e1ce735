package screen

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"raftviz/cluster/session"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/internal/code/nodecode"
	"raftviz/ui/internal/scene"
	"raftviz/ui/screen/keyaction"
)

func TestTheMenuStopsAtTheNextRefusedMsgApp(t *testing.T) {
	s := elected(t, 80, 24)
	s.Do("crash 2", "put x 1", "settle", "transfer 1", "settle", "restart 2")
	s.Press("2")
	s.Shows("b break here")
	s.Press("b")
	s.Shows("n  pause when a node refuses a MsgApp")
	s.Press("n")
	s.Shows("b f runs to it", "◉ refused MsgApp")
	s.Press("b", "f")
	s.Shows("n2 has refused a MsgApp of n1")
}

func TestTheMenuOffersWhatTheShownReadyHas(t *testing.T) {
	s := elected(t, 80, 24)
	s.Do("put x 1 nowait", "next")
	s.Press("2", "b")
	s.Shows("pause at Entries", "pause at MsgApp")
	s.Lacks("pause at Snapshot", "pause at CommittedEntries")
	s.Press("enter", "2")
	s.Shows("◉ Entries on 3")
}

func TestTheMenuOffersTheSelectedItem(t *testing.T) {
	s := elected(t, 160, 45)
	s.Do("put x 1 nowait", "next")
	s.Do("ready 3")
	offered := ""
	for _, key := range []string{"1", "2", "3"} {
		s.Press(key)
		for _, area := range s.M.Drawn().HitAreas {
			if slices.Contains([]frame.Kind{frame.ReadyField, frame.Code, frame.Message, frame.Entry}, area.Item.Kind) {
				s.M.Viewer.Focus(area.Pane)
				s.M.Viewer.Select(area.Pane, area.Item)
				offered += menuOf(s.M, keyaction.Breakpoint)[2].Line + "\n"
			}
		}
	}
	for _, want := range []string{"HardState", "entry 5", "MsgApp", "raft.go:43"} {
		if !strings.Contains(offered, "breakpoint "+want+" on 3\n") {
			t.Errorf("%s is not among\n%s", want, offered)
		}
	}
}

func TestAWatchShowsItsValueAndMovesNoPane(t *testing.T) {
	s := elected(t, 80, 24)
	s.Press("left")
	before := scene.Layout(s.M.Frame(), 80, 24).Panes
	s.Do("breakpoint MsgSnap", "watch leader", "watch node(1).commit")
	s.Press("right", "left")
	s.Shows("◉ leader = 3", "2 more")
	if after := scene.Layout(s.M.Frame(), 80, 24).Panes; after != before {
		t.Errorf("the panes have moved from %v to %v", before, after)
	}
	s.Press("b")
	s.Shows("◉ MsgSnap", "◉ node(1).commit = 4")
	s.Press("esc", "{")
	s.Shows("◉ leader = 0")
}

func TestALineStopsWhenTheCodePaneMarksIt(t *testing.T) {
	s, sites := elected(t, 160, 45), nodecode.Find()
	s.Press("2")
	for _, stage := range []view.Stage{view.SaveWAL, view.AppendStorage, view.Send, view.Publish, view.Advance} {
		number := sites.Stages[stage].Number()
		s.Do("clear", "put x 1 nowait", fmt.Sprint("breakpoint ", number), "continue")
		s.Shows(fmt.Sprintf("◉   %d ▶", number))
	}
	lines := []nodecode.Line{sites.Tick, sites.Take, sites.AnswerReads, sites.Config, sites.Step, sites.Propose, sites.ReadIndex, sites.ProposeChange, sites.ApplyConfChange}
	for _, l := range append(lines, sites.Stages[view.SaveSnapshot:view.StartNode]...) {
		if place := fmt.Sprintf("%s:%d", l.File(), l.Number()); session.NearestStop(s.M.Viewer.Lab(), s.M.Viewer.At(), place) != place {
			t.Errorf("no breakpoint can be set at %s", place)
		}
	}
}

func TestAnAppendWithoutEntriesNamesTheCallThatWorks(t *testing.T) {
	s := elected(t, 160, 45)
	s.Press("2")
	s.Do("put x 1 nowait", "breakpoint append-storage on 3", "continue")
	s.Lacks("lab: SetHardState")
	s.Do("continue")
	s.Shows("must(storage.Append(rd.Entries)) lab: SetHardState")
}

func TestTheMenuOffersTheReadyThatWaits(t *testing.T) {
	s := elected(t, 80, 24)
	s.Do("put x 1 nowait", "breakpoint send on 7")
	s.Shows("there is no n7")
	s.Press("2", "b")
	s.Shows("in the Ready that waits on n3", "pause at Entries", "pause at MsgApp")
}
