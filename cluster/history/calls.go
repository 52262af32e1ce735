package history

import (
	"iter"
	"slices"

	"raftviz/cluster/internal/raftcalls"
	"raftviz/cluster/view"
)

// AddCalls adds the calls into raft of the next step. v is the view after that step.
func (h *History) AddCalls(v *view.View, all []raftcalls.Call) {
	if len(all) == 0 {
		return
	}
	h.mu.Lock()
	defer h.mu.Unlock()
	for _, c := range all {
		h.kept.calls = append(h.kept.calls, raftcalls.Pack(c, v))
	}
}

// CallsBefore returns the kept calls before a step with the numbers of their steps, from the newest one on.
func (k *Kept) CallsBefore(step int) iter.Seq2[int, raftcalls.Call] {
	return func(yield func(int, raftcalls.Call) bool) {
		for _, p := range slices.Backward(k.calls[:k.firstCall(min(step, k.end))]) {
			if p.Step < k.oldest || !yield(p.Step, p.Unpack(&k.at(p.Step).View)) {
				return
			}
		}
	}
}

// Since returns the same steps without those before a number. It limits the cost of a search.
func (k *Kept) Since(step int) *Kept {
	recent := *k
	recent.oldest = max(k.oldest, step)
	return &recent
}

// firstCall returns the index of the first call in a step or after it.
func (k *Kept) firstCall(step int) int {
	i, _ := slices.BinarySearchFunc(k.calls, step, func(p raftcalls.Packed, step int) int { return p.Step - step })
	return i
}
