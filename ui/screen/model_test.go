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
	"raftviz/ui/frame"
	"raftviz/ui/internal/scene"
	"raftviz/ui/screen/screentest"
)

// elected returns a screen with a cluster that n3 leads, in which nothing is pending.
func elected(t *testing.T, w, h int) *screen {
	t.Helper()
	s := open(t, w, h)
	s.Press("S")
	s.Do("until leader != 0")
	s.Press("S")
	return s
}

func TestScreenOfALab(t *testing.T) {
	for _, size := range [][2]int{{80, 24}, {120, 40}, {200, 60}, {79, 23}} {
		t.Run(fmt.Sprintf("%dx%d", size[0], size[1]), func(t *testing.T) {
			s := elected(t, size[0], size[1])
			s.Do("put x 1")
			s.Press(strings.Repeat(" ", 9))
			golden.RequireEqual(t, s.M.View()+"\n")
		})
	}
}

func TestMembersAreShownWithTheirNames(t *testing.T) {
	s := open(t, 120, 40)
	s.Do("cluster nodes=3 names=alpha,beta,etcd-2")
	s.Do("until leader != 0")
	s.Do("settle")
	s.Do("cut alpha->beta")
	s.Do("put x 1 via beta")
	s.Do("settle")
	for _, page := range []string{"cluster", "ring", "space-time", "progress", "events"} {
		s.pressView(page)
		if screen := s.M.View(); regexp.MustCompile(`\bn[123]\b`).MatchString(screen) {
			t.Errorf("view %s shows a member by its number instead of its name:\n%s", page, screen)
		}
	}
	s.pressView("cluster")
	golden.RequireEqual(t, s.M.View()+"\n")
}

func TestFirstScreenShowsTheMostImportantKeys(t *testing.T) {
	s := open(t, 80, 24)
	s.Shows("Cluster · seed 1", "n1 ▪ follower", "a Ready waits", ") goes to the next Ready", "? help", "q quit")
}

func TestAPutReachesAllNodes(t *testing.T) {
	s := elected(t, 120, 40)
	s.Press("p", "enter", "enter")
	s.Status("put x 1", "")
	s.Shows("client asks", "put x=1 ▷┤")
	s.Press("S")
	for _, n := range s.M.Viewer.View().Nodes {
		if v, _ := n.KV.Get("x"); v != "1" {
			t.Errorf("%v has x=%q, want 1", n.ID, v)
		}
	}
	s.Press("p")
	s.Shows("key", "x", "value", "2")
	s.Press("k", "enter", "a b", "enter")
	s.Status("put k 'a b'", "")
}

func TestPutNeedsAKey(t *testing.T) {
	s := elected(t, 80, 24)
	s.Press("p", "backspace", "enter", "enter")
	s.Shows("the key is empty")
	s.Press("esc")
	if s.M.Overlay != nil {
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
			s.Do(tt.before...)
			s.Press(tt.keys...)
			if got := s.M.Viewer.State().Commands; len(got) == 0 || got[len(got)-1] != tt.want {
				t.Errorf("the last command is %q, want %q; status %+v", got, tt.want, s.M.Status.Current())
			}
		})
	}
}

func TestMessagesAreDeliveredDroppedAndDuplicated(t *testing.T) {
	s := open(t, 120, 40)
	s.Press("S")
	s.Do("campaign 1", "ready 1")
	s.Press("w")
	ids := func() (ids []int) {
		for _, m := range s.M.Viewer.View().Messages {
			ids = append(ids, m.ID)
		}
		return ids
	}
	before := ids()
	s.Press("down", "x")
	s.Status(fmt.Sprintf("drop #%d", before[1]), "")
	s.Press("D")
	s.Status(fmt.Sprintf("duplicate #%d", before[0]), "")
	s.Press("d")
	s.Status(fmt.Sprintf("deliver #%d", before[0]), "")
	if left := ids(); len(left) != 1 || selectedMessage(&s.M.Viewer) != left[0] {
		t.Errorf("the messages %v are in flight and #%d is selected, want one message that is selected", left, selectedMessage(&s.M.Viewer))
	}
	s.Press("d", "d")
	s.Status("", "no message is in flight")
}

// If the user types fast, a terminal sends several keys in one message.
func TestEveryKeyOfOneMessageIsHandled(t *testing.T) {
	s := open(t, 80, 24)
	s.Send(screentest.Runes("TTT"))
	if got := s.M.Viewer.View().Tick; got != 3 {
		t.Errorf("three presses of T make %d ticks", got)
	}
	s.Send(screentest.Runes(":tick all 4"))
	s.Press("enter")
	if got := s.M.Viewer.View().Tick; got != 7 {
		t.Errorf("a command line in one message makes %d ticks, want 4", got-3)
	}
	s.Send(screentest.Pasted("TTT"))
	if got := s.M.Viewer.View().Tick; got != 7 {
		t.Errorf("a pasted text makes %d ticks, as if the user had pressed keys", got-7)
	}
}

func TestADisabledKeySaysWhy(t *testing.T) {
	for keys, want := range map[string]string{
		"d": "no message is in flight", "R": "no node is down", "llcs": "n3 is down",
		"Ss": "n3 has no Ready", "]": "this is the newest step", "Y": "? shows the keys",
	} {
		s := open(t, 80, 24)
		if keys == "Ss" {
			s.Press("alt+3")
		}
		s.Press(keys)
		if st := s.M.Status.Current(); !st.Error || !strings.Contains(st.Note, want) {
			t.Errorf("after %s, the status is %+v, want the error %q", keys, st, want)
		}
	}
}

func TestTheProgramGoesOnAfterAnError(t *testing.T) {
	s := open(t, 80, 24)
	s.Press(":", "deliver #99", "enter")
	if st := s.M.Status.Current(); !st.Error || st.Note == "" {
		t.Errorf("the status is %+v, want an error", st)
	}
	s.Shows("✗")
	s.Do("tick all")
}

func TestALongErrorOpensADialog(t *testing.T) {
	s := open(t, 80, 24)
	s.Press(":", "violate nonsense", "enter") // the error lists all rules
	if _, ok := s.M.Overlay.(*Pager); !ok {
		t.Fatalf("no dialog shows the whole error:\n%s", s.M.View())
	}
	s.Shows("send-before-save", "no-report-snapshot")
	s.Press("esc", ":", "deliver #99", "enter")
	if s.M.Overlay != nil {
		t.Error("an error that fits in the status row opens a dialog")
	}
}

func TestTheMenuOfRulesExplainsEachRule(t *testing.T) {
	s := open(t, 80, 24)
	s.Press("alt+2", "f", "v")
	for _, r := range rule.Every.Rules() {
		if !r.Applies(false) {
			continue
		}
		s.Shows("rules for n2", r.String(), string(r.Summary()))
		s.Press("down")
	}
}

func TestAPutWithoutALeaderIsRefused(t *testing.T) {
	s := open(t, 80, 24)
	s.Press("S")
	s.Press(":", "put x 1", "enter")
	if st := s.M.Status.Current(); !st.Error || !strings.Contains(st.Note, "refused") {
		t.Errorf("the status is %+v, want that the put was refused", st)
	}
}

func TestOutputOpensADialog(t *testing.T) {
	s := open(t, 80, 24)
	s.Press(":", "help", "enter")
	s.Shows("help", "more ↓", "esc close")
	s.Press("pgdown", "end", "up", "esc")
	if s.M.Overlay != nil {
		t.Error("esc does not close the dialog")
	}
}

func TestOnlyTheOutputOfTheLastLineOpensADialog(t *testing.T) {
	if s := open(t, 80, 24, "cluster seed=1", "show cluster", "settle"); s.M.Overlay != nil {
		t.Error("the output of an earlier line opens a dialog")
	}
	if s := open(t, 80, 24, "cluster seed=1", "settle", "show cluster"); s.M.Overlay == nil {
		t.Error("the output of the last line opens no dialog")
	}
}

func TestAWideTableScrollsSideways(t *testing.T) {
	s := elected(t, 80, 24)
	s.Press(":", "show cluster", "enter")
	s.Shows("node  role", "…")
	before := s.M.View()
	s.Press("right", "right", "right")
	if s.M.View() == before {
		t.Error("right does not scroll the table")
	}
	s.Shows("configuration")
	s.Press("left", "left", "left")
	if s.M.View() != before {
		t.Error("left does not scroll the table back")
	}
}

func TestEscNeverQuits(t *testing.T) {
	s := open(t, 80, 24)
	for range 5 {
		_, cmd := s.M.Update(tea.KeyMsg{Type: tea.KeyEsc})
		if cmd != nil {
			t.Fatalf("esc starts a command with the message %v", cmd())
		}
	}
}

func TestCtrlCAlwaysQuits(t *testing.T) {
	for _, keys := range []string{"", ":", "?", "p", "m", "f"} {
		s := open(t, 80, 24)
		s.Press(keys)
		_, cmd := s.M.Update(tea.KeyMsg{Type: tea.KeyCtrlC})
		if cmd == nil || cmd() != tea.Quit() {
			t.Errorf("after %q ctrl-c does not quit", keys)
		}
	}
}

func TestLookingAtOlderStepsChangesNothing(t *testing.T) {
	s := open(t, 120, 40)
	s.Press("S")
	newest := s.M.Viewer.Newest()
	s.Press("left", "left", "[")
	s.Shows(fmt.Sprintf("◀ step %d of %d", newest-12, newest))
	s.Press("right")
	s.Shows(fmt.Sprintf("◀ step %d of %d", newest-11, newest))
	s.Press("esc")
	s.Shows(fmt.Sprintf("step %d ", newest))
	s.Press("{")
	s.Status("goto 0", "P plays the recorded steps; a new command here starts a branch")
	s.Press("}")
	s.Status("goto newest", "")
	if s.M.Viewer.Past() || s.M.Viewer.Newest() != newest || len(s.M.Engine.Snapshot().State.Branches) != 1 {
		t.Error("the session has other steps or branches than before")
	}
}

// The command that starts the other cluster can still be running.
func TestAnotherClusterClearsTheSelection(t *testing.T) {
	s := elected(t, 80, 24)
	s.Press("8", "up", "up")
	if s.M.Viewer.Item(frame.EventsPane).Step == 0 {
		t.Fatalf("%+v is selected, want an event", s.M.Viewer.Item(frame.EventsPane))
	}
	other := open(t, 80, 24)
	s.M.Viewer.Grow(other.M.Viewer.Lab(), other.M.Viewer.Len()) // as stillRunning does it
	if got := s.M.Viewer.Item(frame.EventsPane); got != (frame.Item{}) {
		t.Errorf("%+v is still selected, but the other cluster has only %d steps", got, s.M.Viewer.Len())
	}
}

func TestTheFocusGoesThroughAllPanes(t *testing.T) {
	s := open(t, 120, 50)
	var seen []frame.Pane
	for range 5 {
		s.Press("w")
		seen = append(seen, s.M.Viewer.Pane())
	}
	s.Press("W")
	want := []frame.Pane{frame.MessagesPane, frame.FieldsPane, frame.SourcePane, frame.EventsPane, frame.NodesPane}
	if now := s.M.Viewer.Pane(); !slices.Equal(seen, want) || now != frame.EventsPane {
		t.Errorf("w goes through %v, and W back to %v; want %v, and %v", seen, now, want, frame.EventsPane)
	}
}

func TestViewsAreShownByTheirKeys(t *testing.T) {
	s := open(t, 120, 40)
	for p := range frame.Pages {
		s.Press(fmt.Sprint(int(p) + 1))
		if s.M.Viewer.Page() != p {
			t.Errorf("key %d shows %v", int(p)+1, s.M.Viewer.Page())
		}
	}
	s.Press(">")
	if s.M.Viewer.Page() != frame.ClusterPage {
		t.Errorf("> goes from the last view to %v, want the first one", s.M.Viewer.Page())
	}
	s.Press("<", "<", "z")
	if l := scene.Layout(s.M.Frame(), 120, 40); s.M.Viewer.Page() != frame.EventsPage || l.Panes[frame.EventsPane].H < 30 {
		t.Errorf("< and z show the view %v with the events pane at %v, want the zoomed events", s.M.Viewer.Page(), l.Panes[frame.EventsPane])
	}
}

// With 80 columns, the bottom line has room only for the keys of the selected item and for the most
// used keys.
func TestTheBottomLineHasTheKeysOfTheSelectedItem(t *testing.T) {
	s := ledByN1(t, "")
	s.Shows(". tick  ) Ready  space step  P play  p put  m members")
	s.Press("S")
	s.Press("8")
	s.Shows("events: all events")
	if strings.Contains(s.M.View(), "enter inspect") {
		t.Error("the bottom line has the key enter, although no event is selected")
	}
	s.Press("up", "up")
	s.Shows("enter inspect")
	s.Press("4", "up", "up")
	s.Shows("space step  P play  enter inspect  o go there")
	s.Press("alt+2")
	s.Shows("n2 selected; enter inspects it, 0 pins it")
}
