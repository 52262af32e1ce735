package sshserver

import (
	"fmt"
	"io"
	"net"
	"os"
	"path/filepath"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"golang.org/x/crypto/ssh"
)

func TestWithKeysNoNameLetsAUserIn(t *testing.T) {
	t.Parallel()
	key, file := newKey(t), filepath.Join(t.TempDir(), "authorized_keys")
	if err := os.WriteFile(file, ssh.MarshalAuthorizedKey(key.PublicKey()), 0o600); err != nil {
		t.Fatal(err)
	}
	address := serve(t, Options{AuthorizedKeys: file}).Addr().String()
	withKey := func(user string) *client {
		conn, err := ssh.Dial("tcp", address, &ssh.ClientConfig{User: user, HostKeyCallback: ssh.InsecureIgnoreHostKey(), Auth: []ssh.AuthMethod{ssh.PublicKeys(key)}})
		if err != nil {
			t.Fatal(err)
		}
		c, err := openOn(t, conn, "", nil)
		if err != nil {
			t.Fatal(err)
		}
		return c
	}
	c := withKey("anna")
	c.wait("Explore a cluster")
	c.press("\x1b")
	c.wait("for the first Ready")
	c.press(":cluster seed=4711\r")
	c.wait("seed 4711")
	for _, name := range []string{string(key.PublicKey().Marshal()), "anna", ""} {
		if _, _, err := dial(address, name, ""); err == nil {
			t.Errorf("the name %q lets a user in", name)
		}
	}
	withKey("another-name").wait("seed 4711")
}

func TestIdleConnectionsLockNobodyOut(t *testing.T) {
	t.Parallel()
	s := serve(t, Options{Users: 2})
	address := s.Addr().String()
	seated := connect(t, address, "anna")
	seated.wait("Explore a cluster")
	var first net.Conn
	for i := range 100 {
		conn, err := net.Dial("tcp", address)
		if err != nil {
			t.Fatal(err)
		}
		defer conn.Close()
		_ = conn.SetDeadline(time.Now().Add(waitLimit))
		_, _ = conn.Read(make([]byte, 1)) // the server has accepted it
		if i == 0 {
			first = conn
		}
	}
	connect(t, address, "ben").wait("Explore a cluster")
	if _, err := io.ReadAll(first); err != nil {
		t.Errorf("the oldest idle connection is not closed: %v", err)
	}
	seated.press("\x1b")
	seated.wait("for the first Ready")
}

func TestReturningClosesTheOldConnection(t *testing.T) {
	t.Parallel()
	address := serve(t, Options{}).Addr().String()
	old := connect(t, address, "anna")
	old.wait("Explore a cluster")
	connect(t, address, old.own).wait("Explore a cluster")
	var closed atomic.Bool
	go func() {
		_ = old.conn.Wait()
		closed.Store(true)
	}()
	until(t, "the old connection ends", closed.Load)
}

func TestAStudentHasALimitOfScreens(t *testing.T) {
	t.Parallel()
	c := connect(t, serve(t, Options{}).Addr().String(), "anna")
	c.wait("Explore a cluster")
	c.press("\x1b")
	c.wait("for the first Ready")
	for i := range 5 {
		c.press(fmt.Sprintf(":cluster seed=90%d\r", i))
		c.wait(fmt.Sprintf("seed 90%d", i))
		c.press(":examples election\r")
		c.wait("pause")
		c.press(" ")
		c.wait("play")
	}
	c.press(":examples election\r")
	c.wait("6 screens are open, and no more are allowed")
}

// fakeConn is a connection from a host. It only notes its end.
type fakeConn struct {
	net.Conn
	host   byte
	closed atomic.Bool
}

func (c *fakeConn) RemoteAddr() net.Addr { return &net.TCPAddr{IP: net.IPv4(127, 0, 0, c.host)} }
func (c *fakeConn) Close() error         { c.closed.Store(true); return nil }

func TestOnlyPendingLoginsExpire(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		b, idle, seated := newLobby(1), &fakeConn{}, &fakeConn{}
		b.enter(t.Context(), idle)
		b.admit(b.enter(t.Context(), seated))
		time.Sleep(loginTime)
		synctest.Wait()
		if !idle.closed.Load() || seated.closed.Load() || len(b.pending)+len(b.hosts) > 0 {
			t.Errorf("closed: idle %v, seated %v; %d are pending", idle.closed.Load(), seated.closed.Load(), len(b.pending))
		}
	})
}

func TestAFloodEndsOnlyItsOwnLogins(t *testing.T) {
	b := newLobby(1)
	elsewhere, typing := b.enter(t.Context(), &fakeConn{host: 2}), b.enter(t.Context(), &fakeConn{host: 1})
	b.greeted(typing)
	for range 500 {
		b.enter(t.Context(), &fakeConn{host: 1})
	}
	if elsewhere.ctx.Err() != nil || typing.ctx.Err() != nil {
		t.Errorf("the login of another host: %v; that of a user who types the code: %v", elsewhere.ctx.Err(), typing.ctx.Err())
	}
}

func TestCodesAreComparedAfterTheWait(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		b, begin := newLobby(200), time.Now()
		var compared atomic.Int32
		for range 100 {
			go b.guess(b.enter(t.Context(), &fakeConn{host: 1}), func() bool { compared.Add(1); return false })
		}
		synctest.Wait()
		if !b.guess(b.enter(t.Context(), &fakeConn{host: 2}), func() bool { return true }) || time.Since(begin) != 2*guessInterval {
			t.Errorf("a student on another host has waited %v", time.Since(begin))
		}
		time.Sleep(8 * guessInterval)
		synctest.Wait()
		if got := compared.Load(); got != 11 {
			t.Errorf("%d codes are compared in ten intervals, want 11", got)
		}
	})
}

// A place owns its hand-ins, so two people with one user name must not share it.
func TestOnlyTheCodeOfAPlaceLeadsToIt(t *testing.T) {
	t.Parallel()
	const likeACode = "margaret"
	s := serve(t, Options{AsksCode: true})
	conn, own, err := dial(s.Addr().String(), likeACode, s.Code)
	if err != nil || own == likeACode {
		t.Fatalf("the user's own code is %q (%v)", own, err)
	}
	c, err := openOn(t, conn, own, nil)
	if err != nil {
		t.Fatal(err)
	}
	c.wait("Explore a cluster")
	back, _, err := dial(s.Addr().String(), own, "")
	if err != nil {
		t.Fatalf("the user cannot come back without the code of the class: %v", err)
	}
	_ = back.Close()
}
