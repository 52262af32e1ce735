package majority

import "raftviz/cluster/view"

// This file keeps the names of release d5b0543 working.

// Deprecated: Use [view.Progress].
type Ack = view.Progress

// Deprecated: Use [view.Config.Majority].
func Agree(config *view.Config, yes func(view.NodeID) bool) bool { return config.Majority(yes) }

// Deprecated: Use [Half.Split].
func (h *Half) Has(index uint64) []view.NodeID {
	has, _ := h.Split(index)
	return has
}

// Deprecated: Use [Half.Split].
func (h *Half) Lacks(index uint64) []view.NodeID {
	_, lacks := h.Split(index)
	return lacks
}

// Deprecated: Use [Half.Split] and Half.Need.
func (h *Half) Missing(index uint64) int { return max(h.Need-len(h.Has(index)), 0) }
