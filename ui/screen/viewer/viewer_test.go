package viewer

import (
	"os"
	"testing"

	"raftviz/cluster/labtest"
	"raftviz/cluster/session"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/internal/filter"
	"raftviz/ui/lang"
	"raftviz/ui/lessons/lessonstate"
	"raftviz/ui/screen/player"
)

func TestMain(m *testing.M) { os.Exit(labtest.MainInMemory(m)) }

// fixture is a viewer of a session in which n1 leads three nodes.
type fixture struct {
	Viewer
	t       *testing.T
	session *session.Session
}

func newFixture(t *testing.T) *fixture {
	noLesson := func() *lessonstate.Walk { return nil }
	ofLab := func() (realTime, copiesPlay bool) { return false, false }
	f := &fixture{New(new(lang.English), &player.Player{}, noLesson, ofLab), t, session.New("")}
	t.Cleanup(func() { f.session.Close() })
	f.do("cluster nodes=3", "settle", "campaign 1", "settle")
	return f
}

// do runs commands, and shows the newest step as a screen would.
func (f *fixture) do(lines ...string) {
	f.t.Helper()
	for _, line := range lines {
		if _, err := f.session.Do(line); err != nil {
			f.t.Fatal(err)
		}
	}
	f.Grow(f.session.Lab(), f.session.Lab().Len())
	f.GoTo(f.Newest())
	f.Adapt()
}

// step runs a command as a key that steps, and lets the frame follow it.
func (f *fixture) step(line string) {
	f.t.Helper()
	first := f.Len()
	f.do(line)
	f.Follow(first, f.Len()-first, true, true)
}

func (f *fixture) search(text string) int {
	f.t.Helper()
	parsed, err := filter.Parse(text)
	if err != nil {
		f.t.Fatal(err)
	}
	f.SetFilter(parsed)
	for f.Search(false) {
	}
	return len(f.Found().Events)
}

func TestTheFrameHasTheShownStepAndNotTheNewest(t *testing.T) {
	f := newFixture(t)
	before := f.At()
	f.do("put x 1", "settle")
	f.GoTo(before)
	f.Adapt()
	content := f.Content()
	if _, hasKey := content.View().Node(1).KV.Get("x"); hasKey || !f.Past() || content.Newest != f.session.Lab().Len()-1 {
		t.Errorf("the frame shows step %d of %d, with x: %v; want step %d", content.At, content.Newest, hasKey, before)
	}
}

func TestACopyThatPassesAStepLeavesTheViewerAlone(t *testing.T) {
	f := newFixture(t)
	f.do("put x 1", "ready 1")
	at, selected := f.At(), f.Selection()
	if passing := f.Passing(-5); passing.At() != f.Oldest() {
		t.Errorf("the copy shows step %d, want the oldest one", passing.At())
	}
	if f.At() != at || f.Selection() != selected {
		t.Error("the copy has changed the step or the selection")
	}
}

func TestANodeThatDoesNotExistYetIsNotSelected(t *testing.T) {
	f := newFixture(t)
	before := f.At()
	f.do("add 4", "settle")
	f.SelectByHand(4)
	f.GoTo(before)
	f.Adapt()
	if f.Selected() != 1 {
		t.Errorf("%v is selected, want the leader", f.Selected())
	}
}

func TestTheNextMessageIsSelectedWhenOneIsDelivered(t *testing.T) {
	f := newFixture(t)
	f.do("put x 1", "ready 1")
	flying := f.View().Messages
	for i, line := range []string{"deliver 1->2", "deliver 1->3"} {
		if got := f.Cursor(frame.MessagesPane).Number; got != uint64(flying[i].ID) {
			t.Errorf("before %q, #%d is selected, want #%d", line, got, flying[i].ID)
		}
		f.do(line)
	}
	if got := f.Cursor(frame.MessagesPane); got != (frame.Item{}) {
		t.Errorf("without messages, %v is selected", got)
	}
}

func TestAnUndoDeselectsTheEventsThatItTakesBack(t *testing.T) {
	f := newFixture(t)
	kept := frame.Item{Kind: frame.Moment, Step: f.At()}
	f.Select(frame.SpaceTimePane, kept)
	f.do("put x 1")
	f.Select(frame.EventsPane, frame.Item{Kind: frame.Event, Step: f.At()})
	f.do("undo")
	if event, moment := f.Item(frame.EventsPane), f.Item(frame.SpaceTimePane); event != (frame.Item{}) || moment != kept {
		t.Errorf("%v and %v are selected, want nothing and %v", event, moment, kept)
	}
}

func TestASelectedKeyFollowsTheSelectedNode(t *testing.T) {
	f := newFixture(t)
	f.Select(frame.StoresPane, frame.Item{Kind: frame.Key, Node: 1, Name: "x"})
	f.SelectByHand(3)
	if got, want := f.Cursor(frame.StoresPane), (frame.Item{Kind: frame.Key, Node: 3, Name: "x"}); got != want {
		t.Errorf("%v is highlighted, want %v", got, want)
	}
}

func TestTheFrameFollowsTheActingNodeUnlessOneIsPinned(t *testing.T) {
	for pinned, want := range map[view.NodeID]view.NodeID{0: 2, 3: 3} {
		f := newFixture(t)
		f.do("put x 1", "ready 1", "deliver 1->2")
		f.PinNode(pinned)
		f.SelectNode(3)
		f.step("stage 2")
		if f.Selected() != want {
			t.Errorf("with a pin on node %d, %v is selected, want %v", pinned, f.Selected(), want)
		}
	}
}

func TestSelectingAnotherNodeEndsThePin(t *testing.T) {
	f := newFixture(t)
	f.PinNode(2)
	f.SelectByHand(3)
	if c := f.Choice(); c.Pinned || c.Framed != 3 {
		t.Errorf("the choice is %+v, want n3 without a pin", c)
	}
}

func TestAFilterFindsNewStepsAndBeginsAgainInANewCluster(t *testing.T) {
	f := newFixture(t)
	for _, tt := range []struct {
		line string
		want int
	}{{"crash 2", 1}, {"crash 3", 2}, {"cluster nodes=1", 0}} {
		f.do(tt.line)
		if got := f.search("kind:crashed"); got != tt.want {
			t.Errorf("after %q, the filter finds %d events, want %d", tt.line, got, tt.want)
		}
	}
	f.SetFilter(filter.Filter{})
	if f.Found() != nil {
		t.Error("a filter without terms stays")
	}
}

func TestAMirrorTakesTheSelectionAndKeepsItsScrolling(t *testing.T) {
	presenter, student := newFixture(t), newFixture(t)
	presenter.ShowPage(frame.DiskPage, true)
	presenter.SelectByHand(2)
	presenter.Scroll(frame.EventsPane, 9)
	student.Scroll(frame.EventsPane, 4)
	shared := presenter.Selection().Shared()
	if student.Mirrors(shared) {
		t.Fatal("the student mirrors a selection that it has not got")
	}
	student.Mirror(shared)
	if !student.Mirrors(shared) || student.Page() != frame.DiskPage || student.Selected() != 2 {
		t.Errorf("the student has view %v and %v", student.Page(), student.Selected())
	}
	if top := student.Content().Tops[frame.EventsPane]; top != 4 {
		t.Errorf("the student's list begins at row %d, want 4", top)
	}
}

func TestClosingTheExactReadyGivesTheFocusBack(t *testing.T) {
	f := newFixture(t)
	f.Focus(frame.MessagesPane)
	f.OpenExact("")
	f.OpenExact("Entries") // as when the user opens another field
	if !f.IsInExact() || f.Cursor(frame.FieldsPane).Name != "Entries" {
		t.Fatalf("the focus is in %v, on %v", f.Pane(), f.Cursor(f.Pane()))
	}
	f.CloseExact()
	if f.HasExact() || f.Pane() != frame.MessagesPane {
		t.Errorf("the exact Ready is open: %v, and the focus is in %v", f.HasExact(), f.Pane())
	}
}

func TestClosingACallSelectsItsLineAgain(t *testing.T) {
	f := newFixture(t)
	f.ShowCode()
	call := frame.Item{Kind: frame.Code, Number: 3}
	f.Select(frame.SourcePane, call)
	f.OpenCall()
	f.Select(frame.SourcePane, frame.Item{Kind: frame.Code, Number: 40})
	if f.SelectsCode() {
		t.Error("a line of an opened call counts as a line of the loop")
	}
	f.CloseCall()
	if got := f.Item(frame.SourcePane); got != call || !f.SelectsCode() {
		t.Errorf("%v is selected, want %v", got, call)
	}
}

func TestAWaitingReadyCoversTheTickButKeepsTheSizeOfStep(t *testing.T) {
	f := newFixture(t)
	f.do("run 1")
	f.ShowTicks(true)
	if f.Content().Tick == nil {
		t.Error("the frame has no summary of the tick")
	}
	f.SuspendTicks()
	if f.Content().Tick != nil || !f.GoesByTicks() {
		t.Errorf("the frame has the tick: %v; the user goes by ticks: %v", f.Content().Tick != nil, f.GoesByTicks())
	}
}
