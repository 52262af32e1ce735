package heapguard

import (
	"maps"
	"slices"
	"sync/atomic"
	"time"
	"weak"

	"raftviz/cluster"
)

// Holder owns the clusters of one screen. The guard calls its methods only while Account.Paused is true.
type Holder interface {
	// AwaitPause waits until its command has paused or ended, but not beyond the deadline.
	AwaitPause(deadline time.Time)
	// CancelSearch ends its command if that has changed nothing so far. It reports whether it has done so.
	CancelSearch() bool
	// Measure returns what it keeps. If its command has not paused by the deadline, it repeats the last result.
	Measure(deadline time.Time) Usage
}

// Usage is the memory that some clusters keep.
type Usage struct {
	Bytes int64
	Labs  []weak.Pointer[cluster.Lab]
}

// isFreed reports whether the garbage collector has freed all the clusters.
func (u Usage) isFreed() bool {
	return !slices.ContainsFunc(u.Labs, func(lab weak.Pointer[cluster.Lab]) bool { return lab.Value() != nil })
}

// Account has the holders of one guest.
type Account struct {
	guard *Guard
	free  func()
	// holders is protected by Guard.mu.
	holders map[Holder]bool
	stopped atomic.Bool
}

// NewAccount returns the account of a guest. If the guard stops them, it calls free in a new goroutine. free must close the
// guest's clusters, and drop all references to them. The caller must call Close.
func (g *Guard) NewAccount(free func()) *Account {
	a := &Account{guard: g, free: free, holders: map[Holder]bool{}}
	g.mu.Lock()
	defer g.mu.Unlock()
	g.accounts = append(g.accounts, a)
	return a
}

// Add registers a holder. The guard counts its clusters as the guest's memory until Remove is called.
func (a *Account) Add(h Holder) {
	a.guard.mu.Lock()
	defer a.guard.mu.Unlock()
	a.holders[h] = true
}

// Remove undoes Add.
func (a *Account) Remove(h Holder) {
	a.guard.mu.Lock()
	defer a.guard.mu.Unlock()
	delete(a.holders, h)
}

// Close ends the guest's commands, and removes the account from the guard.
func (a *Account) Close() {
	a.stopped.Store(true)
	a.guard.mu.Lock()
	defer a.guard.mu.Unlock()
	a.guard.accounts = slices.DeleteFunc(a.guard.accounts, func(other *Account) bool { return other == a })
}

// Stopped reports whether the guest's commands must end, because of the guard or of Close.
func (a *Account) Stopped() bool { return a.stopped.Load() }

// Paused reports whether the guest's commands must wait, because the guard measures.
func (a *Account) Paused() bool { return a.guard.paused.Load() }

// minRoomParts gives a small cluster room on a full server: 1/minRoomParts of the limit. The guard then stops a larger one.
const minRoomParts = 32

// roomParts divides the free memory. One part is for a restored session. One is for its replay, which "undo" and "why" make
// beside it. The last one is for drawing and for the other guests.
const roomParts = 3

// MeasureRoom returns the bytes that the guest can add, and still use their work without reaching the limit.
func (a *Account) MeasureRoom() int64 {
	g := a.guard
	g.collect()
	limit := g.limitBytes.Load()
	return max((limit-g.read().liveBytes)/roomParts, limit/minRoomParts)
}

func (a *Account) listHolders() []Holder {
	a.guard.mu.Lock()
	defer a.guard.mu.Unlock()
	return slices.Collect(maps.Keys(a.holders))
}

func (a *Account) measure(deadline time.Time) (sum Usage) {
	for _, h := range a.listHolders() {
		u := h.Measure(deadline)
		sum.Bytes += u.Bytes
		sum.Labs = append(sum.Labs, u.Labs...)
	}
	return sum
}
