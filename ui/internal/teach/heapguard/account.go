package heapguard

import (
	"sync/atomic"
	"weak"

	"raftviz/cluster"
)

// Account counts what the commands of one guest have allocated. Guard.mu protects its maps.
type Account struct {
	guard *Guard
	free  func()
	// clusters has the bytes of the commands that have ended, and meters has the other commands.
	clusters map[weak.Pointer[cluster.Lab]]int64
	meters   map[*Meter]bool
	stopped  atomic.Bool
}

// NewAccount returns the account of a guest. If the guard stops them, it calls free in a new goroutine. free must close the
// guest's clusters, and drop all references to them. The caller must call Close.
func (g *Guard) NewAccount(free func()) *Account {
	a := &Account{guard: g, free: free, clusters: map[weak.Pointer[cluster.Lab]]int64{}, meters: map[*Meter]bool{}}
	g.mu.Lock()
	defer g.mu.Unlock()
	g.accounts = append(g.accounts, a)
	return a
}

// Close tells the guard that the guest's clusters are about to be freed.
func (a *Account) Close() { a.stopped.Store(true) }

// Stopped reports whether the guest's commands must end, because of the guard or of Close. It is false for nil.
func (a *Account) Stopped() bool { return a != nil && a.stopped.Load() }

func (a *Account) bytes() (sum int64) {
	for _, bytes := range a.clusters {
		sum += bytes
	}
	for m := range a.meters {
		if m.replays.Load() { // a search is mostly garbage, so it ranks below a guest who keeps most of the heap
			sum += min(m.bytes, a.guard.last.liveBytes/2)
		} else {
			sum += m.bytes
		}
	}
	return sum
}

// trim forgets the clusters that a collection has freed. No cluster keeps more than the whole live heap, so the garbage of
// a long class counts against nobody.
func (a *Account) trim(liveBytes int64) {
	for lab, bytes := range a.clusters {
		if a.clusters[lab] = min(bytes, liveBytes); lab.Value() == nil {
			delete(a.clusters, lab)
		}
	}
	for m := range a.meters {
		m.bytes = min(m.bytes, liveBytes)
	}
}

// Meter counts what one command allocates. A nil Meter counts nothing.
type Meter struct {
	account *Account
	bytes   int64
	replays atomic.Bool
}

// NewMeter returns a paused meter for a command, nil if a is nil. The caller must call End.
func (a *Account) NewMeter() *Meter {
	if a == nil {
		return nil
	}
	m := &Meter{account: a}
	a.guard.mu.Lock()
	defer a.guard.mu.Unlock()
	a.meters[m] = true
	return m
}

// Resume is called when the command gets the processor. It waits while the guard measures.
func (m *Meter) Resume() { m.change(func(g *Guard) { g.running[m] = true }) }

// Pause is called when the command gives up the processor.
func (m *Meter) Pause() { m.change(func(g *Guard) { delete(g.running, m) }) }

// SetReplays says whether the command has only replayed or searched so far.
func (m *Meter) SetReplays(replays bool) {
	if m != nil {
		m.replays.Store(replays)
	}
}

// End adds the bytes to the cluster at which the command has ended. before is the cluster at which it began. Both can be nil.
// A search that leaves no new cluster keeps nothing, and neither does a look at the cluster of somebody else.
func (m *Meter) End(before, after *cluster.Lab) {
	m.change(func(g *Guard) {
		delete(g.running, m)
		delete(m.account.meters, m)
		wasSearch := m.replays.Load() && after == before
		if after != nil && !after.Recorded() && !wasSearch {
			m.account.clusters[weak.Make(after)] += m.bytes
		}
	})
}

// change counts the bytes up to now, and then calls do with the guard locked.
func (m *Meter) change(do func(*Guard)) {
	if m == nil {
		return
	}
	g := m.account.guard
	g.mu.Lock()
	defer g.mu.Unlock()
	g.update()
	do(g)
}
