package screen

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	tea "github.com/charmbracelet/bubbletea"
	"github.com/charmbracelet/x/exp/golden"

	"raftviz/cluster/rule"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/scene"
)

// elected returns a screen with a cluster that n3 leads, in which nothing is pending.
func elected(t *testing.T, w, h int) *screen {
	t.Helper()
	s := open(t, w, h)
	s.press("S")
	s.do("until leader != 0")
	s.press("S")
	return s
}

func TestScreenOfALab(t *testing.T) {
	for _, size := range [][2]int{{80, 24}, {120, 40}, {200, 60}, {79, 23}} {
		t.Run(fmt.Sprintf("%dx%d", size[0], size[1]), func(t *testing.T) {
			s := elected(t, size[0], size[1])
			s.do("put x 1")
			s.press(strings.Repeat(" ", 9))
			golden.RequireEqual(t, s.m.View()+"\n")
		})
	}
}

func TestMembersAreShownWithTheirNames(t *testing.T) {
	s := open(t, 120, 40)
	s.do("cluster nodes=3 names=alpha,beta,etcd-2")
	s.do("until leader != 0")
	s.do("settle")
	s.do("cut alpha->beta")
	s.do("put x 1 via beta")
	s.do("settle")
	for _, page := range []string{"1", "4", "5", "8"} {
		s.press(page)
		if screen := s.m.View(); regexp.MustCompile(`\bn[123]\b`).MatchString(screen) {
			t.Errorf("view %s shows a member by its number instead of its name:\n%s", page, screen)
		}
	}
	s.press("1")
	golden.RequireEqual(t, s.m.View()+"\n")
}

func TestFirstScreenShowsTheMostImportantKeys(t *testing.T) {
	s := open(t, 80, 24)
	s.shows("lab · seed 1", "no leader", "a Ready waits", ") goes to the next Ready", "? help", "q quit")
}

func TestAPutReachesAllNodes(t *testing.T) {
	s := elected(t, 120, 40)
	s.press("p", "enter", "enter")
	s.status("put x 1", "")
	s.shows("put x=1 via n3 waits")
	s.press("S")
	for _, n := range s.m.view().Nodes {
		if v, _ := n.KV.Get("x"); v != "1" {
			t.Errorf("%v has x=%q, want 1", n.ID, v)
		}
	}
	s.press("p")
	s.shows("key", "x", "value", "2")
	s.press("k", "enter", "a b", "enter")
	s.status("put k 'a b'", "")
}

func TestPutNeedsAKey(t *testing.T) {
	s := elected(t, 80, 24)
	s.press("p", "backspace", "enter", "enter")
	s.shows("the key is empty")
	s.press("esc")
	if s.m.overlay != nil {
		t.Error("esc does not close the form")
	}
}

func TestKeysRunCommands(t *testing.T) {
	for _, tt := range []struct {
		before []string // command lines
		keys   []string
		want   string // the last command
	}{
		{nil, []string{" "}, "step"},
		{nil, []string{"alt+2", "s"}, "stage 2"},
		{nil, []string{"alt+2", "r"}, "ready 2"},
		{nil, []string{"l", "t"}, "tick 2"},
		{nil, []string{"T"}, "tick all"},
		{nil, []string{"S"}, "settle"},
		{nil, []string{"alt+3", "e"}, "campaign 3"},
		{nil, []string{"alt+1", "c"}, "crash 1"},
		{[]string{"crash 1"}, []string{"alt+1", "R"}, "restart 1"},
		{[]string{"until leader != 0", "settle"}, []string{"m", "a"}, "add 4"},
		{[]string{"until leader != 0", "settle"}, []string{"m", "down", "enter"}, "add 4 learner"},
		{[]string{"until leader != 0", "settle"}, []string{"alt+2", "m", "r"}, "remove 2"},
		{nil, []string{"alt+2", "f", "i"}, "isolate 2"},
		{[]string{"isolate 2"}, []string{"f", "h"}, "heal"},
		{nil, []string{"alt+2", "f", "a", "send", "enter"}, "crash 2 at send"},
		{nil, []string{"alt+2", "f", "x", "3", "enter"}, "cut 2->3"},
		{[]string{"cut 2->3"}, []string{"f", "m", "2->3", "enter"}, "mend 2->3"},
		{nil, []string{"alt+3", "f", "d", "save-wal", "enter"}, "fail-disk 3 at save-wal"},
		{nil, []string{"alt+2", "f", "w"}, "crash 2 power"},
		{nil, []string{"alt+2", "f", "v", "down", "enter"}, "violate save-hardstate-before-snapshot on 2"},
		{[]string{"violate send-before-save"}, []string{"alt+2", "f", "v", "a"}, "obey send-before-save on 2"},
		{nil, []string{"f", "V", "a"}, "violate send-before-save"},
		{[]string{"violate send-before-save on 2"}, []string{"f", "V", "a"}, "violate send-before-save"},
		{[]string{"violate send-before-save"}, []string{"f", "V", "a"}, "obey send-before-save"},
		{nil, []string{"g", "x", "enter"}, "get x"},
		{nil, []string{"U", "enter"}, "until leader != 0"},
	} {
		t.Run(strings.Join(tt.keys, " "), func(t *testing.T) {
			s := open(t, 80, 24)
			s.do(tt.before...)
			s.press(tt.keys...)
			if got := s.m.state.Commands; len(got) == 0 || got[len(got)-1] != tt.want {
				t.Errorf("the last command is %q, want %q; status %+v", got, tt.want, s.m.status)
			}
		})
	}
}

func TestMessagesAreDeliveredDroppedAndDuplicated(t *testing.T) {
	s := open(t, 120, 40)
	s.press("S")
	s.do("campaign 1", "ready 1")
	s.press("w")
	ids := func() (ids []int) {
		for _, m := range s.m.view().Messages {
			ids = append(ids, m.ID)
		}
		return ids
	}
	before := ids()
	s.press("down", "x")
	s.status(fmt.Sprintf("drop #%d", before[1]), "")
	s.press("D")
	s.status(fmt.Sprintf("duplicate #%d", before[0]), "")
	s.press("d")
	s.status(fmt.Sprintf("deliver #%d", before[0]), "")
	if left := ids(); len(left) != 1 || s.m.message() != left[0] {
		t.Errorf("the messages %v are in flight and #%d is selected, want one message that is selected", left, s.m.message())
	}
	s.press("d", "d")
	s.status("", "no message is in flight")
}

// If the user types fast, a terminal sends several keys in one message.
func TestEveryKeyOfOneMessageIsHandled(t *testing.T) {
	s := open(t, 80, 24)
	s.send(runes("TTT"))
	if got := s.m.view().Tick; got != 3 {
		t.Errorf("three presses of T make %d ticks", got)
	}
	s.send(runes(":tick all 4"))
	s.press("enter")
	if got := s.m.view().Tick; got != 7 {
		t.Errorf("a command line in one message makes %d ticks, want 4", got-3)
	}
	s.send(pasted("TTT"))
	if got := s.m.view().Tick; got != 7 {
		t.Errorf("a pasted text makes %d ticks, as if the user had pressed keys", got-7)
	}
}

func TestADisabledKeySaysWhy(t *testing.T) {
	for keys, want := range map[string]string{
		"d": "no message is in flight", "R": "no node is down", "llcs": "n3 is down",
		"Ss": "n3 has no Ready", "]": "this is the newest step", "Y": "? shows the keys", "mt": "no node leads",
	} {
		s := open(t, 80, 24)
		if keys == "Ss" {
			s.press("alt+3")
		}
		s.press(keys)
		if st := s.m.status; !st.Error || !strings.Contains(st.Note, want) {
			t.Errorf("after %s, the status is %+v, want the error %q", keys, st, want)
		}
	}
}

func TestTheProgramGoesOnAfterAnError(t *testing.T) {
	s := open(t, 80, 24)
	s.press(":", "deliver #99", "enter")
	if st := s.m.status; !st.Error || st.Note == "" {
		t.Errorf("the status is %+v, want an error", st)
	}
	s.shows("✗")
	s.do("tick all")
}

func TestALongErrorOpensADialog(t *testing.T) {
	s := open(t, 80, 24)
	s.press(":", "violate nonsense", "enter") // the error lists all rules
	if _, ok := s.m.overlay.(*pager); !ok {
		t.Fatalf("no dialog shows the whole error:\n%s", s.m.View())
	}
	s.shows("send-before-save", "no-report-snapshot")
	s.press("esc", ":", "deliver #99", "enter")
	if s.m.overlay != nil {
		t.Error("an error that fits in the status row opens a dialog")
	}
}

func TestTheMenuOfRulesExplainsEachRule(t *testing.T) {
	s := open(t, 80, 24)
	s.press("alt+2", "f", "v")
	for _, r := range rule.Every.Rules() {
		if !r.Applies(false) {
			continue
		}
		s.shows("rules for n2", r.String(), string(r.Summary()))
		s.press("down")
	}
}

func TestAPutWithoutALeaderIsRefused(t *testing.T) {
	s := open(t, 80, 24)
	s.press("S")
	s.press(":", "put x 1", "enter")
	if st := s.m.status; !st.Error || !strings.Contains(st.Note, "refused") {
		t.Errorf("the status is %+v, want that the put was refused", st)
	}
}

func TestOutputOpensADialog(t *testing.T) {
	s := open(t, 80, 24)
	s.press(":", "help", "enter")
	s.shows("help", "more ↓", "esc close")
	s.press("pgdown", "end", "up", "esc")
	if s.m.overlay != nil {
		t.Error("esc does not close the dialog")
	}
}

func TestOnlyTheOutputOfTheLastLineOpensADialog(t *testing.T) {
	if s := open(t, 80, 24, "cluster seed=1", "show cluster", "settle"); s.m.overlay != nil {
		t.Error("the output of an earlier line opens a dialog")
	}
	if s := open(t, 80, 24, "cluster seed=1", "settle", "show cluster"); s.m.overlay == nil {
		t.Error("the output of the last line opens no dialog")
	}
}

func TestAWideTableScrollsSideways(t *testing.T) {
	s := elected(t, 80, 24)
	s.press(":", "show cluster", "enter")
	s.shows("node  role", "…")
	before := s.m.View()
	s.press("right", "right", "right")
	if s.m.View() == before {
		t.Error("right does not scroll the table")
	}
	s.shows("configuration")
	s.press("left", "left", "left")
	if s.m.View() != before {
		t.Error("left does not scroll the table back")
	}
}

func TestEscNeverQuits(t *testing.T) {
	s := open(t, 80, 24)
	for range 5 {
		_, cmd := s.m.Update(tea.KeyMsg{Type: tea.KeyEsc})
		if cmd != nil {
			t.Fatalf("esc starts a command with the message %v", cmd())
		}
	}
}

func TestCtrlCAlwaysQuits(t *testing.T) {
	for _, keys := range []string{"", ":", "?", "p", "m", "f"} {
		s := open(t, 80, 24)
		s.press(keys)
		_, cmd := s.m.Update(tea.KeyMsg{Type: tea.KeyCtrlC})
		if cmd == nil || cmd() != tea.Quit() {
			t.Errorf("after %q ctrl-c does not quit", keys)
		}
	}
}

func TestLookingAtOlderStepsChangesNothing(t *testing.T) {
	s := open(t, 120, 40)
	s.press("S")
	newest := s.m.trace.newest()
	s.press("left", "left", "[")
	s.shows(fmt.Sprintf("◀ step %d of %d", newest-12, newest))
	s.press("right")
	s.shows(fmt.Sprintf("◀ step %d of %d", newest-11, newest))
	s.press("esc")
	s.shows(fmt.Sprintf("step %d ", newest))
	s.press("{")
	s.status("goto 0", "P plays the recorded steps; a new command here starts a branch")
	s.press("}")
	s.status("goto newest", "")
	if s.m.Past() || s.m.trace.newest() != newest || len(s.m.engine.Snapshot().State.Branches) != 1 {
		t.Error("the session has other steps or branches than before")
	}
}

func TestTheActingNodeIsSelectedUntilTheUserSelectsOne(t *testing.T) {
	s := open(t, 80, 24)
	s.press("S")
	last := s.m.trace.step(s.m.trace.newest()).Node
	if s.m.selected != last {
		t.Errorf("%v is selected, want %v, which has acted last", s.m.selected, last)
	}
	other := view.NodeID(int(last)%3 + 1)
	s.press(fmt.Sprintf("alt+%d", int(other)))
	s.do("campaign 1", "settle")
	if s.m.selected != other {
		t.Errorf("%v is selected, want %v, which the user has selected", s.m.selected, other)
	}
}

// The command that starts the other cluster can still be running.
func TestAnotherClusterClearsTheSelection(t *testing.T) {
	s := elected(t, 80, 24)
	s.press("8", "up", "up")
	if s.m.cursors[frame.EventsPane].Step == 0 {
		t.Fatalf("%+v is selected, want an event", s.m.cursors[frame.EventsPane])
	}
	other := open(t, 80, 24)
	s.m.grow(other.m.trace.lab, other.m.trace.len) // as stillRunning does it
	if got := s.m.cursors[frame.EventsPane]; got != (frame.Item{}) {
		t.Errorf("%+v is still selected, but the other cluster has only %d steps", got, s.m.trace.len)
	}
}

func TestTheFocusGoesThroughAllPanes(t *testing.T) {
	s := open(t, 120, 40)
	var seen []frame.Pane
	for range 5 {
		s.press("w")
		seen = append(seen, s.m.focus[frame.ClusterPage])
	}
	s.press("W")
	want := []frame.Pane{frame.MessagesPane, frame.StagesPane, frame.FieldsPane, frame.EventsPane, frame.NodesPane}
	if now := s.m.focus[frame.ClusterPage]; !slices.Equal(seen, want) || now != frame.EventsPane {
		t.Errorf("w goes through %v, and W back to %v; want %v, and %v", seen, now, want, frame.EventsPane)
	}
}

func TestViewsAreShownByTheirKeys(t *testing.T) {
	s := open(t, 120, 40)
	for p := range frame.Pages {
		s.press(fmt.Sprint(int(p) + 1))
		if s.m.page != p {
			t.Errorf("key %d shows %v", int(p)+1, s.m.page)
		}
	}
	s.press(">")
	if s.m.page != frame.ClusterPage {
		t.Errorf("> goes from the last view to %v, want the first one", s.m.page)
	}
	s.press("<", "<", "z")
	if l := scene.Layout(s.m.Frame(), 120, 40); s.m.page != frame.EventsPage || l.Panes[frame.EventsPane].H < 30 {
		t.Errorf("< and z show the view %v with the events pane at %v, want the zoomed events", s.m.page, l.Panes[frame.EventsPane])
	}
}

// With 80 columns, the bottom line has room only for the keys of the selected item and for the most
// used keys.
func TestTheBottomLineHasTheKeysOfTheSelectedItem(t *testing.T) {
	s := ledByN1(t, "")
	s.shows(") next Ready  space step  P play  p put  m members  Z snapshot")
	s.press("S")
	s.press("8")
	s.shows("events: all events")
	if strings.Contains(s.m.View(), "enter inspect") {
		t.Error("the bottom line has the key enter, although no event is selected")
	}
	s.press("up", "up")
	s.shows("enter inspect")
	s.press("4", "up", "up")
	s.shows("space step  P play  enter inspect  o go there")
	s.press("alt+2")
	s.shows("n2 selected; enter inspects it, 0 follows the node that acts")
}
