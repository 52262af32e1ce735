//go:build linux

// Package etcdtest runs real etcd clusters on loopback addresses, to compare raftviz with them. Each member is a
// process. The programs come from internal/open/tools/incidents/build-etcd. Requests use etcd's JSON gateway, which all
// versions have, so raftviz does not depend on etcd's client.
package etcdtest

import (
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"time"

	"raftviz/cluster/say"
)

// Versions are the versions that build-etcd provides.
var Versions = []string{"3.4", "3.5", "3.6", "3.7"}

// NextVersion returns the version that is some places after another one in Versions. places can be negative.
func NextVersion(version string, places int) string {
	return Versions[slices.Index(Versions, version)+places]
}

// Config describes a cluster.
type Config struct {
	// Programs is the absolute path of the directory that build-etcd has filled.
	Programs, Version string
	// Dir is an existing directory. It gets the data directory NAME and the log NAME.log of each member.
	Dir string
	// Number selects the addresses. Clusters that run at the same time need different numbers, modulo 62,500.
	Number int
	// Flags are given to every member.
	Flags []string
	// Proxied connects the members through proxies, which SetLink needs.
	Proxied bool
	// PeerTLS gives each member a certificate, which the others check. Auth prepares the members for Member.EnableAuth.
	PeerTLS, Auth bool
	// Fatal is called if the cluster cannot be controlled. It must not return: use log.Fatal or t.Fatal.
	Fatal func(...any)
}

// Cluster is a set of members. Different members can be controlled concurrently.
type Cluster struct {
	Config
	mu          sync.Mutex
	members     []*Member
	links       map[link]LinkState
	linkChanged *sync.Cond
	connections map[net.Conn]link
	authority   *signer
	// token is nil until authentication is on.
	token atomic.Pointer[string]
}

// Member is a name, an address and a data directory. Its member ID changes if it is replaced or restored.
type Member struct {
	Name string
	// Version and User apply to the next start. A nil User is the current one.
	Version string
	User    *syscall.Credential
	// Moved gives the member another peer URL, from the next start on.
	Moved bool
	// RunsElsewhere is set if another program has started the member. Call then treats it as running.
	RunsElsewhere bool

	cluster *Cluster
	host    string
	// cluster.mu guards lives and process, which is nil if the member does not run.
	lives   []Life
	process *os.Process
}

// Life is one run of a member's process. End is zero while it runs.
type Life struct {
	Begin, End time.Time
	// Signal is the signal of Kill or Stop, 0 if the process ended by itself.
	Signal syscall.Signal
}

// New returns a cluster whose members do not run yet. The caller must call Close.
func New(config Config, names ...string) *Cluster {
	c := &Cluster{Config: config, links: map[link]LinkState{}, connections: map[net.Conn]link{}}
	c.linkChanged = sync.NewCond(&c.mu)
	c.writeSecrets()
	for _, name := range names {
		c.NewMember(name)
	}
	return c
}

// NewMember prepares a member. It does not run, and etcd does not know it: see Member.Add.
func (c *Cluster) NewMember(name string) *Member {
	c.mu.Lock()
	defer c.mu.Unlock()
	m := &Member{Name: name, Version: c.Version, cluster: c, host: fmt.Sprintf("127.%d.%d.%d", 1+c.Number/250%250, c.Number%250, len(c.members)+1)}
	for _, port := range []string{clientPort, peerPort, movedPeerPort} { // No request may reach another program.
		l, err := net.Listen("tcp", m.host+port)
		c.check(err)
		l.Close()
	}
	if c.PeerTLS {
		m.SetCertificate(Valid)
	}
	c.members = append(c.members, m)
	return m
}

// Members returns the members in the order of their creation.
func (c *Cluster) Members() []*Member {
	c.mu.Lock()
	defer c.mu.Unlock()
	return slices.Clone(c.members)
}

// Close ends all members at the same time, so that no member logs the end of another one.
func (c *Cluster) Close() {
	for _, m := range c.Members() {
		m.Signal(syscall.SIGSTOP)
	}
	for _, m := range c.Members() {
		m.Kill()
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	clear(c.links)
	c.linkChanged.Broadcast()
}

// Run runs "etcdctl" or "etcdutl" in Dir, and returns its output. Without --endpoints, etcdctl would connect to
// etcd's default address: use Member.Ctl for it.
func (c *Cluster) Run(program string, args ...string) (string, error) {
	cmd := exec.Command(filepath.Join(c.Programs, c.Version, program), args...)
	cmd.Dir, cmd.Env = c.Dir, []string{}
	if c.token.Load() != nil {
		cmd.Env = []string{"ETCDCTL_USER=" + Login}
	}
	out, err := cmd.CombinedOutput()
	if err != nil {
		err = fmt.Errorf("%s %v: %w: %s", program, args, err, out)
	}
	return string(out), err
}

// Ctl runs etcdctl against the member, and returns its output.
func (m *Member) Ctl(args ...string) (string, error) {
	return m.cluster.Run("etcdctl", append([]string{"--endpoints=" + m.ClientURL()}, args...)...)
}

// InitialCluster returns the flag that lists the members.
func InitialCluster(members ...*Member) string {
	all := say.Each(members, func(m *Member) string { return m.Name + "=" + m.PeerURL() })
	return "--initial-cluster=" + strings.Join(all, ",")
}

const clientPort, peerPort, proxiedPort, movedPeerPort = ":22379", ":22380", ":22381", ":22382"

// PeerURL returns the address that other members connect to.
func (m *Member) PeerURL() string { return m.peerScheme() + m.peerAddress() }

func (m *Member) peerScheme() string {
	if m.cluster.PeerTLS {
		return "https://"
	}
	return "http://"
}

func (m *Member) peerAddress() string {
	if m.Moved {
		return m.host + movedPeerPort
	}
	return m.host + peerPort
}

// ClientURL returns the address that clients connect to.
func (m *Member) ClientURL() string { return "http://" + m.host + clientPort }

// Path returns a path in the data directory. Path() + ".log" is the log.
func (m *Member) Path(names ...string) string {
	return filepath.Join(m.cluster.Dir, m.Name, filepath.Join(names...))
}

// Start starts the process, with all members in --initial-cluster. flags come last, so they replace the usual ones.
func (m *Member) Start(flags ...string) {
	c := m.cluster
	if m.PID() != 0 {
		c.Fatal(m.Name + " runs already")
	}
	listen, closeProxy := m.PeerURL(), func() {}
	if c.Proxied {
		listen, closeProxy = m.peerScheme()+m.behindProxy(), m.openProxy()
	}
	output, err := os.OpenFile(m.Path()+".log", os.O_CREATE|os.O_APPEND|os.O_WRONLY, 0o644)
	c.check(err)
	defer output.Close()
	cmd := &exec.Cmd{
		Path: filepath.Join(c.Programs, m.Version, "etcd"),
		// Relative paths keep the paths of the machine out of the logs.
		Args: slices.Concat([]string{
			"etcd", "--name=" + m.Name, "--data-dir=" + m.Name, InitialCluster(c.Members()...),
			"--listen-peer-urls=" + listen, "--initial-advertise-peer-urls=" + m.PeerURL(),
			"--listen-client-urls=" + m.ClientURL(), "--advertise-client-urls=" + m.ClientURL(),
		}, m.SecurityFlags(), c.Flags, flags),
		Dir: c.Dir, Env: []string{"TZ=UTC"}, Stdout: output, Stderr: output,
		SysProcAttr: &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL, Credential: m.User},
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	m.lives = append(m.lives, Life{Begin: time.Now()})
	c.check(cmd.Start())
	m.process = cmd.Process
	go func() {
		_ = cmd.Wait() // The reason is in the log.
		closeProxy()
		c.mu.Lock()
		defer c.mu.Unlock()
		m.process, m.lives[len(m.lives)-1].End = nil, time.Now()
	}()
}

// PID returns the ID of the process, 0 if the member does not run.
func (m *Member) PID() int {
	m.cluster.mu.Lock()
	defer m.cluster.mu.Unlock()
	if m.process == nil {
		return 0
	}
	return m.process.Pid
}

// Lives returns the runs of the process so far.
func (m *Member) Lives() []Life {
	m.cluster.mu.Lock()
	defer m.cluster.mu.Unlock()
	return slices.Clone(m.lives)
}

// Signal sends a signal to the process, if it runs.
func (m *Member) Signal(s syscall.Signal) {
	m.cluster.mu.Lock()
	defer m.cluster.mu.Unlock()
	if m.process != nil && m.process.Signal(s) == nil && (s == syscall.SIGKILL || s == syscall.SIGTERM) {
		m.lives[len(m.lives)-1].Signal = s
	}
}

// Kill sends SIGKILL, and waits for the end of the process.
func (m *Member) Kill() { m.end(syscall.SIGKILL) }

// Stop sends SIGTERM, and waits for the end of the process.
func (m *Member) Stop() { m.end(syscall.SIGTERM) }

// Ends reports whether the process ends within the timeout.
func (m *Member) Ends(timeout time.Duration) bool {
	return Eventually(timeout, func() bool { return m.PID() == 0 })
}

// Eventually reports whether a condition becomes true within the timeout.
func Eventually(timeout time.Duration, condition func() bool) bool {
	for begin := time.Now(); !condition(); time.Sleep(5*time.Millisecond + time.Since(begin)/10) {
		if time.Since(begin) > timeout {
			return false
		}
	}
	return true
}

func (m *Member) end(s syscall.Signal) {
	m.Signal(s)
	if !m.Ends(time.Minute) {
		m.cluster.Fatal(m.Name + " does not end")
	}
}

func (c *Cluster) check(err error) {
	if err != nil {
		c.Fatal(err)
	}
}
