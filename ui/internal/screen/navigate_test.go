package screen

import (
	"fmt"
	"slices"
	"testing"

	"raftviz/cluster/view"
	"raftviz/ui/frame"
)

// TestGoThereShowsTheStepThatSentTheMessage selects a message in the space-time view. The message
// stays selected while it is visible.
func TestGoThereShowsTheStepThatSentTheMessage(t *testing.T) {
	s := open(t, 120, 40, "cluster seed=42")
	s.do("until leader != 0", "run 30")
	s.press("4", "o")
	s.status("", "the selected item has no step")
	for s.m.cursors[frame.SpaceTimePane].Kind != frame.Message {
		s.press("k")
	}
	chosen := s.m.cursors[frame.SpaceTimePane]
	s.press("o")
	step := s.m.trace.step(s.m.at)
	if !sends(step, int(chosen.Number)) || s.m.at != chosen.Step || step.Stage != view.Send {
		t.Fatalf("step %d did not send #%d", s.m.at, chosen.Number)
	}
	s.status(fmt.Sprintf("goto %d", chosen.Step), "")
	s.shows("now: step", fmt.Sprintf("#%d", chosen.Number))
	if s.m.cursors[frame.SpaceTimePane] != chosen {
		t.Errorf("%+v is selected, want %+v", s.m.cursors[frame.SpaceTimePane], chosen)
	}
	s.press("o")
	s.status("", "this is step")
	s.press("O", "{") // with folds, the whole run is visible
	if now := s.m.cursors[frame.SpaceTimePane]; now != (frame.Item{}) {
		t.Errorf("%+v is selected at step 0, where it is not visible", now)
	}
}

// TestGoThereWorksInTheListOfMessages goes to the step that sent a message in flight.
func TestGoThereWorksInTheListOfMessages(t *testing.T) {
	s := open(t, 120, 40, "cluster seed=42 delay=3")
	s.do("until leader != 0", "run 2", "put x 1", "run 2")
	s.m.focus[frame.ClusterPage] = frame.MessagesPane
	s.press("j", "o")
	if id := s.m.message(); !sends(s.m.trace.step(s.m.at), id) {
		t.Errorf("step %d did not send #%d", s.m.at, id)
	}
}

// TestANewBranchDeselectsItemsItDoesNotHave selects an item of the newest step, and then starts a
// branch at step 0.
func TestANewBranchDeselectsItemsItDoesNotHave(t *testing.T) {
	s := open(t, 120, 40, "cluster seed=42")
	s.do("until leader != 0", "goto 0")
	s.press("4")
	s.m.cursors[frame.SpaceTimePane] = frame.Item{Kind: frame.Moment, Step: s.m.trace.newest()}
	s.do("tick 1")
	if now := s.m.cursors[frame.SpaceTimePane]; now != (frame.Item{}) {
		t.Errorf("%+v is selected, but the newest step is %d", now, s.m.trace.newest())
	}
	s.press("F") // F reads the step of the selected item, and must not panic
}

// TestEveryMessageCanBeSelectedInSpaceTime selects one item after another, from the first one to
// the newest step. The diagram is unfolded.
func TestEveryMessageCanBeSelectedInSpaceTime(t *testing.T) {
	s := open(t, 80, 24, "cluster seed=42")
	s.do("until leader != 0", "run 20")
	s.press("4", "O", "home")
	seen := map[frame.Item]bool{}
	for range 2000 {
		now := s.m.cursors[frame.SpaceTimePane]
		if seen[now] {
			break
		}
		seen[now] = true
		s.press("j")
	}
	if last := s.m.cursors[frame.SpaceTimePane]; last != (frame.Item{Kind: frame.Moment, Step: s.m.at}) {
		t.Fatalf("the last item is %+v, want the newest step, %d", last, s.m.at)
	}
	messages := 0
	for item := range seen {
		if item.Kind == frame.Message {
			messages++
		}
	}
	if sent := countSent(s.m); messages != sent {
		t.Errorf("%d messages could be selected, %d were sent", messages, sent)
	}
}

// countSent returns the number of messages that the nodes have sent.
func countSent(m *Model) int {
	n := 0
	for i := range m.trace.len {
		for _, e := range m.trace.step(i).Events {
			if rd, ok := e.Subject.(*view.Ready); ok && e.Kind == view.Sent {
				n += len(rd.Messages)
			}
		}
	}
	return n
}

// TestKeysFindTheSelectedOneOfTwoGets selects the later of two gets. Both have the request ID 0, as
// all gets have.
func TestKeysFindTheSelectedOneOfTwoGets(t *testing.T) {
	s := elected(t, 120, 40)
	s.do("get first", "get second", "tick all")
	s.m.showView(frame.KeyValuePage)
	s.m.focus[frame.KeyValuePage] = frame.OperationsPane
	s.press("end", "enter")
	s.shows("get second")
	s.press("esc", "F")
	s.shows("the key second")
	s.press("esc")
	s.m.showView(frame.KeyValuePage)
	askedStep := s.m.cursors[frame.OperationsPane].Step
	s.press("o")
	if r := s.m.trace.step(s.m.at).Events[0].Subject.(*view.Request); s.m.at != askedStep || r.Key != "second" {
		t.Errorf("o shows step %d with a get of %q, want step %d with a get of \"second\"", s.m.at, r.Key, askedStep)
	}
}

// A screen reads fewer steps than these rounds have, so the arrow keys pass several folds.
func TestTheArrowKeysPassFoldedHeartbeats(t *testing.T) {
	s := open(t, 80, 24, "cluster seed=42", "until leader != 0", "run 150")
	s.press("4")
	s.press(slices.Repeat([]string{"k"}, 150)...)
	if first := s.m.cursors[frame.SpaceTimePane]; first.Kind == frame.Nothing || first.Step != 0 {
		t.Fatalf("the up key stops at %+v, want step 0", first)
	}
	s.press(slices.Repeat([]string{"j"}, 150)...)
	if last := s.m.cursors[frame.SpaceTimePane]; last.Step != s.m.at {
		t.Errorf("the down key stops at %+v, want step %d", last, s.m.at)
	}
}
