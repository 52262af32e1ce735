package screen

import (
	"fmt"
	"slices"
	"testing"

	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/screen/seek"
)

// TestGoThereShowsTheStepThatSentTheMessage selects a message in the space-time view. The message
// stays selected while it is visible.
func TestGoThereShowsTheStepThatSentTheMessage(t *testing.T) {
	s := open(t, 120, 40, "cluster seed=42")
	s.Do("until leader != 0", "run 30")
	s.Press("4", "o")
	s.Status("", "the selected item has no step")
	for s.M.Viewer.Item(frame.SpaceTimePane).Kind != frame.Message {
		s.Press("k")
	}
	chosen := s.M.Viewer.Item(frame.SpaceTimePane)
	s.Press("o")
	step := s.M.Viewer.Step(s.M.Viewer.At())
	if !seek.Sends(step, int(chosen.Number)) || s.M.Viewer.At() != chosen.Step || step.Stage != view.Send {
		t.Fatalf("step %d did not send #%d", s.M.Viewer.At(), chosen.Number)
	}
	s.Status(fmt.Sprintf("goto %d", chosen.Step), "")
	s.Shows("now: step", fmt.Sprintf("#%d", chosen.Number))
	if s.M.Viewer.Item(frame.SpaceTimePane) != chosen {
		t.Errorf("%+v is selected, want %+v", s.M.Viewer.Item(frame.SpaceTimePane), chosen)
	}
	s.Press("o")
	s.Status("", "this is step")
	s.Press("O", "{") // with folds, the whole run is visible
	if now := s.M.Viewer.Item(frame.SpaceTimePane); now != (frame.Item{}) {
		t.Errorf("%+v is selected at step 0, where it is not visible", now)
	}
}

// TestGoThereWorksInTheListOfMessages goes to the step that sent a message in flight.
func TestGoThereWorksInTheListOfMessages(t *testing.T) {
	s := open(t, 120, 40, "cluster seed=42 delay=3")
	s.Do("until leader != 0", "run 2", "put x 1", "run 2")
	s.M.Viewer.Focus(frame.MessagesPane)
	s.Press("j", "o")
	if id := selectedMessage(&s.M.Viewer); !seek.Sends(s.M.Viewer.Step(s.M.Viewer.At()), id) {
		t.Errorf("step %d did not send #%d", s.M.Viewer.At(), id)
	}
}

// TestANewBranchDeselectsItemsItDoesNotHave selects an item of the newest step, and then starts a
// branch at step 0.
func TestANewBranchDeselectsItemsItDoesNotHave(t *testing.T) {
	s := open(t, 120, 40, "cluster seed=42")
	s.Do("until leader != 0", "goto 0")
	s.Press("4")
	s.M.Viewer.Select(frame.SpaceTimePane, frame.Item{Kind: frame.Moment, Step: s.M.Viewer.Newest()})
	s.Do("tick 1")
	if now := s.M.Viewer.Item(frame.SpaceTimePane); now != (frame.Item{}) {
		t.Errorf("%+v is selected, but the newest step is %d", now, s.M.Viewer.Newest())
	}
	s.Press("F") // F reads the step of the selected item, and must not panic
}

// TestEveryMessageCanBeSelectedInSpaceTime selects one item after another, from the first one to
// the newest step. The diagram is unfolded.
func TestEveryMessageCanBeSelectedInSpaceTime(t *testing.T) {
	s := open(t, 80, 24, "cluster seed=42")
	s.Do("until leader != 0", "run 20")
	s.Press("4", "O", "home")
	seen := map[frame.Item]bool{}
	for range 2000 {
		now := s.M.Viewer.Item(frame.SpaceTimePane)
		if seen[now] {
			break
		}
		seen[now] = true
		s.Press("j")
	}
	if last := s.M.Viewer.Item(frame.SpaceTimePane); last != (frame.Item{Kind: frame.Moment, Step: s.M.Viewer.At()}) {
		t.Fatalf("the last item is %+v, want the newest step, %d", last, s.M.Viewer.At())
	}
	messages := 0
	for item := range seen {
		if item.Kind == frame.Message {
			messages++
		}
	}
	if sent := countSent(s.M); messages != sent {
		t.Errorf("%d messages could be selected, %d were sent", messages, sent)
	}
}

// countSent returns the number of messages that the nodes have sent.
func countSent(m *Model) int {
	n := 0
	for i := range m.Viewer.Len() {
		for _, e := range m.Viewer.Step(i).Events {
			if rd := e.Ready(); rd != nil && e.Kind == view.Sent {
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
	s.Do("get first", "get second", "tick all")
	s.M.ShowView(frame.KeyValuePage)
	s.M.Viewer.Focus(frame.OperationsPane)
	s.Press("end", "enter")
	s.Shows("get second")
	s.Press("esc", "F")
	s.Shows("the key second")
	s.Press("esc")
	s.M.ShowView(frame.KeyValuePage)
	askedStep := s.M.Viewer.Item(frame.OperationsPane).Step
	s.Press("o")
	if r := s.M.Viewer.Step(s.M.Viewer.At()).Events[0].Request(); s.M.Viewer.At() != askedStep || r.Key != "second" {
		t.Errorf("o shows step %d with a get of %q, want step %d with a get of \"second\"", s.M.Viewer.At(), r.Key, askedStep)
	}
}

// A screen reads fewer steps than these rounds have, so the arrow keys pass several folds.
func TestTheArrowKeysPassFoldedHeartbeats(t *testing.T) {
	s := open(t, 80, 24, "cluster seed=42", "until leader != 0", "run 150")
	s.Press("4")
	s.Press(slices.Repeat([]string{"k"}, 150)...)
	if first := s.M.Viewer.Item(frame.SpaceTimePane); first.Kind == frame.Nothing || first.Step != 0 {
		t.Fatalf("the up key stops at %+v, want step 0", first)
	}
	s.Press(slices.Repeat([]string{"j"}, 150)...)
	if last := s.M.Viewer.Item(frame.SpaceTimePane); last.Step != s.M.Viewer.At() {
		t.Errorf("the down key stops at %+v, want step %d", last, s.M.Viewer.At())
	}
}
