package screen

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/charmbracelet/x/exp/golden"

	"raftviz/cluster/command"
	"raftviz/cluster/labtest"
	"raftviz/ui/frame"
	"raftviz/ui/internal/link"
	"raftviz/ui/screen/examples"
	"raftviz/ui/screen/screentest"
)

const testPage = "https://example.org/raftviz/"

// shared returns the link that "share" shows.
func (p *openProgram) shared() string {
	p.T.Helper()
	p.M.appearance.PageURL = testPage
	p.Enter("share")
	dialog, ok := p.M.Overlay.(*Pager)
	if !ok {
		p.T.Fatalf("no link: %s", p.M.Status.Current().Note)
	}
	return dialog.Text
}

func sessionLink(script string) string { return link.Link{Session: script, Step: link.NoStep}.String() }

func TestShareInAnExampleGivesTheExample(t *testing.T) {
	p := openAtHome(t, 120, 40)
	p.Enter("examples put")
	if got := p.shared(); got != testPage+"#v=3&example=put" {
		t.Errorf("the link is %s", got)
	}
	p.Enter("put y 2")
	if got := p.shared(); !strings.Contains(got, "&session=") {
		t.Errorf("after a command, the link is %s", got)
	}
}

func TestAPastedLinkOpensUnlessItIsPartOfACommand(t *testing.T) {
	const address = testPage + "#v=3&example=put"
	p := openAtHome(t, 120, 40)
	p.Press(":put x ")
	p.Paste(address)
	if p.M.example() != nil || !strings.HasSuffix(p.M.commandPrompt().Input.Value(), address) {
		t.Error("the prompt lacks the pasted text")
	}
	p.Press("esc")
	p.Paste("<" + address + ">\n")
	if p.M.example() != examples.Named("put") {
		t.Errorf("the example is not open: %s", p.M.Status.Current().Note)
	}
}

func TestALinkedExampleWaitsIfMotionIsOff(t *testing.T) {
	p := openAtHome(t, 120, 40)
	p.M.appearance.NoMotion = true
	p.Enter("open " + testPage + "#v=3&example=put")
	if p.M.example() == nil || p.M.Player.On() {
		t.Errorf("the example plays, or is not open: %s", p.M.Status.Current().Note)
	}
	p.Shows("Press ) for the next Ready")
}

func TestOpenKnowsAFolderOfLessonsAndAScriptWithTxt(t *testing.T) {
	t.Chdir(t.TempDir())
	screentest.WriteFiles(t, map[string]string{
		"election/1-a.md": screentest.OwnLesson("step"), "election/2-b.md": screentest.OwnLesson("step 2"), "s.raft.txt": "step 7", "logs/README.md": "# Logs",
	})
	p := openAtHome(t, 120, 40)
	p.Enter("open logs")
	if p.M.mode.Lesson() != nil || strings.Contains(p.M.Status.Current().Note, "front matter") {
		t.Errorf("a folder with other Markdown counts as lessons: %s", p.M.Status.Current().Note)
	}
	p.Enter("open election")
	if w := p.M.mode.Lesson(); w == nil || w.Lesson.Name != "a" || w.Next() == nil {
		t.Errorf("the lessons are not open: %s", p.M.Status.Current().Note)
	}
	p.Enter("open s.raft.txt")
	p.Shows(" step 7  ")
}

func TestALinkOpensTheSameScreenAndItsUserCanSave(t *testing.T) {
	p := openAtHome(t, 120, 40)
	p.Enter("until leader != 0", "put x 值", "step 5000", "goto 40") // a guest keeps fewer steps
	p.M.Viewer.SetPage(frame.LogsPage)
	p.M.Viewer.MoveFrame(2)
	want, _ := p.M.Engine.Saved()
	other := openAtHome(t, 120, 40)
	other.Enter("open " + p.shared())
	other.Shows("opened from a link; the replay ended in the same state")
	if m := other.M; m.Viewer.At() != 40 || m.Viewer.Page() != frame.LogsPage || m.Viewer.Selected() != 2 || m.Viewer.Choice().Pinned {
		t.Errorf("step %d, view %v, node %v, pinned %v", m.Viewer.At(), m.Viewer.Page(), m.Viewer.Selected(), m.Viewer.Choice().Pinned)
	}
	file := filepath.Join(t.TempDir(), "s.raft")
	other.Enter("save " + command.Quote(file))
	if got, err := os.ReadFile(file); err != nil || string(got) != want {
		t.Errorf("saved %q, %v; want %q", got, err, want)
	}
}

func TestOpenKnowsAScriptWhoseNameHasCapitals(t *testing.T) {
	file := filepath.Join(t.TempDir(), "UP.RAFT")
	if err := os.WriteFile(file, []byte("step 7\r\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	p := openAtHome(t, 120, 40)
	p.Enter("open " + command.Quote(file))
	p.Shows(" step 7  ")
}

func TestOpenDoesNotTakeTwoScriptsForLogs(t *testing.T) {
	p := openAtHome(t, 120, 40)
	p.Enter("open a.raft b.RAFT")
	p.Shows("open: 2 scripts or lessons are given; open one at a time")
}

func TestABadLinkGetsOneLine(t *testing.T) {
	t.Chdir(t.TempDir())
	p := openAtHome(t, 120, 40)
	for _, c := range [][2]string{
		{"top", "must have v=1, v=2 or v=3"},
		{"v=4&lesson=election", `format "4"`},
		{"v=2&name=AAAA&markdown=AAAA", "needs v=3"},
		{"v=1&markdown=AAAA", "needs v=2"},
		{screentest.LessonLink("## no front matter"), "lesson:1"},
		{screentest.LessonLink(screentest.OwnLesson("save x.raft")), "not allowed in a lesson"},
		{screentest.LessonLink(screentest.OwnLesson("first 1 loop all x.go")), "not allowed in a lesson"},
		{screentest.LessonLink(screentest.OwnLesson("put x " + strings.Repeat("a", 1000))), "1000 are allowed"},
		{screentest.LessonLink(screentest.OwnLesson("step")) + "&step=3", "steps 1 to 2"},
		{"v=1&lesson=election&example=put", "one of lesson"},
		{"v=1&lesson=../x.md", "no lesson"},
		{"v=1&lesson=election&step=99", "steps 1 to"},
		{"v=1&lesson=election&step=-1", "not allowed"},
		{"v=1&example=%1b[2J", `no example "\x1b[2J"`},
		{"v=1&example=put&node=1", "not allowed"},
		{"v=1&session=AAAA", "damaged"},
		{sessionLink("step") + "&view=report", "no view"},
		{sessionLink("step") + "&step=9", "9"},
		{sessionLink("step") + "&node=7", "no n7"},
		{sessionLink("# nothing"), "no command"},
		{sessionLink("\x1b[2J\nfoo"), "session:1"},
		{sessionLink("expect leader != 0"), "session:1"},
		{sessionLink("save x.raft"), "session:1"},
		{sessionLink("load x.raft"), "session:1"},
		{sessionLink("breakpoint leader != 0"), "session:1"},
		{sessionLink("fork"), "session:1"},
		{sessionLink("explore"), "session:1"},
		{sessionLink("step\ncluster"), "session:2"},
		{sessionLink("loop all x.go"), "cannot use files"},
		{sessionLink("first 1 loop all x.go"), "cannot use files"},
		{sessionLink("put x " + strings.Repeat("a", 1000)), "1000 are allowed"},
		{sessionLink("run 100000"), "at most 50000 steps"},
	} {
		p.M.Status.Clear()
		p.Enter("open " + testPage + "#" + c[0])
		note := p.M.Status.Current().Note
		if len(p.All()) != 1 || !strings.HasPrefix(note, "bad link: ") || !strings.Contains(note, c[1]) || strings.ContainsAny(note, "\n\x1b") {
			t.Errorf("%s: %d screens, %q; want %q", c[0], len(p.All()), note, c[1])
		}
	}
	if files, _ := os.ReadDir("."); len(files) > 0 {
		t.Errorf("the links have written %v", files)
	}
}

// Replays run with the rights of the user. So a link must not have a file even in a command that it stops early.
func TestALinkLeavesNoCommandWithAFile(t *testing.T) {
	for _, spec := range command.Specs() {
		for _, line := range spec.Examples {
			if !spec.OfSession() && !spec.NamesFiles() && !spec.ReadsFiles && !strings.Contains(line, ".go") || spec.Name == "cluster" {
				continue
			}
			for _, prefix := range []string{"", "first 0 ", "first 1 ", "first 1 first 1 "} {
				if GuestLimits.CheckScript(prefix+line) == nil {
					t.Errorf("a link can have %q", prefix+line)
				}
			}
		}
	}
}

func TestReplaysOfALinkMakeNoFurtherSteps(t *testing.T) {
	p := openAtHome(t, 120, 40)
	p.Enter("open "+testPage+"#"+sessionLink("first 20 run 100000"), "undo", "redo", "fork again")
	if b := p.M.Viewer.State().Branch; b.Name != "again" || b.Newest != 20 {
		t.Errorf("%+v", b)
	}
}

// The page searches with smaller WAL segments. Its tests read the same golden file.
func TestTheSearchOfTheLessonLoop(t *testing.T) {
	s := open(t, 120, 40, "cluster nodes=2 seed=1", "settle", "loop all append-storage send save-wal publish advance")
	s.Do("explore")
	saved, _ := s.M.Engine.Saved()
	commands, _, _ := strings.Cut(saved, "# end")
	golden.RequireEqual(t, commands)
}

func TestALinkWithOnlyChecksCanBeStopped(t *testing.T) {
	_, err := replayLink(link.Link{Session: "expect leader == 0"}, func(int, int) error { return context.Canceled })
	if !errors.Is(err, context.Canceled) {
		t.Error(err)
	}
}

func TestShareMakesNoLinkThatCannotBeOpened(t *testing.T) {
	labtest.OnlyLong(t)
	p := openAtHome(t, 120, 40)
	p.Enter("step 50000", "share")
	p.Shows(`page = "https://…"`)
	p.Enter("open " + p.shared())
	p.Shows("opened from a link")
	p.Enter("step", "share")
	p.Shows("share: a link can have at most 50000 steps")
}

func TestScreenshotAtThePromptReplacesNoFile(t *testing.T) {
	t.Chdir(t.TempDir())
	p := openAtHome(t, 120, 40)
	p.Enter("until leader != 0", "screenshot a.svg", "goto 0", "screenshot a.svg")
	p.Shows("exists already")
	if svg, err := os.ReadFile("a.svg"); !strings.Contains(string(svg), "★") {
		t.Errorf("the picture has no leader: %v", err)
	}
}

// example returns the example that the screen plays, nil for none.
func (m *Model) example() *examples.Example {
	if n, ok := m.mode.(*narrator); ok {
		return n.example
	}
	return nil
}
