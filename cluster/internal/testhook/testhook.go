// Package testhook has the settings that tests change in the lab. Package labtest cannot import cluster, because the tests
// of cluster import labtest.
package testhook

import (
	"sync/atomic"

	"raftviz/cluster/view"
)

// LabsInMemory gives files in memory to each lab that starts without a data directory. Only tests set it.
var LabsInMemory atomic.Bool

// SeeReady gets each Ready as raft has returned it, with the type of the node's version. Only tests set it.
var SeeReady atomic.Pointer[func(id view.NodeID, rd any)]

// PassReady shows a Ready to SeeReady, and returns it.
func PassReady[Ready any](id view.NodeID, rd Ready) Ready {
	if see := SeeReady.Load(); see != nil {
		(*see)(id, rd)
	}
	return rd
}
