package act

import (
	"fmt"
	"unicode/utf8"

	"raftviz/cluster/debuggee"
	"raftviz/cluster/internal/pin"
	"raftviz/cluster/say"
	"raftviz/cluster/sim"
	"raftviz/cluster/view"
)

// Client returns the node to which a client's command goes. The node must be up and not stalled. If
// via is 0, Client chooses the leader. If no leader runs in this process, it chooses the first node
// that is up.
func Client(c *sim.Cluster, command string, via view.NodeID) (*sim.Member, error) {
	if via == 0 {
		if via = c.Log.View().ClientNode(); via == 0 {
			return nil, anyUp(c, command)
		}
	}
	if m := c.Members.GetUp(via); m != nil && m.Now.StalledTicks > 0 {
		return nil, errStalledServer(c, command, m)
	}
	return up(c, command, via)
}

// errStalledServer returns the error for a request to a stalled node. It names the leader if a client can ask that instead.
func errStalledServer(c *sim.Cluster, command string, m *sim.Member) error {
	v, ticks := c.Log.View(), m.Now.StalledTicks
	refusal := say.New(`%s: %v is stalled for %d more ticks, so it can neither answer nor forward a request; send it after "run %d"`, command, m.ID, ticks, ticks)
	if leader := v.Node(v.Leader()); leader != nil && leader.StalledTicks == 0 && !leader.Remote {
		return say.Errorf(`%s, or ask the leader now with "via %s"`, refusal, v.Word(leader.ID))
	}
	return say.Errorf("%s", refusal)
}

// Put proposes a put through node via, or through the leader if via is 0. The client gets its answer when that node has
// applied the put, or with noWait at once: see view.Request.NoWait.
func Put(c *sim.Cluster, key, value string, via view.NodeID, noWait bool) error {
	if !utf8.ValidString(key) {
		return say.Errorf("put: the key is not UTF-8 text, so a snapshot would damage it")
	}
	return putAnyKey(c, key, value, via, noWait)
}

func putAnyKey(c *sim.Cluster, key, value string, via view.NodeID, noWait bool) error {
	m, err := Client(c, "put", via)
	if err != nil {
		return err
	}
	return serviceOf(c).Put(m, c.Clients.NewRequest(view.PutRequest, m, key, value), noWait)
}

// Read starts a linearizable read through node via, or through the leader if via is 0. The node
// answers from its store after a quorum has confirmed the read index (raft's ReadIndex).
func Read(c *sim.Cluster, key string, via view.NodeID, p pin.Pin) error {
	c.Clients.AnswersReadsEarly = p.Release != ""
	m, err := Client(c, "read", via)
	if err != nil {
		return err
	}
	return serviceOf(c).Read(m, key)
}

// Get reads the store of node via, or of the leader if via is 0. The value can be stale. The Got
// event of the new step has the value.
func Get(c *sim.Cluster, key string, via view.NodeID) error {
	m, err := Client(c, "get", via)
	if err != nil {
		return err
	}
	return serviceOf(c).Get(m, key)
}

// HTTP sends a request to node via, or to the leader if via is 0. target is a path with its query. A user's program gets
// any request. raftviz's own nodes take those of a put, a get and a read. Timing.Answer has the answer.
func HTTP(c *sim.Cluster, method, target, body string, via view.NodeID, p pin.Pin) error {
	request, err := debuggee.NewRequest(method, target, body)
	if err != nil {
		return say.Errorf("%s: %w", "http", err)
	}
	m, err := Client(c, "http", via)
	if err != nil {
		return err
	}
	return serviceOf(c).HTTP(m, request, p)
}

// Fill proposes a number of empty entries through the leader, in one MsgProp. They change no store, but count towards the next
// snapshot.
func Fill(c *sim.Cluster, count int) error {
	m, err := Client(c, "fill", 0)
	if err != nil {
		return err
	}
	c.Log.ChangeTiming().Filled = true
	c.Log.Emit(view.Event{Kind: view.Filled, Node: m.ID, Count: int32(count)})
	dropped, failure := serviceOf(c).Fill(m, count)
	return RecordRequests(c, m, dropped, failure)
}

// RecordRequests records the step of new requests. dropped is the reason if the node has dropped them.
// failure is an error that stops the node. Both can be nil.
func RecordRequests(c *sim.Cluster, m *sim.Member, dropped, failure error) error {
	c.Host.Update(m, failure)
	if dropped != nil {
		c.Log.Emit(view.Event{Kind: view.Refused, Node: m.ID, Reason: say.OfError(dropped)})
	}
	return c.Log.Record(view.Step{Kind: view.KindRequest, Node: m.ID})
}

// Serving returns local node id. It returns an error if the node is down, is stalled or serves no clients.
func Serving(c *sim.Cluster, id view.NodeID) (*sim.Member, error) {
	m := c.Members.GetUp(id)
	switch {
	case m == nil:
		return nil, DownError(id)
	case m.Now.StalledTicks > 0:
		return nil, say.Errorf("%v is stalled for %d more ticks", id, m.Now.StalledTicks)
	}
	return m, m.NotServing()
}

// DownError is the error of a request to a node that is not up.
func DownError(id view.NodeID) error { return fmt.Errorf("%v is down", id) }
