package screen

import (
	"context"
	"net"
	"net/netip"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"raftviz/cluster/labtest"
	smallnode "raftviz/cluster/program"
	"raftviz/cluster/session"
	"raftviz/internal/debug"
	"raftviz/ui/screen/screentest"
)

// This file has the tests with a program that need the helpers of this package. Package debugger has the others.

// builtNode returns a new session of a program.
type builtNode func() *session.Session

// unsized returns a screen that has got no message yet.
func (b builtNode) unsized(t testing.TB) *screen {
	on := b()
	_, err := on.Do("cluster")
	succeed(t, err)
	p, err := withTools(Options{Session: on, Lessons: TestLessons, Appearance: Appearance{PageURL: "https://example.org/"}}).Probe()
	succeed(t, err)
	return &screen{screentest.New[*Model](t, p)}
}

func (b builtNode) open(t testing.TB, lines ...string) *screen {
	s := b.unsized(t)
	s.Resize(120, 36)
	s.Do(lines...)
	return s
}

func TestTheLawsOfTheScreenHoldForAProgram(t *testing.T) {
	labtest.OnlyLong(t)
	dir := t.TempDir()
	files := map[string]string{filepath.Join(dir, "main.go"): labtest.JoinGoFiles(smallnode.SmallNodeFiles())}
	for _, name := range []string{"go.mod", "go.sum"} {
		text, err := os.ReadFile("../../cmd/raftviz/smallnode/" + name + ".txt")
		succeed(t, err)
		files[filepath.Join(dir, name)] = string(text)
	}
	screentest.WriteFiles(t, files)
	t.Setenv("XDG_STATE_HOME", t.TempDir())
	built, err := debug.BuildWith(t.Context(), dir, debug.Options{Arguments: []string{"--snapshot", "6"}, Patience: time.Minute, Lines: true})
	succeed(t, err)
	node := builtNode(func() *session.Session { return session.OfProgram(built) })
	t.Run("subject", func(t *testing.T) { agreesOnTheSubject(node.open(t, "settle", "campaign 1", "settle")) })
	t.Run("the user's keys", func(t *testing.T) { givesWayToTheUsersKeys(node.open(t)) })
	t.Run("loop", func(t *testing.T) {
		m := node.open(t).M
		m.Editor.Show(m)
		offersNoLoop(t, m, "program")
	})
}

func TestRaftexampleFromTheHomeScreenRecordsCurlAndEndsWithItsScreen(t *testing.T) {
	labtest.OnlyLong(t)
	var built func() *session.Session
	u := startCurlUser(t, Options{Home: true, Raftexample: &Raftexample{
		NeedsDownload: func(context.Context) bool { return false },
		Build: func(ctx context.Context) (*session.Session, error) {
			p, err := debug.BuildExample(ctx, debug.Options{Patience: time.Minute, Lines: true})
			built = func() *session.Session { return session.OfProgram(p) }
			return built(), err
		},
	}})
	u.Press("end", "enter")
	u.Shows("tours of raftexample")
	u.Press("4")
	u.Lacks("curl -L")
	u.Press("esc", "esc")
	put := u.curlLine()
	u.run(put, "204")
	u.Do("settle")
	get, _, _ := strings.Cut(put, " -XPUT")
	u.run(get, "200")
	u.run(strings.Replace(get, "my-key", "d", 1), "200")

	const saved = "curl.raft"
	t.Chdir(t.TempDir())
	u.Do("save " + saved)
	u.Lacks("directly")
	replay := built()
	defer replay.Close()
	text, err := os.ReadFile(saved)
	succeed(t, err)
	for line := range strings.Lines(string(text) + "get my-key\n" + `expect answer.body == "hello" && node(1).first == 8`) {
		_, err := replay.Do(line)
		succeed(t, err)
	}

	peer := netip.MustParseAddrPort(strings.TrimPrefix(u.M.Viewer.Lab().Processes().Debuggee.URL(1), "http://"))
	own := netip.AddrPortFrom(peer.Addr(), peer.Port()+1).String()
	u.run("curl -L http://"+own+"/direct -XPUT -d 1", "204")
	u.Enter("tick 1")
	u.Shows("process of n1 directly")
	u.Do("save! " + saved)
	u.Shows("steps of", "directly")

	u.Press("esc", "q")
	u.Shows("Explore a cluster")
	for _, address := range []string{own, parseCurl(t, put).Host} {
		if c, err := net.Dial("tcp", address); err == nil {
			_ = c.Close()
			t.Errorf("%s is still open", address)
		}
	}
}

func givesWayToTheUsersKeys(s *screen) {
	s.M.Keys.remap(map[string][]string{"step": {"J"}})
	s.Press("J")
	s.ranCommands("step")
}
