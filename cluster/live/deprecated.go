package live

import "raftviz/cluster/view"

// This file keeps the names of release d5b0543 working.

// Deprecated: Use [Cluster.Address].
func (c *Cluster) Describe(id view.NodeID) string { return id.String() + " " + c.Address(id) }
