//go:build unix

package debugger

import (
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"raftviz/cluster/labtest"
	"raftviz/cluster/say"
	"raftviz/cluster/session"
	"raftviz/internal/debug"
)

// tourValues has, for each tour and by the number of a stop, values of the process that confirm the stop's sentence.
var tourValues = []map[int][]string{
	{4: {"oldwal false"}, 6: {"rd.Entries len 3"}, 7: {"ConfChangeAddNode"}},
	{2: {"kvStore {}"}, 5: {"rd.Entries len 1", "put x=1"}, 6: {"rd.Messages len 2", "MsgApp"}, 7: {"n2 ·", "rd.Entries len 1", "put x=1"}, 9: {`Key "/x"`}},
	{1: {"NodeID:4"}, 3: {"n4 ·", "oldwal false"}, 4: {"NodeID:4"}, 7: {"n4 ·", "NodeID:1"}},
	{1: {`Key "/d"`}, 2: {"appliedIndex 8", "snapshotIndex 4", "snapCount 3"}, 7: {"compactIndex 1 → 7", "snapshot=3 catchup=1"}},
	{3: {"put e=5"}, 4: {"oldwal true"}, 5: {`\"/d\":\"4\"}`}, 6: {"put e=5"}, 7: {`Key "/e"`}},
	{1: {"Index:8"}, 2: {"131 ✗"}, 3: {"LoadNewestAvailable: snapshot 2/4", "Load: snapshot 2/8"}, 4: {"walSnaps [{}, {Index:4 "}, 5: {"walsnap {Index:4 "},
		6: {"Index:4 Term:2}}"}, 8: {`\"/a\":\"3\",\"/b\":\"4\"`}, 9: {`{Key:"/a" Val:"1"}`}},
}

func TestEachTourOfRaftexampleShowsItsStops(t *testing.T) {
	labtest.OnlyLong(t)
	t.Setenv("XDG_STATE_HOME", t.TempDir())
	built, err := debug.BuildExample(t.Context(), debug.Options{Patience: time.Minute, Lines: true})
	succeed(t, err)
	example := builtNode(func() *session.Session { return session.OfProgram(built) })
	for _, tour := range labtest.Sample(lineTours, 4) {
		i := slices.IndexFunc(lineTours, func(other lineTour) bool { return other.title == tour.title })
		t.Run(string(tour.title), func(t *testing.T) {
			if n := len(tour.stops); n < 5 || n > 10 {
				t.Errorf("it has %d stops", n)
			}
			s := example.open(t)
			s.Enter("examples")
			s.Press(fmt.Sprint(i+1), "left", " ", "backspace")
			for j, stop := range tour.stops {
				s.Resize(160, 60)
				s.showsCode(tourValues[i][j+1]...)
				s.Resize(80, 24)
				s.showsCode(fmt.Sprintf("Stop %d of %d: %s", j+1, len(tour.stops), stop.says), "space next stop")
				if j+1 == tour.filesStop {
					s.showsCode(tourValues[i][j+1]...)
					s.Press(" ")
					continue
				}
				s.showsCode(stop.call)
				if !s.debugger().walk.line.IsFatal {
					s.Shows("E out", "c crash here")
				}
				crashesAtTheStop(s)
				s.Press("J", " ")
			}
			s.Shows("The tour has ended")
			if s.Press(" "); s.M.Viewer.Past() || s.M.Status.Current().Error {
				t.Errorf("the user cannot go on:\n%s", s.M.View())
			}
		})
	}
	t.Run("settings", func(t *testing.T) { setsTheThresholds(example.open(t)) })
	t.Run("places", func(t *testing.T) { goesToTypedPlaces(example.open(t)) })
	t.Run("follower", func(t *testing.T) { readsAFollower(example.open(t)) })
	t.Run("branches", func(t *testing.T) { replacesTheLastTour(example.open(t)) })
	t.Run("breakpoints and esc", func(t *testing.T) { keepsTheTour(example.open(t)) })
}

// crashesAtTheStop also restarts the node, and returns to the stop.
func crashesAtTheStop(s *tester) {
	s.T.Helper()
	line, caption := s.debugger().walk.line, s.M.Status.Current().Note
	if line.IsFatal {
		return
	}
	s.Press("c")
	s.showsCode("has died", fmt.Sprintf("%s:%d", filepath.Base(line.File), line.Line), fmt.Sprint(line.Line, " ✗"), fmt.Sprint("step ", line.Step))
	s.Press("R")
	s.showsCode("▶ func main()")
	s.Press("u", "u")
	if s.debugger().walk.line != line || s.M.Status.Current().Note != caption {
		s.T.Fatalf("u has not returned to the stop:\n%s", s.M.View())
	}
}

func replacesTheLastTour(s *tester) {
	hasBranches := func(want string) {
		s.T.Helper()
		if got := fmt.Sprint(say.Each(s.M.Viewer.State().Branches, func(b session.Branch) string { return b.Name })); got != want {
			s.T.Fatalf("the branches are %s, want %s", got, want)
		}
	}
	takeTour := func() { s.Enter("examples"); s.Press("2") }
	takeTour()
	takeTour()
	hasBranches("[main tour]")
	s.Do("put mine 1")
	takeTour()
	takeTour()
	hasBranches("[main tour tour-2]")
	s.Enter("examples")
	s.Lacks("Inside raftexample", "raftexample of 2020")
}

func keepsTheTour(s *tester) {
	s.Do("break entriesToApply", "watch appliedIndex")
	s.Enter("examples")
	s.Press("2")
	s.Shows("Stop 1 of 9")
	s.Press("u")
	s.Shows("no command of yours to take back")
	s.Press("esc")
	s.Shows("again to end the tour")
	s.Press(" ", "esc")
	s.Shows("again to end the tour")
	s.Press("esc")
	s.Shows("The tour has ended")
}

func setsTheThresholds(s *tester) {
	s.Do("cluster snapshot=3", "settle", "campaign 1", "settle", "put a 1", "put b 1", "put c 1", "settle", "expect node(1).first == 2")
	s.Do("put d 1", "settle", "expect node(1).first == 4")
	s.Shows("snapshot=3 catchup=5")
	s.Do("put e 1", "undo", "crash 2", "restart 2", "until caughtUp")
	s.Press("Z")
	s.Shows("needs 6 entries")
	s.Do("cluster", "settle", "campaign 1", "settle", "fill 30", "settle", "expect node(1).first == 1")
	s.Lacks("snapshot=")
	for _, line := range []string{"cluster snapshot=20", "cluster seed=2 catchup=5", "CLUSTER SNAPSHOT=20", "cluster snapshot＝20"} {
		s.Enter(line)
		s.Shows("snapshot=20 catchup=5")
	}
	s.Do("settle", "campaign 1", "settle", "fill 30", "settle", "put a 1", "undo", "expect node(1).first > 1")
	if saved, err := s.M.Saved(); err != nil || !strings.Contains(saved, "cluster snapshot=20\n") {
		s.T.Errorf("the saved session lacks the setting: %v\n%s", err, saved)
	}
}
