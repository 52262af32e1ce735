package trace

import "raftviz/cluster/history"

// This file keeps the names of release d5b0543 working.

// Deprecated: Use [Copy.Exists].
func (c *Copy) Empty() bool { return !c.Exists() }

// Deprecated: Use [Of].
func Put(all *history.History, key string, request uint64, last int) (*Story, error) {
	return Of(all, key, request, last)
}
