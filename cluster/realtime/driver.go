// Package realtime runs a cluster by the wall clock and over a real network. It owns the pause, the messages on the wire, the
// waiting clients and what is known of other processes. It calls sim and act. The clock and the sockets are Outside.
//
// One lock guards a live cluster, so its steps have an order. A stage releases the lock while it waits for the disk, so
// that raft receives proposals and messages meanwhile. Messages and answers leave the process only after the step that
// caused them is recorded.
package realtime

import (
	"errors"
	"slices"
	"sync"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/disk"
	"raftviz/cluster/internal/pending"
	"raftviz/cluster/network"
	"raftviz/cluster/node"
	"raftviz/cluster/safety"
	"raftviz/cluster/say"
	"raftviz/cluster/setting"
	"raftviz/cluster/sim"
	"raftviz/cluster/view"
)

// Driver makes the steps of a live cluster. Package live calls it.
//
// The exported methods lock the cluster, except for Pause and Resume. For these two and for
// commands, the caller must hold the lock. Turn, Clock, Received and similar methods make
// steps without a command. An error of such a step pauses the cluster and is not returned.
type Driver struct {
	sim     *sim.Cluster
	locks   *Monitor
	outside *Outside

	// paused is set while the cluster makes no steps by itself. halt is the violation or breakpoint
	// that has paused it, nil if it was a command.
	paused bool
	halt   error
	// pauseChanged is signalled when paused or halt changes.
	pauseChanged *sync.Cond
	// awaited is the condition that a command waits for, nil for none. It is checked after each
	// step.
	awaited func() (bool, error)

	// outbox has the messages that are sent after the current step is recorded.
	outbox []outgoing
	// wireTicks has for each message on the wire the calls of Clock since it was put there, by its number.
	wireTicks map[int]int
	// reports are the transports' reports that arrived while the cluster was paused.
	reports []network.Report
	matcher messageMatcher

	// batches has for each member the puts that raft has not got yet.
	batches [view.MaxNodes]batch
	rests   map[view.NodeID]rest
	// uncheckedBytes is the size of the puts since the last check of the backlog.
	uncheckedBytes int
	// clients has the functions that receive the answers to requests, by request ID.
	clients map[uint64]func(Answer)
	// answers are calls of these functions. They are made after the current step is recorded.
	answers []func()
	// requestsAt[t%clientTicks] is the ID of the newest request at tick t.
	requestsAt [clientTicks]uint64
	// changes are the configuration changes of Reconfigure that are in no log yet.
	changes []proposedChange

	// seen is the observation from which the state of unobserved members was inferred.
	seen observation
	// heard has for each member in another process the last tick at which it sent a message, or at
	// which no message from it was expected: see noteSilence.
	heard [view.MaxNodes]int
	// feeds has for each member the feed that reports its steps, nil for none.
	feeds [view.MaxNodes]*RemoteFeed
}

// Outside has the functions and settings that a live cluster gets from its process, for example to send
// messages. The functions are called with the cluster locked, except for WaitForWire and WaitForPuts,
// and must not call the cluster.
type Outside struct {
	// Local reports whether a member runs in this process.
	Local func(view.NodeID) bool
	// Join is set if the local nodes join a running cluster. They begin with an empty log.
	Join bool
	// FirstRequest is one less than the ID of the first client request. Processes must use
	// different IDs, because the entries contain them: see view.RequestsOfOne.
	FirstRequest uint64
	// Unattended is set if no user can resume the cluster. Violations do not pause it then.
	Unattended bool

	// Up connects a new node to its peers. empty is set if its files are empty. After an error,
	// which must be one line, the node does not start.
	Up func(id view.NodeID, empty bool) error
	// Down ends the connections of a node.
	Down func(id view.NodeID)
	// Send sends a message of a node. It does not wait.
	Send func(from view.NodeID, m raftpb.Message)
	// Wake is called when a node has a Ready.
	Wake func(id view.NodeID)
	// Configured is called when a node has applied a configuration: see node.Config.
	Configured func(id view.NodeID, cc raftpb.ConfChangeV2, now *view.Config)
	// Address returns the URL of a member, for the Context of the change that adds it. It returns
	// an error if the URL is unknown.
	Address func(id view.NodeID) (context []byte, err error)
	// WaitForWire waits for some milliseconds, in which messages can arrive. The cluster is unlocked.
	WaitForWire func()
	// WaitForPuts waits until gathered is closed, but at most about a millisecond. A node with many clients uses it to
	// propose more of their puts together. If it is nil, there is no such wait.
	WaitForPuts func(gathered <-chan struct{})
	// Later calls f in another goroutine after millis milliseconds. A node that gets many puts uses it to delay its next
	// Ready. If it is nil, there is no such delay.
	Later func(millis int, f func())
	// WasRemoved reports whether a member has ever left the configuration, also in an earlier run. It can be nil.
	WasRemoved func(view.NodeID) bool
}

// maxListedLive limits the requests that a view of a live cluster lists. There, thousands of requests can wait for an
// answer, if clients do not wait for a commit.
const maxListedLive = 64

// Start starts the local nodes of a cluster. The cluster is paused until Resume. It owns dir, and Start closes that after an error.
func Start(s setting.Settings, dir *disk.Directory, o *Outside, locks *Monitor) (*sim.Cluster, error) {
	err := s.Validate()
	if err == nil && s.Async {
		err = say.Errorf("AsyncStorageWrites works only in the lab")
	}
	if err != nil {
		dir.Close()
		return nil, err
	}
	c := sim.New(s, dir)
	c.Mode = mode{&Driver{
		sim: c, locks: locks, outside: o, paused: true, pauseChanged: sync.NewCond(&locks.State),
		clients: map[uint64]func(Answer){}, rests: map[view.NodeID]rest{},
	}}
	c.Starter.Joins, c.Requests = o.Join, pending.New(maxListedLive)
	c.Requests.SkipTo(o.FirstRequest)
	c.Net.UseWire()
	return c, c.Starter.Start()
}

// Of returns the Driver of a cluster, nil in virtual time.
func Of(c *sim.Cluster) *Driver {
	m, _ := c.Mode.(mode)
	return m.Driver
}

// mode is the sim.Mode of a live cluster.
type mode struct{ *Driver }

func (mode) IsVirtual() bool { return false }

func (d mode) Local(id view.NodeID) bool { return d.outside.Local(id) }

func (d mode) Address(id view.NodeID) ([]byte, error) { return d.outside.Address(id) }

func (d mode) Configure(c *node.Config) {
	c.Lock, c.Unlock, c.LogBytes = d.locks.State.Lock, d.locks.State.Unlock, setting.LiveLogBytes
	c.Configured = func(cc raftpb.ConfChangeV2, now *view.Config) { d.outside.Configured(c.ID, cc, now) }
}

func (d mode) Connect(id view.NodeID, n *node.Node) error {
	holds := n.Files().Holds()
	if err := d.outside.Up(id, holds.Last == 0 && holds.Term == 0); err != nil {
		return err
	}
	var now view.Node
	n.View(&now)
	d.outside.Configured(id, raftpb.ConfChangeV2{}, now.Config)
	return nil
}

// Disconnect ends the connections of a node that is down. The messages that the node has not sent
// yet and the messages to it are lost.
func (d mode) Disconnect(id view.NodeID) {
	d.outside.Down(id)
	for i := 0; i < len(d.sim.Net.InFlight()); i++ {
		f := d.sim.Net.InFlight()[i]
		if f.To == id || d.sim.Net.Transit(f.ID).Sender == id {
			d.loseOnWire(i, d.sim.Members.Absence(id))
			i--
		}
	}
}

// Turn processes the next Ready of a node. It returns early if a command waits. It does nothing
// while the cluster is paused or the node rests. did reports whether it has made a step.
func (d *Driver) Turn(id view.NodeID) (did bool) {
	d.locks.stages.RLock()
	defer d.locks.stages.RUnlock()
	d.locks.State.Lock()
	defer d.locks.State.Unlock()
	m := d.sim.Members.Get(id)
	for {
		if d.paused || m == nil || !d.hasTurn(m) {
			return did
		}
		_ = d.sim.Host.Work(m)
		did = true
		if m.Now.Stage == view.NoStage {
			d.beginRest(m)
			d.endCrowd(m.ID)
			return did
		}
		if d.locks.queued.Load() > 0 {
			return did
		}
	}
}

// Clock ticks every local node once, and delivers the messages that are due then. It does nothing
// while the cluster is paused.
func (d *Driver) Clock() {
	d.locks.State.Lock()
	defer d.locks.State.Unlock()
	d.ageWire()
	for _, m := range d.sim.Members.All {
		d.endRest(m)     // heartbeats and elections keep their times, however short a tick is
		d.endCrowd(m.ID) // puts that raft has dropped cause no Ready
	}
	if d.paused || d.sim.Members.NextUp(0) == nil {
		return
	}
	if d.sim.Schedule.TickRound() == nil {
		_ = d.deliverDue()
	}
}

func (d mode) BeginTick() {
	d.sendDue()
	d.loseOverdue()
	d.matcher.tick(d.late)
	d.expireRequests()
	d.followChanges()
	d.addRemoved()
	d.noteSilence()
}

func (d mode) BeforeStep() {
	d.inferMembers()
	d.noteAnswers()
}

// AfterStep sends the messages and answers of the step. It pauses the cluster if err is set, or if
// a command has waited for this step. In an unattended cluster it ignores violations.
func (d mode) AfterStep(err error) error {
	d.release()
	if err != nil && d.outside.Unattended && errors.As(err, new(*safety.Violated)) {
		err = nil
	}
	if err == nil {
		err = d.checkAwaited()
	}
	if err != nil && !d.paused {
		d.setPaused(true, err)
	}
	return err
}

// release sends messages and answers, and wakes the nodes that have a Ready.
func (d *Driver) release() {
	for _, o := range d.outbox {
		d.outside.Send(o.by, o.message)
	}
	clear(d.outbox)
	d.outbox = d.outbox[:0]
	for _, m := range d.sim.Members.All {
		if d.hasTurn(m) {
			d.outside.Wake(m.ID)
		}
	}
	answers := d.answers
	d.answers = d.answers[:0]
	for _, answer := range answers {
		answer()
	}
}

// Drain prepares a clean stop, and reports whether the local nodes have finished: they have applied the puts that they
// took, and have no Ready. Call it until it returns true or the time is over. If a put waits, Drain removes the function
// of Watch and ends a pause, because the client may have got a 204 for a put that is not saved yet.
func (d *Driver) Drain() (finished bool) {
	d.locks.Lock()
	defer d.locks.Unlock()
	for r := range d.sim.Requests.All() {
		if r.Kind == view.PutRequest {
			d.sim.Log.Watch = nil
			_ = d.Resume() // after a violation, the next call resumes again
			return false
		}
	}
	return d.paused || !slices.ContainsFunc(d.sim.Members.All, (*sim.Member).HasNews)
}
