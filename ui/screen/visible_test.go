package screen

import (
	"fmt"
	"regexp"
	"strings"
	"testing"

	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/lessons/lessonstate"
	"raftviz/ui/screen/screentest"
	"raftviz/walkthrough"
)

// hides fails if the screen matches a regular expression.
func (s *screen) hides(pattern string) {
	s.T.Helper()
	if found := regexp.MustCompile(pattern).FindString(s.M.View()); found != "" {
		s.T.Fatalf("the screen has %q:\n%s", found, s.M.View())
	}
}

func TestEveryClusterHasItsReadyLogsAndTimersAt80x24(t *testing.T) {
	for nodes := 2; nodes <= view.MaxNodes; nodes++ {
		s := open(t, 80, 24, fmt.Sprintf("cluster nodes=%d", nodes), "settle", "tick 2", "campaign 1", "ready 1")
		s.Shows("HardState", "SoftState", "MsgVote ●", "votes", "▐1")
		if nodes <= 3 {
			s.Shows("election", "▰▱", "1 of 17")
		} else {
			s.Shows("timer ▰▱")
		}
		s.Do("violate no-fsync on 2")
		s.Press("esc")
		s.Shows("no-fsync")
	}
}

func TestTheLogsNameTheirIndexesInWords(t *testing.T) {
	for nodes := 2; nodes <= view.MaxNodes; nodes++ {
		s := open(t, 80, 24, fmt.Sprintf("cluster nodes=%d index=10", nodes), "campaign 1", "settle", "put x blue", "settle")
		s.Press("3")
		s.Shows("commit ", "applied ", "disk ", "match ", "next ")
		s.hides(`\b[cadm]\d|\bcam?d\b|x=\w*…`)
	}
}

func TestStepByHandReturnsToAClusterThatIsStillNew(t *testing.T) {
	p := openAtHome(t, 80, 24)
	choose := func() {
		for p.M.Home.Menu.Items(p.M)[p.M.Home.Menu.At].Does != "Step by hand" {
			p.Press("down")
		}
		p.Press("enter")
	}
	choose()
	first := p.M
	for _, keys := range [][]string{{"H"}, {"H", ":examples put", "enter", "H"}, {":examples put", "enter", ":walk tour", "enter", "H"}} {
		p.Press(keys...)
		if choose(); p.M != first || p.M.Viewer.At() != 0 || p.M.Home != nil {
			t.Fatalf("after %q, the cluster is not shown:\n%s", keys, p.M.View())
		}
	}
	p.Press(":examples put", "enter", "t", "H")
	if choose(); len(p.All()) != 3 {
		t.Errorf("%d screens are open, want the first one, the example with the user's command, and a new one", len(p.All()))
	}
}

func TestTheRowsOfTheHomeMenuKeepTheirPlaces(t *testing.T) {
	for _, height := range []int{24, 25, 26} {
		p := openAtHome(t, 80, height)
		row := func() int {
			p.Shows("Step by hand")
			above, _, _ := strings.Cut(p.M.View(), "Step by hand")
			return strings.Count(above, "\n")
		}
		want := row()
		for _, keys := range [][]string{{"x"}, {"esc", "T", "H"}, {":examples put", "enter", "H"}} {
			if p.Press(keys...); row() != want {
				t.Errorf("after %q, the item is in row %d, want %d", keys, row(), want)
			}
		}
	}
}

func TestTheDiskViewKnowsThatRaftRefusesACommitIndexAfterTheLog(t *testing.T) {
	s := open(t, 120, 40, "cluster catchup=0", "settle", "campaign 1", "settle", "isolate 3", "put x 1", "settle", "snapshot 1", "heal",
		"loop 3 save-wal save-snapshot apply-snapshot append-storage send publish advance", "crash 3 at save-snapshot", "run 3")
	s.Press("alt+3", "7")
	s.Shows("the restart fails")
	if s.Press("R"); s.M.Viewer.Node().Up {
		t.Error("the restart has not failed")
	}
}

func TestTheHeaderNamesTheLoopsThatDoNotSend(t *testing.T) {
	const mute = " save-wal append-storage publish advance"
	s := open(t, 160, 40, "cluster", "settle", "loop 1"+mute, "loop 2"+mute)
	s.hides("missing")
	s.Shows("no stage send on n1 n2")
	s.Do("crash 2")
	s.Shows("n2 missing, no stage send on n1 ")
}

func TestTheLessonLoopShowsAllCallsAndWholeTexts(t *testing.T) {
	for _, language := range []string{"en", "zh"} {
		l := walkthrough.OwnLesson(language, "loop")
		s := showLesson(t, 80, 24, l)
		for _, step := range l.Tasks() {
			s.walkTo(lessonstate.Position{Step: step})
			s.Shows("saveSnapshot(", "saveWAL(", "applySnapshot(", "storage.Append(", "send(", "publish(", "triggerSnapshot(", "node.Advance(")
			s.hides(`\w…`)
		}
	}
}

func TestAMovingMessageHasAWholeLabel(t *testing.T) {
	s := open(t, 80, 24, "cluster", "settle", "campaign 2", "stage 2 2")
	pane := s.M.Layout().Panes[frame.MessagesPane]
	for s.M.Update(screentest.Runes("s")); s.M.Player.Motion.Left() > 0; s.M.Player.Motion.Next() {
		arrows := s.M.draw().Rows(pane.Y+1, pane.Y+3).Render(grid.Plain())
		if regexp.MustCompile(`\w`).MatchString(strings.ReplaceAll(arrows, " MsgVote ", "")) {
			t.Fatalf("a label is cut off:\n%s", arrows)
		}
	}
	s.Shows("● MsgVote ─", "─ MsgVote ●")
}

func TestTheDiskViewShowsFilesThatAreNewerThanItsSteps(t *testing.T) {
	s := open(t, 120, 40, "cluster", "settle")
	s.Press("7")
	s.M.Lookups.Disk(&s.M.Viewer).Step += 100_000
	s.Shows("a restart recovers")
}
