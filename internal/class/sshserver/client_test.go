package sshserver

import (
	"bytes"
	"crypto/ed25519"
	"fmt"
	"io"
	"regexp"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/charmbracelet/x/ansi"
	"golang.org/x/crypto/ssh"
)

// waitLimit is how long a test waits for a condition before it fails.
const waitLimit = 3 * time.Minute

// client is the terminal of a user, connected with SSH.
type client struct {
	t    testing.TB
	conn *ssh.Client
	keys io.Writer
	// own is the user's own code.
	own string

	mu     sync.Mutex
	screen bytes.Buffer // since the last key
	closed bool
	more   sync.Cond
	// seen is called with each piece of output, if it is not nil.
	seen func(text []byte)
}

var ownCode = regexp.MustCompile(`ssh -p \d+ (\w+)@`)

// dial logs in. user is the user's own code, or any name. code is the code of the class, "" for none.
func dial(address, user, code string) (*ssh.Client, string, error) {
	own := user
	conn, err := ssh.Dial("tcp", address, &ssh.ClientConfig{
		User: user, HostKeyCallback: ssh.InsecureIgnoreHostKey(), Timeout: waitLimit,
		Auth: []ssh.AuthMethod{ssh.KeyboardInteractive(func(_, _ string, questions []string, _ []bool) ([]string, error) {
			answers := make([]string, len(questions))
			for i := range answers {
				answers[i] = code
			}
			return answers, nil
		})},
		BannerCallback: func(text string) error {
			if found := ownCode.FindStringSubmatch(text); found != nil {
				own = found[1]
			}
			return nil
		},
	})
	return conn, own, err
}

// connect opens the screen of a user.
func connect(t testing.TB, address, user string) *client {
	t.Helper()
	c, err := open(t, address, user, nil)
	if err != nil {
		t.Fatal(err)
	}
	return c
}

func open(t testing.TB, address, user string, seen func([]byte)) (*client, error) {
	conn, own, err := dial(address, user, "")
	if err != nil {
		return nil, err
	}
	return openOn(t, conn, own, seen)
}

// openOn opens the screen on a connection.
func openOn(t testing.TB, conn *ssh.Client, own string, seen func([]byte)) (*client, error) {
	c := &client{t: t, conn: conn, own: own, seen: seen}
	c.more.L = &c.mu
	s, err := conn.NewSession()
	if err != nil {
		return nil, err
	}
	if c.keys, err = s.StdinPipe(); err != nil {
		return nil, err
	}
	s.Stdout, s.Stderr = c, c
	if err := s.RequestPty("xterm-256color", 40, 120, nil); err != nil {
		return nil, err
	}
	if err := s.Shell(); err != nil {
		return nil, err
	}
	go func() {
		_ = s.Wait()
		c.mu.Lock()
		defer c.mu.Unlock()
		c.closed = true
		c.more.Broadcast()
	}()
	return c, nil
}

// Write gets the output of the session.
func (c *client) Write(text []byte) (int, error) {
	if c.seen != nil {
		c.seen(text)
		return len(text), nil
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	c.screen.Write(text)
	c.more.Broadcast()
	return len(text), nil
}

// press sends keys, and forgets the output so far.
func (c *client) press(keys string) {
	c.mu.Lock()
	c.screen.Reset()
	c.mu.Unlock()
	if _, err := io.WriteString(c.keys, keys); err != nil {
		c.t.Error(err)
	}
}

// wait waits until the output since the last key has a text, or an escape sequence.
func (c *client) wait(text string) {
	c.t.Helper()
	if err := c.waitFor(text); err != nil {
		c.t.Fatal(err)
	}
}

func (c *client) waitFor(text string) error {
	late := false
	defer time.AfterFunc(waitLimit, func() {
		c.mu.Lock()
		defer c.mu.Unlock()
		late = true
		c.more.Broadcast()
	}).Stop()
	c.mu.Lock()
	defer c.mu.Unlock()
	for !strings.Contains(ansi.Strip(c.screen.String()), text) && !(text[0] == ansi.ESC && strings.Contains(c.screen.String(), text)) {
		if late || c.closed {
			return fmt.Errorf("the screen does not show %q; closed: %v; the output is\n%s", text, c.closed, ansi.Strip(c.screen.String()))
		}
		c.more.Wait()
	}
	return nil
}

// breakOff ends the connection without a word.
func (c *client) breakOff() { _ = c.conn.Close() }

func newKey(t testing.TB) ssh.Signer {
	_, private, err := ed25519.GenerateKey(nil)
	if err != nil {
		t.Fatal(err)
	}
	key, err := ssh.NewSignerFromKey(private)
	if err != nil {
		t.Fatal(err)
	}
	return key
}
