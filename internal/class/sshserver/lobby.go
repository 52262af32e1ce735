package sshserver

import (
	"cmp"
	"context"
	"net"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"charm.land/ssh"
)

const (
	// loginTime is how long a connection may take until it shows a screen.
	loginTime = time.Minute
	// minPending is the least number of logins for which a lobby has room.
	minPending = 16
	// guessInterval is the time after a wrong code in which no other code is compared.
	guessInterval = 100 * time.Millisecond
)

// lobby has the connections that show no screen yet. It limits their number, their time, and how fast they can guess
// codes. A new connection always gets in, and an older one ends for it. So idle connections lock nobody out.
type lobby struct {
	size int
	// comparing is held while a code is compared, and for guessInterval after a wrong one.
	comparing chan struct{}

	mu sync.Mutex
	// pending has the logins, oldest first.
	pending []*login
	hosts   map[string]*host
}

// host is an address with pending logins.
type host struct {
	address string
	pending int
	// next is held by the host's login that waits for lobby.comparing. So a host's guesses delay others by one interval.
	next chan struct{}
}

// login is the state of one connection.
type login struct {
	conn net.Conn
	host *host
	// ctx ends when the login is no longer pending. Unless admit was called before, that closes the connection.
	ctx    context.Context
	cancel context.CancelFunc
	keep   func() bool
	// stage is 1 after the client has sent a user name, else 0. The lobby's lock guards it.
	stage int
	// code is the user's own code. returns is set if they have logged in with it.
	code    string
	returns bool
	// isGone is set if they have logged in with a code that has no place.
	isGone bool
	// hasSession is set when the client has opened its only session.
	hasSession atomic.Bool
}

// loginKey is the key of the *login in the context of a connection.
type loginKey struct{}

func loginOf(ctx ssh.Context) *login { return ctx.Value(loginKey{}).(*login) }

// newLobby returns a lobby in which all users can log in at the same time.
func newLobby(users int) *lobby {
	return &lobby{
		size: max(users, minPending), comparing: make(chan struct{}, 1), hosts: map[string]*host{},
	}
}

// accept implements ssh.ConnCallback.
func (b *lobby) accept(ctx ssh.Context, conn net.Conn) net.Conn {
	ctx.SetValue(loginKey{}, b.enter(ctx, conn))
	return conn
}

// enter adds a connection. ctx ends with the connection.
func (b *lobby) enter(ctx context.Context, conn net.Conn) *login {
	b.mu.Lock()
	defer b.mu.Unlock()
	if len(b.pending) >= b.size {
		b.remove(slices.MinFunc(b.pending, byClaim))
	}
	address := hostOf(conn.RemoteAddr())
	if b.hosts[address] == nil {
		b.hosts[address] = &host{address: address, next: make(chan struct{}, 1)}
	}
	l := &login{conn: conn, host: b.hosts[address]}
	l.ctx, l.cancel = context.WithTimeout(ctx, loginTime)
	l.keep = context.AfterFunc(l.ctx, func() {
		_ = conn.Close()
		b.leave(l)
	})
	l.host.pending++
	b.pending = append(b.pending, l)
	return l
}

// byClaim orders the logins of the host with the most logins first, and among them those that have sent nothing.
func byClaim(a, b *login) int {
	return cmp.Or(cmp.Compare(b.host.pending, a.host.pending), cmp.Compare(a.stage, b.stage))
}

func hostOf(address net.Addr) string {
	host, _, _ := net.SplitHostPort(address.String())
	return host
}

// greeted notes that a client has sent a user name.
func (b *lobby) greeted(l *login) {
	b.mu.Lock()
	defer b.mu.Unlock()
	l.stage = 1
}

// admit removes a login whose user has a place. The connection stays open.
func (b *lobby) admit(l *login) {
	l.keep()
	b.leave(l)
}

func (b *lobby) leave(l *login) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.remove(l)
}

// remove ends a login. The caller holds b.mu.
func (b *lobby) remove(l *login) {
	l.cancel()
	if i := slices.Index(b.pending, l); i >= 0 {
		b.pending = slices.Delete(b.pending, i, i+1)
		if l.host.pending--; l.host.pending == 0 {
			delete(b.hosts, l.host.address)
		}
	}
}

// guess waits until a code may be compared, and returns the result of isRight. The wait comes first, so a client
// learns nothing by hanging up early. guess returns false if the login ends meanwhile.
func (b *lobby) guess(l *login, isRight func() bool) bool {
	if !l.acquire(l.host.next) {
		return false
	}
	defer func() { <-l.host.next }()
	if !l.acquire(b.comparing) {
		return false
	}
	if isRight() {
		<-b.comparing
		return true
	}
	time.AfterFunc(guessInterval, func() { <-b.comparing })
	return false
}

func (l *login) acquire(lock chan<- struct{}) bool {
	select {
	case lock <- struct{}{}:
		return true
	case <-l.ctx.Done():
		return false
	}
}
