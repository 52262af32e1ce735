package screen

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	tea "github.com/charmbracelet/bubbletea"
	"github.com/charmbracelet/x/exp/golden"

	"raftviz/cluster/labtest"
	"raftviz/internal/open/load"
	"raftviz/internal/open/reportview"
	"raftviz/ui/frame"
	"raftviz/ui/frametest"
	"raftviz/ui/screen/keyaction"
	"raftviz/ui/screen/recording"
)

// incidents is the folder with the files of real clusters.
const incidents = "../../internal/open/testdata/incidents"

// readIncident returns the recording of an incident. paths are below its folder.
func readIncident(paths ...string) (*recording.Recording, error) {
	for i := range paths {
		paths[i] = filepath.Join(incidents, paths[i])
	}
	e, err := load.Open(context.Background(), paths, load.Options{})
	if err != nil {
		return nil, err
	}
	for _, f := range e.Files {
		f.Path = filepath.Base(f.Path) // golden files have no folders
	}
	return reportview.Of(e), nil
}

// openIncident returns a screen that shows the recording of an incident.
func openIncident(t *testing.T, w, h int, paths ...string) *screen {
	t.Helper()
	r, err := readIncident(paths...)
	if err != nil {
		t.Fatal(err)
	}
	s := drive(t, modelOfRecording(r))
	s.M.Language = frametest.Language
	t.Cleanup(func() { _ = s.M.Engine.Close() })
	s.Send(tea.WindowSizeMsg{Width: w, Height: h})
	s.Wait(s.M.Init())
	return s
}

func TestRecordings(t *testing.T) {
	for _, size := range [][2]int{{80, 24}, {120, 40}} {
		for _, tt := range []struct {
			name  string
			paths []string
			pages []frame.Page
		}{
			{
				"logs", []string{"stalled-leader-with-data/alpha.log", "stalled-leader-with-data/beta.log", "stalled-leader-with-data/gamma.log"},
				[]frame.Page{frame.ReportPage, frame.ClusterPage, frame.ReadyPage, frame.SpaceTimePage, frame.ProgressPage, frame.EventsPage},
			},
			{
				"data", []string{"member-that-never-started"},
				[]frame.Page{frame.ReportPage, frame.ClusterPage, frame.LogsPage, frame.KeyValuePage, frame.DiskPage},
			},
		} {
			s := openIncident(t, size[0], size[1], tt.paths...)
			for _, p := range tt.pages {
				t.Run(fmt.Sprintf("%s/%v/%dx%d", tt.name, p, size[0], size[1]), func(t *testing.T) {
					s.Press(s.M.Keys.Of(keyaction.View(p)))
					golden.RequireEqual(t, visible(s.M.View()))
				})
			}
		}
	}
}

func TestAnOperatorFindsTheLineAndTheElection(t *testing.T) {
	s := openIncident(t, 80, 24, "stalled-leader-with-data/alpha.log", "stalled-leader-with-data/beta.log", "stalled-leader-with-data/gamma.log")
	s.Shows("gamma lost its leadership to beta at 16:37:19", "stood still for about 4 s", "enter show it step by step")
	s.Press("down", "enter")
	s.Shows("beta.log:85", "sent MsgPreVote request")
	s.Press("esc", "up", "enter")
	s.Shows("16:37:22.593", "leads term 3", "9 report")
	s.Do("goto 16:37:22")
	s.Shows("leaders beta gamma", "2.8 s later")
	s.Press("9")
	s.Shows("gamma lost its leadership")
}

// openLab returns the screen of the lab that starts from the files of an incident.
func openLab(t *testing.T, w, h int, incident string) *screen {
	t.Helper()
	recording := openIncident(t, w, h, incident)
	recording.Press("L")
	if recording.M.wants == nil {
		t.Fatal("L does not start a lab: ", recording.M.Status.Current().Note)
	}
	s := newScreen(t, recording.M.wants.Session, "")
	s.Send(tea.WindowSizeMsg{Width: w, Height: h})
	s.Wait(s.M.Init())
	return s
}

func TestALabBeginsWithWhatAnOperatorUnderstands(t *testing.T) {
	for _, size := range [][2]int{{80, 24}, {120, 40}} {
		t.Run(fmt.Sprintf("%dx%d", size[0], size[1]), func(t *testing.T) {
			s := openLab(t, size[0], size[1], "data-lost")
			s.Shows("this lab has copies of your files; P runs it, : takes commands", "is down and has its old files")
			golden.RequireEqual(t, visible(s.M.View()))
		})
	}
}

func TestThePlanIsShownAndCopiedWithWholeLines(t *testing.T) {
	s := openLab(t, 80, 24, "data-lost")
	s.Do("remove alpha", "run 5", "add 4", "run 5", "plan")
	s.Shows("# The rehearsal of this repair: it works")
	_, line, _ := strings.Cut(s.M.Overlay.(*Pager).Plain(), "--initial-cluster=")
	if line, _, _ = strings.Cut(line, "\n"); strings.Count(line, "=http") != 3 || !strings.HasSuffix(line, ` \`) {
		t.Errorf("the copied flag is %q", line)
	}
}

// The comparison of the copies is longer than a small screen.
func TestTheEndOfTheReportCanBeReached(t *testing.T) {
	for _, keys := range labtest.Sample([][]string{{"G"}, slices.Repeat([]string{"pgdown"}, 4), slices.Repeat([]string{"down"}, 23)}, 3) {
		s := openIncident(t, 80, 24, "data-lost")
		s.Shows("more rows")
		s.Press(keys...)
		s.Shows("alpha   2/23")
		s.Press("enter")
		// enter shows the open incident. The cursor opens each one on which it stops.
		s.Shows("Space-time", map[string]string{"G": "10:16:40.006", "pgdown": "10:16:35.086", "down": "10:16:35.086"}[keys[0]])
	}
}

func TestEscapeGoesFromAnIncidentBackToTheReport(t *testing.T) {
	s := openIncident(t, 80, 24, "data-lost")
	s.Press("enter")
	at := s.M.Viewer.At()
	for range 4 {
		if s.Press("esc"); s.M.Viewer.At() != at {
			t.Fatalf("esc goes from step %d to %d", at, s.M.Viewer.At())
		}
	}
	s.Shows("alpha panicked at 10:16:40")
}

func TestTheStatusOfARecordingOffersNoBranch(t *testing.T) {
	s := openIncident(t, 120, 40, "data-lost")
	s.Press("left")
	s.Shows("step 128 of 189")
	s.hides("branch")
}

func TestSignsAndCountsOfARecordingAreExplained(t *testing.T) {
	s := openIncident(t, 120, 40, "data-lost/alpha.log")
	s.Shows(" 1 file, 2026", "! warning", "┊ nothing logged")
	s.hides(`\? its log ends`) // this sign is not drawn
}

func TestEveryIncidentCanBeShown(t *testing.T) {
	dirs, err := os.ReadDir(incidents)
	if err != nil || len(dirs) == 0 {
		t.Fatal("there are no incidents: ", err)
	}
	for _, dir := range labtest.Sample(dirs, 12) {
		s := openIncident(t, 80, 24, dir.Name())
		for p := range frame.AllPages {
			s.Press(fmt.Sprint(int(p)+1), "down", "enter")
			if s.M.View() == "" {
				t.Errorf("%s: the view %v is empty", dir.Name(), p)
			}
			s.Press("esc", "}", "{")
		}
	}
}

func TestKeysThatActSayThatARecordingCannotBeChanged(t *testing.T) {
	s := openIncident(t, 120, 40, "stalled-leader/alpha.log", "stalled-leader/beta.log", "stalled-leader/gamma.log")
	before := s.M.Viewer.At()
	for _, key := range []string{"p", "c", "T", "S", "C", "u", "R", "m", "f"} {
		s.Press(key)
		if note := s.M.Status.Current().Note; !strings.Contains(note, "this is a recording, which cannot be changed") || s.M.Overlay != nil {
			t.Errorf("%s: %q", key, note)
		}
	}
	if s.Press(" "); s.M.Viewer.At() != before+1 {
		t.Errorf("the space bar goes from step %d to %d", before, s.M.Viewer.At())
	}
	s.Press("?")
	for _, line := range wholeHelp(s.M) {
		if len(line) > 1 && (line[1].Text == "crash N" || line[1].Text == "settle") {
			t.Errorf("the help has the command %q", line[1].Text)
		}
	}
}

// The leader of the recording sends a round every 50 ms, and nothing else for 3.7 seconds.
func TestARecordingOfAnotherProgramFoldsItsHeartbeats(t *testing.T) {
	s := openIncident(t, 120, 40, "../../raftrec/testdata/3.6/stuck")
	s.Press("4", "}")
	s.Shows("3.7 s later", "73 rounds of heartbeats", "(key O unfolds)")
}

func TestOnlyRecordingsHaveAReport(t *testing.T) {
	s := open(t, 120, 40)
	s.Press("9")
	s.Shows("raftexample on n")
	s.Press("1")
	for range frame.Pages {
		s.Press(">")
	}
	if s.M.Viewer.Page() != frame.ClusterPage {
		t.Errorf("after all views comes %v", s.M.Viewer.Page())
	}
	if err := s.M.applyAppearance(Appearance{View: "report"}); err == nil {
		t.Error("the report can be the first view of a lab")
	}
}

// Some reasons why a key does nothing depend on the selected item, and so on the frame below the help.
func TestHelpOpensInEachViewOfARecording(t *testing.T) {
	s := openIncident(t, 80, 24, "killed")
	for _, p := range frame.PagesOf(true) {
		s.Press(s.M.Keys.Of(keyaction.View(p)), "?", " ", "enter")
		s.Shows("help", "look at the previous step")
		s.Press("q")
	}
}
