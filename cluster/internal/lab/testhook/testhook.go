// Package testhook has the setting that package labtest changes in package cluster. labtest cannot import cluster, because
// the tests of cluster import labtest.
package testhook

import "sync/atomic"

// LabsInMemory gives files in memory to each lab that starts without a data directory. Only tests set it.
var LabsInMemory atomic.Bool
