// Package history keeps the steps of a cluster, all of them or the newest.
//
// A step is immutable and shares everything that it did not change with the step before it.
//
// Steps keep their numbers when older ones are forgotten. A session keeps all commands, so a replay can make forgotten
// steps again. In virtual time, the clients' operations are never forgotten.
//
// A tick ends in the first step after which the schedule can only move the clock. [Kept.Tick] finds that step from the
// views, so the keys for ticks also work on steps that other commands have made.
package history

import (
	"slices"
	"sync"
	"unsafe"

	"raftviz/cluster/internal/raftcalls"
	"raftviz/cluster/internal/slab"
	"raftviz/cluster/view"
)

// History has all steps so far, or only the newest if Keep has set a limit. It is safe for
// concurrent use.
type History struct {
	mu   sync.Mutex
	kept Kept
	// keep is the maximum number of steps, 0 for no limit.
	keep int
	// breaches are those of all steps, also of dropped ones. In a View they would cost each step memory.
	breaches []*view.Breach
	// waiting has the Readies that wait now, and waited some earlier ones, in the order of their ends: see queues.go.
	waiting, waited []wait
	newQueues       []raftcalls.Queues
}

// New returns a history without steps and without a limit.
func New() *History { return &History{} }

// droppedPart says how many steps Append drops at once: 1/droppedPart of the maximum.
const droppedPart = 8

// Keep limits the number of steps, 0 for no limit. When there are more, the history drops the
// oldest eighth. The other steps keep their numbers.
func (h *History) Keep(steps int) {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.keep = steps
}

// Append adds the next step. It reports whether older steps were dropped.
func (h *History) Append(s *view.Step) (dropped bool) {
	h.mu.Lock()
	defer h.mu.Unlock()
	k := &h.kept
	if h.keep > 0 && k.end-k.oldest >= h.keep {
		k.oldest = k.end - h.keep + max(h.keep/droppedPart, 1)
		// The clone does not refer to the dropped chunks, so they can be freed.
		gone := min((k.oldest-k.first)/chunkLen, len(k.chunks))
		k.chunks = slices.Clone(k.chunks[gone:])
		k.first += gone * chunkLen
		k.calls = slices.Clone(k.calls[k.firstCall(k.oldest):])
		h.waited = slices.Clone(h.waited[h.endedUpTo(k.oldest-1):])
		dropped = true
	}
	if k.end-k.first == len(k.chunks)*chunkLen {
		k.chunks = append(k.chunks, new(chunk))
		if k.end > 0 { // a short run uses only a part of the first chunk
			slab.Prefault(k.chunks[len(k.chunks)-1][:])
		}
	}
	*k.at(k.end) = *s
	k.end++
	h.followQueues(s)
	return dropped
}

// AddBreach adds a breach of the next step.
func (h *History) AddBreach(b *view.Breach) {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.breaches = append(h.breaches, b)
}

// Breaches returns the breaches up to step number `at`.
func (h *History) Breaches(at int) []*view.Breach {
	h.mu.Lock()
	defer h.mu.Unlock()
	n, _ := slices.BinarySearchFunc(h.breaches, at+1, func(b *view.Breach, step int) int { return b.Step - step })
	return h.breaches[:n:n]
}

// Kept returns the steps that are kept now. The result stays valid when the history drops steps.
func (h *History) Kept() *Kept {
	h.mu.Lock()
	defer h.mu.Unlock()
	now := h.kept
	return &now
}

// Len returns the number of steps so far, including dropped ones. Steps are numbered from 0.
func (h *History) Len() int {
	h.mu.Lock()
	defer h.mu.Unlock()
	return h.kept.end
}

// Oldest returns the number of the oldest step that is kept.
func (h *History) Oldest() int {
	h.mu.Lock()
	defer h.mu.Unlock()
	return h.kept.oldest
}

// Step returns step number i, which must be below Len. For a dropped step it returns the oldest
// step that is kept.
func (h *History) Step(i int) *view.Step {
	h.mu.Lock()
	defer h.mu.Unlock()
	return h.kept.Step(i)
}

// Kept holds the steps that a history had at one time. It is immutable.
type Kept struct {
	// oldest is the number of the oldest step, end that of the newest plus one.
	oldest, end int
	// chunks have the steps from number first on. The first chunk can have some that were dropped.
	chunks []*chunk
	first  int
	// calls are the calls into raft, in their order. In a Step they would cost each step memory.
	calls []raftcalls.Packed
}

// chunkLen is the number of steps that fit into one array of a Slab.
const chunkLen = slab.Bytes / int(unsafe.Sizeof(view.Step{}))

type chunk [chunkLen]view.Step

func (k *Kept) at(i int) *view.Step { return &k.chunks[(i-k.first)/chunkLen][(i-k.first)%chunkLen] }

// Oldest returns the number of the oldest step.
func (k *Kept) Oldest() int { return k.oldest }

// Len returns the number of the newest step plus one. It also counts dropped steps.
func (k *Kept) Len() int { return k.end }

// Step returns step number i, which must be below Len. For a dropped step it returns the oldest
// step that is kept.
func (k *Kept) Step(i int) *view.Step { return k.at(max(i, k.oldest)) }

// Last finds the newest step up to number `at` that has a matching event. It returns the number of
// the step and its first matching event. If there is none, it returns the number of the oldest step
// and nil.
func (k *Kept) Last(at int, matches func(step int, e *view.Event) bool) (int, *view.Event) {
	for ; at >= k.oldest; at-- {
		events := k.Step(at).Events
		for i := range events {
			if matches(at, &events[i]) {
				return at, &events[i]
			}
		}
	}
	return k.oldest, nil
}

// Walk calls f with the events of each step in order, until f returns false. It begins with step
// number `from`, or with the oldest step if that one was dropped.
func (k *Kept) Walk(from int, f func(step int, events []view.Event) bool) {
	for i := max(from, k.oldest); i < k.end; i++ {
		if !f(i, k.Step(i).Events) {
			return
		}
	}
}

// Steps are the steps of a branch, up to the number Last.
type Steps struct {
	Branch string
	Kept   *Kept
	Last   int
}
