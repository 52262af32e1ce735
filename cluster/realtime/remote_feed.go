package realtime

import (
	"errors"
	"slices"

	"raftviz/cluster/say"
	"raftviz/cluster/sim"
	"raftviz/cluster/view"
)

// RemoteFeed records the steps that another process streams. There is one per stream. The screen
// shows the nodes of that process like local nodes, but commands cannot change them.
//
// The steps arrive late: a message can be delivered here before the step that sent it arrives. The
// safety checks still work, because each one uses the steps of one node in their order, or compares
// two nodes at one index or term. If the checker learns late that an entry is committed, it can
// assume too high a term for the commit. Then it checks fewer leaders. Linearizability depends on
// the times of requests, so it is checked only for local clients.
type RemoteFeed struct {
	driver *Driver
	// ids maps the message numbers of the other process to local ones.
	ids map[int]int
	// requests are the requests without an answer, by ID.
	requests map[uint64]*view.Request
	// lastTick is the local tick at which the feed took its last step.
	lastTick int
}

// RemoteStep is a step of another process. Its messages have negative numbers, which are valid only
// for that process. Take replaces them with local numbers, so the caller must not use the messages,
// events and Readies afterwards.
type RemoteStep struct {
	// Whole is set if Nodes has all nodes of the process: in the first step, and after skipped
	// steps.
	Whole bool
	// Skipped is the number of skipped steps.
	Skipped int

	Kind    view.Kind
	Node    view.NodeID
	Stage   view.Stage
	Message *view.Message
	Events  []view.Event
	// Nodes are the changed nodes. Their unchanged logs and Readies are the same pointers as
	// before.
	Nodes []*view.Node
}

// The errors of Take.
var (
	// ErrPaused means that the cluster is paused. Take accepts the step after the pause.
	ErrPaused = errors.New("the cluster is paused")
	// ErrOwn means that the nodes run in this process.
	ErrOwn = errors.New("it is this process")
	// ErrWatched means that another feed reports the nodes.
	ErrWatched = errors.New("its nodes are watched already")
)

// RemoteFeed returns a new feed. It records nothing until Take gets a step with Whole set.
func (d *Driver) RemoteFeed() *RemoteFeed {
	return &RemoteFeed{driver: d, ids: map[int]int{}, requests: map[uint64]*view.Request{}}
}

// Take records a step. If it returns an error, it has recorded nothing, and can be called again
// with the step.
func (f *RemoteFeed) Take(s *RemoteStep) error {
	d := f.driver
	d.locks.State.Lock()
	defer d.locks.State.Unlock()
	if d.paused {
		return ErrPaused
	}
	f.lastTick = d.sim.Log.Tick
	if s.Whole {
		return f.begin(s)
	}
	for _, n := range s.Nodes {
		if f.reports(n.ID) {
			f.update(d.sim.Members.Get(n.ID), n)
		}
	}
	for _, e := range s.Events {
		if f.reports(e.Node) {
			f.event(e)
		}
	}
	f.forgetRefused()
	if len(d.sim.Log.Changed())+len(d.sim.Log.Events) == 0 {
		return nil
	}
	if s.Message != nil {
		f.number(s.Message)
	}
	step := view.Step{Kind: s.Kind, Node: s.Node, Stage: s.Stage, Message: s.Message}
	if !f.reports(s.Node) {
		step.Kind, step.Node = view.KindNetwork, 0 // only its effect on other nodes is known
	}
	_ = d.sim.Log.Record(step)
	return nil
}

// begin takes a Whole step. From then on the feed reports the nodes in it that run in the other
// process and that no other feed reports.
func (f *RemoteFeed) begin(s *RemoteStep) error {
	d := f.driver
	f.release(say.New("some of its steps were skipped"))
	own := true
	for _, n := range s.Nodes {
		if d.outside.Local(n.ID) {
			continue
		}
		own = false
		m := d.sim.Members.Get(n.ID)
		if m == nil {
			m = d.addRemote(n.ID)
		}
		if d.feeds[n.ID-1] == nil {
			d.feeds[n.ID-1] = f
			d.matcher.watch(n.ID)
			f.update(m, n)
			d.sim.Log.Emit(view.Event{Kind: view.Watched, Node: n.ID, Count: int32(s.Skipped)})
		}
	}
	switch {
	case own && len(s.Nodes) > 0:
		return ErrOwn
	case len(d.sim.Log.Changed()) == 0:
		return ErrWatched
	}
	_ = d.sim.Log.Record(view.Step{Kind: view.KindNetwork})
	return nil
}

// End ends the feed. After that, the state of its nodes is inferred from the local nodes. why is
// the reason that the step shows. If the cluster is paused, End does nothing and returns ErrPaused.
// It can be called again after the pause.
func (f *RemoteFeed) End(why *say.Text) error {
	f.driver.locks.State.Lock()
	defer f.driver.locks.State.Unlock()
	if f.driver.paused {
		return ErrPaused
	}
	f.release(why)
	return nil
}

// release ends the reports about all nodes of the feed, and records that.
func (f *RemoteFeed) release(why *say.Text) {
	d := f.driver
	for _, m := range d.sim.Members.All {
		if d.feeds[m.ID-1] != f {
			continue
		}
		d.feeds[m.ID-1] = nil
		m.Now = unknownNode(m.ID)
		d.infer(m)
		d.sim.Log.Emit(view.Event{Kind: view.Unwatched, Node: m.ID, Reason: why})
	}
	clear(f.ids)
	clear(f.requests)
	if len(d.sim.Log.Changed()) > 0 {
		_ = d.sim.Log.Record(view.Step{Kind: view.KindNetwork})
	}
}

// feedOf returns the feed that reports a node, nil for none. id can be any number.
func (d *Driver) feedOf(id view.NodeID) *RemoteFeed {
	if id < 1 || id > view.MaxNodes {
		return nil
	}
	return d.feeds[id-1]
}

// reports reports whether a node's state comes from this feed.
func (f *RemoteFeed) reports(id view.NodeID) bool { return f.driver.feedOf(id) == f }

// update replaces the state of m with n, which the other process has sent.
func (f *RemoteFeed) update(m *sim.Member, n *view.Node) {
	if n.Ready != nil && n.Ready != m.Now.Ready {
		f.numberAll(n.Ready)
	}
	m.Now = *n
	m.Now.Remote, m.Now.Watched = true, true
	m.Removed = n.Removed
	f.driver.sim.Log.Change(&m.Now)
}

// numberAll gives the messages of a Ready their local numbers.
func (f *RemoteFeed) numberAll(r *view.Ready) {
	for _, m := range r.Messages {
		f.number(m)
	}
}

// maxRemembered limits how many messages and requests a feed remembers. At the limit it forgets all
// of them.
const maxRemembered = 1 << 14

// number gives a message its local number, if it still has the number of the other process.
func (f *RemoteFeed) number(m *view.Message) {
	if m.ID >= 0 {
		return
	}
	id, ok := f.ids[m.ID]
	if !ok {
		if len(f.ids) >= maxRemembered {
			clear(f.ids)
		}
		// From is not the sender if the message is forwarded.
		id = f.driver.matcher.match(m, !f.reports(m.To), f.driver.sim.Wire.Number)
		f.ids[m.ID] = id
	}
	m.ID = id
}

// event adds an event to the current step.
func (f *RemoteFeed) event(e view.Event) {
	if m := e.Message(); m != nil {
		f.number(m)
		if e.Kind == view.Lost || e.Kind == view.Dropped {
			f.driver.matcher.lost(m)
		}
	}
	if rd := e.Ready(); rd != nil {
		f.numberAll(rd)
	}
	if r := e.Request(); r != nil {
		e.SetSubject(f.request(e.Kind, r))
	}
	f.driver.sim.Log.Emit(e)
}

// forgetRefused removes the requests of the current step if raft has refused them. No later event names them.
func (f *RemoteFeed) forgetRefused() {
	events := f.driver.sim.Log.Events
	if !slices.ContainsFunc(events, func(e view.Event) bool { return e.Kind == view.Refused }) {
		return
	}
	for _, e := range events {
		if r := e.Request(); r != nil && e.Kind == view.Proposed {
			delete(f.requests, r.ID)
		}
	}
}

// request returns the request of an event. Its Step is the local step in which it was proposed, or
// the current step if that is not known.
func (f *RemoteFeed) request(kind view.EventKind, r *view.Request) *view.Request {
	r.Step = f.driver.sim.Log.Len()
	if r.Kind == view.GetRequest {
		return r
	}
	if kind == view.Proposed {
		if len(f.requests) >= maxRemembered {
			clear(f.requests)
		}
		f.requests[r.ID] = r
		return r
	}
	asked := f.requests[r.ID]
	delete(f.requests, r.ID)
	if asked == nil {
		return r
	}
	r.Step = asked.Step
	if r.Kind == view.PutRequest {
		return asked
	}
	return r
}
