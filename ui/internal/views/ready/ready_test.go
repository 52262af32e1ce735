package ready

import (
	"testing"

	"raftviz/cluster/labtest"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/frametest"
	"raftviz/ui/grid"
	"raftviz/ui/internal/views/ready/codepane"
	"raftviz/ui/internal/views/ready/readystate"
	"raftviz/ui/lang"
	"raftviz/ui/paint"
)

func TestMain(m *testing.M) { labtest.MainInMemory(m) }

var panes = map[frame.Pane]func(*frame.Frame, grid.Canvas){
	frame.StagesPane: codepane.DrawLoop,
	frame.FieldsPane: Draw,
	frame.SourcePane: codepane.DrawSource,
}

// draw draws the panes of the view on a screen of w by h.
func draw(f *frame.Frame, w, h int) *grid.Grid { return frametest.Panes(f, w, h, panes) }

// check compares the view with its golden files.
func check(t *testing.T, f *frame.Frame) {
	t.Helper()
	frametest.Golden(t, f, panes)
}

// frameOf returns the frame after the lines of commands, with node id selected.
func frameOf(t testing.TB, id view.NodeID, lines ...string) *frame.Frame {
	t.Helper()
	f := frametest.Of(t, frame.ReadyPage, lines...)
	frametest.Select(f, id)
	return f
}

// led makes a cluster that n1 leads, and in which nothing is pending.
var led = []string{"cluster seed=5", "settle", "campaign 1", "settle"}

// committing makes a leader whose put is on a quorum. Its next Ready has a new commit index
// and an entry to apply.
var committing = append(append([]string(nil), led...), "put x 1", "ready 1", "settle 2", "deliver 2->1")

// takeReady runs only the first step of the command "stage 1": n1 takes its next Ready.
const takeReady = "first 1 stage 1"

// behind makes a cluster in which n3 processes a snapshot, because the leader has compacted
// the entries that n3 needs.
var behind = []string{
	"cluster seed=5 snapshot=3 catchup=1", "settle", "campaign 1", "settle", "isolate 3",
	"put a 1", "settle", "put b 2", "settle", "put c 3", "settle", "put d 4", "settle", "heal",
	`until node(3).stage == "save-snapshot" within 20`,
}

// script returns a new list with the lines of base and more lines.
func script(base []string, lines ...string) []string {
	return append(append([]string(nil), base...), lines...)
}

func TestBeforeSaveWAL(t *testing.T) {
	check(t, frameOf(t, 1, script(led, "put x 1", "put 鍵 二つの値", takeReady)...))
}

func TestHardStateInTheBuffer(t *testing.T) {
	check(t, frameOf(t, 1, script(committing, "stage 1")...))
}

func TestReadyWithASnapshot(t *testing.T) {
	check(t, frameOf(t, 3, script(behind, "stage 3")...))
}

func TestConfigChange(t *testing.T) {
	check(t, frameOf(t, 1, script(led, "add 4 learner", `until node(1).stage == "publish" within 5`)...))
}

func TestReadyThatIsNotDone(t *testing.T) {
	check(t, frameOf(t, 1, script(led, "put x 1", "stage 1", "crash 1")...))
}

func TestStartInStages(t *testing.T) {
	check(t, frameOf(t, 2, script(led, "crash 2", "restart 2 slowly", "stage 2 2")...))
}

func TestSentBeforeSaved(t *testing.T) {
	check(t, frameOf(t, 1, script(led, "violate send-before-save on 1", "put x 1", "stage 1")...))
}

func TestNoReady(t *testing.T) {
	for name, lines := range map[string][]string{
		"never": {"cluster seed=5", "settle", "crash 1", "restart 1"},
		"done":  led,
		"waits": script(led, "put x 1"),
		"down":  {"cluster seed=5", "settle", "crash 1", "restart 1", "crash 1"},
	} {
		t.Run(name, func(t *testing.T) { check(t, frameOf(t, 1, lines...)) })
	}
}

// withoutCode draws the panes. It leaves out the source code, because that is in English.
func withoutCode(f *frame.Frame, w, h int) *grid.Grid {
	return frametest.Panes(f, w, h, map[frame.Pane]func(*frame.Frame, grid.Canvas){
		frame.StagesPane: codepane.DrawLoop, frame.FieldsPane: Draw,
		frame.SourcePane: func(f *frame.Frame, c grid.Canvas) {
			_, text := Explain(f, f.Cursors[frame.StagesPane])
			paint.WriteWrapped(c, 0, 1, paint.Text, text)
		},
	})
}

func TestInChinese(t *testing.T) {
	frametest.Speak(t, lang.Chinese)
	for _, test := range []struct {
		id    view.NodeID
		lines []string
	}{
		{1, script(led, "put x 1", "put y 2", takeReady)},
		{1, script(committing, "stage 1")}, {1, script(committing, "stage 1 3")}, {1, script(committing, "ready 1")},
		{3, behind}, {3, script(behind, "stage 3 1")}, {3, script(behind, "stage 3 3")},
		{3, script(behind, "violate snapshot-record-before-file on 3", "stage 3")},
		{1, script([]string{"cluster seed=5 snapshot=1 catchup=0"}, script(committing[1:], "stage 1 4")...)},
		{1, script(led, "add 4 learner", `until node(1).stage == "publish" within 5`)},
		{2, script(led, "campaign 2", "stage 2 2")},
		{1, script(led, "put x 1", "stage 1", "crash 1")}, {1, script(committing, "stage 1 2", "crash 1 power")},
		{1, script(led, "violate send-before-save on 1", "put x 1", "stage 1")},
		{1, script(led, "violate apply-before-commit on 1", "put x 1", "stage 1 3")},
		{1, script(committing, "violate no-fsync on 1", "violate forget-hardstate on 1", "violate skip-advance on 1", "stage 1")},
		{1, led}, {1, script(led, "put x 1")}, {1, script(led, "crash 1")}, {1, []string{"cluster seed=5", "settle", "crash 1", "restart 1"}},
	} {
		f := frameOf(t, test.id, test.lines...)
		stages := []frame.Item{{}}
		for _, s := range view.Stages() {
			stages = append(stages, readystate.Of(f).StageItem(s))
		}
		for _, f.Cursors[frame.StagesPane] = range stages {
			for _, size := range frametest.Screens {
				frametest.OnlyTerms(t, withoutCode(f, size[0], size[1]).Render(grid.Plain()), "voters", "learner")
			}
		}
	}
	frametest.RequireEqual(t, draw(frameOf(t, 3, script(behind, "stage 3")...), 120, 40))
}
