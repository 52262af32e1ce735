package sshserver

import (
	"context"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"raftviz/cluster/grade"
	"raftviz/cluster/labtest"

	"golang.org/x/crypto/ssh"
)

// serve starts a server on this machine. It ends with the test.
func serve(t testing.TB, o Options) *Server {
	t.Helper()
	o.Address, o.HostKey = "127.0.0.1:0", filepath.Join(t.TempDir(), "state", "key")
	s, err := New(o)
	if err != nil {
		t.Fatal(err)
	}
	ctx, stop := context.WithCancel(context.Background())
	served := make(chan error, 1)
	go func() { served <- s.Serve(ctx) }()
	t.Cleanup(func() {
		stop()
		if err := <-served; err != nil {
			t.Error(err)
		}
	})
	return s
}

func TestAUserComesBackToTheSameCluster(t *testing.T) {
	t.Parallel()
	address := serve(t, Options{}).Addr().String()
	c := connect(t, address, "anna")
	c.wait("Explore a cluster")
	c.press("\x1b")
	c.wait("for the first Ready")
	c.press(":put x hello\r")
	c.wait("no leader")
	c.press(":until leader != 0\r")
	c.wait("★ leader")
	c.press(":put x hello\r")
	c.press("S")
	c.wait("x=hello")
	c.breakOff()

	other := connect(t, address, "anna")
	other.wait("Explore a cluster") // the name alone brings nobody to the place of another user

	c = connect(t, address, c.own)
	c.wait("x=hello")
	c.press("\x03") // ctrl+c also ends only the connection
	until(t, "the connection ends", c.ended)
	connect(t, address, c.own).wait("x=hello")
}

// until waits until a condition holds. It fails the test after waitLimit.
func until(t *testing.T, what string, holds func() bool) {
	t.Helper()
	for begin := time.Now(); !holds(); time.Sleep(time.Millisecond) {
		if time.Since(begin) > waitLimit {
			t.Fatal("timeout while waiting for this: ", what)
		}
	}
}

func (c *client) ended() bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.closed
}

func TestOnlyTheCodeLetsAUserIn(t *testing.T) {
	t.Parallel()
	s := serve(t, Options{AsksCode: true})
	for _, code := range []string{"", "abcdef", s.Code + "x"} {
		if _, _, err := dial(s.Addr().String(), "anna", code); err == nil {
			t.Errorf("the code %q lets a user in", code)
		}
	}
	conn, _, err := dial(s.Addr().String(), "anna", " "+strings.ToUpper(s.Code))
	if err != nil {
		t.Fatal(err)
	}
	_ = conn.Close()
}

func TestAllInterfacesNeedACode(t *testing.T) {
	t.Parallel()
	for address, want := range map[string]bool{
		"127.0.0.1:2222": true, "localhost:2222": true, "[::1]:2222": true,
		":2222": false, "0.0.0.0:2222": false, "[::]:2222": false, "192.168.1.5:2222": false, "teacher.local:2222": false, "": false,
	} {
		if got := isLoopback(address); got != want {
			t.Errorf("isLoopback(%q) is %v", address, got)
		}
	}
}

func TestAClientGetsOnlyAScreen(t *testing.T) {
	t.Parallel()
	conn, _, err := dial(serve(t, Options{}).Addr().String(), "anna", "")
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Close()
	if _, err := conn.Dial("tcp", "127.0.0.1:22"); err == nil {
		t.Error("the server forwards a port")
	}
	if l, err := conn.Listen("tcp", "127.0.0.1:0"); err == nil {
		l.Close()
		t.Error("the server listens for a client")
	}
	s, err := conn.NewSession()
	if err != nil {
		t.Fatal(err)
	}
	for name, try := range map[string]func() error{
		"a command":   func() error { return s.Start("ls") },
		"sftp":        func() error { return s.RequestSubsystem("sftp") },
		"PATH":        func() error { return s.Setenv("PATH", "/tmp") },
		"agent":       func() error { ok, _ := s.SendRequest("auth-agent-req@openssh.com", true, nil); return refused(ok) },
		"x11":         func() error { ok, _ := s.SendRequest("x11-req", true, nil); return refused(ok) },
		"two screens": func() error { _, err := conn.NewSession(); return err },
	} {
		if try() == nil {
			t.Errorf("the server accepts %s", name)
		}
	}
}

func refused(ok bool) error {
	if ok {
		return nil
	}
	return os.ErrPermission
}

func TestOnlyAuthorizedKeysLetAUserIn(t *testing.T) {
	t.Parallel()
	mine, others := newKey(t), newKey(t)
	file := filepath.Join(t.TempDir(), "authorized_keys")
	if err := os.WriteFile(file, ssh.MarshalAuthorizedKey(mine.PublicKey()), 0o600); err != nil {
		t.Fatal(err)
	}
	s := serve(t, Options{AuthorizedKeys: file})
	login := func(key ssh.Signer) error {
		conn, err := ssh.Dial("tcp", s.Addr().String(), &ssh.ClientConfig{
			User: "anna", HostKeyCallback: ssh.InsecureIgnoreHostKey(), Auth: []ssh.AuthMethod{ssh.PublicKeys(key)},
		})
		if err == nil {
			_ = conn.Close()
		}
		return err
	}
	if err := login(mine); err != nil {
		t.Error(err)
	}
	if login(others) == nil {
		t.Error("another key lets a user in")
	}
}

func TestTheServerIsFull(t *testing.T) {
	t.Parallel()
	address := serve(t, Options{Users: 1}).Addr().String()
	connect(t, address, "anna").wait("Explore a cluster")
	connect(t, address, "ben").wait("there are 1 users, and no more places")
}

func TestAPlaceEndsAfterTheLastKey(t *testing.T) {
	t.Parallel()
	s := serve(t, Options{Idle: time.Second})
	c := connect(t, s.Addr().String(), "anna")
	until(t, "the connection ends", c.ended)
	until(t, "the place of the student ends", func() bool { return !s.has(c.own) })
}

func TestAStudentSeesHowToComeBack(t *testing.T) {
	t.Parallel()
	address := serve(t, Options{}).Addr().String()
	c := connect(t, address, "anna")
	c.wait("if the connection breaks: ssh -p")
	c.press("?")
	c.wait(c.own + "@127.0.0.1")
	c.press("\x03")
	until(t, "the connection ends", c.ended)
	connect(t, address, "anna").wait("There is an older place")
}

func TestASessionThatIsHandedInCanBeGraded(t *testing.T) {
	t.Parallel()
	dir := filepath.Join(t.TempDir(), "homework")
	c := connect(t, serve(t, Options{HandIn: dir}).Addr().String(), "anna")
	c.wait("your name")
	c.press("\r\x1b")
	c.wait("for the first Ready")
	c.press("\x1b[200~cluster nodes=5 seed=1\nuntil leader != 0\nisolate 5\nuntil len(leaders) == 2\nwhy 9\x1b[201~\r")
	c.wait("n9 was never started") // the answer to the last line
	c.press(":hand-in Anna Li\r")
	c.wait("handed in as Anna-Li")
	goal, err := grade.Open("../../../docs/exercises/two-leaders.raft")
	if err != nil {
		t.Fatal(err)
	}
	if r, err := goal.Grade(filepath.Join(dir, "anna-li.raft"), 10_000); err != nil || !r.Reached {
		t.Errorf("%v: the result is %+v", err, r)
	}
}

func TestANewcomerIsToldWhyNoClusterStarts(t *testing.T) {
	labtest.RealFiles(t)
	s, writable := serve(t, Options{Users: 1}), os.TempDir()
	t.Setenv("TMPDIR", filepath.Join(t.TempDir(), "missing"))
	connect(t, s.Addr().String(), "anna").wait("The server cannot write the files of a cluster: no such file or directory. Tell your teacher")
	until(t, "the place is free", func() bool {
		s.mu.Lock()
		defer s.mu.Unlock()
		return len(s.places) == 0
	})
	t.Setenv("TMPDIR", writable)
	connect(t, s.Addr().String(), "anna").wait("Explore a cluster")
}

// This test is not parallel, because it fills the heap.
func TestTheServerGuardsItsMemory(t *testing.T) {
	c := connect(t, serve(t, Options{MemoryMiB: 64}).Addr().String(), "anna")
	c.wait("Explore a cluster")
	c.press("H:until leader != 0\r")
	c.wait("★ leader")
	c.press(strings.Repeat(":fill 110000\r", 12))
	c.wait("the server is out of memory")
}
