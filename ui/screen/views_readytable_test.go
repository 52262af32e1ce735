package screen

import (
	"fmt"
	"regexp"
	"testing"

	"github.com/muesli/termenv"

	"raftviz/ui/grid"
	"raftviz/ui/paint"
)

// openTable returns view 2 after a put. n3 leads, and has committed it in its Ready #7.
func openTable(t *testing.T, more ...string) *screen {
	t.Helper()
	s := open(t, 80, 24, append([]string{"cluster nodes=3 seed=1", "until leader != 0", "settle", "put x 1", "settle"}, more...)...)
	s.Press("2")
	return s
}

// requireRow fails unless a Ready is the highlighted row, and is in the box.
func requireRow(t *testing.T, s *screen, node string, number int) {
	t.Helper()
	if !regexp.MustCompile(fmt.Sprintf(`(?m)^│▸[ \d✗±]*%s #%d `, node, number)).MatchString(s.M.View()) {
		t.Fatalf("%s #%d is not highlighted:\n%s", node, number, s.M.View())
	}
	s.Shows(fmt.Sprintf("Ready #%d of %s", number, node))
}

func TestKeysAndClicksMoveInTheTable(t *testing.T) {
	t.Parallel()
	s := openTable(t)
	newest := s.M.Viewer.Newest()
	s.Click("n2 #6")
	_, y := s.Find("n2 #6")
	for _, move := range []struct {
		key, node string
		number    int
	}{{"up", "n1", 6}, {"(", "n3", 7}, {"0", "n3", 7}, {"up", "n2", 5}, {"down", "n3", 7}, {")", "n1", 6}} {
		s.Press(move.key)
		requireRow(t, s, move.node, move.number)
		if _, now := s.Find("n2 #6"); now != y {
			t.Errorf("%s has scrolled the table", move.key)
		}
	}
	s.Press("home", "up")
	requireRow(t, s, "n1", 1)
	s.Shows("no earlier Ready")
	s.Press("end")
	if s.M.Viewer.At() != newest || s.M.Viewer.Newest() != newest {
		t.Errorf("the keys have led to step %d of %d, want %d", s.M.Viewer.At(), s.M.Viewer.Newest(), newest)
	}
}

func TestEnterOpensTheWholeReady(t *testing.T) {
	t.Parallel()
	s := openTable(t)
	for _, keys := range [][]string{{"enter"}, {"esc", "2", "enter"}} { // the second view has the code
		s.Press(keys...)
		s.Shows("Ready #7 of n3", "Term:2 Vote:3 Commit:5", "[0] Term:2 Index:5", "Type:MsgApp To:2", "LogTerm:2 Index:5", "MsgAppResp from n1")
	}
}

func TestHeartbeatsFoldAndOpen(t *testing.T) {
	t.Parallel()
	s := openTable(t)
	s.Press(".", ".")
	s.Shows("6 Readies with only heartbeats, up to tick 17", "n3 #6")
	s.Click("6 Readies") // the row has the shown Ready, so a click opens it
	s.Shows("Heartbeat → n1 n2", "O folds")
	s.Press("up")
	requireRow(t, s, "n2", 7)
	s.Press("O", "up")
	requireRow(t, s, "n2", 6)
}

func TestATickShowsItsReadies(t *testing.T) {
	t.Parallel()
	s := open(t, 80, 24, "cluster nodes=3 seed=1", "run 14 settled")
	s.Press("2", ".")
	s.Shows("n1 #2", "term 2 vote n3", "n2 #4")
}

func TestAReadyThatIsCutShortSaysWhere(t *testing.T) {
	t.Parallel()
	s := openTable(t, "crash 1 at send", "put y 2", "settle", "restart 1")
	s.Shows("✗n1 #7", "n1 crashed · Ready #7 is cut short before send", "n1 started from its files")
	s.Click("n1 #7")
	s.Press("enter", "enter")
	s.Shows("Ready #7 is cut short before send.")
}

func TestAFilterChoosesRowsOfTheTable(t *testing.T) {
	t.Parallel()
	s := openTable(t, "run 2 settled")
	for filter, matches := range map[string]int{"key:x": 6, "x=1 committed": 3, "n1": 8, "kind:MsgVoteResp": 2, "kind:voted": 3, "#6": 3, "entry 5": 6, "put a": 0} {
		s.Press("/", filter, "enter")
		if s.Shows("/ "+filter, "HardState"); len(s.M.Viewer.Found().Events) != matches {
			t.Errorf("%s matches %d rows, want %d", filter, len(s.M.Viewer.Found().Events), matches)
		}
		s.Press("F")
	}
	s.Click("n1 #6")
	s.Press("F", "1", "N", "N")
	requireRow(t, s, "n2", 5)
	s.Lacks("n3 #5")
	s.Press("8")
	s.Shows("client asks n3")
}

func TestASourceWithoutReadiesSaysSo(t *testing.T) {
	s := openIncident(t, 80, 24, "member-that-never-started")
	s.Press("2")
	s.Do("show readies")
	s.Shows("The files do not say which", "the files have no Readies")
}

// BenchmarkTable draws view 2 with nine nodes. Beside it, view 8 is the baseline.
func BenchmarkTable(b *testing.B) {
	for _, ticks := range []int{1_000, 10_000, 20_000} { // the last has a million steps
		s := open(b, 200, 60, "cluster seed=1 nodes=9", "until leader != 0", "put x 1", "settle", "put y 2", fmt.Sprintf("run %d settled", ticks))
		s.M.palette = grid.NewPalette(paint.Dark, termenv.TrueColor)
		for _, c := range []struct {
			name string
			keys []string
		}{{"events", []string{"8"}}, {"folded", []string{"2"}}, {"filtered", []string{"/", "n1", "enter"}}, {"unfolded", []string{"F", "O"}}} {
			s.Press(c.keys...)
			b.Run(fmt.Sprintf("idle=%d/%s", ticks, c.name), func(b *testing.B) {
				for b.Loop() {
					_ = s.M.View()
				}
				b.ReportMetric(float64(s.M.Viewer.Len()), "steps")
			})
		}
	}
}
