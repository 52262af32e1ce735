package realtime

import (
	"errors"
	"fmt"
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/act"
	"raftviz/cluster/internal/pin"
	"raftviz/cluster/say"
	"raftviz/cluster/sim"
	"raftviz/cluster/view"
)

// Answer is the answer to a client's request.
type Answer struct {
	// Request is the request. For a read it has the value.
	Request *view.Request
	// Err is set if the request has failed, or if its result is unknown. It is one line.
	Err error
}

// ErrNoLeader is the error of a request to a node that knows no leader.
var ErrNoLeader = errors.New("no leader is known")

// Ask gives a put or a linearizable read to the raft of local node via, and does not wait for the answer.
// done receives the answer once. It can be nil, and must not call the cluster. If Ask returns an error,
// the node has not received the request, and done is not called.
func (d *Driver) Ask(kind view.RequestKind, via view.NodeID, key, value string, done func(Answer)) error {
	if kind == view.PutRequest {
		p := &clientPut{key: key, value: value, done: done}
		d.submit(via, p)
		return p.refused
	}
	d.locks.State.Lock()
	defer d.locks.State.Unlock()
	if _, err := d.following(via); err != nil {
		return err
	}
	if done != nil {
		d.clients[d.sim.Requests.LastID()+1] = done // the ID of the new request
	}
	// An error of the step pauses the cluster. The client still gets an answer.
	_ = act.Read(d.sim, key, via, pin.Pin{})
	return nil
}

// Serves reports whether the HTTP server of local node id has started: see view.Node.WaitsForNil. It is
// also true for a node that is down.
func (d *Driver) Serves(id view.NodeID) bool {
	d.locks.State.Lock()
	defer d.locks.State.Unlock()
	m := d.sim.Members.GetUp(id)
	return m == nil || !m.Now.WaitsForNil
}

// following returns local node id. It returns an error if the node is down, is stalled or knows no
// leader.
func (d *Driver) following(id view.NodeID) (*sim.Member, error) {
	m, err := act.Serving(d.sim, id)
	if err == nil && m.Now.Lead == 0 {
		err = ErrNoLeader
	}
	return m, err
}

// noteAnswers finds the answers to clients in the events of the current step.
func (d *Driver) noteAnswers() {
	for i, e := range d.sim.Log.Events {
		switch e.Kind {
		case view.Acknowledged, view.Abandoned:
			d.answer(e.Request(), e.Reason)
		case view.Refused:
			for _, asked := range d.sim.Log.Events[:i] {
				if r := asked.Request(); asked.Kind == view.Proposed && d.sim.Requests.Find(r.ID) == nil { // raft has dropped it
					d.answer(r, e.Reason)
				}
			}
		}
	}
}

// answer gives the client of r its answer after the current step. why is the reason for a failure,
// nil for a success.
func (d *Driver) answer(r *view.Request, why *say.Text) {
	done := d.clients[r.ID]
	if done == nil {
		return
	}
	delete(d.clients, r.ID)
	a := Answer{Request: r}
	if why != nil {
		a.Err = say.Errorf("%s", why)
	}
	d.answers = append(d.answers, func() { done(a) })
}

// clientTicks is the timeout of a client's request, in ticks.
const clientTicks = 50

// expireRequests ends the requests that are older than clientTicks.
func (d *Driver) expireRequests() {
	last := &d.requestsAt[d.sim.Log.Tick%clientTicks]
	expired := *last
	*last = d.sim.Requests.LastID()
	d.sim.Clients.Abandon(say.New("%d ticks have passed", clientTicks), func(r *view.Request) bool { return r.ID <= expired && r.NoWait })
	d.sim.Clients.Abandon(say.New("the client gave up after %d ticks", clientTicks), func(r *view.Request) bool { return r.ID <= expired })
}

// ErrPending is the error of a configuration change that is proposed while another one is pending.
// raft then appends an empty entry instead of the change, and returns no error. raftexample does
// not notice that: it answers 204, although the change never takes effect.
var ErrPending = errors.New("another configuration change is pending; one at a time is allowed")

// Spent is the error of a change that adds a removed member again. An ID must not be used twice.
type Spent struct{ *say.Text }

func (s *Spent) Error() string { return s.String() }

// errNotAppended is the error of a change that did not reach the log within changeTicks.
var errNotAppended = errors.New("the leader did not append the change in time; it may still append it later")

// proposedChange is a change that was proposed through a local node, but is not in the log of that
// node yet.
type proposedChange struct {
	id  uint64
	via view.NodeID
	// from is the last index of the log when the change was proposed.
	from uint64
	// until is the tick of the timeout.
	until int
	done  func(error)
}

// changeTicks is how many ticks a change has to reach the log of the node that proposed it. If that
// node is a follower, the leader must first replicate the change to it.
const changeTicks = 20

// Reconfigure proposes a change through local node via, and does not wait for the result. If it
// returns an error, nothing was proposed, and done is not called.
//
// Otherwise done is called once, possibly before Reconfigure returns. Its error is nil when the
// change is in the log of that node. The change takes effect later, when it is committed. done must
// not call the cluster.
func (d *Driver) Reconfigure(via view.NodeID, cc raftpb.ConfChange, done func(error)) error {
	d.locks.State.Lock()
	defer d.locks.State.Unlock()
	m, err := d.following(via)
	switch {
	case err != nil:
		return err
	case m.Now.Log.NextConfChange(m.Now.Applied+1) != 0:
		return ErrPending
	}
	if why := act.Spent(d.sim, []raftpb.ConfChangeSingle{{Type: cc.Type, NodeID: cc.NodeID}}); why != nil {
		return &Spent{why}
	}
	// A node that was down at its removal does not know of it, so spent does not find it.
	if id := view.NodeID(cc.NodeID); cc.Type != raftpb.ConfChangeRemoveNode && d.isRemoved(id, m.Now.Config) {
		return &Spent{act.SaySpent(d.sim, id)}
	}
	cc.ID = d.sim.Requests.NextID()
	from := m.Now.Log.Last()
	dropped, refused, _ := act.ProposeChange(d.sim, m, cc)
	switch {
	case dropped != nil:
		return dropped
	case refused:
		return ErrPending
	}
	d.changes = append(d.changes, proposedChange{cc.ID, via, from, d.sim.Log.Tick + changeTicks, done})
	d.endRest(m)
	d.followChanges()
	return nil
}

// followChanges calls done for the proposed changes whose outcome is known.
func (d *Driver) followChanges() {
	d.changes = slices.DeleteFunc(d.changes, func(c proposedChange) bool {
		known, err := d.outcome(&c)
		if known {
			c.done(err)
		}
		return known
	})
}

// outcome reports whether the result of a change is known, and returns it. The result is nil if the
// change is in the log of the node that proposed it. If the log has only another change at the
// timeout, raft has probably replaced this one with an empty entry. Then the result is ErrPending.
func (d *Driver) outcome(c *proposedChange) (known bool, err error) {
	m := d.sim.Members.GetUp(c.via)
	if m == nil {
		return true, fmt.Errorf("%v went down; the change may still commit", c.via)
	}
	log, other := m.Now.Log, false
	for i := log.NextConfChange(max(c.from+1, log.First())); i != 0; i = log.NextConfChange(i + 1) {
		if cc, err := view.DecodeConfChange(log.Entry(i)); err == nil {
			if v1, ok := cc.AsV1(); ok && v1.ID == c.id {
				return true, nil
			}
		}
		other = true
	}
	switch {
	case d.sim.Log.Tick < c.until:
		return false, nil
	case other:
		return true, ErrPending
	}
	return true, errNotAppended
}
