package screen

import (
	"fmt"
	"maps"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	tea "github.com/charmbracelet/bubbletea"
	"github.com/charmbracelet/x/exp/golden"

	"raftviz/cluster/labtest"
	"raftviz/cluster/say"
	"raftviz/ui/frame"
	"raftviz/ui/frametest"
	"raftviz/ui/screen/examples"
	"raftviz/ui/screen/player"
	"raftviz/ui/screen/screentest"
)

// openProgram drives all screens of the program.
type openProgram struct{ *screen }

// openAtHome returns the program with the home screen, in a terminal of w by h cells. Its files are in
// a temporary directory.
func openAtHome(t *testing.T, w, h int) *openProgram {
	t.Helper()
	t.Setenv("XDG_STATE_HOME", t.TempDir())
	o := Options{Home: true, Lessons: TestLessons, Features: allFeatures, Appearance: Appearance{Language: frametest.Language}}
	return &openProgram{&screen{screentest.Open(t, w, h, withTools(o).Probe)}}
}

func TestHomeScreen(t *testing.T) {
	for _, size := range [][2]int{{80, 24}, {120, 40}} {
		t.Run(fmt.Sprintf("%dx%d", size[0], size[1]), func(t *testing.T) {
			golden.RequireEqual(t, openAtHome(t, size[0], size[1]).M.View()+"\n")
		})
	}
}

func TestTheHomeScreenAlwaysBeginsWithTheSameSevenThings(t *testing.T) {
	p := openAtHome(t, 80, 24)
	names := func() []string {
		return say.Each(p.M.Frame().Home.Menu, func(it frame.MenuItem) string { return it.Does })
	}
	first := names()
	for keys, back := range map[string][]string{"": nil, "esc,T,H": {"Back to your cluster"}, "esc,T,:examples put,enter,H": {"Back to the example", "Back to the one before"}} {
		p = openAtHome(t, 80, 24)
		p.Press(strings.Split(keys, ",")...)
		if len(first) != 7 || !slices.Equal(names(), slices.Concat(first, back)) || p.M.Frame().Home.Chosen != 0 {
			t.Errorf("after %q, the home screen is\n%s", keys, p.M.View())
		}
		p.Shows(back...)
	}
}

func TestHomeScreenCanBeHidden(t *testing.T) {
	p := openAtHome(t, 80, 24)
	p.Press("x")
	p.Shows("raftviz will begin with a cluster; H opens this screen", "x show this at the start")
	m, err := withTools(Options{Home: true, Lessons: TestLessons}).Open()
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = m.Close() }()
	if m.Home != nil {
		t.Error("the program begins with the home screen, although the user has hidden it")
	}
	p.Press("esc", "H")
	p.Shows("Explore a cluster")
	p.Press("x")
	if HidesHome(p.M.role) {
		t.Error("x does not show the home screen again")
	}
}

func TestAnElectionIsExplainedWhileItPlays(t *testing.T) {
	p := openAtHome(t, 80, 24)
	p.Press("enter")
	var said []string
	for range 100 {
		if text, _, _ := strings.Cut(p.M.Status.Current().Note, "."); !slices.Contains(said, text) {
			said = append(said, text)
		}
		if !p.M.Player.On() {
			break
		}
		p.PlayNext()
	}
	want := []string{
		"Nobody leads", "n3 has heard from no leader for too long, and waits for the votes of the others", "n1 has voted for n3, but its answer has not arrived", "n3 has a majority of the votes, and leads",
		"n3 leads, and its first entry is committed",
	}
	if !slices.Equal(said, want) {
		t.Errorf("the status row says %q, want %q", said, want)
	}
	p.Press("q")
	p.Shows("Classroom walkthrough") // it does not ask, because the user has done nothing
}

func TestYourFirstReadyHasTheKeysOfTheMainJob(t *testing.T) {
	keysIn := func(file, heading string) []string {
		page, err := os.ReadFile("../../" + file)
		if err != nil {
			t.Fatal(err)
		}
		_, section, _ := strings.Cut(string(page), "\n## "+heading+"\n")
		section, _, _ = strings.Cut(section, "\n## ")
		return typed(section)
	}
	keys := append(keysIn("README.md", "In a terminal: your first Ready"), keysIn("docs/guide.md", "Change members")...)
	if want := strings.Fields("↓ enter ) p enter x=1 ) 2 Entries CommittedEntries 2/5 i 1 ? q m → r ) Z m a ) Snapshot"); !slices.Equal(keys, want) {
		t.Fatalf("the README and the guide have the keys %q; TestANewcomerSeesEachReadyOfTheMainJobWithin55Keys begins with those of %q", keys, want)
	}
}

func TestYourFirstReadyEndsWithTheTableInTheReadme(t *testing.T) {
	page, err := os.ReadFile("../../README.md")
	if err != nil {
		t.Fatal(err)
	}
	sample := regexp.MustCompile(`(?m)^    ── tick Ready.*\n(    .*\n){6}`).FindString(string(page))
	if sample == "" {
		t.Fatal("the README has no table with six Readies")
	}
	p := openAtHome(t, 80, 24)
	for _, keys := range []string{"down down enter", "p enter enter"} {
		p.Press(strings.Fields(keys)...)
		for i := 0; i < 20 && !strings.Contains(p.M.View(), "The cluster is idle"); i++ {
			p.Press(")")
		}
	}
	p.Press("2")
	heading, rows, _ := strings.Cut(sample, "\n")
	joinWords := func(text string) string {
		return strings.Join(strings.Fields(strings.ReplaceAll(text, "│", "")), " ")
	}
	for _, part := range []string{heading, rows} {
		if !strings.Contains(joinWords(p.M.View()), joinWords(part)) {
			t.Errorf("the README has\n%s\nbut the screen is\n%s", part, p.M.View())
		}
	}
}

func TestAPutCanBeFollowedByACrashAndARestart(t *testing.T) {
	p := openAtHome(t, 200, 60)
	p.Press(":examples put", "enter", " ")
	p.Shows("paused", "Ready of n3", "2/5 x=1", "WAL", "network")
	for range 20 {
		if p.Press(" "); strings.Contains(p.M.View(), "CommittedEntries 2/5 x=1") {
			break
		}
	}
	p.Shows("CommittedEntries 2/5 x=1")
	p.Press("left", "right", "2")
	p.Shows("publish(rd.CommittedEntries)")
	p.Press("1", "P")
	p.PlayToTheEnd()
	p.Shows("x=1 is committed, and all nodes have applied it")
	p.Press("c")
	p.Shows("n3 is down", "Press P to see the election; R restarts n3.")
	p.Press("P")
	p.PlayToTheEnd()
	p.Shows("n2 leads, and its first entry is committed", "R to restart n3")
	p.Press("R")
	p.Shows("n3 has read its log from its disk")
	p.Press("H")
	p.Shows("Classroom walkthrough")
	p.Press("q")
	p.Shows("quit without saving?")
}

func TestAnExampleGoesOnWithTheUsersCommands(t *testing.T) {
	p := openAtHome(t, 200, 60)
	p.Press("enter")
	p.PlayToTheEnd()
	p.Press("p", "enter", "enter", "P")
	p.PlayToTheEnd()
	p.Shows("x=1 is committed, and all nodes have applied it", "c to crash n3")
	p.Press("c", "P")
	p.PlayToTheEnd()
	p.Press("R", "P")
	p.PlayToTheEnd()
	p.Shows("n3 has caught up")
	newest := p.M.Viewer.Newest()
	p.Press("{", "P")
	p.PlayToTheEnd()
	if p.M.Viewer.At() != newest || p.M.Viewer.Newest() != newest {
		t.Errorf("playing everything again ends at step %d of %d, want %d", p.M.Viewer.At(), p.M.Viewer.Newest(), newest)
	}
	p.Press("{", "esc", "u")
	if p.M.Viewer.Newest() >= newest {
		t.Errorf("after undo there are still %d steps", p.M.Viewer.Newest())
	}
	p.Press("ctrl+r")
	if p.M.Viewer.Newest() != newest {
		t.Errorf("after redo there are %d steps, want %d", p.M.Viewer.Newest(), newest)
	}
	example, at := p.M, p.M.Viewer.At()
	p.Press("H")
	p.Shows("Classroom walkthrough")
	p.Press("esc")
	if p.M != example || p.M.Viewer.At() != at || p.M.Overlay != nil {
		t.Errorf("esc shows step %d, want the example at step %d", p.M.Viewer.At(), at)
	}
	p.Press("H", "q")
	p.Shows("quit without saving?")
}

func TestAFileThatCannotBeOpenedKeepsTheUserInTheProgram(t *testing.T) {
	p := openAtHome(t, 80, 24)
	p.Press("up", "up", "enter", "nowhere.log", "enter")
	p.Shows("nowhere.log does not exist", "Explore a cluster")
	p.Press(":walk nowhere", "enter")
	p.Shows(`there is no lesson "nowhere"`)
	p.Press(":examples nowhere", "enter")
	p.Shows(`there is no example "nowhere"`)
}

func TestAClickBesideThePromptReturnsToTheHomeScreen(t *testing.T) {
	p := openAtHome(t, 80, 24)
	p.Press(":")
	p.Send(tea.MouseMsg{X: 10, Y: 8, Button: tea.MouseButtonLeft, Action: tea.MouseActionPress})
	if p.M.Overlay != p.M.Home {
		t.Errorf("the overlay is %T, want the home screen", p.M.Overlay)
	}
}

func TestOpeningAnotherScreenLosesNothing(t *testing.T) {
	p := openAtHome(t, 80, 24)
	p.Press("esc", "T", "T")
	p.Press(":open ../../internal/open/testdata/incidents/stalled-leader-with-data", "enter")
	p.Shows("gamma lost its leadership")
	p.Press("q")
	if p.M.Viewer.View().Tick != 2 {
		t.Errorf("the cluster is at tick %d, want 2", p.M.Viewer.View().Tick)
	}
	p.Press(":examples put", "enter", "t", "q")
	p.Shows("leave without saving?")
	p.Press("y")
	if len(p.All()) != 1 || p.M.Viewer.View().Tick != 2 {
		t.Errorf("%d screens are open, tick %d; want the first one", len(p.All()), p.M.Viewer.View().Tick)
	}
}

// The scripts of the examples say with "expect" what their end has.
func TestExamplesPlayToTheirEnds(t *testing.T) {
	ends := map[string][]string{ // the ends of what the example plays: P plays on
		"election":         {"n3 leads, and its first entry is committed"},
		"put":              {"x=1 is committed, and all nodes have applied it"},
		"snapshot":         {"n1 has caught up with the snapshot at index 10"},
		"join":             {"n4 has joined"},
		"leave":            {"n1 is no member any more"},
		"crash":            {"n2 had saved the entry 2/5 (x=1), but has crashed before it could send its answer", "x=1 is committed, and all nodes that n3 reaches have applied it"},
		"minority":         {"n2 leads term 3, and its first entry is committed"},
		"figure8":          {"Four of five nodes had x=blue"},
		"raftexample":      {"n1 serves x=1 again"},
		"raftexample-2020": {"The restart hangs"},
		"send-before-save": {"n3 sent its vote before it saved it"},
	}
	for _, name := range labtest.Sample(slices.Sorted(maps.Keys(ends)), 6) {
		want := ends[name]
		p := openAtHome(t, 200, 60)
		p.Press(":examples "+name, "enter")
		if !p.M.Player.On() || !p.M.Status.Current().Explains {
			t.Errorf("%s does not begin to play with a sentence:\n%s", name, p.M.View())
		}
		for i, text := range want {
			if i > 0 {
				p.Press("P")
			}
			p.PlayToTheEnd()
			p.Shows(text)
		}
	}
}

func TestHealingShowsWhichEntrySurvives(t *testing.T) {
	p := openAtHome(t, 200, 60)
	p.Press(":examples minority", "enter")
	p.Shows("y=2 waits")
	p.PlayToTheEnd()
	p.Shows("Press f and then", "h to heal every link")
	p.Press("f", "h", "P")
	p.PlayToTheEnd()
	p.Shows("y=2 is gone")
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
	page, err := os.ReadFile("../../docs/guide.md")
	if err != nil {
		t.Fatal(err)
	}
	_, section, _ := strings.Cut(string(page), "## The examples\n\n")
	paragraphs := strings.Split(section, "\n\n")
	rows := strings.Split(paragraphs[2], "\n")[2:]
	if names := regexp.MustCompile("(?m)^\\| `|`, `figure").FindAllString(paragraphs[2], -1); len(names) != len(examples.All)-3 {
		t.Fatalf("the table has %d names, want one for each example but the election and the two of raftexample", len(names))
	}
	for _, row := range labtest.Sample(rows, 4) {
		cells := strings.Split(row, "|")
		t.Run(typed(cells[1])[0], func(t *testing.T) {
			s := open(t, 80, 24)
			for _, text := range append(typed(paragraphs[1]), typed(cells[3])...) {
				switch {
				case strings.HasPrefix(text, ":"):
					s.Press(text, "enter")
				case text == "space":
					s.Press(" ")
				default:
					s.Press(text)
				}
				if s.M.Status.Current().Error {
					t.Fatalf("%s: %s", text, s.M.Status.Current().Note)
				}
				if strings.HasPrefix(text, ":") {
					s.M.Overlay, s.M.wants = nil, nil
				}
			}
		})
	}
}

func TestTheStoryHasItsRowsToItself(t *testing.T) {
	p := openAtHome(t, 80, 24)
	p.Press("enter")
	p.PlayToTheEnd()
	p.Press("3", "c")
	p.Shows("n3 is down")
	for _, k := range []string{" ", "P", " "} {
		p.Press(k)
		p.Shows("│ n")
		p.Lacks("  next")
	}
}

func TestTheStorySurvivesOtherCommands(t *testing.T) {
	p := openAtHome(t, 80, 24)
	p.Press("esc")
	for _, k := range []string{" ", "T", "3", "left", "}", " "} {
		p.Press(k)
	}
	p.Shows("n1 starts")
	p.Press(":examples figure8", "enter", "}", "left", " ")
	p.Shows("Four of five nodes had x=blue")
	p.Press(" ", "q")
	p.Shows("n1 starts") // steps alone are no work that can be lost
}

func TestTicksWithoutConsequencesPlayFast(t *testing.T) {
	s := open(t, 80, 24, "cluster seed=1", "settle", "tick 1")
	if d := s.M.Player.untilNextStep(s.M); d != player.Frame {
		t.Errorf("after a tick, the next step comes after %v", d)
	}
	s.Do("campaign 1")
	if d := s.M.Player.untilNextStep(s.M); d != time.Second/time.Duration(player.Normal) {
		t.Errorf("after a campaign, the next step comes after %v", d)
	}
}

// Ends fails unless the program ends after a key.
func (p *openProgram) Ends(key string) {
	p.T.Helper()
	msgs := make(chan tea.Msg, 100)
	_, cmd := p.Update(screentest.KeyPresses(key)[0])
	screentest.Perform(cmd, msgs)
	for limit := time.After(screentest.WaitLimit); ; {
		select {
		case msg := <-msgs:
			if msg == tea.Quit() {
				return
			}
		case <-limit:
			p.T.Fatalf("%s does not end the program:\n%s", key, p.View())
		}
	}
}

func TestTheHomeScreenLosesNothing(t *testing.T) {
	p := openAtHome(t, 80, 24)
	p.Press("enter")
	p.PlayToTheEnd()
	p.Press("p", "enter", "enter", "P")
	for range 5 {
		p.PlayNext()
	}
	example, at := p.M, p.M.Viewer.At()
	var text string
	for _, back := range []string{"esc", "H", "up enter"} {
		p.Press("H")
		p.Shows("Back to your cluster", fmt.Sprintf("it is still at step %d", at), "Explore a cluster")
		if p.M.Player.On() {
			t.Error("the cluster goes on behind the home screen")
		}
		p.Press(strings.Fields(back)...)
		if p.M != example || p.M.Overlay != nil || p.M.Viewer.At() != at || !p.M.Status.Current().Explains || text != "" && p.M.Status.Current().Note != text {
			t.Errorf("%s shows step %d with the status %+v, want the example at step %d with its text", back, p.M.Viewer.At(), p.M.Status.Current(), at)
		}
		text = p.M.Status.Current().Note
	}
	p.Press("H", "enter") // another example
	p.PlayToTheEnd()
	p.Press("q")
	p.Shows("Back to your cluster")
	p.Press("esc")
	if p.M != example || p.M.Viewer.At() != at {
		t.Errorf("after another example, the screen shows step %d, want step %d of the first one", p.M.Viewer.At(), at)
	}
}

func TestAWatchedExampleIsReplaced(t *testing.T) {
	p := openAtHome(t, 80, 24)
	for range 3 {
		p.Press(":examples crash", "enter", "H")
	}
	if n := len(p.All()); n != 2 {
		t.Errorf("%d screens are open, want the first one and an example", n)
	}
	p.Ends("q")
}

func TestTheHomeScreenQuitsTheProgram(t *testing.T) {
	p := openAtHome(t, 80, 24)
	p.Press("esc", "T", "T", ":examples crash", "enter", "H", "q")
	p.Shows("quit without saving?") // the first cluster is not saved
	p.Press("esc")
	p.Shows("Back to the example", "Open your own cluster", "Back to the one before", "it is still at step 6")
	p.Press("q")
	p.Ends("y")
}

func TestPlayingPausesForAQuestion(t *testing.T) {
	p := openAtHome(t, 80, 24)
	p.Press(":examples put", "enter", "t", "P", "q")
	p.Shows("leave without saving?")
	if p.M.Player.On() {
		t.Error("the cluster goes on behind the question")
	}
}

func TestStepByHandStartsANewCluster(t *testing.T) {
	p := openAtHome(t, 80, 24)
	p.Press("enter")
	p.PlayToTheEnd()
	p.Press("H", "down", "down", "enter")
	p.Shows("step 0", "Press ) for the")
}

func TestTickByTickHasCalmTicksAndSingleCandidates(t *testing.T) {
	p := openAtHome(t, 80, 24)
	p.Press("down", "down", "down", "enter")
	p.Do("run 20 settled", "expect leader == 2 && term == 2")
	calm := 0
	for range 6 {
		if p.Press("."); len(p.M.Viewer.View().Messages) == 0 {
			calm++
		}
	}
	if calm != 2 {
		t.Errorf("%d of six ticks end without a message", calm)
	}
	p.Do("crash 2", "until leader == 1 || leader == 3", "expect leader == 1 && term == 3")
}

func TestAMenuThatDoesNotFitSaysSo(t *testing.T) {
	p := openAtHome(t, 80, 24)
	p.Press("down", "enter")
	p.Shows("17 more ↓")
}

func TestTitlesOfALessonAreWhole(t *testing.T) {
	p := openAtHome(t, 120, 40)
	p.Press(":walk tour", "enter")
	p.Shows("1 of 5: A lesson has a text and a", "   cluster ")
	p.Press(" ", " ")
	if strings.Contains(p.M.View(), "A tour of the…") {
		t.Errorf("the title of the lesson is cut off:\n%s", p.M.View())
	}
}

func TestTheHomeScreenSaysWhichClusterIsYours(t *testing.T) {
	p := openAtHome(t, 120, 36)
	p.Press("down", "down", "enter", "S", ":examples election", "enter", " ", "H")
	p.Shows("your old one stays open", "Back to the example")
}

func TestStepByHandKeepsTheOldClusterBelowTheNewOne(t *testing.T) {
	p := openAtHome(t, 80, 24)
	p.Press("down", "down", "enter", strings.Repeat(")", 14), "c")
	old, at := p.M, p.M.Viewer.At()
	for range 2 { // the second time, the cluster is still new
		p.Press("H", "down", "down", "enter")
		if p.showsNewest(0); len(p.All()) != 2 {
			t.Fatalf("%d screens are open, want the old cluster and the new one", len(p.All()))
		}
	}
	if p.Press("q", "esc"); p.M != old {
		t.Fatalf("the screen is not the old cluster:\n%s", p.M.View())
	}
	p.showsNewest(at)
	p.Press("q")
	p.Shows("quit without saving?")
}

func TestTheHomeScreenGivesARunningClusterNoStep(t *testing.T) {
	s := openLive(t)
	s.Press("H")
	s.Shows("it is still running")
}

func TestSteppingByHandKeepsTheMovesOfATask(t *testing.T) {
	s := modesWithNodes["task"](t)
	isByHand := func(m *Model) bool { return m.mode.Traits().ByHand }
	s.M.Below = &Model{}
	s.M.Below.mode = &narrator{guides: true}
	if FindScreen(s.M, isByHand) != s.M.Below {
		t.Fatal("a task without moves is not left for the user's cluster")
	}
	if s.Press("t"); FindScreen(s.M, isByHand) != nil {
		t.Error("the way to the user's cluster closes a task with a move")
	}
	if s.Press("H"); s.M.replacedBy(s.M.Below) {
		t.Error("a new cluster replaces a task with a move")
	}
}

// The course is read in the background, which takes seconds on a busy machine.
func TestEachItemOfTheHomeScreenHasItsDescriptionAtOnce(t *testing.T) {
	s := withFlags(t)
	s.M.Update(screentest.Runes("H"))
	for _, item := range s.M.Frame().Home.Menu {
		if item.Line == "" {
			t.Errorf("%q has no description", item.Does)
		}
	}
}

func TestAScreenRefusesWhatNeedsAMissingFeature(t *testing.T) {
	if _, err := withTools(Options{HTTP: "127.0.0.1:0"}).Open(); err == nil || !strings.Contains(err.Error(), "no REST API") {
		t.Errorf("the error is %v", err)
	}
	s := screentest.Open[*Model](t, 80, 24, withTools(Options{}).Probe)
	s.Enter("open n1.log")
	s.Shows("cannot read the files")
}

func TestTickByTickHasTheNumbersAndRaftsNames(t *testing.T) {
	p := openAtHome(t, 120, 35)
	p.Press("down", "down", "down", "enter", "1") // the tests begin with the row of boxes
	for i := 0; i < 20 && !strings.Contains(p.M.View(), "candidate"); i++ {
		p.Press(".")
	}
	p.Shows("─ MsgVote ─", "commit  applied", "# simpler")
	p.Lacks("vote for me?")
}
