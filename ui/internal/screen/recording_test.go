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

	"raftviz/cluster"
	"raftviz/cluster/evidence/load"
	"raftviz/ui/frame"
	"raftviz/ui/frametest"
	"raftviz/ui/grid"
	"raftviz/ui/internal/act"
)

// incidents is the folder with the files of real clusters.
const incidents = "../../../cluster/evidence/testdata/incidents"

// readIncident returns the recording of an incident. paths are below its folder.
func readIncident(paths ...string) (*Recording, error) {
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
	return NewRecording(e), nil
}

// openIncident returns a screen that shows the recording of an incident.
func openIncident(t *testing.T, w, h int, paths ...string) *screen {
	t.Helper()
	r, err := readIncident(paths...)
	if err != nil {
		t.Fatal(err)
	}
	s := &screen{t, r.model(grid.Plain())}
	s.m.Language = frametest.Language
	t.Cleanup(func() { _ = s.m.engine.Close() })
	s.send(tea.WindowSizeMsg{Width: w, Height: h})
	s.wait(s.m.Init())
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
					s.press(s.m.KeyOf(act.View(p)))
					golden.RequireEqual(t, visible(s.m.View()))
				})
			}
		}
	}
}

func TestAnOperatorFindsTheLineAndTheElection(t *testing.T) {
	s := openIncident(t, 80, 24, "stalled-leader-with-data/alpha.log", "stalled-leader-with-data/beta.log", "stalled-leader-with-data/gamma.log")
	s.shows("gamma lost its leadership to beta at 16:37:19", "stood still for about 4 s", "enter show it step by step")
	s.press("down", "enter")
	s.shows("beta.log:85", "sent MsgPreVote request")
	s.press("esc", "up", "enter")
	s.shows("16:37:22.593", "leads term 3", "9 report")
	s.do("goto 16:37:22")
	s.shows("leaders beta gamma", "2.8 s later")
	s.press("9")
	s.shows("gamma lost its leadership")
}

// openLab returns the screen of the lab that starts from the files of an incident.
func openLab(t *testing.T, w, h int, incident string) *screen {
	t.Helper()
	recording := openIncident(t, w, h, incident)
	recording.press("L")
	if recording.m.wants == nil {
		t.Fatal("L does not start a lab: ", recording.m.status.Note)
	}
	s := newScreen(t, recording.m.wants.Session, "")
	s.send(tea.WindowSizeMsg{Width: w, Height: h})
	s.wait(s.m.Init())
	return s
}

func TestALabBeginsWithWhatAnOperatorUnderstands(t *testing.T) {
	for _, size := range [][2]int{{80, 24}, {120, 40}} {
		t.Run(fmt.Sprintf("%dx%d", size[0], size[1]), func(t *testing.T) {
			s := openLab(t, size[0], size[1], "data-lost")
			s.shows("this lab has copies of your files; P runs it, : takes commands", "is down and has its old files")
			golden.RequireEqual(t, visible(s.m.View()))
		})
	}
}

func TestThePlanIsShownAndCopiedWithWholeLines(t *testing.T) {
	s := openLab(t, 80, 24, "data-lost")
	s.do("remove alpha", "run 5", "add 4", "run 5", "plan")
	s.shows("# The rehearsal of this repair: it works")
	_, line, _ := strings.Cut(s.m.overlay.(*pager).Plain(), "--initial-cluster=")
	if line, _, _ = strings.Cut(line, "\n"); strings.Count(line, "=http") != 3 || !strings.HasSuffix(line, ` \`) {
		t.Errorf("the copied flag is %q", line)
	}
}

// The comparison of the copies is longer than a small screen.
func TestTheEndOfTheReportCanBeReached(t *testing.T) {
	for _, keys := range [][]string{{"G"}, slices.Repeat([]string{"pgdown"}, 4), slices.Repeat([]string{"down"}, 23)} {
		s := openIncident(t, 80, 24, "data-lost")
		s.shows("more rows")
		s.press(keys...)
		s.shows("alpha   2/23")
		s.press("enter")
		// enter shows the open incident. The cursor opens each one on which it stops.
		s.shows("space-time", map[string]string{"G": "10:16:40.006", "pgdown": "10:16:35.086", "down": "10:16:35.086"}[keys[0]])
	}
}

func TestEscapeGoesFromAnIncidentBackToTheReport(t *testing.T) {
	s := openIncident(t, 80, 24, "data-lost")
	s.press("enter")
	at := s.m.at
	for range 4 {
		if s.press("esc"); s.m.at != at {
			t.Fatalf("esc goes from step %d to %d", at, s.m.at)
		}
	}
	s.shows("alpha panicked at 10:16:40")
}

func TestTheStatusOfARecordingOffersNoBranch(t *testing.T) {
	s := openIncident(t, 120, 40, "data-lost")
	s.press("left")
	s.shows("› back  step 128 of 189")
}

func TestSignsAndCountsOfARecordingAreExplained(t *testing.T) {
	s := openIncident(t, 120, 40, "data-lost/alpha.log")
	s.shows(" 1 file, 2026", "! warning", "┊ nothing logged")
	s.hides(`\? its log ends`) // this sign is not drawn
}

func TestEveryIncidentCanBeShown(t *testing.T) {
	dirs, err := os.ReadDir(incidents)
	if err != nil || len(dirs) == 0 {
		t.Fatal("there are no incidents: ", err)
	}
	for _, dir := range dirs {
		s := openIncident(t, 80, 24, dir.Name())
		for p := range frame.AllPages {
			s.press(fmt.Sprint(int(p)+1), "down", "enter")
			if s.m.View() == "" {
				t.Errorf("%s: the view %v is empty", dir.Name(), p)
			}
			s.press("esc", "}", "{")
		}
	}
}

func TestKeysThatActSayThatARecordingCannotBeChanged(t *testing.T) {
	s := openIncident(t, 120, 40, "stalled-leader/alpha.log", "stalled-leader/beta.log", "stalled-leader/gamma.log")
	before := s.m.at
	for _, key := range []string{"p", "c", "T", "S", "C", "u", "R", "m", "f"} {
		s.press(key)
		if note := s.m.status.Note; !strings.Contains(note, "this is a recording, which cannot be changed") || s.m.overlay != nil {
			t.Errorf("%s: %q", key, note)
		}
	}
	if s.press(" "); s.m.at != before+1 {
		t.Errorf("the space bar goes from step %d to %d", before, s.m.at)
	}
	s.press("?")
	for _, line := range s.m.helpPage(textWidth(s.m)).lines {
		if len(line) > 1 && (line[1].Text == "crash N" || line[1].Text == "settle") {
			t.Errorf("the help has the command %q", line[1].Text)
		}
	}
}

func TestARecordingOfAnotherProgramHasNoReport(t *testing.T) {
	r, err := readIncident("stalled-leader")
	if err != nil {
		t.Fatal(err)
	}
	s := &screen{t, NewRecordingWithoutReport(&cluster.Recording{Lab: r.session.Lab()}).model(grid.Plain())}
	s.send(tea.WindowSizeMsg{Width: 80, Height: 24})
	s.wait(s.m.Init())
	s.shows("space-time", "recording")
	s.press("9")
	s.shows("have a report")
	s.press("p")
	s.shows("this is a recording")
}

// The leader of the recording sends a round every 50 ms, and nothing else for 3.7 seconds.
func TestARecordingOfAnotherProgramFoldsItsHeartbeats(t *testing.T) {
	s := openIncident(t, 120, 40, "../../recorder/testdata/3.6/stuck")
	s.press("4", "}")
	s.shows("3.7 s later", "73 rounds of heartbeats", "(O unfolds)")
}

func TestOnlyRecordingsHaveAReport(t *testing.T) {
	s := open(t, 120, 40)
	s.press("9")
	s.shows("raftexample on n")
	s.press("1")
	for range frame.Pages {
		s.press(">")
	}
	if s.m.page != frame.ClusterPage {
		t.Errorf("after all views comes %v", s.m.page)
	}
	if err := s.m.applyAppearance(Appearance{View: "report"}); err == nil {
		t.Error("the report can be the first view of a lab")
	}
}

// Some reasons why a key does nothing depend on the selected item, and so on the frame below the help.
func TestHelpOpensInEachViewOfARecording(t *testing.T) {
	s := openIncident(t, 80, 24, "killed")
	for _, p := range frame.PagesOf(true, true) {
		s.press(s.m.KeyOf(act.View(p)), "?", " ")
		s.shows("help", "look at the previous step")
		s.press("esc")
	}
}
