package history

import "raftviz/cluster/view"

// This file keeps the names of release d5b0543 working.

// Deprecated: Use [Kept.Walk].
func (h *History) Walk(from int, f func(step int, events []view.Event) bool) { h.Kept().Walk(from, f) }
