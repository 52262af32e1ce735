//go:build unix

package debugger

import (
	"strings"
	"testing"
	"time"

	"raftviz/cluster/labtest"
	"raftviz/cluster/session"
	"raftviz/internal/debug"
)

func TestRaftexampleTakesTheUsualKeys(t *testing.T) {
	labtest.OnlyLong(t)
	t.Setenv("XDG_STATE_HOME", t.TempDir())
	built, err := debug.BuildWith(t.Context(), "raftexample", debug.Options{Patience: time.Minute, Lines: true})
	succeed(t, err)
	example := builtNode(func() *session.Session { return session.OfProgram(built) })
	for name, test := range map[string]func(*tester){
		"first Ready": stepsServeChannels, "put without a leader": electsForAPut, "member": addsCrashesAndRestarts,
		"own snapshot": fillsForASnapshot, "sent snapshot": fillsForAFollower,
	} {
		t.Run(name, func(t *testing.T) { test(example.open(t)) })
	}
}

func (s *tester) goToIdle() {
	s.T.Helper()
	for range 40 {
		if s.Press(")"); strings.Contains(s.M.View(), "The cluster is idle") {
			return
		}
	}
	s.T.Fatalf("the cluster is not idle:\n%s", s.M.View())
}

func stepsServeChannels(s *tester) {
	s.Shows("etcd's own raftexample 3.6.14")
	s.Press("2", ")", " ")
	s.showsCode("serveChannels raft.go", "461 ▶ rc.wal.Save(rd.HardState, rd.Entries)")
	s.goToIdle()
	s.Press("p", "enter", "enter")
	s.goToIdle()
	s.Press("2")
	s.showsCode("put x=1 · 2/5 x=1 MsgApp → n1 n2 with 2/5", "commit 5 · MsgAppResp → n3 ✓ up to 5 2/5 x=1")
}

func electsForAPut(s *tester) {
	s.Press("p", "enter", "enter")
	s.Do("settle", "expect node(1).commit == 5")
}

func addsCrashesAndRestarts(s *tester) {
	s.goToIdle()
	s.Press("m", "a")
	s.goToIdle()
	s.Do("expect node(4).voters == [1, 2, 3, 4]")
	s.Press("c")
	s.Do("expect any(1..4, !node(#).up)")
	s.Press("R")
	s.Do("until caughtUp", "expect all(1..4, node(#).up)")
}

func fillsForASnapshot(s *tester) {
	s.Press("Z")
	s.Shows("no node leads")
	s.Do("cluster names=a,b,c", "until leader != 0", "settle")
	before := s.M.Viewer.At()
	s.Press("Z")
	s.Shows("no-op entries", "The log of c now begins")
	s.Press("u")
	if s.M.Viewer.At() != before {
		s.T.Errorf("undo goes to step %d, want %d", s.M.Viewer.At(), before)
	}
}

func fillsForAFollower(s *tester) {
	s.goToIdle()
	s.Press("f", "S")
	s.showsNeedForSnapshot()
	s.Press(")")
	s.Shows("has received a snapshot", "cause: MsgSnap")
}

func TestTheHelpOfTheCodeAndOfViewNineNamesTheRealProgram(t *testing.T) {
	for key, says := range map[string]string{"2": "The small node", "9": "derived from its"} {
		s := openLab(t, 120, 35)
		s.Press(key, "?", " ", "enter")
		s.Shows(says, "raftviz debug raftexample")
	}
	s := openLab(t, 80, 24)
	s.Press("3", "?", " ", "enter")
	s.Lacks("raftviz debug raftexample")
}
