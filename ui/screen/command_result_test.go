package screen

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"strings"
	"testing"
	"time"

	tea "github.com/charmbracelet/bubbletea"

	"raftviz/cluster/command"
	"raftviz/cluster/command/testdata/draw"
	"raftviz/cluster/labtest"
	"raftviz/cluster/session"
	"raftviz/cluster/view"
	"raftviz/ui/frametest"
	"raftviz/ui/grid"
	"raftviz/ui/screen/cmdrunner"
)

// openNarrated returns the screen of "raftviz --script" for a text.
func openNarrated(t *testing.T, text string) *screen {
	t.Helper()
	path := t.TempDir() + "/start.raft"
	if err := os.WriteFile(path, []byte(text), 0o644); err != nil {
		t.Fatal(err)
	}
	return openOptions(t, Options{Role: localUser{}, Script: path})
}

func openOptions(t *testing.T, o Options) *screen {
	t.Helper()
	m, err := o.model()
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = m.Close() })
	m.palette, m.Language, m.maxWait = grid.Plain(), frametest.Language, time.Minute
	s := drive(t, m)
	s.Send(tea.WindowSizeMsg{Width: 80, Height: 24})
	return s
}

// enter runs a line as the prompt does.
func (s *screen) enter(line string) { s.Send(func() { NewShell(s.M).run(line) }) }

// offersToRead fails unless the screen or its dialog has each line of a text.
func (s *screen) offersToRead(text string) {
	s.T.Helper()
	unwrapped := func(text string) string { return strings.Join(strings.Fields(strings.ReplaceAll(text, "│", "")), "") }
	visible := s.M.View()
	if p, ok := s.M.Overlay.(interface{ Plain() string }); ok { // any kind of pager
		visible += p.Plain() + s.M.Status.Current().Note
	}
	for line := range strings.Lines(text) {
		if !strings.Contains(unwrapped(visible), unwrapped(line)) {
			s.T.Fatalf("the user cannot read %q:\n%s", line, s.M.View())
		}
	}
}

// resultsOf returns the error, or else the output and the failures of nodes.
func resultsOf(m *Model, out *cmdrunner.Outcome) (texts []string) {
	if out.Err != nil {
		return []string{m.Say(out.Err)}
	}
	_, isPosition := out.Output.(session.Position)
	switch output := m.Say(out.Output); {
	case strings.Contains(output, "the cluster is idle"):
		texts = append(texts, "cluster is idle") // the narrator has its own sentence
	case !isPosition && !out.Spec.Does(command.TracesStep): // a stack goes to the code pane
		texts = append(texts, output)
	}
	for step := out.First; step < out.Steps; step++ {
		for _, e := range out.Lab.Step(step).Events {
			if e.Kind == view.Stopped && e.StopCause() == view.StoppedByFailure {
				texts = append(texts, m.Say(out.Lab.View().Node(e.Node).Failure))
			}
			if e.Kind == view.Got {
				texts = append(texts, m.Say(e))
			}
		}
	}
	return texts
}

// A second session without a screen also shows that views change nothing.
func TestAResultReachesTheUser(t *testing.T) {
	t.Chdir(t.TempDir())
	isQuick := func(s *command.Spec) bool { return !s.Does(command.Explores, command.SearchesFuture) }
	for seed := range labtest.Size(1, 40) {
		d := draw.Dice(rand.New(rand.NewPCG(uint64(seed), 0)).IntN)
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			s, unseen := openNarrated(t, "cluster"), session.New("")
			defer unseen.Close()
			_, _ = unseen.Do("cluster")
			line := d.Setup()
			for range 50 {
				t.Log(line)
				s.enter(line)
				for _, text := range resultsOf(s.M, s.M.Engine.Last()) {
					s.offersToRead(text)
				}
				s.M.Overlay = nil
				s.Press(fmt.Sprint(1 + d(9)))
				_, _ = unseen.Do(line)
				line = d.One(d.Action(), d.Action(), d.Line(isQuick), d.One("undo", "redo", "back 5", "get x", "fail-disk 2 at save-wal"))
			}
			got, err := s.M.Engine.Saved()
			if want, _ := unseen.Saved(); got != want || err != nil {
				t.Errorf("the screen has saved (%v)\n%s\nwant\n%s", err, got, want)
			}
		})
	}
}

func TestTheAnswerToAReadIsAResult(t *testing.T) {
	s := openNarrated(t, "cluster\nuntil leader != 0\nput x 7\nsettle")
	s.Do("read x", "settle")
	s.Status("settle", "read x (request 2) is answered by n")
}

func TestAResultStaysWhileTheClusterPlays(t *testing.T) {
	s := openNarrated(t, "cluster seed=1")
	s.Press("P", ":print 4711 * 3", "enter")
	if _, holds := s.M.Status.Held(); holds {
		s.M.Status.Hold(time.Hour) // for a slow machine
	}
	before := s.M.Viewer.At()
	s.PlayNext()
	if s.Shows("14133"); s.M.Viewer.At() == before {
		t.Error("the cluster has not played on")
	}
	if s.Press("3"); strings.Contains(s.M.View(), "14133") {
		t.Errorf("the result stays after a key:\n%s", s.M.View())
	}
}

func TestASavedSessionOpensWholeAtTheStart(t *testing.T) {
	old, err := os.ReadFile("../../cluster/session/testdata/available-fa2f59df.raft")
	if err != nil {
		t.Fatal(err)
	}
	openNarrated(t, string(old)).Shows("step 406")
	openNarrated(t, strings.Replace(string(old), "put x 1", "put x 2", 1)).offersToRead("the replay ended in another state")

	s := openNarrated(t, "cluster seed=1")
	for _, line := range labtest.Lines("settle; campaign 1; settle; isolate 3; put x 1; settle; crash 3; restart 3 alone; campaign 3; settle; note the end") {
		s.enter(line)
	}
	saved, err := s.M.Engine.Saved()
	if again := openNarrated(t, saved); err != nil || again.M.Viewer.At() != s.M.Viewer.At() || violation(&again.M.Viewer) == nil {
		t.Errorf("the session ends at step %d (%v), want %d after a violation", again.M.Viewer.At(), err, s.M.Viewer.At())
	}
}

func TestAFollowerRepeatsOnlyTheStepsOfAStoppedCommand(t *testing.T) {
	s := open(t, 80, 24, "cluster", "breakpoint election", "run 100")
	if err := s.M.Engine.Last().Err; !errors.As(err, new(*session.Break)) {
		t.Fatalf("run ends with %v, want the breakpoint", err)
	}
	if again := open(t, 80, 24, append([]string{"cluster"}, s.M.Viewer.State().Commands...)...); again.M.Viewer.At() != s.M.Viewer.At() {
		t.Errorf("%q make %d steps, want %d", s.M.Viewer.State().Commands, again.M.Viewer.At(), s.M.Viewer.At())
	}
}

func TestTheScreenSaysWhatADataDirectoryKeeps(t *testing.T) {
	t.Chdir(t.TempDir())
	o := Options{Role: localUser{}, DataDir: "data"}
	s := openOptions(t, o)
	for _, line := range []string{"cluster seed=2", "crash 1", "fork"} {
		if s.Do("branch main", "goto newest", "step 3", "back"); s.M.Work.Exists(s.M) {
			t.Error("the first branch counts as unsaved")
		}
		s.Do(line)
		if s.offersToRead("data does not keep this branch"); !s.M.Work.Exists(s.M) {
			t.Errorf("after %s, the program would end without a question", line)
		}
	}
	if err := s.M.Close(); err != nil {
		t.Fatal(err)
	}
	openOptions(t, o).offersToRead("the nodes have restarted from data")
}

func TestTraceNamesTheKeyOfAnHTTPClient(t *testing.T) {
	openNarrated(t, "put /x 1\ntrace x").offersToRead(`did you mean "/x"?`)
}

func TestALongViolationCanBeReadToItsEnd(t *testing.T) {
	s := open(t, 60, 23, "cluster", "settle", "campaign 1", "settle", "violate vote-for-any-log", "isolate 3", "put x 1", "settle", "heal", "campaign 3")
	s.enter("settle")
	s.Press("esc", "!")
	s.Shows("only at 2/4")
	s.Press("esc")
	s.Shows("…")
}

func TestTheScreenAndWhySayThatTheExtraFsyncHasStoppedANode(t *testing.T) {
	t.Parallel()
	s := openNarrated(t, "cluster seed=1 catchup=0")
	s.Enter("settle", "campaign 1", "settle", "raftexample 2020", "isolate 2", "put x 1", "settle", "snapshot 1", "heal",
		"until ready(2).snapshot != nil", "stage 2", "crash 2", "restart 2")
	s.Shows("n2 stopped: raft: 2 state.commit 5 is out of range [0, 4]; only because of", "the lab's extra fsync")
	s.Enter("why 2")
	s.Shows("n2 stopped by itself", "only because of the lab's extra fsync")
}
