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
	s.Do("until leader != 0", "run 30")
	s.Press("4", "o")
	s.Status("", "the selected item has no step")
	for s.M.cursors[frame.SpaceTimePane].Kind != frame.Message {
		s.Press("k")
	}
	chosen := s.M.cursors[frame.SpaceTimePane]
	s.Press("o")
	step := s.M.trace.step(s.M.at)
	if !sends(step, int(chosen.Number)) || s.M.at != chosen.Step || step.Stage != view.Send {
		t.Fatalf("step %d did not send #%d", s.M.at, chosen.Number)
	}
	s.Status(fmt.Sprintf("goto %d", chosen.Step), "")
	s.Shows("now: step", fmt.Sprintf("#%d", chosen.Number))
	if s.M.cursors[frame.SpaceTimePane] != chosen {
		t.Errorf("%+v is selected, want %+v", s.M.cursors[frame.SpaceTimePane], chosen)
	}
	s.Press("o")
	s.Status("", "this is step")
	s.Press("O", "{") // with folds, the whole run is visible
	if now := s.M.cursors[frame.SpaceTimePane]; now != (frame.Item{}) {
		t.Errorf("%+v is selected at step 0, where it is not visible", now)
	}
}

// TestGoThereWorksInTheListOfMessages goes to the step that sent a message in flight.
func TestGoThereWorksInTheListOfMessages(t *testing.T) {
	s := open(t, 120, 40, "cluster seed=42 delay=3")
	s.Do("until leader != 0", "run 2", "put x 1", "run 2")
	s.M.focus[frame.ClusterPage] = frame.MessagesPane
	s.Press("j", "o")
	if id := s.M.message(); !sends(s.M.trace.step(s.M.at), id) {
		t.Errorf("step %d did not send #%d", s.M.at, id)
	}
}

// TestANewBranchDeselectsItemsItDoesNotHave selects an item of the newest step, and then starts a
// branch at step 0.
func TestANewBranchDeselectsItemsItDoesNotHave(t *testing.T) {
	s := open(t, 120, 40, "cluster seed=42")
	s.Do("until leader != 0", "goto 0")
	s.Press("4")
	s.M.cursors[frame.SpaceTimePane] = frame.Item{Kind: frame.Moment, Step: s.M.trace.newest()}
	s.Do("tick 1")
	if now := s.M.cursors[frame.SpaceTimePane]; now != (frame.Item{}) {
		t.Errorf("%+v is selected, but the newest step is %d", now, s.M.trace.newest())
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
		now := s.M.cursors[frame.SpaceTimePane]
		if seen[now] {
			break
		}
		seen[now] = true
		s.Press("j")
	}
	if last := s.M.cursors[frame.SpaceTimePane]; last != (frame.Item{Kind: frame.Moment, Step: s.M.at}) {
		t.Fatalf("the last item is %+v, want the newest step, %d", last, s.M.at)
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
	s.Do("get first", "get second", "tick all")
	s.M.showView(frame.KeyValuePage)
	s.M.focus[frame.KeyValuePage] = frame.OperationsPane
	s.Press("end", "enter")
	s.Shows("get second")
	s.Press("esc", "F")
	s.Shows("the key second")
	s.Press("esc")
	s.M.showView(frame.KeyValuePage)
	askedStep := s.M.cursors[frame.OperationsPane].Step
	s.Press("o")
	if r := s.M.trace.step(s.M.at).Events[0].Subject.(*view.Request); s.M.at != askedStep || r.Key != "second" {
		t.Errorf("o shows step %d with a get of %q, want step %d with a get of \"second\"", s.M.at, r.Key, askedStep)
	}
}

// A screen reads fewer steps than these rounds have, so the arrow keys pass several folds.
func TestTheArrowKeysPassFoldedHeartbeats(t *testing.T) {
	s := open(t, 80, 24, "cluster seed=42", "until leader != 0", "run 150")
	s.Press("4")
	s.Press(slices.Repeat([]string{"k"}, 150)...)
	if first := s.M.cursors[frame.SpaceTimePane]; first.Kind == frame.Nothing || first.Step != 0 {
		t.Fatalf("the up key stops at %+v, want step 0", first)
	}
	s.Press(slices.Repeat([]string{"j"}, 150)...)
	if last := s.M.cursors[frame.SpaceTimePane]; last.Step != s.M.at {
		t.Errorf("the down key stops at %+v, want step %d", last, s.M.at)
	}
}
