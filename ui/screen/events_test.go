package screen

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	tea "github.com/charmbracelet/bubbletea"
	"github.com/charmbracelet/x/ansi"

	"raftviz/cluster/labtest"
	"raftviz/cluster/session"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/screen/screentest"
	"raftviz/ui/screen/status"
)

// busyEvents returns a screen that shows the events of a busy cluster.
func busyEvents(t testing.TB, w, h int) *screen {
	t.Helper()
	s := open(t, w, h, "cluster seed=42 heartbeat=3 delay=1")
	s.Do("settle", "until leader != 0", "settle", "put x 1", "settle", "crash 1", "put y 2", "settle", "restart 1", "run 60")
	s.Press("8")
	return s
}

// selectedEvent returns the selected event, the zero Item for none.
func (s *screen) selectedEvent() frame.Item { return s.M.Viewer.Item(frame.EventsPane) }

// TestEventsAreSelectedInOrder selects each event from the newest one up to the first one, and down
// again.
func TestEventsAreSelectedInOrder(t *testing.T) {
	s := busyEvents(t, 80, 24)
	var up []frame.Item
	for {
		before := s.selectedEvent()
		s.Press("k")
		if s.selectedEvent() == before {
			break
		}
		up = append(up, s.selectedEvent())
	}
	if first := up[len(up)-1]; first.Step != 0 || first.Number != 0 {
		t.Fatalf("the first event is %+v", first)
	}
	for i := 1; i < len(up); i++ {
		if a, b := up[i], up[i-1]; a.Step > b.Step || a.Step == b.Step && a.Number >= b.Number {
			t.Fatalf("%+v is above %+v, but did not happen before it", a, b)
		}
	}
	for i := len(up) - 2; i >= 0; i-- {
		if s.Press("j"); s.selectedEvent() != up[i] {
			t.Fatalf("j selects %+v, want %+v", s.selectedEvent(), up[i])
		}
	}
	s.Press("j")
	if s.selectedEvent() != (frame.Item{}) {
		t.Errorf("below the newest event %+v is selected, want none, so that new events are shown", s.selectedEvent())
	}
	s.Press("home")
	s.Shows("started with an empty disk", "newer steps below")
	s.Press("end")
	if s.selectedEvent() != (frame.Item{}) {
		t.Errorf("after the key end %+v is selected, want none", s.selectedEvent())
	}
}

// TestNewStepsDoNotMoveTheSelectedEvent selects an event, and runs four more steps.
func TestNewStepsDoNotMoveTheSelectedEvent(t *testing.T) {
	s := busyEvents(t, 80, 24)
	s.Press("O", "k", "k", "k")
	chosen := s.selectedEvent()
	s.Press("    ")
	s.Shows("4 newer steps below")
	if s.selectedEvent() != chosen {
		t.Errorf("%+v is selected, want %+v", s.selectedEvent(), chosen)
	}
	s.Press("esc")
	if strings.Contains(s.M.View(), "newer step") {
		t.Error("esc does not show the newest events")
	}
}

func TestTheWheelScrollsTheEvents(t *testing.T) {
	s := busyEvents(t, 80, 24)
	firstRow := func() string { return strings.Split(s.M.View(), "\n")[4] }
	top := firstRow()
	s.Send(tea.MouseMsg{X: 10, Y: 10, Button: tea.MouseButtonWheelUp, Action: tea.MouseActionPress})
	if firstRow() == top {
		t.Error("the wheel does not scroll up")
	}
	for range 3 {
		s.Send(tea.MouseMsg{X: 10, Y: 10, Button: tea.MouseButtonWheelDown, Action: tea.MouseActionPress})
	}
	if firstRow() != top {
		t.Errorf("after scrolling down the first row is %q, want %q", firstRow(), top)
	}
}

func TestAFilterWorksWhileItIsTyped(t *testing.T) {
	s := busyEvents(t, 80, 24)
	s.Press("/", "became")
	s.Shows("/ became · ", "became leader")
	s.Press(" cand")
	s.Shows("◆  became candidate")
	if strings.Contains(s.M.View(), "became leader") {
		t.Error("the filter shows an event that has only one of its two words")
	}
	s.Press("enter")
	if s.M.Overlay != nil || s.M.Viewer.Found() == nil {
		t.Fatal("enter does not keep the filter")
	}
	s.Press("/", "backspace", "backspace", "backspace", "backspace", "backspace", "backspace", "esc")
	if got := s.M.Viewer.Found().Filter.Text; got != "became cand" {
		t.Errorf("after esc the filter is %q, want the one before the change", got)
	}
	s.Press("esc")
	if s.M.Viewer.Found() != nil {
		t.Error("esc on the main screen does not clear the filter")
	}
	s.Press("/", "node:0", "enter")
	s.Status("", "nodes are 1 to 9")
	s.Press("/", "kind:el", "tab", "enter")
	if s.M.Viewer.Found() == nil || s.M.Viewer.Found().Filter.Text != "kind:election" {
		t.Errorf("after tab the filter is %+v, want kind:election", s.M.Viewer.Found())
	}
	s.Press("n")
	s.Status("", "no later event matches kind:election")
}

// TestACancelledFilterForgetsDroppedSteps runs a command while the user types another filter. The
// session keeps only 100 steps, and drops those that matched the first filter.
func TestACancelledFilterForgetsDroppedSteps(t *testing.T) {
	d := session.New("")
	d.Keep(100)
	s := newScreen(t, d, "cluster seed=1", "run 10")
	s.Send(tea.WindowSizeMsg{Width: 80, Height: 24})
	s.Press("/", "ticked", "enter", "/", "x")
	s.M.Run("run 200")
	s.Send(nil) // lets the command end
	s.Press("esc")
	if got := s.M.Viewer.Found().Events[0].Step; s.M.Viewer.Found().Filter.Text != "ticked" || got < s.M.Viewer.Oldest() {
		t.Errorf("the filter %q has an event of step %d; the oldest step is %d", s.M.Viewer.Found().Filter.Text, got, s.M.Viewer.Oldest())
	}
}

// TestNextMatchIsShown goes back through the elections with N, and forward with n.
func TestNextMatchIsShown(t *testing.T) {
	s := busyEvents(t, 120, 50)
	s.Press("1", "/", "kind:election", "enter")
	if s.M.Viewer.Page() != frame.ClusterPage {
		t.Fatalf("the filter has opened the view %v, but the cluster view has the table of Readies", s.M.Viewer.Page())
	}
	var steps []int
	for s.M.Viewer.At() > 1 { // the first Ready has a new term
		before := s.M.Viewer.At()
		if s.Press("N"); s.M.Viewer.At() >= before {
			t.Fatalf("N goes from step %d to %d", before, s.M.Viewer.At())
		}
		steps = append(steps, s.M.Viewer.At())
	}
	s.Press("N")
	s.Status("", "no earlier event matches")
	for i := len(steps) - 2; i >= 0; i-- {
		if s.Press("n"); s.M.Viewer.At() != steps[i] {
			t.Fatalf("n goes to step %d, want %d", s.M.Viewer.At(), steps[i])
		}
	}
}

func TestAFilterFindsNewStepsAndOtherBranches(t *testing.T) {
	s := busyEvents(t, 80, 24)
	s.Press("/", "kind:proposed", "enter")
	s.Shows("2 matches")
	s.Do("put z 3")
	s.Shows("3 matches", "put z=3")
	s.Do("goto 0")
	s.Shows("0 matches", "no event up to this step matches; n goes to the first match")
	s.Press("T")
	s.Shows("0 matches")
	s.Do("branch main")
	s.Press("}")
	s.Shows("3 matches")
}

func TestFollowSetsAFilterForTheSelectedItem(t *testing.T) {
	s := busyEvents(t, 80, 24)
	s.Press("/", "kind:applied", "enter", "k")
	s.Press("F")
	if s.M.Viewer.Found() != nil {
		t.Fatal("F does not clear the filter")
	}
	s.Shows("applied 2/") // the event is still selected
	s.Press("F")
	s.Shows("follow", "the node n", "events of this kind: applied", "the key ")
	s.Press("1")
	if got := s.M.Viewer.Found().Filter.Text; !strings.HasPrefix(got, "key:") {
		t.Errorf("the filter is %q, want one for a key", got)
	}
	s.Press("F", "3", "alt+2", "1", "w", "W", "F", "n")
	if s.M.Viewer.Found() == nil || s.M.Viewer.Found().Filter.Text != "node:2" {
		t.Errorf("following n2 sets the filter %+v, want node:2", s.M.Viewer.Found())
	}
}

func TestEventIsInspectedAndCopied(t *testing.T) {
	s := busyEvents(t, 80, 24)
	var out strings.Builder
	s.M.terminal = &out
	s.Press("enter")
	s.Shows("╭── ticked, step", "esc close", "y copy")
	s.Press("y")
	text := s.M.Overlay.(*Pager).Plain()
	if want := ansi.SetSystemClipboard(text); !strings.HasSuffix(out.String(), want) || !strings.HasPrefix(want, "\x1b]52;c;") {
		t.Errorf("the terminal gets %q, want %q at the end", out.String(), want)
	}
	s.Shows("y asked the terminal; or shift-drag")
	s.Press("esc")
	s.Press("y")
	s.Status("", fmt.Sprintf("asked the terminal to copy %s bytes; if that fails, drag with shift", status.Thousands(len(text))))
	if strings.Count(out.String(), "\x1b]52;c;") < 2 {
		t.Error("y on the main screen copies nothing")
	}
}

// TestKeysGoBackOverAKindOfStep presses each key three times, and then once at the first step.
func TestKeysGoBackOverAKindOfStep(t *testing.T) {
	for key, isOfKind := range map[string]func(*view.Step) bool{
		"alt+s": func(s *view.Step) bool { return s.Kind == view.KindStage },
		"alt+r": func(s *view.Step) bool { return s.Kind == view.KindTake },
		"alt+d": func(s *view.Step) bool { return s.Kind == view.KindDeliver },
		"alt+t": func(s *view.Step) bool { return s.Kind == view.KindTick && s.Node == 1 },
	} {
		t.Run(key, func(t *testing.T) {
			s := busyEvents(t, 80, 24)
			newest := s.M.Viewer.Newest()
			for range 3 {
				before := s.M.Viewer.At()
				s.Press(key)
				if s.M.Viewer.At() >= before || !isOfKind(s.M.Viewer.Step(s.M.Viewer.At()+1)) {
					t.Fatalf("the key goes from step %d to %d; the step after that is %+v", before, s.M.Viewer.At(), s.M.Viewer.Step(s.M.Viewer.At()+1))
				}
				for i := s.M.Viewer.At() + 2; i <= before; i++ {
					if isOfKind(s.M.Viewer.Step(i)) {
						t.Fatalf("the key goes from step %d to %d, and skips step %d of the same kind", before, s.M.Viewer.At(), i)
					}
				}
			}
			s.Press("{", key)
			if st := s.M.Status.Current(); !st.Error || !strings.Contains(st.Note, "before this step") || s.M.Viewer.Newest() != newest {
				t.Errorf("at the first step the status is %+v, want an error; the newest step is %d, want %d",
					st, s.M.Viewer.Newest(), newest)
			}
		})
	}
}

func TestQuitAsksBeforeWorkIsLost(t *testing.T) {
	quits := func(s *screen, key string) bool {
		_, cmd := s.M.Update(screentest.Runes(key))
		return cmd != nil && cmd() == tea.Quit()
	}
	s := open(t, 80, 24)
	if !quits(s, "q") {
		t.Error("q does not quit a session without commands")
	}
	s.Press("T")
	if quits(s, "q") {
		t.Fatal("q quits without a question, although the session is not saved")
	}
	s.Shows("quit without saving?")
	s.Press("esc")
	file := filepath.Join(t.TempDir(), "kept.raft")
	s.Press("q", "s", file, "enter")
	if _, err := os.Stat(file); err != nil {
		t.Fatal(err)
	}
	if !quits(s, "q") {
		t.Error("q does not quit a saved session")
	}
	s.Press("T", "q")
	if !quits(s, "y") {
		t.Error("y does not quit after the question")
	}
	s.Press("esc")
	s.M.mode = labMode{keepsFiles: true}
	if !quits(s, "q") {
		t.Error("q asks a question, although the nodes' files are kept")
	}
}

func TestTabCompletesTheNamesOfBranches(t *testing.T) {
	s := open(t, 80, 24)
	s.Do("settle", "goto 3", "fork other-way")
	for line, want := range map[string]string{"branch o": "branch other-way ", "diff m": "diff main ", "diff main o": "diff main other-way "} {
		s.Press(":", line, "tab")
		if got := s.M.Overlay.(*PromptLine).Input.Value(); got != want {
			t.Errorf("tab completes %q to %q, want %q", line, got, want)
		}
		s.Press("esc")
	}
}

func TestThePromptOffersFiles(t *testing.T) {
	dir := t.TempDir()
	for _, name := range []string{"election.raft", ".hidden", "has blank"} {
		if err := os.WriteFile(filepath.Join(dir, name), nil, 0o600); err != nil {
			t.Fatal(err)
		}
	}
	if err := os.MkdirAll(filepath.Join(dir, "more", "deep.raft"), 0o700); err != nil {
		t.Fatal(err)
	}
	s := open(t, 120, 40)
	offered := func(line string) []string {
		s.M.OpenPrompt(line)
		var names []string
		for _, c := range s.M.Overlay.(*PromptLine).Choices {
			names = append(names, strings.TrimPrefix(c.Text, dir+"/"))
		}
		return names
	}
	for line, want := range map[string]string{
		"load " + dir + "/":       "[election.raft more/]",
		"save " + dir + "/e":      "[election.raft]",
		"save! " + dir + "/.":     "[.hidden]",
		"load " + dir + "/more/":  "[more/deep.raft/]",
		"load " + dir + "/none/x": "[]",
	} {
		if got := fmt.Sprint(offered(line)); got != want {
			t.Errorf("for %q the prompt offers %s, want %s", line, got, want)
		}
	}
}

func TestUpRecallsLinesThatBeginWithTheTypedText(t *testing.T) {
	s := elected(t, 80, 24)
	s.Do("tick 1", "put x 1", "tick 2", "put y 2", "tick 2")
	s.Press(":", "tick", "up")
	p := s.M.Overlay.(*PromptLine)
	for _, want := range []string{"tick 2", "tick 1", "tick 1"} {
		if got := p.Input.Value(); got != want {
			t.Fatalf("up recalls %q, want %q", got, want)
		}
		s.Press("up")
	}
	s.Press("down", "down")
	if got := p.Input.Value(); got != "tick" {
		t.Errorf("down returns to %q, want the typed text", got)
	}
}

func TestAHistoryThatCannotBeSavedIsReportedOnce(t *testing.T) {
	s := open(t, 80, 24)
	file := filepath.Join(t.TempDir(), "history")
	if err := errors.Join(s.M.history.Load(file), os.Mkdir(file, 0o700)); err != nil {
		t.Fatal(err)
	}
	s.Do("tick 1")
	s.Status("tick 1", "the command history is not saved")
	s.Do("tick 2")
	if strings.Contains(s.M.Status.Current().Note, "history") {
		t.Error("the next command reports it again")
	}
}

// TestKeysWaitForTheFirstMatch presses a key while the search has read only the newest steps.
func TestKeysWaitForTheFirstMatch(t *testing.T) {
	for _, tt := range labtest.Sample([]struct {
		line, key string
		step      func(s *screen) int
	}{
		{"goto 0", "n", func(s *screen) int { return s.M.Viewer.At() }},
		{"settle", "home", func(s *screen) int { return s.selectedEvent().Step }},
	}, 2) {
		t.Run(tt.key, func(t *testing.T) {
			s := open(t, 80, 24, "cluster seed=1", "run 3000")
			s.Press("8")
			s.Do(tt.line)
			msgs := make(chan tea.Msg, 100)
			for _, k := range screentest.KeyPresses("/", "kind:delivered", "enter", tt.key) {
				_, cmd := s.M.Update(k)
				screentest.Perform(cmd, msgs)
			}
			s.Shows("searching…")
			s.WaitUntilIdle(msgs)
			if first := s.M.Viewer.Found().Events[0].Step; tt.step(s) != first {
				t.Errorf("the key leads to step %d, want %d, the first match", tt.step(s), first)
			}
		})
	}
}
