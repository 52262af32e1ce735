// Package heapguard keeps the live heap of a server below a limit, by stopping the guests whose clusters keep most.
//
// It predicts nothing. Above the limit, it pauses the commands of all guests. It first cancels their searches. If that is
// not enough, it measures each guest with Size, and stops one at a time. A garbage collection before each action decides
// whether that action is needed.
package heapguard

import (
	"cmp"
	"context"
	"runtime"
	"slices"
	"sync"
	"sync/atomic"
	"time"
)

const (
	// checkInterval is the time between two looks at the heap.
	checkInterval = 20 * time.Millisecond
	// slowStepTime is the longest time for which the guard waits until all commands have paused.
	slowStepTime = 5 * time.Second
	// recheckTime is how long the guard measures an excess again that can be garbage.
	recheckTime = time.Second
	// leavingTime is how long the clusters of a stopped guest count as freed while they still exist. A frozen terminal
	// delays them for seconds. After that time, only the presenter's screen can keep them.
	leavingTime = time.Minute
	// retryTime is how long the guard accepts a heap that it could not reduce, unless that heap grows.
	retryTime = time.Minute
	// noLimitBytes is more than any server has.
	noLimitBytes = 1 << 50
)

// Guard has the accounts of all guests. It is safe for concurrent use, but only one goroutine may call Run.
type Guard struct {
	// read and collect stand for Go's runtime. Only tests replace them.
	read    func() heap
	collect func()

	limitBytes atomic.Int64
	paused     atomic.Bool

	mu       sync.Mutex
	accounts []*Account

	// leaving has the stopped guests whose clusters may still exist. Only Run uses it and the fields below.
	leaving []leavingGuest
	// collections is that of the heap when leaving was last checked.
	collections int64
	// Until retryAt, the guard accepts a live heap of acceptedBytes, so that it does not pause the class again and again.
	acceptedBytes int64
	retryAt       time.Time
}

type leavingGuest struct {
	Usage
	stoppedAt time.Time
}

// New returns a guard without a limit.
func New() *Guard {
	g := &Guard{read: readHeap, collect: func() { collectWith(runtime.GC) }}
	g.SetLimit(noLimitBytes)
	return g
}

// SetLimit sets the limit of the live heap.
func (g *Guard) SetLimit(bytes int64) { g.limitBytes.Store(bytes) }

// Run keeps the live heap below the limit, until ctx ends.
func (g *Guard) Run(ctx context.Context) {
	ticker := time.NewTicker(checkInterval)
	defer ticker.Stop()
	for {
		select {
		case <-ctx.Done():
			return
		case <-ticker.C:
			g.check()
		}
	}
}

// check reduces the live heap if it has passed the limit.
func (g *Guard) check() {
	defer g.paused.Store(false)
	if !g.suspectsExcess() {
		return
	}
	g.paused.Store(true) // a collection beside running commands counts their garbage as live
	if !g.confirmExcess() {
		return
	}
	if g.cancelSearches() && !g.confirmExcess() {
		return
	}
	if !g.stopLargest() {
		g.acceptedBytes, g.retryAt = g.read().liveBytes+g.limitBytes.Load()/8, time.Now().Add(retryTime)
	}
}

// suspectsExcess reports whether the last collection has kept too much. It pauses the commands only if it must collect.
func (g *Guard) suspectsExcess() bool {
	limit := g.limitBytes.Load()
	accepted := limit + g.countLeavingBytes()
	if g.read().liveBytes <= limit {
		g.retryAt = time.Time{}
	} else if time.Now().Before(g.retryAt) {
		accepted = max(accepted, g.acceptedBytes)
	}
	if g.read().usedBytes > accepted+limit/4 { // Go itself would wait until the heap has doubled
		g.paused.Store(true) // else it would double during the collection
		g.collect()
	}
	return g.read().liveBytes > accepted
}

// confirmExcess waits until the commands have paused, and reports whether a collection then keeps too much.
func (g *Guard) confirmExcess() bool {
	deadline := time.Now().Add(slowStepTime)
	for _, h := range g.listHolders() {
		h.AwaitPause(deadline)
	}
	return g.measureExcess() > 0
}

// measureExcess collects the garbage, and returns the live bytes above the limit, without those that are about to be freed.
// Screens go on drawing, and a collection keeps all that they allocate meanwhile. If that can explain the excess, it
// measures again.
func (g *Guard) measureExcess() int64 {
	deadline := time.Now().Add(recheckTime)
	for {
		isLast, before := time.Now().After(deadline), g.read()
		g.collect()
		accepted := g.limitBytes.Load() + g.countLeavingBytes()
		after := g.read()
		excess := after.liveBytes - accepted
		canBeGarbage := excess > 0 && excess <= after.allocatedBytes-before.allocatedBytes
		if !canBeGarbage || isLast {
			return excess
		}
	}
}

// countLeavingBytes forgets the stopped guests whose clusters are freed, and returns the bytes of the others. It looks only
// once after each collection, because a look during the next one would keep the clusters alive.
func (g *Guard) countLeavingBytes() (sum int64) {
	if now := g.read().collections; now != g.collections {
		g.collections = now
		g.leaving = slices.DeleteFunc(g.leaving, func(l leavingGuest) bool { return l.isFreed() || time.Since(l.stoppedAt) > leavingTime })
	}
	for _, l := range g.leaving {
		sum += l.Bytes
	}
	return sum
}

// cancelSearches reports whether there was one.
func (g *Guard) cancelSearches() (found bool) {
	for _, h := range g.listHolders() {
		found = h.CancelSearch() || found
	}
	return found
}

// stopLargest stops guests until the heap is within the limit, and reports whether it is. It gives up when the remaining
// guests keep less than a quarter of the limit: the presenter is then the cause, and stopping them is no help.
func (g *Guard) stopLargest() (isEnough bool) {
	accounts, usages := g.listAccounts(), map[*Account]Usage{}
	var ofGuests int64
	deadline := time.Now().Add(slowStepTime)
	for _, a := range accounts {
		usages[a] = a.measure(deadline)
		ofGuests += usages[a].Bytes
	}
	slices.SortStableFunc(accounts, func(a, b *Account) int { return cmp.Compare(usages[b].Bytes, usages[a].Bytes) })
	for _, a := range accounts {
		if ofGuests < g.limitBytes.Load()/4 {
			break
		}
		a.Close()
		go a.free() // a slow step or a frozen terminal must not hold up the class
		g.leaving = append(g.leaving, leavingGuest{usages[a], time.Now()})
		ofGuests -= usages[a].Bytes
		if g.measureExcess() <= 0 {
			return true
		}
	}
	return false
}

func (g *Guard) listAccounts() []*Account {
	g.mu.Lock()
	defer g.mu.Unlock()
	return slices.Clone(g.accounts)
}

func (g *Guard) listHolders() (all []Holder) {
	for _, a := range g.listAccounts() {
		all = append(all, a.listHolders()...)
	}
	return all
}
