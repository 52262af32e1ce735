//go:build unix

package screen

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"raftviz/cluster/labtest"
	"raftviz/cluster/record"
	"raftviz/cluster/session"
	"raftviz/cluster/view"
	"raftviz/internal/debug"
)

func TestTheSnapshotKeyWaitsForASlowDisk(t *testing.T) {
	t.Parallel()
	s := open(t, 80, 24, labtest.Lines(ledByOne+"slow-disk all 15")...)
	s.Press("Z")
	s.Shows("fsync: 30 left", "waits in trigger-snapshot")
}

func TestTheHelpHasWhatAReaderOfRaftexampleLooksUp(t *testing.T) {
	t.Parallel()
	for word, want := range map[string]string{"breach": "contract", "ReleaseLockTo": "deletes none", "Status": "rd.SoftState", "SoftState": "never reads"} {
		s := open(t, 200, 40)
		s.Enter("help " + word)
		s.Shows(want)
	}
}

func TestRaftexampleSaysWhatItDoes(t *testing.T) {
	labtest.OnlyLong(t)
	t.Setenv("XDG_STATE_HOME", t.TempDir())
	built, err := debug.BuildWith(t.Context(), "raftexample", debug.Options{Patience: time.Minute, Lines: true})
	succeed(t, err)
	example := builtNode(func() *session.Session { return session.OfProgram(built) })
	for name, test := range map[string]func(*screen){"hanging request": listsAHangingRequest, "events": namesStartsAndUnheardCommits, "late 204": tellsALate204} {
		t.Run(name, func(t *testing.T) { test(example.open(t)) })
	}
}

func listsAHangingRequest(s *screen) {
	hanging := func(at int) (texts string) {
		for _, h := range s.M.Viewer.Lab().Processes().HangingRequests(at) {
			texts += h.Text.String()
		}
		return texts
	}
	s.Enter(labtest.Lines("cluster nodes=2; until leader != 0; settle; crash 1; crash 2; restart 1; run 30; remove 2")...)
	s.Lacks("has no answer")
	s.Enter("remove 2")
	s.Shows("DELETE /2", "has no answer")
	sent := s.M.Viewer.At()
	s.Enter("run 1")
	s.Press("6")
	s.Shows("DELETE /2", "h.confChangeC<-", "ProposeConfChange")
	s.Enter("restart 2", "until leader != 0", "settle")
	if hanging(sent-1) != "" || hanging(sent) == "" || hanging(s.M.Viewer.At()) != "" {
		s.T.Errorf("want a request only from step %d until the election, got %q, %q and %q", sent, hanging(sent-1), hanging(sent), hanging(s.M.Viewer.At()))
	}
}

func namesStartsAndUnheardCommits(s *screen) {
	s.Enter(labtest.Lines("cluster nodes=1; until leader != 0; settle; put x 1; settle; add 2; until caughtUp; crash 2; restart 2")...)
	var read, inJSON string
	s.M.Viewer.Lab().Kept().Walk(0, func(_ int, events []view.Event) bool {
		for _, e := range events {
			read, inJSON = read+e.String()+"\n", inJSON+record.EventOf(e).Text+"\n"
		}
		return true
	})
	for _, want := range []string{
		"n1 started with StartNode", "n2 started with RestartNode and an empty Storage",
		"n2 started from its Storage, with RestartNode", "had its answer, and hears nothing more",
	} {
		if !strings.Contains(read, want) || !strings.Contains(inJSON, want) {
			s.T.Errorf("want %q in the events and in their JSON:\n%s\n%s", want, read, inJSON)
		}
	}
}

// Without a leader, the first put blocks the reader of proposeC. So the second one hangs before it gets its 204.
func tellsALate204(s *screen) {
	s.Enter(labtest.Lines("cluster nodes=3; put a 1 via 1; put b 1 via 1; until leader != 0")...)
	hangs := s.M.Viewer.At()
	s.Shows("client waits")
	s.Enter("until node(leader).last == 6")
	s.Lacks("client waits")
	s.Press("1")
	s.Shows("client got 204")
	s.Lacks("waits for b=1")
	s.Enter("show cluster")
	s.Shows("not acknowledged: put b=1 (request 2) at n1")
	s.Lacks("unanswered")
	s.Press("esc")
	s.Enter("settle")
	s.Press("6")
	s.Shows("✓ answered 204, committed 2/6")
	s.Lacks("acknowledged")
	s.Enter("trace b")
	s.Shows("answered 204, committed: 2/6", "the put was committed after")
	s.Lacks("acknowledged")
	s.Press("esc")
	s.Enter(fmt.Sprint("goto ", hangs))
	s.Shows("○ pending")
	s.Enter("show cluster")
	s.Shows("unanswered since step")
}
