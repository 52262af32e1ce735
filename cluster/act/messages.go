package act

import (
	"cmp"
	"fmt"
	"strings"

	"go.etcd.io/etcd/raft/v3"
	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/say"
	"raftviz/cluster/sim"
	"raftviz/cluster/view"
)

// Which selects messages in flight. The zero value selects all.
type Which struct {
	// ID selects one message, 0 for all.
	ID int
	// Link selects the messages of a link, or, if From is 0, all messages to To.
	Link view.Link
	// Type selects one type if Typed is set.
	Type  raftpb.MessageType
	Typed bool
}

// String returns the form that commands use: "#41", "1->3 MsgApp", "->3", "all".
func (w Which) String() string {
	text := ""
	switch {
	case w.ID != 0:
		return fmt.Sprintf("#%d", w.ID)
	case w.Link.From != 0:
		text = fmt.Sprintf("%d->%d", w.Link.From, w.Link.To)
	case w.Link.To != 0:
		text = fmt.Sprintf("->%d", w.Link.To)
	case !w.Typed:
		return "all"
	}
	if w.Typed {
		text += " " + w.Type.String()
	}
	return strings.TrimSpace(text)
}

// onlyReceiver returns node N if w is "->N", else 0.
func (w Which) onlyReceiver() view.NodeID {
	if w != (Which{Link: view.Link{To: w.Link.To}}) {
		return 0
	}
	return w.Link.To
}

func (w Which) picks(m *view.Message) bool {
	return (w.ID == 0 || w.ID == m.ID) &&
		(w.Link.From == 0 || w.Link.From == m.From) &&
		(w.Link.To == 0 || w.Link.To == m.To) &&
		(!w.Typed || w.Type == m.Type)
}

// each calls do for every message that w selects, oldest first. i is the message's index in flight.
// Messages on the wire are left out. If no message is left, each returns an error, unless w selects
// all messages to a node.
func each(c *sim.Cluster, command string, w Which, do func(i int) error) error {
	var ids []int
	onWire := 0
	for _, f := range c.Net.InFlight() {
		switch {
		case !w.picks(f.Message):
		case f.Due == view.OnWire:
			onWire++
		default:
			ids = append(ids, f.ID)
		}
	}
	if len(ids) == 0 && onWire > 0 {
		return say.Errorf("%s: every message that matches \"%v\" is on the wire, where commands cannot reach it; it arrives soon or is lost", command, w)
	}
	if len(ids) == 0 && (w.Link.From != 0 || w.Link.To == 0) {
		return say.Errorf("%s: no message in flight matches \"%v\"; in flight: %s", command, w, inFlightNames(c))
	}
	for _, id := range ids {
		if err := do(c.Wire.IndexOf(id)); err != nil {
			return err
		}
	}
	return nil
}

// maxNames is the number of messages that an error lists.
const maxNames = 6

func inFlightNames(c *sim.Cluster) say.Sayer {
	all := c.Net.InFlight()
	if len(all) == 0 {
		return say.Word("none")
	}
	names := say.Each(all[:min(len(all), maxNames)], func(f view.InFlight) string {
		return fmt.Sprintf("#%d %d->%d %v", f.ID, f.From, f.To, f.Type)
	})
	if len(all) > maxNames {
		return say.New("%s and %d more", say.Join(names, ", "), len(all)-maxNames)
	}
	return say.Join(names, ", ")
}

// Deliver delivers the messages that w selects. A message to a node that is down is lost. A message
// to a stalled node keeps waiting. If w selects only such messages, Deliver returns an error. If w selects
// all messages to a node, the node's raft also gets the responses of its storage threads, in the order of arrival.
func Deliver(c *sim.Cluster, w Which) error {
	if err := checkPaused(c, "deliver"); err != nil {
		return err
	}
	receiver := w.onlyReceiver()
	delivered, waiting := 0, view.NodeID(0)
	err := each(c, "deliver", w, func(i int) error {
		if to := c.Members.GetUp(c.Net.InFlight()[i].To); to != nil && to.Now.StalledTicks > 0 {
			waiting = to.ID
			return nil
		}
		delivered++
		if err := c.Host.StepResponses(receiver, true); err != nil {
			return err
		}
		return c.Mode.Deliver(i)
	})
	if err == nil {
		err = c.Host.StepResponses(receiver, false)
	}
	if err == nil && delivered == 0 && waiting != 0 {
		_, err = running(c, "deliver", waiting) // the error of a stalled node
	}
	return err
}

// Drop removes the messages that w selects, as if the network had lost them.
func Drop(c *sim.Cluster, w Which) error { return each(c, "drop", w, c.Wire.Drop) }

// Duplicate adds a copy of each message that w selects. Each copy has a new number.
func Duplicate(c *sim.Cluster, w Which) error {
	return each(c, "duplicate", w, func(i int) error {
		m, id := c.Net.InFlight()[i].Message, c.Wire.Number()
		c.Net.Duplicate(i, id, c.Log.Tick)
		c.Log.Emit(view.Event{Kind: view.Duplicated, Node: m.From, Peer: m.To, Count: int32(id)}.About(m))
		return c.Log.Record(view.Step{Kind: view.KindNetwork, Message: m})
	})
}

// Delay postpones the messages that w selects. They are due the given number of ticks from now.
func Delay(c *sim.Cluster, w Which, ticks int) error {
	return each(c, "delay", w, func(i int) error {
		m := c.Net.InFlight()[i].Message
		c.Net.Postpone(i, c.Log.Tick+ticks)
		c.Log.Emit(view.Event{Kind: view.Delayed, Node: m.From, Peer: m.To, Count: int32(c.Log.Tick + ticks)}.About(m))
		return c.Log.Record(view.Step{Kind: view.KindNetwork, Message: m})
	})
}

// ReportUnreachable reports to the raft of a link's sender that the receiver is unreachable, as
// rafthttp does after an error.
func ReportUnreachable(c *sim.Cluster, link view.Link) error {
	from, err := running(c, "unreachable", link.From)
	if err := cmp.Or(err, Known(c, "unreachable", link.To)); err != nil {
		return err
	}
	c.Log.Emit(view.Event{Kind: view.Unreachable, Node: link.From, Peer: link.To})
	return c.Host.Done(from, from.Node.ReportUnreachable(link.To), view.Step{Kind: view.KindControl})
}

// SendSnapshot makes the sender of a link send its applied state as a snapshot, although its raft has not asked for it.
func SendSnapshot(c *sim.Cluster, link view.Link) error {
	from, err := running(c, "send-snapshot", link.From)
	if err := cmp.Or(err, Known(c, "send-snapshot", link.To)); err != nil {
		return err
	}
	return c.Host.Done(from, from.Node.SendSnapshot(link.To), view.Step{Kind: view.KindControl})
}

// ReportSnapshot reports to the raft of a link's sender whether its snapshot has reached the receiver, as rafthttp does.
func ReportSnapshot(c *sim.Cluster, link view.Link, status raft.SnapshotStatus) error {
	from, err := running(c, "report-snapshot", link.From)
	if err := cmp.Or(err, Known(c, "report-snapshot", link.To)); err != nil {
		return err
	}
	c.Log.Emit(view.Event{Kind: view.SnapshotReported, Node: link.From, Peer: link.To, Reason: view.SaySnapshotStatus(status == raft.SnapshotFailure)})
	return c.Host.Done(from, from.Node.ReportSnapshot(link.To, status), view.Step{Kind: view.KindControl})
}
