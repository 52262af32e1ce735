package realtime

import (
	"cmp"
	"runtime"
	"slices"
	"sync"

	"raftviz/cluster/act"
	"raftviz/cluster/internal/pending"
	"raftviz/cluster/say"
	"raftviz/cluster/sim"
	"raftviz/cluster/view"
)

// batch has the puts that arrive for a node of a live cluster while the cluster is busy. raft gets them as one MsgProp,
// so they share messages and steps.
//
// The client of a put waits until raft has it. So the puts of a batch are concurrent with each other and with all
// that overtakes them, and no client can see the difference to puts that raft gets one by one.
type batch struct {
	// mu guards the fields. It is not the cluster's lock, so that a put can join the batch while the cluster is locked.
	mu   sync.Mutex
	puts []*clientPut
	// crowded is set if the last batch had at least gatheredPuts puts. So many clients will probably soon put again.
	// See endCrowd.
	crowded bool
	// gathered is closed when the batch needs no more puts. It is nil unless the batch waits for some.
	gathered chan struct{}
}

// clientPut is a put on its way to raft.
type clientPut struct {
	key, value string
	// done receives the answer, and can be nil.
	done func(Answer)
	// noWait becomes view.Request.NoWait.
	noWait bool
	// proposed is done when the two errors are valid.
	proposed sync.WaitGroup
	// refused is the reason if the put has not become a request. dropped is the reason if raft has dropped the
	// request.
	refused, dropped error
}

const (
	// maxBatchBytes limits the size of a step and of a MsgProp.
	maxBatchBytes = 64 << 10
	// putOverheadBytes is an upper bound for the size of an encoded kv.Put without its key and value.
	putOverheadBytes = 128
	// maxWaitingBytes limits the keys and values of the puts that a node has taken and not applied. Clients that do
	// not wait for commits could otherwise fill the memory of a node that is slow, paused or cut off.
	maxWaitingBytes = 64 << 20
	// gatheredPuts is the number of puts that a crowded batch waits for. Each MsgProp causes about ten messages, and each
	// message a step. A larger number would save little more, and would leave more clients idle.
	gatheredPuts = 4
)

// Offer gives a put to the raft of local node via, for a client that does not wait for the commit. It returns when
// raft has appended the put or will forward it. Otherwise it returns an error.
func (d *Driver) Offer(via view.NodeID, key, value string) error {
	p := &clientPut{key: key, value: value, noWait: true}
	d.submit(via, p)
	return cmp.Or(p.refused, p.dropped)
}

// Batched returns the number of puts that wait in the batch of member id, which is in 1..view.MaxNodes. It does not
// lock the cluster, and is safe to call at any time.
func (d *Driver) Batched(id view.NodeID) int {
	b := &d.batches[id-1]
	b.mu.Lock()
	defer b.mu.Unlock()
	return len(b.puts)
}

// submit adds a put to the batch of node via, and returns when the batch was proposed. The goroutine of the first put
// proposes it. The cluster must not be locked.
func (d *Driver) submit(via view.NodeID, p *clientPut) {
	if via < 1 || via > view.MaxNodes {
		p.refused = act.DownError(via)
		return
	}
	b := &d.batches[via-1]
	p.proposed.Add(1)
	if first := b.add(p); first {
		if gathered := b.gathering(); gathered != nil && d.outside.WaitForPuts != nil {
			d.outside.WaitForPuts(gathered)
		}
		runtime.Gosched() // the goroutines that can run already may have puts too
		d.locks.State.Lock()
		defer d.locks.State.Unlock()
		d.proposeBatch(via, b.take())
	}
	p.proposed.Wait()
}

// add adds a put, and reports whether it is the first one.
func (b *batch) add(p *clientPut) (first bool) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.puts = append(b.puts, p)
	if b.gathered != nil && !b.needsPuts() {
		close(b.gathered)
		b.gathered = nil
	}
	return len(b.puts) == 1
}

// gathering returns a channel that is closed when the batch needs no more puts. It returns nil if it needs none now.
func (b *batch) gathering() <-chan struct{} {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.needsPuts() {
		b.gathered = make(chan struct{})
	}
	return b.gathered
}

// needsPuts reports whether the batch should wait for more puts. It never delays a client that waits for a commit.
func (b *batch) needsPuts() bool {
	waitsForCommit := slices.ContainsFunc(b.puts, func(p *clientPut) bool { return !p.noWait })
	return b.crowded && len(b.puts) < gatheredPuts && !waitsForCommit
}

// take returns all puts, and removes them.
func (b *batch) take() []*clientPut {
	b.mu.Lock()
	defer b.mu.Unlock()
	puts := b.puts
	b.puts, b.gathered = nil, nil
	b.crowded = len(puts) >= gatheredPuts
	return puts
}

// endCrowd lets the next put of a node go on at once, if none of its earlier puts is left to apply. The cluster must be locked.
func (d *Driver) endCrowd(id view.NodeID) {
	if id > view.MaxNodes || d.sim.Requests.BytesAt(id) > 0 {
		return
	}
	b := &d.batches[id-1]
	b.mu.Lock()
	defer b.mu.Unlock()
	b.crowded = false
}

// proposeBatch proposes puts in their order, in as few steps as possible.
func (d *Driver) proposeBatch(via view.NodeID, puts []*clientPut) {
	for len(puts) > 0 {
		d.awaitBacklog()
		count := 1
		if m, err := d.takingPuts(via); err != nil {
			puts[0].refused = err
		} else {
			count = d.together(m, puts)
			d.proposePuts(m, puts[:count])
		}
		for _, p := range puts[:count] {
			p.proposed.Done()
		}
		puts = puts[count:]
	}
}

// takingPuts is like following, but also returns an error if too many puts wait for the node.
func (d *Driver) takingPuts(id view.NodeID) (*sim.Member, error) {
	m, err := d.following(id)
	if err == nil && d.sim.Requests.BytesAt(id) >= maxWaitingBytes {
		err = say.Errorf("%v has %d MiB of requests without an answer; try again later", id, maxWaitingBytes>>20)
	}
	return m, err
}

// together returns how many of the first puts can share a MsgProp, at least 1. raft takes or drops a MsgProp as a
// whole. So puts share one only if each of them would be taken alone.
func (d *Driver) together(m *sim.Member, puts []*clientPut) int {
	room := min(maxBatchBytes, maxWaitingBytes-d.sim.Requests.BytesAt(m.ID))
	bytes := 0
	for i, p := range puts {
		bytes += len(p.key) + len(p.value) + putOverheadBytes
		if d.paused || bytes > room || !m.Node.Accepts(bytes) {
			return max(i, 1)
		}
	}
	return len(puts)
}

// proposePuts proposes puts in one step. An error of the step pauses the cluster. The clients still get their answers.
func (d *Driver) proposePuts(m *sim.Member, puts []*clientPut) {
	asked := make([]*view.Request, len(puts))
	for i, p := range puts {
		asked[i] = d.sim.Clients.NewRequest(view.PutRequest, m, p.key, p.value)
		asked[i].NoWait = p.noWait
		d.uncheckedBytes += pending.Size(asked[i])
		if p.done != nil {
			d.clients[asked[i].ID] = p.done
		}
	}
	dropped, failure := d.sim.Clients.Propose(m, asked...)
	_ = act.RecordRequests(d.sim, m, dropped, failure)
	for _, p := range puts {
		p.dropped = cmp.Or(dropped, failure)
	}
}
