package screen

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	tea "github.com/charmbracelet/bubbletea"
	"github.com/charmbracelet/x/exp/golden"

	"raftviz/ui/frametest"
	"raftviz/ui/grid"
	"raftviz/ui/internal/player"
)

// program drives all screens of the program without a terminal.
type openProgram struct {
	*screen // the visible screen
	screens *Screens
}

// openAtHome returns the program with the home screen, in a terminal of w by h cells. Its files are in
// a temporary directory.
func openAtHome(t *testing.T, w, h int) *openProgram {
	t.Helper()
	t.Setenv("XDG_STATE_HOME", t.TempDir())
	m, err := Options{Home: true}.Open()
	if err != nil {
		t.Fatal(err)
	}
	s := &Screens{open: []*Model{m}, quit: func() {}}
	t.Cleanup(func() {
		for _, m := range s.open {
			_ = m.Close()
		}
	})
	p := &openProgram{&screen{t, m}, s}
	p.send(tea.WindowSizeMsg{Width: w, Height: h})
	return p
}

// send sends a message to the visible screen, and waits until that screen is idle.
func (p *openProgram) send(msg tea.Msg) {
	p.m.palette, p.m.Language, p.m.maxWait = grid.Plain(), frametest.Language, time.Minute
	msgs := make(chan tea.Msg, 100)
	_, cmd := p.screens.Update(msg)
	for {
		perform(cmd, msgs)
		p.m = p.screens.Top()
		p.m.palette = grid.Plain()
		if p.m.running == nil && !p.m.known.looking && (p.m.home == nil || p.m.home.lessons != "") {
			p.m.transit = transit{} // tests read the still picture
			return
		}
		_, cmd = p.screens.Update(<-msgs)
	}
}

func (p *openProgram) press(keys ...string) {
	for _, k := range keyPresses(keys...) {
		p.send(k)
	}
}

func TestHomeScreen(t *testing.T) {
	for _, size := range [][2]int{{80, 24}, {120, 40}} {
		t.Run(fmt.Sprintf("%dx%d", size[0], size[1]), func(t *testing.T) {
			golden.RequireEqual(t, openAtHome(t, size[0], size[1]).m.View()+"\n")
		})
	}
}

func TestLeavingALessonReturnsToTheHomeScreen(t *testing.T) {
	p := openAtHome(t, 80, 24)
	p.press("down", "enter")
	p.shows("the course", "Ticks, timeouts and the first election")
	p.press("down", "down", "enter")
	p.shows("1 of ", "One PUT, three stores")
	p.press(" ", "q")
	p.shows("Watch an election", "you are in lesson 2")
	p.press(":walk ready", "enter")
	p.shows("What is in a Ready")
	p.press(":walk election", "enter") // it replaces the other lesson
	p.shows("Ticks, timeouts")
	p.press("q")
	p.shows("Watch an election")
}

func TestHomeScreenCanBeHidden(t *testing.T) {
	p := openAtHome(t, 80, 24)
	p.press("x")
	p.shows("raftviz will begin with a cluster; H opens this screen", "x show this at the start")
	m, err := Options{Home: true}.Open()
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = m.Close() }()
	if m.home != nil {
		t.Error("the program begins with the home screen, although the user has hidden it")
	}
	p.press("esc", "H")
	p.shows("Watch an election")
	p.press("x")
	if p.m.hidesHome() {
		t.Error("x does not show the home screen again")
	}
}

func TestAnElectionIsExplainedWhileItPlays(t *testing.T) {
	p := openAtHome(t, 80, 24)
	p.press("enter")
	var said []string
	for range 100 {
		if text, _, _ := strings.Cut(p.m.status.Note, "."); !slices.Contains(said, text) {
			said = append(said, text)
		}
		if !p.m.play.On() {
			break
		}
		p.send(p.m.play.Due(p.m.playSteps))
	}
	want := []string{
		"Nobody leads", "n3 has heard from no leader for too long, and asks the others for their votes", "n1 has voted for n3, but its answer has not arrived", "n3 has a majority of the votes, and leads",
		"n3 leads, and its first entry is committed",
	}
	if !slices.Equal(said, want) {
		t.Errorf("the status row says %q, want %q", said, want)
	}
	p.press("q")
	p.shows("Take the course") // it does not ask, because the user has done nothing
}

// playToTheEnd runs the steps of a lab that plays, without waiting for its timers, until it pauses.
func (p *openProgram) playToTheEnd() {
	p.t.Helper()
	for range 1000 {
		if !p.m.play.On() {
			return
		}
		p.send(p.m.play.Due(p.m.playSteps))
	}
	p.t.Fatal("the cluster does not pause")
}

func TestYourFirstReadyHasTheKeysOfTheMainJob(t *testing.T) {
	page, err := os.ReadFile("../../../README.md")
	if err != nil {
		t.Fatal(err)
	}
	_, section, _ := strings.Cut(string(page), "\n## Your first Ready\n")
	section, _, _ = strings.Cut(section, "\n## ")
	keys := typed(section)
	if want := strings.Fields("↓ enter ) p enter x=1 ) CommittedEntries m r ) Z m a ) Snapshot ( space P 2 1 H q ?"); !slices.Equal(keys, want) {
		t.Fatalf("the README has the keys %q; TestANewcomerSeesEachReadyOfTheMainJobWithin60Keys begins with those of %q", keys, want)
	}
}

func TestAPutCanBeFollowedByACrashAndARestart(t *testing.T) {
	p := openAtHome(t, 200, 60)
	p.press(":examples put", "enter", " ")
	p.shows("paused", "Ready of n3", "2/5 put x=1", "WAL", "network")
	for range 20 {
		if p.press(" "); strings.Contains(p.m.View(), "CommittedEntries 2/5 put x=1") {
			break
		}
	}
	p.shows("CommittedEntries 2/5 put x=1")
	p.press("left", "right", "2")
	p.shows("n.Publish(rd.CommittedEntries)")
	p.press("1", "P")
	p.playToTheEnd()
	p.shows("x=1 is committed, and all nodes have applied it")
	p.press("c")
	p.shows("n3 is down", "P to play on")
	p.press("P")
	p.playToTheEnd()
	p.shows("n2 leads, and its first entry is committed", "R to restart n3")
	p.press("R")
	p.shows("n3 has read its log from its disk")
	p.press("H")
	p.shows("Take the course")
	p.press("q")
	p.shows("quit without saving?")
}

func TestAnExampleGoesOnWithTheUsersCommands(t *testing.T) {
	p := openAtHome(t, 200, 60)
	p.press("enter")
	p.playToTheEnd()
	p.press("p", "enter", "enter", "P")
	p.playToTheEnd()
	p.shows("x=1 is committed, and all nodes have applied it", "c to crash n3")
	p.press("c", "P")
	p.playToTheEnd()
	p.press("R", "P")
	p.playToTheEnd()
	p.shows("n3 has caught up")
	newest := p.m.trace.newest()
	p.press("{", "P")
	p.playToTheEnd()
	if p.m.at != newest || p.m.trace.newest() != newest {
		t.Errorf("playing everything again ends at step %d of %d, want %d", p.m.at, p.m.trace.newest(), newest)
	}
	p.press("{", "esc", "u")
	if p.m.trace.newest() >= newest {
		t.Errorf("after undo there are still %d steps", p.m.trace.newest())
	}
	p.press("ctrl+r")
	if p.m.trace.newest() != newest {
		t.Errorf("after redo there are %d steps, want %d", p.m.trace.newest(), newest)
	}
	example, at := p.m, p.m.at
	p.press("H")
	p.shows("Take the course")
	p.press("esc")
	if p.m != example || p.m.at != at || p.m.overlay != nil {
		t.Errorf("esc shows step %d, want the example at step %d", p.m.at, at)
	}
	p.press("H", "q")
	p.shows("quit without saving?")
}

func TestAFileThatCannotBeOpenedKeepsTheUserInTheProgram(t *testing.T) {
	p := openAtHome(t, 80, 24)
	p.press("up", "enter", "nowhere.log", "enter")
	p.shows("nowhere.log does not exist", "Watch an election")
	p.press(":walk nowhere", "enter")
	p.shows(`there is no lesson "nowhere"`)
	p.press(":examples nowhere", "enter")
	p.shows(`there is no example "nowhere"`)
}

func TestAClickBesideThePromptReturnsToTheHomeScreen(t *testing.T) {
	p := openAtHome(t, 80, 24)
	p.press(":")
	p.send(tea.MouseMsg{X: 10, Y: 8, Button: tea.MouseButtonLeft, Action: tea.MouseActionPress})
	if p.m.overlay != p.m.home {
		t.Errorf("the overlay is %T, want the home screen", p.m.overlay)
	}
}

func TestOpeningAnotherScreenLosesNothing(t *testing.T) {
	p := openAtHome(t, 80, 24)
	p.press("esc", "T", "T")
	p.press(":open ../../../cluster/evidence/testdata/incidents/stalled-leader-with-data", "enter")
	p.shows("gamma lost its leadership")
	p.press("q")
	if p.m.view().Tick != 2 {
		t.Errorf("the cluster is at tick %d, want 2", p.m.view().Tick)
	}
	p.press(":examples put", "enter", "t", "q")
	p.shows("leave without saving?")
	p.press("y")
	if len(p.screens.open) != 1 || p.m.view().Tick != 2 {
		t.Errorf("%d screens are open, tick %d; want the first one", len(p.screens.open), p.m.view().Tick)
	}
}

// The scripts of the examples say with "expect" what their end has.
func TestExamplesPlayToTheirEnds(t *testing.T) {
	for name, want := range map[string][]string{ // the ends of what the example plays: P plays on
		"election":         {"n3 leads, and its first entry is committed"},
		"put":              {"x=1 is committed, and all nodes have applied it"},
		"snapshot":         {"n1 has caught up with the snapshot at index 10"},
		"join":             {"n4 has joined"},
		"leave":            {"n1 is no member any more"},
		"crash":            {"n2 had saved 2/5 put x=1, but has crashed before it could send its answer", "x=1 is committed, and all nodes that n3 reaches have applied it"},
		"minority":         {"n2 leads term 3, and its first entry is committed"},
		"figure8":          {"Four of five nodes had x=blue"},
		"raftexample":      {"n1 serves x=1 again"},
		"raftexample-2020": {"The restart hangs"},
		"send-before-save": {"n3 sent its vote before it saved it"},
	} {
		p := openAtHome(t, 200, 60)
		p.press(":examples "+name, "enter")
		if !p.m.play.On() || !p.m.status.Explains {
			t.Errorf("%s does not begin to play with a sentence:\n%s", name, p.m.View())
		}
		for i, text := range want {
			if i > 0 {
				p.press("P")
			}
			p.playToTheEnd()
			p.shows(text)
		}
	}
}

func TestHealingShowsWhichEntrySurvives(t *testing.T) {
	p := openAtHome(t, 200, 60)
	p.press(":examples minority", "enter")
	p.shows("y=2 waits")
	p.playToTheEnd()
	p.shows("Press f and then h to heal every link")
	p.press("f", "h", "P")
	p.playToTheEnd()
	p.shows("y=2 is gone")
}

// typed are the keys and lines in a paragraph of the documentation, in their order. Programs that are
// started in a shell are left out.
func typed(paragraph string) (all []string) {
	for _, span := range regexp.MustCompile("`([^`]+)`").FindAllStringSubmatch(paragraph, -1) {
		if !strings.HasPrefix(span[1], "raftviz") {
			all = append(all, strings.ReplaceAll(span[1], "alt-", "alt+"))
		}
	}
	return all
}

func TestThingsToTryWorkAsWritten(t *testing.T) {
	page, err := os.ReadFile("../../../docs/guide.md")
	if err != nil {
		t.Fatal(err)
	}
	_, section, _ := strings.Cut(string(page), "\n## Things to try\n")
	section, _, _ = strings.Cut(section, "\n## ")
	paragraphs := strings.Split(strings.TrimSpace(section), "\n\n")
	if len(paragraphs) != 2+len(examples)-3 {
		t.Fatalf("the section has %d paragraphs, want 2, and one for each example but the three on the home screen", len(paragraphs))
	}
	for _, paragraph := range paragraphs[2:] {
		t.Run(strings.Trim(strings.SplitN(paragraph, "**", 3)[1], "."), func(t *testing.T) {
			s := open(t, 80, 24)
			for _, text := range append(typed(paragraphs[1]), typed(paragraph)...) {
				switch {
				case strings.HasPrefix(text, ":"):
					s.press(text, "enter")
				case text == "space":
					s.press(" ")
				default:
					s.press(text)
				}
				if s.m.status.Error {
					t.Fatalf("%s: %s", text, s.m.status.Note)
				}
				if strings.HasPrefix(text, ":") {
					s.m.overlay, s.m.wants = nil, nil
				}
			}
		})
	}
}

func TestTheNextStepStaysVisibleBelowTheStory(t *testing.T) {
	p := openAtHome(t, 80, 24)
	p.press("enter")
	p.playToTheEnd()
	for _, k := range []string{"c", " ", "P", " "} {
		p.press(k)
		p.shows("n3 is down", " next ")
	}
}

func TestTheStorySurvivesOtherCommands(t *testing.T) {
	p := openAtHome(t, 80, 24)
	p.press("esc")
	for _, k := range []string{" ", "T", "3", "left", "}", " "} {
		p.press(k)
	}
	p.shows("n1 starts")
	p.press(":examples figure8", "enter", "}", "left", " ")
	p.shows("Four of five nodes had x=blue")
	p.press(" ", "q")
	p.shows("n1 starts") // steps alone are no work that can be lost
}

func TestTicksWithoutConsequencesPlayFast(t *testing.T) {
	s := open(t, 80, 24, "cluster seed=1", "settle", "tick 1")
	if d := s.m.untilNextStep(); d != player.Frame {
		t.Errorf("after a tick, the next step comes after %v", d)
	}
	s.do("campaign 1")
	if d := s.m.untilNextStep(); d != time.Second/time.Duration(player.Normal) {
		t.Errorf("after a campaign, the next step comes after %v", d)
	}
}

// ends fails unless the program ends after a key.
func (p *openProgram) ends(key string) {
	p.t.Helper()
	msgs := make(chan tea.Msg, 100)
	_, cmd := p.screens.Update(keyPresses(key)[0])
	perform(cmd, msgs)
	for limit := time.After(waitLimit); ; {
		select {
		case msg := <-msgs:
			if msg == tea.Quit() {
				return
			}
		case <-limit:
			p.t.Fatalf("%s does not end the program:\n%s", key, p.screens.View())
		}
	}
}

func TestTheHomeScreenLosesNothing(t *testing.T) {
	p := openAtHome(t, 80, 24)
	p.press("enter")
	p.playToTheEnd()
	p.press("p", "enter", "enter", "P")
	for range 5 {
		p.send(p.m.play.Due(p.m.playSteps))
	}
	example, at := p.m, p.m.at
	var text string
	for _, back := range []string{"esc", "H", "enter"} {
		p.press("H")
		p.shows("Back to your cluster", fmt.Sprintf("it is still at step %d", at), "Watch an election")
		if p.m.play.On() {
			t.Error("the cluster goes on behind the home screen")
		}
		p.press(back)
		if p.m != example || p.m.overlay != nil || p.m.at != at || !p.m.status.Explains || text != "" && p.m.status.Note != text {
			t.Errorf("%s shows step %d with the status %+v, want the example at step %d with its text", back, p.m.at, p.m.status, at)
		}
		text = p.m.status.Note
	}
	p.press("H", "down", "enter") // another example
	p.playToTheEnd()
	p.press("q")
	p.shows("Back to your cluster")
	p.press("esc")
	if p.m != example || p.m.at != at {
		t.Errorf("after another example, the screen shows step %d, want step %d of the first one", p.m.at, at)
	}
}

func TestAWatchedExampleIsReplaced(t *testing.T) {
	p := openAtHome(t, 80, 24)
	for range 3 {
		p.press(":examples crash", "enter", "H")
	}
	if n := len(p.screens.open); n != 2 {
		t.Errorf("%d screens are open, want the first one and an example", n)
	}
	p.ends("q")
}

func TestTheHomeScreenQuitsTheProgram(t *testing.T) {
	p := openAtHome(t, 80, 24)
	p.press("esc", "T", "T", ":examples crash", "enter", "H", "q")
	p.shows("quit without saving?") // the first cluster is not saved
	p.press("esc")
	p.shows("Back to the example", "Back to the one before", "it is still at step 6")
	p.press("q")
	p.ends("y")
}

func TestPlayingPausesForAQuestion(t *testing.T) {
	p := openAtHome(t, 80, 24)
	p.press(":examples put", "enter", "t", "P", "q")
	p.shows("leave without saving?")
	if p.m.play.On() {
		t.Error("the cluster goes on behind the question")
	}
}

func TestStepByHandStartsANewCluster(t *testing.T) {
	p := openAtHome(t, 80, 24)
	p.press("enter")
	p.playToTheEnd()
	p.press("H", "down", "down", "down", "enter")
	p.shows("step 0", "Press ) for the")
}

func TestEscLeavesALesson(t *testing.T) {
	p := openAtHome(t, 80, 24)
	p.press(":walk election", "enter")
	p.shows("q leave")
	p.press(" ", " ", "T", "esc") // from free play to the lesson
	if walkOf(p.m) == nil || p.m.Away() {
		t.Fatal("esc does not return to the lesson")
	}
	p.press("H")
	p.shows("Back to the lesson")
	p.press("esc", "esc")
	p.shows("Watch an election", "you are in lesson 3")
}

func TestAMenuThatDoesNotFitSaysSo(t *testing.T) {
	p := openAtHome(t, 80, 24)
	p.press("down", "enter")
	p.shows("1–16 of 22")
}

func TestTitlesOfALessonAreWhole(t *testing.T) {
	p := openAtHome(t, 120, 40)
	p.press(":walk tour", "enter")
	p.shows("1 of 7: A lesson has a text and a", "   cluster ")
	p.press(" ", " ")
	if strings.Contains(p.m.View(), "A tour of the…") {
		t.Errorf("the title of the lesson is cut off:\n%s", p.m.View())
	}
}
