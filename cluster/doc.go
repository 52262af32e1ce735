// Package cluster has the Lab: a cluster of real etcd raft nodes that records every step. This package starts each kind of
// cluster, and reads its steps. Package sim makes the steps, and package act has the commands. Packages realtime, processes
// and fromcopies add one kind of cluster each.
//
// In virtual time one goroutine uses the Lab, and the network is simulated. The Lab is then
// deterministic: the same settings and the same calls give the same steps, messages and bytes on
// disk. Live is a Lab that runs by the wall clock and over TCP.
package cluster
