package sim

import (
	"fmt"

	"go.etcd.io/etcd/raft/v3"
	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/network"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// Wire carries the messages of the nodes over the network.
type Wire struct {
	*Env
	members *Members
	log     *Log
	clients *Clients
	host    *Host
	// LastNumber is the number of the newest message.
	LastNumber int
}

// Number returns a new message number: the last one plus one.
func (w *Wire) Number() int {
	w.LastNumber++
	return w.LastNumber
}

// IndexOf returns the index of message number id, which must be in flight.
func (w *Wire) IndexOf(id int) int {
	for i, f := range w.Net.InFlight() {
		if f.ID == id {
			return i
		}
	}
	panic(fmt.Sprintf("cluster: message #%d is not in flight", id))
}

// NextDue returns the index of the oldest message that is due and can be delivered, -1 for
// none. If ids is not empty, it considers only messages to these nodes.
func (w *Wire) NextDue(ids []view.NodeID) int {
	for i, f := range w.Net.InFlight() {
		if int(f.Due) <= w.log.Tick && among(ids, f.To) && !w.members.isStalled(f.To) {
			return i
		}
	}
	return -1
}

// Send sends the messages of a node's Ready.
func (w *Wire) Send(from *Member, ms []*view.Message) {
	w.log.EmitAll(from.Node.Events())
	for _, m := range ms {
		from.Traffic.Sent[m.Type]++
		if to := w.members.Get(m.To); to != nil {
			to.resends.sent(m)
		}
		lost, reported := w.Net.Send(from.ID, m, w.log.Tick)
		if lost != nil {
			w.Lose(m, lost, reported)
		} else {
			w.Mode.Sent(from.ID)
		}
	}
}

// GiveToRaft gives the i-th message in flight to the receiver's raft. raw is the same message
// in raft's type.
func (w *Wire) GiveToRaft(i int, raw raftpb.Message) error {
	msg := w.Net.Remove(i).Message
	step := view.Step{Kind: view.KindDeliver, Node: msg.To, Message: msg}
	to := w.members.GetUp(msg.To)
	if to == nil {
		w.Lose(msg, w.members.Absence(msg.To), true)
		return w.log.Record(step)
	}
	to.Traffic.Received[msg.Type]++
	if from := w.members.Get(msg.From); from != nil {
		from.resends.received(msg)
	}
	w.log.Emit(view.Event{Kind: view.Delivered, Node: msg.To, Peer: msg.From}.About(msg))
	if why := to.Node.Ignores(msg); why != nil && w.log.View().RunsRaft() {
		w.log.Emit(view.Event{Kind: view.Ignored, Node: msg.To, Peer: msg.From, Term: to.Now.Term, Reason: why}.About(msg))
	}
	dropped, failure := to.Node.Step(raw)
	if dropped != nil {
		w.log.EmitAll(to.Node.Events())
		w.log.Emit(view.Event{Kind: view.Refused, Node: to.ID, Reason: say.OfError(dropped)})
	}
	w.host.Update(to, failure)
	w.clients.abandonIgnoredRead(to, msg)
	if w.Mode.IsVirtual() { // else the transport reports it
		w.reportSnapshot(msg, raft.SnapshotFinish)
	}
	return w.log.Record(step)
}

// Lose records a lost message. Like rafthttp, it reports to the sender's raft that a snapshot has
// failed, and, if reported is set, that the receiver is unreachable. If a read needs the message,
// the read ends.
func (w *Wire) Lose(m *view.Message, why *say.Text, reported bool) {
	w.log.Emit(view.Event{Kind: view.Lost, Node: m.From, Peer: m.To, Reason: why}.About(m))
	from := w.members.GetUp(m.From)
	if from != nil && reported {
		w.host.PassReport(from, network.Report{From: m.From, Peer: m.To})
	}
	w.reportSnapshot(m, raft.SnapshotFailure)
	w.clients.AbandonRead(m, why)
}

// Drop removes the i-th message in flight, and records a step. Only the sender of a snapshot is informed of the loss.
func (w *Wire) Drop(i int) error {
	m := w.Net.Remove(i).Message
	w.log.Emit(view.Event{Kind: view.Dropped, Node: m.From, Peer: m.To}.About(m))
	w.reportSnapshot(m, raft.SnapshotFailure)
	w.clients.AbandonRead(m, say.New("it was dropped"))
	return w.log.Record(view.Step{Kind: view.KindNetwork, Message: m})
}

// reportSnapshot reports to the sender whether its snapshot has arrived. It does nothing if m is
// not a MsgSnap. Without the report, the follower's progress would stay in StateSnapshot.
// raftexample had this bug while its ReportSnapshot was empty.
func (w *Wire) reportSnapshot(m *view.Message, status raft.SnapshotStatus) {
	if from := w.members.GetUp(m.From); m.Type == raftpb.MsgSnap && from != nil {
		w.host.PassReport(from, network.Report{From: m.From, Peer: m.To, Snapshot: true, Status: status})
	}
}
