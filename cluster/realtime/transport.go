package realtime

import (
	"bytes"
	"errors"
	"fmt"
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/act"
	"raftviz/cluster/network"
	"raftviz/cluster/node"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// outgoing is a message that node `by` is about to send over the network. If `by` only forwards the
// message, the message has another node in From.
type outgoing struct {
	by      view.NodeID
	message raftpb.Message
}

// maxWireTicks is the number of ticks after which a message on the wire counts as lost. rafthttp
// does not report the messages that are lost with a connection.
const maxWireTicks = 10

func (d mode) Sent(by view.NodeID) { d.post(by, len(d.sim.Net.InFlight())-1) }

// post sends the i-th message in flight, or keeps it until its delay is over. A sent message to
// another process is no longer in flight, because its arrival cannot be observed.
func (d *Driver) post(by view.NodeID, i int) {
	f := d.sim.Net.InFlight()[i]
	if f.Due != view.OnWire && int(f.Due) > d.sim.Log.Tick {
		d.sim.Net.SetTransit(f.ID, network.Transit{Sender: by})
		return
	}
	d.sim.Net.SetTransit(f.ID, network.Transit{})
	d.outbox = append(d.outbox, outgoing{by, node.ToMessage(f.Message)})
	switch {
	case !d.outside.Local(f.To):
		d.matcher.add(f.Message, true, f.ID)
		d.sim.Net.Remove(i)
	case d.sim.Members.GetUp(f.To) == nil:
		d.loseOnWire(i, d.sim.Members.Absence(f.To))
	case f.Due != view.OnWire:
		d.sim.Net.Postpone(i, view.OnWire)
	}
}

// sendDue sends the messages whose delay is over.
func (d *Driver) sendDue() {
	for _, f := range d.sim.Net.InFlight() {
		if by := d.sim.Net.Transit(f.ID).Sender; by != 0 && int(f.Due) <= d.sim.Log.Tick {
			d.post(by, d.sim.Wire.IndexOf(f.ID))
		}
	}
}

// ageWire counts a tick of the wall clock for the messages on the wire. The delay of a link does not count, because
// it ends before a message is sent. The ticks of commands do not count, because they take no time.
func (d *Driver) ageWire() {
	ticks := map[int]int{}
	for _, f := range d.sim.Net.InFlight() {
		if f.Due == view.OnWire {
			ticks[f.ID] = d.wireTicks[f.ID] + 1
		}
	}
	d.wireTicks = ticks
}

// loseOverdue gives up the messages that have been on the wire for too long.
func (d *Driver) loseOverdue() {
	for i := 0; i < len(d.sim.Net.InFlight()); i++ {
		f := d.sim.Net.InFlight()[i]
		if f.Due == view.OnWire && d.wireTicks[f.ID] > maxWireTicks {
			d.loseOnWire(i, say.New("it has not arrived after %d ticks on the wire, so its connection has probably broken", maxWireTicks))
			i--
		}
	}
}

// loseOnWire records that the i-th message in flight is lost. It makes no report to the sender's
// raft, because the transport does that.
func (d *Driver) loseOnWire(i int, why *say.Text) {
	m := d.sim.Net.Remove(i).Message
	d.sim.Log.Emit(view.Event{Kind: view.Lost, Node: m.From, Peer: m.To, Reason: why}.About(m))
	d.sim.Clients.AbandonRead(m, why)
}

func (d mode) Deliver(i int) error {
	m := d.sim.Net.InFlight()[i].Message
	transit := d.sim.Net.Transit(m.ID)
	if transit.Sender != 0 { // its delay ends now
		d.sim.Net.Postpone(i, view.OnWire)
		d.post(transit.Sender, i)
		d.sim.Log.Emit(view.Event{Kind: view.Delayed, Node: m.From, Peer: m.To, Count: int32(d.sim.Log.Tick)}.About(m))
		return d.sim.Log.Record(view.Step{Kind: view.KindNetwork, Message: m})
	}
	// The message has arrived and was admitted, but the node's state can have changed since.
	if to := d.sim.Members.GetUp(m.To); to != nil {
		if err := to.Node.Admits(transit.Arrived); err != nil {
			return d.reject(i, err)
		}
	}
	return d.sim.Wire.GiveToRaft(i, *transit.Arrived)
}

// reject records the i-th message in flight as lost, because its receiver does not admit it. If the
// message has a higher term, the receiver still takes that term.
func (d *Driver) reject(i int, why error) error {
	m := d.sim.Net.Remove(i).Message
	d.sim.Wire.Lose(m, say.OfError(why), false)
	if to := d.sim.Members.GetUp(m.To); to != nil && errors.As(why, new(*node.Contradiction)) {
		d.sim.Host.Update(to, to.Node.RaiseTerm(m.Term))
	}
	return d.sim.Log.Record(view.Step{Kind: view.KindNetwork, Node: m.To, Message: m})
}

// maxArrived limits the number of messages in flight while arriving messages have to wait. Further
// messages are dropped, as in rafthttp.
const maxArrived = 4096

// Received delivers messages from the network to local nodes, now or after a pause. It drops
// malformed messages and messages to nodes that are not up. It records a message that contradicts
// the receiver's state as lost. It returns the last error.
func (d *Driver) Received(ms ...raftpb.Message) (err error) {
	d.locks.State.Lock()
	defer d.locks.State.Unlock()
	for i := range ms {
		if refused := d.receive(&ms[i]); refused != nil {
			err = refused
		}
	}
	return err
}

// receive delivers one message, or keeps it until the end of a pause or a stall.
func (d *Driver) receive(m *raftpb.Message) error {
	to := d.sim.Members.GetUp(view.NodeID(m.To))
	if to == nil {
		return act.DownError(view.NodeID(m.To))
	}
	refused := to.Node.Admits(m)
	if refused != nil && !errors.As(refused, new(*node.Contradiction)) {
		return refused
	}
	d.heard[m.From-1] = d.sim.Log.Tick
	waits := d.paused || to.Now.StalledTicks > 0
	if waits && len(d.sim.Net.InFlight()) >= maxArrived {
		return fmt.Errorf("%d messages wait to be delivered", maxArrived)
	}
	msg := node.FromMessage(0, m)
	i := d.onWire(msg)
	if i < 0 {
		msg.ID = d.matcher.match(msg, false, d.sim.Wire.Number)
		if why := d.sim.Net.Links().Between(msg.From, msg.To); why != nil && !d.outside.Local(msg.From) {
			d.sim.Log.Emit(view.Event{Kind: view.Lost, Node: msg.From, Peer: msg.To, Reason: why}.About(msg))
			_ = d.sim.Log.Record(view.Step{Kind: view.KindNetwork, Node: msg.To, Message: msg})
			return nil
		}
		d.sim.Net.Put(msg, d.sim.Log.Tick, d.sim.Log.Tick)
		i = len(d.sim.Net.InFlight()) - 1
	} else {
		shareEntries(m, d.sim.Net.InFlight()[i].Message)
	}
	switch {
	case waits:
		msg = d.sim.Net.InFlight()[i].Message
		d.sim.Net.Postpone(i, d.sim.Log.Tick)
		d.sim.Net.SetTransit(msg.ID, network.Transit{Arrived: new(*m)})
		d.sim.Log.Emit(view.Event{Kind: view.Arrived, Node: msg.To, Peer: msg.From}.About(msg))
		_ = d.sim.Log.Record(view.Step{Kind: view.KindNetwork, Node: msg.To, Message: msg})
	case refused != nil:
		_ = d.reject(i, refused)
		return refused
	default:
		_ = d.sim.Wire.GiveToRaft(i, *m)
	}
	return nil
}

// onWire finds a message that has arrived among the messages in flight and returns its index. It
// returns -1 if another process sent the message.
func (d *Driver) onWire(m *view.Message) int {
	key := keyOf(m)
	return slices.IndexFunc(d.sim.Net.InFlight(), func(f view.InFlight) bool {
		isOnLink := f.Due == view.OnWire && f.From == m.From && f.To == m.To
		return isOnLink && f.Type == m.Type && keyOf(f.Message) == key
	})
}

// shareEntries replaces the entries of a message from a local node by the equal ones that were sent. So the nodes of a
// process have each value once in memory, as in virtual time.
func shareEntries(arrived *raftpb.Message, sent *view.Message) {
	equal := func(a, b raftpb.Entry) bool {
		return a.Term == b.Term && a.Index == b.Index && a.Type == b.Type && bytes.Equal(a.Data, b.Data)
	}
	if slices.EqualFunc(arrived.Entries, sent.Entries, equal) {
		arrived.Entries = sent.Entries
	}
}

// Reported gives a report of a transport to the node's raft, now or after a pause.
func (d *Driver) Reported(r network.Report) {
	d.locks.State.Lock()
	defer d.locks.State.Unlock()
	if !d.paused {
		_ = d.report(r)
	} else if !slices.Contains(d.reports, r) {
		d.reports = append(d.reports, r)
	}
}

// report gives a report to the node's raft, and records a step unless the node is stalled.
func (d *Driver) report(r network.Report) error {
	m := d.sim.Members.GetUp(r.From)
	if m == nil {
		return nil
	}
	d.sim.Host.PassReport(m, r)
	if m.Now.StalledTicks > 0 {
		return nil
	}
	return d.sim.Log.Record(view.Step{Kind: view.KindNetwork, Node: r.From})
}

// Expelled stops a node after its peers have reported that it was removed.
func (d *Driver) Expelled(id view.NodeID) {
	d.locks.Lock()
	defer d.locks.Unlock()
	if m := d.sim.Members.GetUp(id); m != nil {
		m.Removed = true
		_ = d.sim.Host.Stop(m, view.StoppedByRemoval)
	}
}
