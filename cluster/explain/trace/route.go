package trace

import (
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// route has the messages that carry a request: MsgProp, MsgReadIndex and MsgReadIndexResp. raft never sends them again.
type route struct {
	// queued has the nodes whose raft has such a message for the next Ready.
	queued map[view.NodeID]bool
	// unsent has the messages in the current Ready of each node that the node has not sent yet.
	unsent map[view.NodeID][]*view.Message
	// flying has the IDs of the messages in flight, and gone those that have arrived or are lost. If the sender runs in
	// another process, the arrival can be recorded first.
	flying, gone map[int]bool
	// heldBy is the program that has got a put or a change which no log or Ready has had yet, 0 for none.
	heldBy view.NodeID
}

func newRoute() route {
	return route{queued: map[view.NodeID]bool{}, unsent: map[view.NodeID][]*view.Message{}, flying: map[int]bool{}, gone: map[int]bool{}}
}

// open reports whether a message still carries the request.
func (r *route) open() bool { return len(r.queued)+len(r.unsent)+len(r.flying) > 0 || r.heldBy != 0 }

// sayDiskWait names the node that cannot send the request because of its disk. It is nil for none, and if a message is in flight.
func (r *route) sayDiskWait(v *view.View) *say.Text {
	holders := v.Where(func(n *view.Node) bool { return n.FsyncLeft > 0 && (r.queued[n.ID] || r.unsent[n.ID] != nil) })
	if len(holders) == 0 || len(r.flying) > 0 {
		return nil
	}
	return sayHeldByDisk(holders[0])
}

func sayHeldByDisk(id view.NodeID) *say.Text {
	return say.New("it is in %v, whose Ready loop waits for the disk", id)
}

// follow updates the route after an event.
func (t *tracer) follow(step int, e *view.Event, events []view.Event) {
	r := &t.route
	switch e.Kind {
	case view.Took:
		t.took(step, e.Node, e.Ready())
	case view.Sent:
		t.sent(step, e.Node, e.Ready().Messages)
	case view.Delivered, view.Dropped, view.Lost, view.Duplicated:
		if m := e.Message(); t.kind.carries(m) {
			t.inFlight(step, e, m, events)
		}
	default:
		if wentDown(e) && (r.queued[e.Node] || r.unsent[e.Node] != nil) {
			delete(r.queued, e.Node)
			delete(r.unsent, e.Node)
			t.tell(step, "lost: %v went down before it sent its message", e.Node)
		}
	}
}

// took handles a node's new Ready.
func (t *tracer) took(step int, id view.NodeID, rd *view.Ready) {
	if t.story.OfProgram {
		t.tookInProgram(step, id, rd)
		return
	}
	r := &t.route
	if !r.open() {
		return
	}
	t.neverSent(step, id) // a loop in Go can leave out messages
	if !r.queued[id] {
		return
	}
	delete(r.queued, id)
	for _, m := range rd.Messages {
		if t.kind.carries(m) {
			r.unsent[id] = append(r.unsent[id], m)
		}
	}
	if !slices.Contains(rd.Plan, view.Send) {
		t.neverSent(step, id)
	}
}

// neverSent ends the unsent messages of a node.
func (t *tracer) neverSent(step int, id view.NodeID) {
	for _, m := range t.route.unsent[id] {
		t.tell(step, "lost: the Ready loop of %v does not send #%d %v", id, m.ID, m.Type)
	}
	delete(t.route.unsent, id)
}

// sent handles the messages that a node sends.
func (t *tracer) sent(step int, id view.NodeID, messages []*view.Message) {
	r := &t.route
	for _, m := range messages {
		if !t.kind.carries(m) {
			continue
		}
		if !r.gone[m.ID] {
			r.flying[m.ID] = true
		}
		r.unsent[id] = slices.DeleteFunc(r.unsent[id], func(other *view.Message) bool { return other.ID == m.ID })
		if len(r.unsent[id]) == 0 {
			delete(r.unsent, id)
		}
		if m.Type == raftpb.MsgReadIndexResp {
			t.tell(step, "%v sent the read index to %v: #%d MsgReadIndexResp", id, m.To, m.ID)
		} else {
			t.tell(step, "%v forwarded it: #%d %v->%v %v", id, m.ID, id, m.To, m.Type)
		}
	}
}

// inFlight handles an event of a message that carries the request.
func (t *tracer) inFlight(step int, e *view.Event, m *view.Message, events []view.Event) {
	switch e.Kind {
	case view.Duplicated:
		t.route.flying[e.CopyID()] = true
		t.tell(step, "#%d was duplicated as #%d", m.ID, e.CopyID())
		return
	case view.Delivered:
		t.receive(step, m.To, m, events)
	case view.Dropped:
		t.tell(step, "lost: #%d %v->%v %v was dropped", m.ID, m.From, m.To, m.Type)
	case view.Lost:
		t.tell(step, "lost: #%d %v->%v %v: %s", m.ID, m.From, m.To, m.Type, e.Reason)
	}
	delete(t.route.flying, m.ID)
	t.route.gone[m.ID] = true
}
