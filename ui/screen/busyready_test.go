package screen

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/muesli/termenv"

	"raftviz/cluster/labtest"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/lang"
	"raftviz/ui/paint"
)

const elects = "cluster nodes=3 seed=1 catchup=0; until leader != 0; settle; "

// changesMembers adds n4 and removes n2. Then n1 crashes before it applies a snapshot, and gets it again.
var changesMembers = labtest.Lines(elects + "isolate 1; put a 1; settle; add 4; run 3; remove 2; run 2; snapshot 3; heal; " +
	"crash 1 at apply-snapshot; run 3; restart 1; run 4")

// findRows returns the Readies that a filter finds, such as "n3 #7".
func findRows(s *screen, filter string) (names []string) {
	s.Press("/", filter, "enter")
	for _, ref := range s.M.Viewer.Found().Events {
		if step := s.M.Viewer.Step(ref.Step); step.NewReady() != nil {
			names = append(names, fmt.Sprintf("%v #%d", step.Node, step.NewReady().Number))
		}
	}
	s.Press("F")
	return names
}

func TestAFilterFindsWhatARowShowsAndWhatHasHappened(t *testing.T) {
	t.Parallel()
	s := open(t, 120, 35, changesMembers...)
	s.Press("2")
	for filter, want := range map[string]string{
		"add n4":                   "n3 #8, n2 #7, n3 #9, n2 #9, n4 #2",
		"remove n2":                "n3 #15, n2 #12, n4 #6, n3 #16, n2 #14, n4 #8",
		"kind:config-changed n3":   "n3 #1, n3 #9, n3 #16",
		"member n3":                "n3 #1, n3 #8, n3 #9, n3 #15, n3 #16",
		"ConfChange n3":            "n3 #1, n3 #8, n3 #9, n3 #10, n3 #15, n3 #16",
		"ApplyConfChange":          "n3 #10",
		"kind:applied-snapshot n1": "",
		"snapshot n1":              "n1 #6",
		"kind:role-changed":        "n3 #2, n3 #3",
		"vote n3":                  "n3 #2, n1 #2, n2 #2, n3 #3",
		"entries n2":               "n2 #1, n2 #3, n2 #5, n2 #7, n2 #12",
		"Snap → n1":                "n3 #19, n1 #6",
		"refused":                  "n4 #1",
	} {
		if got := strings.Join(findRows(s, filter), ", "); got != want {
			t.Errorf("%s finds %q, want %q", filter, got, want)
		}
	}
}

func TestAFilterTakesChineseWords(t *testing.T) {
	t.Parallel()
	s := open(t, 120, 35, changesMembers...)
	s.Press("2")
	for chinese, english := range map[string]string{"快照": "snapshot", "拒绝": "refused", "成员": "member"} {
		s.M.Language = lang.English.Brief(true)
		want := findRows(s, english)
		s.M.Language = lang.Chinese.Brief(true)
		if got := findRows(s, chinese); want == nil || !slices.Equal(got, want) {
			t.Errorf("%s finds %v, and %s finds %v", chinese, got, english, want)
		}
	}
}

func TestAReadyMatchesAKindOnceItsStageHasRun(t *testing.T) {
	t.Parallel()
	s := open(t, 120, 35, labtest.Lines(elects+"put x 1; until node(3).commit == 5; stage 3")...)
	s.Press("2", "/", "kind:published key:x", "enter")
	s.Shows("no Ready matches")
	s.Do("ready 3")
	s.Shows("1 match", "n3 #7")
}

func TestEscEndsAFilterBeforeItMovesInTime(t *testing.T) {
	t.Parallel()
	for _, page := range []string{"2", "8"} {
		s := open(t, 120, 35, labtest.Lines(elects+"put x 1; settle; note end")...)
		s.Do("back 20")
		at := s.M.Viewer.At()
		s.Press(page, "/", "x=1", "enter", "esc")
		if s.M.Viewer.Found() != nil || s.M.Viewer.At() != at {
			t.Errorf("view %s: the filter is %v at step %d, want none at %d", page, s.M.Viewer.Found(), s.M.Viewer.At(), at)
		}
		if s.Press("esc"); s.M.Viewer.Past() {
			t.Errorf("view %s: the second esc stays in the past", page)
		}
	}
}

func TestTheTableHasTheSameKeysInBothViews(t *testing.T) {
	t.Parallel()
	var titles []string
	for _, page := range []frame.Page{frame.ClusterPage, frame.ReadyPage} {
		s := open(t, 120, 35, labtest.Lines(elects+"put x 1; settle")...)
		s.M.Viewer.SetPage(page)
		s.M.Viewer.SetRing(true)
		s.Press("k", "k", "j", "enter", "enter")
		titles = append(titles, s.M.Overlay.(*Pager).Title)
		if s.Press("esc", "esc", "tab", "enter"); page == frame.ClusterPage && strings.Contains(s.M.Overlay.(*Pager).Title, "Ready") {
			t.Errorf("after tab, enter opens %q", s.M.Overlay.(*Pager).Title)
		}
	}
	if titles[0] != titles[1] || !strings.Contains(titles[0], "Ready #") {
		t.Errorf("the keys open %q", titles)
	}
}

func TestTheTableKeepsThePresentBesideAnOldReady(t *testing.T) {
	t.Parallel()
	s := open(t, 80, 24, labtest.Lines(elects+"isolate 1; put a 1; settle; put b 2; settle; put c 3; settle; put d 4; settle")...)
	s.Press("2")
	s.M.chooseNode(1)
	if !regexp.MustCompile(`(?s)▸ +15 +n1 #4 .*\n│ +… +│\n.*2/8 d=4`).MatchString(s.M.View()) {
		t.Errorf("want the Ready of n1, a gap and the present:\n%s", s.M.View())
	}
}

func TestABreakpointStopsAtEachReadyWithAMembershipChange(t *testing.T) {
	t.Parallel()
	s := open(t, 120, 35, labtest.Lines(elects+"put a 1; remove 1; put b 2")...)
	s.Do("breakpoint ConfChange on leader", "settle")
	s.Shows("Ready #6 of n3 has 2/6 remove n1 in Entries")
	s.Do("settle")
	s.Shows("of n3 has 2/6 remove n1 in CommittedEntries")
	s.Do("crash leader")
	s.Press(":", "breakpoint send on leader", "enter")
	s.Shows("no node leads at this step")
}

func TestTheCaptionTellsTheCommitIndexFromWhatAReadyApplies(t *testing.T) {
	t.Parallel()
	s := open(t, 120, 35, "cluster nodes=3 msgsize=0", "given logs=1,1,1 | 1,1,1 | 1,1,1", "campaign 1", "until node(1).commit == 4", "next")
	s.Shows("n1 knows that the log up to index 4 is committed. This Ready applies the no-op entry 1/1.")
}

// BenchmarkBusyReady draws a Ready with many entries, while it waits and when it is taken. Ten entries are the baseline.
func BenchmarkBusyReady(b *testing.B) {
	for _, count := range []int{10, 10_000, 100_000} {
		for _, kind := range []string{"fill", "puts"} {
			s := open(b, 200, 60, "cluster seed=1 nodes=9 snapshot=10000000", "settle", "campaign 1", "settle", "put a 1")
			fillReady(s, kind, count)
			s.M.palette = grid.NewPalette(paint.Dark, termenv.TrueColor)
			s.M.Viewer.SetRing(true)
			for _, state := range []string{"waits", "taken"} {
				for _, shown := range []frame.Page{frame.ClusterPage, frame.ReadyPage} {
					s.M.Viewer.SetPage(shown)
					b.Run(fmt.Sprintf("%s=%d/%s/%v", kind, count, state, s.M.Viewer.Page()), func(b *testing.B) {
						for b.Loop() {
							_ = s.M.View()
						}
					})
				}
				benchmarkExact(b, fmt.Sprintf("%s=%d/%s/exact", kind, count, state), s)
				s.Do("first 1 stage 1")
			}
		}
	}
}

// benchmarkExact draws the exact Ready again, and as for a new step, whose rows are not known yet.
func benchmarkExact(b *testing.B, name string, s *screen) {
	s.M.Viewer.SetPage(frame.ClusterPage)
	memos := s.M.Frame().Memo
	s.Press("i")
	defer s.Press("i")
	for _, isNew := range []bool{false, true} {
		b.Run(fmt.Sprintf("%s/new=%v", name, isNew), func(b *testing.B) {
			for b.Loop() {
				if isNew {
					clear(memos)
				}
				_ = s.M.View()
			}
		})
	}
}

func fillReady(s *screen, kind string, count int) {
	if kind == "fill" {
		s.Do(fmt.Sprint("fill ", count))
		return
	}
	for i := range count {
		s.Do(fmt.Sprintf("put k%d v", i%100))
	}
}
