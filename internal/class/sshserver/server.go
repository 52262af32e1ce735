// Package sshserver serves the screen of raftviz over SSH, so that a class needs no installation. Each user gets a
// place of their own. If the connection breaks, the user comes back to the same place.
//
// A user can reach nothing but their own clusters: there is no shell, no forwarding, and no file. Package class decides
// that in type guest. This package decides who may come in, and how many.
package sshserver

import (
	"cmp"
	"context"
	"fmt"
	"net"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"sync"
	"time"

	"charm.land/ssh"
	"github.com/charmbracelet/keygen"
	"github.com/muesli/termenv"

	"raftviz/cluster/disk"
	"raftviz/cluster/say"
	"raftviz/cluster/userfile"
	"raftviz/internal/class"
	"raftviz/ui/lang"
	"raftviz/ui/screen"
	"raftviz/ui/screen/display"
)

// Options say who may come in.
type Options struct {
	// Address is the address to listen on: HOST:PORT.
	Address string
	// HostKey is the path of the server's key. New creates the file if it does not exist.
	HostKey string
	// AuthorizedKeys is the path of a file with the keys of the users, in the format of OpenSSH. It is "" if they
	// need no key. New returns an error if the file has a bad line.
	AuthorizedKeys string
	// AsksCode is set if users on this machine need the code too. Others always need it, unless they need a key.
	AsksCode bool
	// Users is the maximum number of users, 0 for the default.
	Users int
	// Idle is how long the place of a user stays after the last key press, 0 for the default.
	Idle time.Duration
	// HandIn is the folder into which users hand in their sessions, "" for none. New creates it if it does not exist.
	HandIn string
	// MemoryMiB limits the live heap of the process, 0 for DefaultMemoryMiB. Above it, the server cancels searches.
	// Then it closes the clusters of the users who keep most, and offers to restore them.
	MemoryMiB int
	// Page is the address of raftviz's page for the links of users, "" for none.
	Page string
}

// DefaultMemoryMiB is the default of Options.MemoryMiB.
const DefaultMemoryMiB = 2048

const (
	defaultUsers = 250
	defaultIdle  = time.Hour
	// farewellTime is how long a connection stays open after its screen has ended, for the last words.
	farewellTime = 2 * time.Second
	// closeTime is how long the server waits at its end for the commands that still run.
	closeTime = 5 * time.Second
	// keyByteTime limits the keys of a user to 64 KiB a second.
	keyByteTime = time.Second / (64 << 10)
)

// Server serves the screen over SSH.
type Server struct {
	Options
	// Code is the code that users need to join. It is "" if they need none, because only this machine can connect, or
	// because they need a key.
	Code string
	// Hall has the users. The presenter's screen needs it.
	Hall     *class.Hall
	listener net.Listener
	ssh      *ssh.Server
	lobby    *lobby
	// keys is nil if users need none.
	keys *keyFile
	// isKept is set if the class is saved.
	isKept bool

	// sessions are the terminals that show a screen.
	sessions sync.WaitGroup

	mu     sync.Mutex
	places map[owner]*place
	closed bool
}

// place is the place of a user.
type place struct {
	seat *class.Seat
	// host is the address from which the user came first.
	host string
	// idle ends the place when it fires.
	idle *time.Timer
}

// New returns a server that listens, but does not answer before Serve.
func New(o Options) (*Server, error) {
	o.Users, o.Idle = cmp.Or(o.Users, defaultUsers), cmp.Or(o.Idle, defaultIdle)
	o.MemoryMiB = cmp.Or(o.MemoryMiB, DefaultMemoryMiB)
	s := &Server{Options: o, places: map[owner]*place{}, lobby: newLobby(o.Users), Hall: class.NewHall(max(runtime.GOMAXPROCS(0)-1, 1))}
	s.ssh = &ssh.Server{
		ConnCallback:           s.lobby.accept,
		ServerConfigCallback:   s.config,
		BannerHandler:          s.welcome,
		ChannelHandlers:        map[string]ssh.ChannelHandler{"session": openSession},
		SessionRequestCallback: func(_ ssh.Session, kind string) bool { return kind == "shell" },
		Handler:                s.session,
	}
	if o.AuthorizedKeys != "" {
		keys, err := openKeys(o.AuthorizedKeys, s.Hall.Warn)
		if err != nil {
			return nil, err
		}
		s.keys = keys
		s.ssh.PublicKeyHandler = keys.allows
	} else if o.AsksCode || !isLoopback(o.Address) {
		s.Code = newCode(classCodeLen)
		s.ssh.KeyboardInteractiveHandler = s.askCode
	}
	if o.HandIn != "" {
		if err := os.MkdirAll(o.HandIn, 0o700); err != nil {
			return nil, say.Errorf("%s: %w", "--hand-in", err)
		}
		s.Hall.AcceptHandIns(o.HandIn)
	}
	if err := os.MkdirAll(filepath.Dir(o.HostKey), 0o700); err != nil {
		return nil, err
	}
	err := s.loadHostKey()
	if err != nil {
		return nil, say.Errorf("the key of the server, %s: %w", o.HostKey, err)
	}
	if s.listener, err = net.Listen("tcp", o.Address); err != nil {
		return nil, say.Errorf("--listen: %w", err)
	}
	return s, nil
}

// loadHostKey reads the key of the server. It creates a missing one.
func (s *Server) loadHostKey() error {
	if _, err := os.Stat(s.HostKey); os.IsNotExist(err) {
		_ = os.Remove(s.HostKey + ".pub") // keygen replaces no file, and this one is of no use without the private key
		if _, err := keygen.New(s.HostKey, keygen.WithKeyType(keygen.Ed25519), keygen.WithWrite()); err != nil {
			return err
		}
	}
	return s.ssh.SetOption(ssh.HostKeyFile(s.HostKey))
}

// isLoopback reports whether only this machine can connect to an address.
func isLoopback(address string) bool {
	host, _, _ := net.SplitHostPort(address)
	ip := net.ParseIP(host)
	return host == "localhost" || ip != nil && ip.IsLoopback()
}

// Addr returns the address at which the server listens.
func (s *Server) Addr() net.Addr { return s.listener.Addr() }

// Serve answers users until ctx ends. Then it ends all places.
func (s *Server) Serve(ctx context.Context) error {
	stop := context.AfterFunc(ctx, func() { _ = s.listener.Close() })
	defer stop()
	serving, stopWatching := context.WithCancel(ctx)
	var saving sync.WaitGroup
	defer saving.Wait()
	defer stopWatching()
	saving.Go(func() { s.Hall.SaveChanges(serving) })
	go s.Hall.GuardMemory(serving, int64(s.MemoryMiB)<<20)
	if s.keys != nil {
		go s.keys.watch(serving)
	}
	err := s.ssh.Serve(s.listener)
	s.mu.Lock()
	s.closed = true
	places := s.places
	s.places = map[owner]*place{}
	s.mu.Unlock()
	ended := make(chan struct{})
	go func() {
		defer close(ended)
		var seats sync.WaitGroup
		for _, p := range places {
			seats.Go(p.seat.Close)
		}
		seats.Wait()
		s.sessions.Wait()
	}()
	select {
	case <-ended:
	case <-time.After(closeTime):
	}
	_ = s.ssh.Close()
	if ctx.Err() != nil {
		return nil
	}
	return err
}

// command returns the command with which a user comes back to their place.
func command(server net.Addr, name string) string {
	host, port, _ := net.SplitHostPort(server.String())
	return fmt.Sprintf("ssh -p %s %s@%s", port, name, host)
}

// left reports whether a place without a connection belongs to somebody from an address. The caller holds s.mu.
func (s *Server) left(address net.Addr) bool {
	for _, p := range s.places {
		if p.host == hostOf(address) && !p.seat.Connected() {
			return true
		}
	}
	return false
}

// session shows the user's place on their terminal.
func (s *Server) session(on ssh.Session) {
	pty, sizes, ok := on.Pty()
	if !ok {
		fmt.Fprint(on.Stderr(), "raftviz needs a terminal: use ssh -t\r\n")
		return
	}
	in := lang.FromEnvironment(variables(on.Environ()).Getenv)
	t := terminal(on, pty)
	p, err := s.place(on, in, t)
	if err != nil {
		fmt.Fprintf(on.Stderr(), "%s\r\n", in.Say(err))
		go func() {
			for range sizes { // as below
			}
		}()
		return
	}
	go func() { // until the session ends, because the library blocks if nobody reads the sizes
		for size := range sizes {
			p.seat.Resize(size.Width, size.Height)
		}
	}()
	defer s.sessions.Done()
	l := loginOf(on.Context())
	s.lobby.admit(l)
	t.Keys = &active{keys: t.Keys, read: func() { p.idle.Reset(s.Idle) }}
	err = p.seat.Show(on.Context(), t)
	time.AfterFunc(farewellTime, func() { _ = l.conn.Close() }) // this also ends the writes to a client that reads nothing
	if err != nil {
		fmt.Fprintf(on.Stderr(), "%s\r\n", whyEnded(in, err))
	}
	s.mu.Lock()
	closed := s.closed
	s.mu.Unlock()
	if closed {
		fmt.Fprintf(on, "%s\r\n", s.farewell(in, returnCommand(on)))
	}
	_ = on.Exit(0)
}

// farewell tells a user that the server has ended. back is the command that leads to their place.
func (s *Server) farewell(in lang.Language, back string) string {
	text := in.T("The server has ended.")
	if s.Hall.Presented() {
		text = in.T("The presenter has ended the class.")
	}
	if s.isKept {
		text += "\r\n" + in.T("If your teacher resumes the class, this brings you back to your place:") + "\r\n    " + back
	}
	return text
}

// returnCommand returns the ssh command that brings a user back to their place.
func returnCommand(on ssh.Session) string {
	if on.PublicKey() != nil {
		return command(on.LocalAddr(), say.Printable(on.User()))
	}
	return command(on.LocalAddr(), ownerOf(on).code)
}

// whyEnded tells a user why their place has ended with an error. It names no path of the server.
func whyEnded(in lang.Language, err error) string {
	if disk.IsMachineError(err) {
		return in.F("The server cannot write the files of a cluster: %v. Tell your teacher, and connect again later.", userfile.Cause(err))
	}
	return in.T("Your place has ended because of an error. Connect again to get a new one.")
}

// place returns the place of the user, a new one if they have none. It also adds the session to s.sessions.
func (s *Server) place(on ssh.Session, in lang.Language, t class.Terminal) (*place, error) {
	user := ownerOf(on)
	s.mu.Lock()
	defer s.mu.Unlock()
	p := s.places[user]
	switch {
	case s.closed:
		return nil, say.Errorf("the server ends")
	case p != nil:
		s.sessions.Add(1)
		return p, nil
	case len(s.places) >= s.Users:
		return nil, say.Errorf("there are %d users, and no more places; try again later", s.Users)
	}
	back := class.Return{Command: returnCommand(on), Older: s.left(on.RemoteAddr()), Gone: loginOf(on.Context()).isGone}
	var key class.GuestKey
	if on.PublicKey() != nil {
		key = s.keys.guestKey(on.PublicKey())
		back = class.Return{Command: returnCommand(on)}
	}
	back.Place = user.String()
	seat, err := s.Hall.NewSeat(key, screen.Appearance{Language: in, StartsWithRing: true, PageURL: s.Page}, t, back)
	if err != nil {
		return nil, err
	}
	p = &place{seat: seat, host: hostOf(on.RemoteAddr()), idle: time.AfterFunc(s.Idle, seat.Close)}
	s.places[user] = p
	s.sessions.Add(1)
	go func() {
		<-seat.Ended()
		p.idle.Stop()
		s.mu.Lock()
		defer s.mu.Unlock()
		delete(s.places, user)
	}()
	return p, nil
}

// active calls a function for each read, and slows a flood of keys.
type active struct {
	keys interface{ Read([]byte) (int, error) }
	read func()
	// next is the earliest time for further keys.
	next time.Time
}

func (a *active) Read(p []byte) (int, error) {
	n, err := a.keys.Read(p)
	a.read()
	time.Sleep(time.Until(a.next))
	a.next = time.Now().Add(time.Duration(n) * keyByteTime)
	return n, err
}

// variables are environment variables as NAME=VALUE.
type variables []string

func (v variables) Environ() []string { return v }

func (v variables) Getenv(name string) string {
	for _, variable := range v {
		if value, ok := strings.CutPrefix(variable, name+"="); ok {
			return value
		}
	}
	return ""
}

// terminal describes the terminal of a session.
func terminal(on ssh.Session, pty ssh.Pty) class.Terminal {
	env := variables(append(on.Environ(), "TERM="+pty.Term))
	colours := display.Colours(termenv.NewOutput(on, termenv.WithEnvironment(env), termenv.WithUnsafe()).EnvColorProfile(), env.Getenv)
	return class.Terminal{Keys: on, Screen: on, Width: pty.Window.Width, Height: pty.Window.Height, Colours: colours, Name: pty.Term}
}
