package live

import (
	"cmp"
	"context"
	"errors"
	"math/rand/v2"
	"slices"
	"sync"
	"time"

	"raftviz/cluster"
	"raftviz/cluster/disk"
	"raftviz/cluster/realtime"
	"raftviz/cluster/say"
	"raftviz/cluster/setting"
	"raftviz/cluster/view"
)

// Config describes a cluster, and which of its members run in this process.
type Config struct {
	// Settings are the settings of the cluster: see Defaults. Settings.Nodes must be the number
	// of Peers.
	Settings setting.Settings
	// Peers are the URLs of the members' peer ports. Peers[i] belongs to member i+1.
	Peers []string
	// Node is the member that runs in this process, 0 for all of them.
	Node view.NodeID
	// Join is set if Node joins a running cluster. It begins with an empty log.
	Join bool
	// DataDir is the directory for the files. If it is empty, Start creates a temporary one, which
	// Close removes.
	DataDir string
	// Keep is the number of the newest steps that stay in memory, 0 for all: see Lab.Keep.
	Keep int
	// Tick is the duration of a tick of raft, 0 for raftexample's 100 ms.
	Tick time.Duration
	// Unattended is set if no user can resume the cluster: see realtime.Outside.
	Unattended bool

	// waitForWire replaces the short wait of a settle for messages, unless it is nil. Tests wait longer.
	waitForWire func(*cluster.Live)
	// drainTime and promisedTime replace the constants, unless they are 0.
	drainTime, promisedTime time.Duration
}

// raftexample's constants.
const (
	tick            = 100 * time.Millisecond
	snapshotEntries = 10_000
	catchUpEntries  = 10_000
)

// lingerTicks is the number of ticks for which a removed node keeps running and stays connected,
// so that it learns of its removal. A node of raftexample stops immediately. This can leave a
// cluster of two without a leader.
const lingerTicks = 10

// SegmentBytes is the size of a WAL segment in live clusters: see disk.SetSegmentBytes.
// etcd uses 64 MiB. With 8 MiB, users can see that the WAL begins new segments.
const SegmentBytes = 8 << 20

// keptSegments is the number of the newest WAL segments that always stay. It is the same as in
// etcd's server. raftexample never removes files.
const keptSegments = 5

// Defaults returns raftexample's settings with a random seed.
func Defaults(nodes int) setting.Settings {
	s := setting.Defaults()
	s.Nodes, s.Seed = nodes, rand.Uint64N(1_000_000)
	s.Snapshot, s.CatchUp, s.Linger = snapshotEntries, catchUpEntries, lingerTicks
	return s
}

// Cluster runs the members of a live cluster that belong to this process. It is safe for
// concurrent use.
type Cluster struct {
	config Config
	// lab is set before started is closed: see waitForStart.
	lab     *cluster.Live
	started chan struct{}
	members *members

	// ports are the peer ports of the local nodes. The Lab's lock guards the map.
	ports map[view.NodeID]*port
	// Warning is a problem that Start has found and that users must know about, in one line, nil for none.
	Warning *say.Text

	// ended is canceled when the cluster closes or fails to start.
	ended   context.Context
	end     context.CancelFunc
	running sync.WaitGroup
	// closing makes Close run once. closed is its result.
	closing sync.Once
	closed  error
}

// Start starts the members of this process. They are paused until Run. After an error,
// DataDir can have new files.
func Start(c Config) (*Cluster, error) {
	c.Tick = cmp.Or(c.Tick, tick)
	m, err := newMembers(c)
	if err != nil {
		return nil, err
	}
	l := &Cluster{
		config: c, members: m, ports: map[view.NodeID]*port{}, started: make(chan struct{}),
	}
	l.ended, l.end = context.WithCancel(context.Background())
	if err := l.begin(); err != nil {
		l.end()
		l.running.Wait()
		l.closePorts()
		return nil, err
	}
	close(l.started)
	l.running.Go(l.clock)
	return l, nil
}

// begin opens the files and starts the nodes from them. First it opens the peer ports of all local members, so
// that no file changes if a port is in use.
func (c *Cluster) begin() error {
	for _, id := range c.Local() {
		if _, err := c.port(id); err != nil {
			return err
		}
	}
	d, err := disk.Open(c.config.DataDir, disk.Contents{Nodes: len(c.config.Peers), Node: c.config.Node})
	if err != nil {
		return err
	}
	d.Fsync()
	d.KeepSegments(keptSegments)
	if err := c.members.load(d.Path()); err != nil {
		return errors.Join(err, d.Close())
	}
	// Members that start at the same time send each other requests before they are up: see
	// checkNew.
	for _, p := range c.ports {
		p.serve()
	}
	c.lab, err = cluster.NewLive(c.config.Settings, d, c.outside())
	if err != nil {
		return err
	}
	c.lab.Keep(c.config.Keep)
	for _, n := range c.lab.View().Nodes {
		if n.Up {
			c.members.inferRemovals(n)
		}
	}
	return nil
}

// outside returns what the Lab needs from this package.
func (c *Cluster) outside() *realtime.Outside {
	return &realtime.Outside{
		Local:        c.members.local,
		Join:         c.config.Join,
		FirstRequest: c.firstRequest(),
		Unattended:   c.config.Unattended,
		Up:           c.up,
		Down:         c.down,
		Send:         c.send,
		Wake:         func(id view.NodeID) { c.ports[id].wake() },
		Configured:   c.configured,
		WasRemoved:   c.members.wasRemoved,
		Address:      c.address,
		WaitForWire:  c.waitForWire,
		WaitForPuts:  waitForPuts,
		Later:        func(millis int, f func()) { time.AfterFunc(time.Duration(millis)*time.Millisecond, f) },
	}
}

// waitForWire waits a moment, in which messages can arrive.
func (c *Cluster) waitForWire() {
	if wait := c.config.waitForWire; wait != nil {
		wait(c.lab)
		return
	}
	time.Sleep(2 * time.Millisecond)
}

// firstRequest returns a number. The first client request of this process gets the next number as its
// ID. Entries contain these IDs, so two processes must not use the same ones. If all members run here,
// the result is 0, and the Lab skips the IDs of earlier runs.
func (c *Cluster) firstRequest() uint64 {
	if c.config.Node == 0 {
		return 0
	}
	return uint64(c.config.Node)*view.RequestsOfOne + rand.Uint64N(1e6)*1e6
}

// Lab returns the Lab of the cluster, which commands and the screen use.
func (c *Cluster) Lab() *cluster.Live { return c.lab }

// waitForStart waits until the cluster has started or has failed to start. It reports whether the
// Lab can be used. Peers can send messages before the cluster has started.
func (c *Cluster) waitForStart() bool {
	select {
	case <-c.started:
		return true
	case <-c.ended.Done():
		return false
	}
}

// Run resumes the members, which are paused after Start.
func (c *Cluster) Run() error {
	c.lab.Lock()
	defer c.lab.Unlock()
	return c.lab.Resume()
}

// Close lets the nodes finish their puts and Readies, for at most a second. Then it stops the clock and the nodes, and
// closes the files and the connections.
func (c *Cluster) Close() error {
	c.closing.Do(func() {
		c.drain()
		c.end()
		c.running.Wait()
		c.lab.Lock()
		c.closed = c.lab.Close()
		c.closePorts()
		c.lab.Unlock()
	})
	return c.closed
}

// Local returns the members of this process, including those that have stopped.
func (c *Cluster) Local() []view.NodeID {
	if c.config.Node != 0 {
		return []view.NodeID{c.config.Node}
	}
	return slices.DeleteFunc(c.members.reachable(), func(id view.NodeID) bool { return !c.members.local(id) })
}

// Address returns the peer URL of a member, "" if it is unknown.
func (c *Cluster) Address(id view.NodeID) string { return c.members.url(id) }

// waitForPuts waits until gathered is closed, or for a millisecond.
func waitForPuts(gathered <-chan struct{}) {
	select {
	case <-gathered:
	case <-time.After(time.Millisecond):
	}
}
