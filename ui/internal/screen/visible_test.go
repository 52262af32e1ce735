package screen

import (
	"fmt"
	"regexp"
	"strings"
	"testing"

	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/internal/walk"
	"raftviz/walkthrough"
)

// hides fails if the screen matches a regular expression.
func (s *screen) hides(pattern string) {
	s.t.Helper()
	if found := regexp.MustCompile(pattern).FindString(s.m.View()); found != "" {
		s.t.Fatalf("the screen has %q:\n%s", found, s.m.View())
	}
}

func TestEveryClusterHasItsReadyLogsAndTimersAt80x24(t *testing.T) {
	for nodes := 2; nodes <= view.MaxNodes; nodes++ {
		s := open(t, 80, 24, fmt.Sprintf("cluster nodes=%d", nodes), "settle", "tick 2", "campaign 1", "ready 1")
		s.shows("HardState", "SoftState", "#1", "votes", "▐1")
		if nodes <= 3 {
			s.shows("1 of 17")
		} else {
			s.shows("timer ━─")
		}
		s.do("violate no-fsync on 2")
		s.press("esc")
		s.shows("no-fsync")
	}
}

func TestTheLogsNameTheirIndexesInWords(t *testing.T) {
	for nodes := 2; nodes <= view.MaxNodes; nodes++ {
		s := open(t, 80, 24, fmt.Sprintf("cluster nodes=%d index=10", nodes), "campaign 1", "settle", "put x blue", "settle")
		s.press("3")
		s.shows("commit ", "applied ", "disk ", "match ", "next ")
		s.hides(`\b[cadm]\d|\bcam?d\b|x=\w*…`)
	}
}

func TestStepByHandReturnsToItsCluster(t *testing.T) {
	p := openAtHome(t, 80, 24)
	choose := func() {
		for homeItems(p.m)[p.m.home.At].Does != "Step by hand" {
			p.press("down")
		}
		p.press("enter")
	}
	choose()
	p.press("T")
	first := p.m
	for _, keys := range [][]string{{"H"}, {"H", ":examples put", "enter", "H"}, {":examples put", "enter", ":walk tour", "enter", "H"}} {
		p.press(keys...)
		if choose(); p.m != first || p.m.at != 3 || p.m.home != nil {
			t.Fatalf("after %q, the cluster is not shown:\n%s", keys, p.m.View())
		}
	}
	p.press(":examples put", "enter", "t", "H")
	if choose(); len(p.screens.open) != 3 {
		t.Errorf("%d screens are open, want both clusters with the user's commands and a new one", len(p.screens.open))
	}
}

func TestTheRowsOfTheHomeMenuKeepTheirPlaces(t *testing.T) {
	for _, height := range []int{24, 25, 26} {
		p := openAtHome(t, 80, height)
		row := func() int {
			p.shows("Step by hand")
			above, _, _ := strings.Cut(p.m.View(), "Step by hand")
			return strings.Count(above, "\n")
		}
		want := row()
		for _, keys := range [][]string{{"x"}, {"esc", "T", "H"}, {":examples put", "enter", "H"}} {
			if p.press(keys...); row() != want {
				t.Errorf("after %q, the item is in row %d, want %d", keys, row(), want)
			}
		}
	}
}

func TestTheDiskViewKnowsThatRaftRefusesACommitIndexAfterTheLog(t *testing.T) {
	s := open(t, 120, 40, "cluster catchup=0", "settle", "campaign 1", "settle", "isolate 3", "put x 1", "settle", "snapshot 1", "heal",
		"loop 3 save-wal save-snapshot apply-snapshot append-storage send publish advance", "crash 3 at save-snapshot", "run 3")
	s.press("alt+3", "7")
	s.shows("the restart fails")
	if s.press("R"); s.m.node().Up {
		t.Error("the restart has not failed")
	}
}

func TestTheHeaderNamesTheLoopsThatDoNotSend(t *testing.T) {
	const mute = " save-wal append-storage publish advance"
	s := open(t, 160, 40, "cluster", "settle", "loop 1"+mute, "loop 2"+mute)
	s.hides("missing")
	s.shows("no stage send on n1 n2")
	s.do("crash 2")
	s.shows("n2 missing, no stage send on n1 ")
}

func TestTheLessonLoopShowsWholeTexts(t *testing.T) {
	progress, _ := walkthrough.OpenProgress("")
	_, l, err := walkthrough.FindOwn("en", "loop", progress)
	if err != nil {
		t.Fatal(err)
	}
	s := openWalk(t, 80, 24, Walk{Lesson: l, Progress: progress})
	for step, texts := range map[int][]string{2: {"added 2/4"}, 3: {"\n   x ", "\n   y ", "\n   z "}} {
		s.send(func() { s.m.lesson().walkTo(s.m, walk.Position{Step: step, Ran: true}) })
		s.shows(texts...)
		s.hides(`\w…`)
	}
}

func TestAMovingMessageHasAWholeLabel(t *testing.T) {
	s := open(t, 80, 24, "cluster", "settle", "campaign 2", "stage 2 2")
	pane := s.m.Layout().Panes[frame.MessagesPane]
	for s.m.Update(runes("s")); s.m.play.Motion.Left() > 0; s.m.play.Motion.Next() {
		arrows := plainText(s.m.draw().Rows(pane.Y, pane.Y+2))
		if regexp.MustCompile(`\w`).MatchString(strings.NewReplacer("#1 MsgVote", "", "#2 MsgVote", "").Replace(arrows)) {
			t.Fatalf("a label is cut off:\n%s", arrows)
		}
	}
	s.shows("#1 MsgVote", "#2 MsgVote")
}

func TestTheDiskViewShowsFilesThatAreNewerThanItsSteps(t *testing.T) {
	s := open(t, 120, 40, "cluster", "settle")
	s.press("7")
	s.m.known.disk.Step += 100_000
	s.shows("a restart recovers")
}
