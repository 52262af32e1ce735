package safety

import (
	"cmp"
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/view"
	"raftviz/kv"
)

// linearizability checks that each operation of a client seems to take effect at one moment between
// its request and its answer (Herlihy and Wing, "Linearizability: a correctness condition for
// concurrent objects", 1990; Raft section 8 requires it). Operations are puts, and reads through
// ReadIndex. A get reads the store of one node and may be stale, so gets are not checked.
//
// In each step, only the requests and answers are recorded. Checker.Linearizable checks them.
type linearizability struct {
	// operations has the operations by the ID of the request.
	operations byIndex[*operation]

	// content is the content with which the registers begin: a node's store after it had applied
	// the entries up to index `applied`. At first, it is the newest store when the cluster started.
	content *kv.State
	applied uint64
	// logs has the nodes' logs when the cluster started. Their entries may still be committed.
	logs []*view.Log
	// forgotten is the index up to which answered operations were removed, 0 for none.
	forgotten uint64
	// forgets is set after the first call of forget.
	forgets bool

	// leaseReads is set if leaders answer reads from their lease, and duplicates once a MsgProp was duplicated.
	leaseReads, duplicates bool
}

// operation is a request and its answer.
type operation struct {
	request *view.Request
	// answered is the step of the answer, 0 for none yet.
	answered int
	// index is the index of a put's entry. For a read, it is the last index that the node had
	// applied when it answered. It is 0 before the answer.
	index uint64
	// term is the term of the node when it answered.
	term uint64
	// repeats is set on a put whose entry may come into the log more than once.
	repeats *repeats
	// rounds has an element for each time that a read has reached a leader.
	rounds []round
}

// started records the state of the nodes when the cluster starts.
func (p *linearizability) started(s *view.Step) {
	for _, n := range s.Nodes {
		p.logs = append(p.logs, n.Log)
		if n.Up && n.Applied > p.applied {
			p.content, p.applied = n.KV, n.Applied
		}
	}
}

// event records a request or an answer of a client of this process.
func (p *linearizability) event(c *Checker, e *view.Event) {
	switch e.Kind {
	case view.Proposed:
		r := e.Request()
		o := &operation{request: r}
		setAt(p.operations, r.ID, o)
		if r.Kind == view.ReadRequest {
			o.readReached(c, r.Node)
		}
	case view.Delivered:
		p.delivered(c, e.Message())
	case view.Duplicated:
		p.duplicated(e.Message())
	case view.Acknowledged:
		r, index := e.Request(), e.Index
		if r.Kind == view.ReadRequest {
			index = c.machines.machine(r.Node).last
		}
		if o := valueAt(p.operations, r.ID); o != nil && c.now.Node(r.Node) != nil {
			o.term = c.now.Node(r.Node).Term
		}
		p.answered(c.now.Step, index, r)
	}
}

// answered records the answer to request r. index is the operation's index.
func (p *linearizability) answered(step int, index uint64, r *view.Request) {
	o := valueAt(p.operations, r.ID)
	if o == nil {
		o = &operation{}
		setAt(p.operations, r.ID, o)
	}
	o.request, o.answered, o.index = r, step, index
	p.removeIncluded(o)
}

// duplicated marks the puts in a duplicated message, because their entries may come into the log
// twice.
func (p *linearizability) duplicated(m *view.Message) {
	if m.Type != raftpb.MsgProp {
		return
	}
	for i := range m.Entries {
		put, err := kv.Decode(m.Entries[i].Data)
		if o := valueAt(p.operations, put.ID); err == nil && o != nil && o.repeats == nil {
			o.repeats, p.duplicates = &repeats{}, true
		}
	}
}

// WithLeaseReads says whether the leaders answer reads from their lease (raft.ReadOnlyLeaseBased), because no step shows
// this. It returns c.
func (c *Checker) WithLeaseReads(on bool) *Checker {
	c.clients.leaseReads = on
	return c
}

// Operations returns the number of puts and linearizable reads that clients had requested up to
// step `at`. It does not count those that Forget has removed.
func (c *Checker) Operations(at int) (count int) {
	for o := range valuesOf(c.clients.operations) {
		if o.request.Step <= at {
			count++
		}
	}
	return count
}

// Linearizable checks whether the clients' operations up to step `at` are linearizable. For each key
// that is not, it returns a violation that describes the first read with a wrong answer.
func (c *Checker) Linearizable(at int) []*view.Violation {
	var found []*view.Violation
	for _, wrong := range c.WrongReads(at) {
		found = append(found, wrong.Violation)
	}
	return found
}

// WrongRead is a violation of linearizability, with its key.
type WrongRead struct {
	Violation *view.Violation
	Key       string
}

// WrongReads is Linearizable, but it also returns the keys.
func (c *Checker) WrongReads(at int) []WrongRead {
	var found []WrongRead
	for _, r := range c.clients.registers(at, c.clients.unlistedPuts(c.machines.entries)) {
		if wrong := r.check(); wrong != nil {
			v := wrong.violation
			v.Cause = cmp.Or(c.clients.cause(r, wrong), c.unsaved.causeUpTo(at), c.deviations.suspect(v.Steps[1]))
			found = append(found, WrongRead{v, r.key})
		}
	}
	return found
}

// Puts returns the puts that clients had made up to step `at`, in the order of their requests.
func (c *Checker) Puts(at int) (puts []*view.Request) {
	for o := range valuesOf(c.clients.operations) {
		if r := o.request; r.Kind == view.PutRequest && r.Step <= at {
			puts = append(puts, r)
		}
	}
	return puts
}

// registers returns a register for each key, with its operations up to step `at`. Each key can be
// checked separately: a history is linearizable if the history of each key is (locality, in Herlihy
// and Wing's paper). unlisted are further puts, whose requests are unknown.
func (p *linearizability) registers(at int, unlisted []kv.Put) []*register {
	var list []*register
	byKey := map[string]*register{}
	for o := range valuesOf(p.operations) {
		if o.request.Step > at {
			break
		}
		key := o.request.Key
		r := byKey[key]
		if r == nil {
			value, found := p.content.Get(key)
			r = &register{key: key, begins: kv.Answer{Value: value, Found: found}}
			byKey[key] = r
			list = append(list, r)
		}
		r.add(o, at)
	}
	var written []kv.Range
	// Puts of an earlier run may be committed after the start. They have no answer.
	for _, log := range p.logs {
		for i := max(log.First(), p.applied+1); i <= log.Last(); i++ {
			if put, err := kv.Decode(log.Entry(i).Data); err == nil {
				unlisted = append(unlisted, put)
			} else {
				written = append(written, kv.WrittenKeys(log.Entry(i).Data)...)
			}
		}
	}
	for _, put := range unlisted {
		if r := byKey[put.Key]; r != nil {
			r.calls = append(r.calls, call{answer: kv.Answer{Value: put.Val, Found: true}, asked: -1, answered: never})
		}
	}
	// etcd's own entries and the end of a lease change keys in ways that a register does not have.
	return slices.DeleteFunc(list, func(r *register) bool {
		return p.content.Leased(r.key) || slices.ContainsFunc(written, func(w kv.Range) bool { return w.Has(r.key) })
	})
}
